package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// TriggerRecord implements [store.TriggerRecords].
func (t *Tables) TriggerRecord(ctx context.Context, id string) (record string, err error) {
	if err := checkTexts(id); err != nil {
		return "", err
	}
	_, err = t.readRow(ctx, "read a trigger's record", `select value from settings where name = $1`, []any{store.TriggerPrefix + id}, &record)
	return record, err
}

// ReplaceTriggerRecord implements [store.TriggerRecords].
func (t *Tables) ReplaceTriggerRecord(ctx context.Context, id, from, to string) (bool, error) {
	const statement = insertSetting + `update set value = excluded.value, changed_at = excluded.changed_at where settings.value in ($4, excluded.value)`
	if err := checkTexts(id, from, to); err != nil {
		return false, err
	}
	changed, err := t.change(ctx, "replace a trigger's record", statement, store.TriggerPrefix+id, to, t.now(), from)
	return err == nil && changed > 0, err
}
