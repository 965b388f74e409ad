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
	err = t.db.Read(ctx, "read a trigger's record", func(r Reader) error {
		_, err := one(r, `select value from settings where name = $1`, []any{store.TriggerPrefix + id}, &record)
		return err
	})
	return record, err
}

// ReplaceTriggerRecord implements [store.TriggerRecords].
func (t *Tables) ReplaceTriggerRecord(ctx context.Context, id, from, to string) (bool, error) {
	const statement = insertSetting + `update set value = excluded.value, changed_at = excluded.changed_at where settings.value in ($4, excluded.value)`
	if err := checkTexts(id, from, to); err != nil {
		return false, err
	}
	var changed int64
	err := t.db.Write(ctx, "replace a trigger's record", func(w Writer) (err error) {
		changed, err = w.Exec(statement, store.TriggerPrefix+id, to, t.now(), from)
		return err
	})
	return err == nil && changed > 0, err
}
