package router

import "sync/atomic"

// Stats are the router's counters since it started.
type Stats struct {
	// Sends counts the clients' sends, and Rejected those that Send rejected. Stored and Failed
	// count the outcomes of the others, and Duplicates the retries of known message ids.
	Sends, Rejected, Stored, Failed, Duplicates atomic.Uint64
	// Reports counts the clients' progress reports, and Notices the gateway's own updates. The
	// outcomes of reports count with those of sends.
	Reports, Notices atomic.Uint64
	// Live counts live deliveries, Shared the deliveries of shared addresses, and Redelivered the
	// redeliveries. Expired counts the messages that expired undelivered, and Exhausted those whose
	// last attempt failed.
	Live, Shared, Redelivered, Expired, Exhausted atomic.Uint64
	// QueueDropped counts the jobs that a full queue dropped, as their topic declares.
	QueueDropped atomic.Uint64
	// StoredDuplicates counts the duplicates that the tail found in the log.
	StoredDuplicates atomic.Uint64
	// DeadLetters counts the messages stored in the dead-letter queue.
	DeadLetters atomic.Uint64
	// CatchUps counts the passes of the catch-up readers, and the connections of the pickers.
	CatchUps atomic.Uint64
	// Commits counts committed positions, and CommitFailures failed statements.
	Commits, CommitFailures atomic.Uint64
	// Segments counts the segments of the backlog index that this gateway stored,
	// IndexFailures the runs of its indexers that failed.
	Segments, IndexFailures atomic.Uint64
	// DamagedEnvelopes and DamagedEntries count unreadable data in the log.
	DamagedEnvelopes, DamagedEntries atomic.Uint64
}
