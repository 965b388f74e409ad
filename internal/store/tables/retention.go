package tables

import (
	"context"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Retentions = (*Tables)(nil)

const (
	// retentionPrefix and a configuration key make the name of a setting.
	retentionPrefix = "retention:"
	selectRetention = `select replace(name, '` + retentionPrefix + `', ''), cast(value as bigint) from settings where name like '` + retentionPrefix + `%'`
	insertSetting   = `insert into settings (name, value, changed_at) values ($1, $2, $3) on conflict (name) do `

	retainedTimes = `select ` + retainedSince + retainedBetween
	retainedSpan  = `select coalesce((` + retainedTimes + ` desc limit 1) - (` + retainedTimes + ` limit 1), 0)`
)

// RememberedRetention implements [store.Retentions].
func (t *Tables) RememberedRetention(ctx context.Context) (map[string]int64, error) {
	return t.counts(ctx, "read the retention", selectRetention)
}

// RememberRetention implements [store.Retentions].
func (t *Tables) RememberRetention(ctx context.Context, key string, value int64, overwrite bool) error {
	if err := checkTexts(key); err != nil {
		return err
	}
	onConflict := `nothing`
	if overwrite {
		onConflict = `update set value = excluded.value, changed_at = excluded.changed_at`
	}
	return t.write(ctx, "remember the retention", insertSetting+onConflict, retentionPrefix+key, strconv.FormatInt(value, 10), t.now())
}

// RetainedTaskSpan implements [store.Retentions].
func (t *Tables) RetainedTaskSpan(ctx context.Context) (time.Duration, error) {
	var span int64
	_, err := t.readRow(ctx, "read the ages of ended tasks", retainedSpan, []any{commonBand, conversationBand}, &span)
	return time.Duration(span) * time.Millisecond, err
}
