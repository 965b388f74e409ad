package store

import "context"

// TriggerPrefix and a trigger's name are the identity that owns its position. That position never expires,
// because a trigger without one begins at the end of the log.
const TriggerPrefix = "forwarder/"

// QueuedEvent is a call with [Trigger.Joins] that waits for its thread, and has never run or starts again.
type QueuedEvent struct {
	ID                       string
	Spec                     Spec
	CreatedMS, Size, Attempt int64
}

// EventQueue is one consistent view of the events behind a call.
type EventQueue struct {
	// Events are the oldest ones, in order.
	Events []QueuedEvent
	// Read and ReadBytes measure the call's [MessageList]. They are 0 if there are no Events.
	Read, ReadBytes int64
}

// Joined are the events that a [JournalRecord] has read. They are stored with it, in a transaction of its own,
// which fails if one of the calls has changed.
type Joined struct {
	// Calls complete the calls of the events. Messages are appended to the reader's [MessageList].
	Calls    []*TaskWrite
	Messages []CallInput
	// Stored is for the writer, which calls it after the commit.
	Stored func()
}

// JoinedEvents finds the events that a call may read.
type JoinedEvents interface {
	// EventsBehind returns up to limit events of a call's thread.
	EventsBehind(ctx context.Context, call *Task, limit int) (EventQueue, error)
}
