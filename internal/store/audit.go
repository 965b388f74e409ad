package store

import (
	"context"
	"time"
)

// AuditRecord is an audited event, with its number of occurrences.
type AuditRecord struct {
	AuditKey
	// Gateway is the configured name of the gateway that recorded it.
	Gateway string
	// Kind is the category. Actor did Action to Target, with Outcome. Reason is the error code
	// of a rejection, and Detail is free text.
	Kind, Actor, Action, Target, Outcome, Reason, Detail string
	// Count is the number of occurrences; at least 1.
	Count int64
}

// AuditKey identifies a record and orders records by time.
type AuditKey struct {
	// At is the time of the first occurrence, to the millisecond.
	At time.Time
	// Origin is the process that recorded it, and Seq its sequence number in that process.
	Origin string
	Seq    uint64
}

// AuditFilter selects records. An empty field matches all.
type AuditFilter struct {
	Kind, Actor string
	// Since excludes older records.
	Since time.Time
	// Before excludes this record and all newer ones.
	Before *AuditKey
}

// Audit stores the audit log.
type Audit interface {
	// RecordAudit stores records. It is idempotent: a record with a known origin and sequence
	// number is skipped. [ErrText] and [ErrRange] reject the whole call. After another error
	// any part may have been stored.
	RecordAudit(ctx context.Context, records []AuditRecord) error
	// AuditRecords returns up to limit records, newest first.
	AuditRecords(ctx context.Context, f AuditFilter, limit int) ([]AuditRecord, error)
	// ExpireAudit deletes the records from before a time, and returns their number.
	ExpireAudit(ctx context.Context, before time.Time) (int64, error)
}
