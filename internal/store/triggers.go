package store

import "context"

// TriggerRecords keeps one text for each trigger, by its stored identity. Package forward defines the text.
type TriggerRecords interface {
	// TriggerRecord returns "" if there is none.
	TriggerRecord(ctx context.Context, id string) (string, error)
	// ReplaceTriggerRecord stores to, unless the trigger has a record other than from. It is safe to retry.
	ReplaceTriggerRecord(ctx context.Context, id, from, to string) (replaced bool, err error)
}
