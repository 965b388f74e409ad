package store

import (
	"context"
	"time"
)

// EventSource calls take for a task's events from the first on, until take returns false. take may change an event,
// but not its data.
type EventSource func(take func(*TaskEvent) bool) error

// CallContent is the request of a call and its events.
type CallContent struct {
	Payload []byte
	Events  EventSource
}

// CallHistories reads and compacts the events of many calls at once. Its methods are safe to retry.
type CallHistories interface {
	// CallContents reads calls in two statements, and returns them by id. It takes the newest ones whose
	// payloads and events have at most maxBytes together, which may be none.
	CallContents(ctx context.Context, ids []string, maxBytes int) (map[string]CallContent, error)
	// PackOutput stores the finished turns of calls in fewer rows. Readers get the same events as before.
	PackOutput(ctx context.Context, ids []string) error
	// UnpackedTasks searches some thousand events of the tasks whose id follows after. It returns the tasks with
	// unpacked text from before a time, and the id after which to continue, which is empty at the end.
	UnpackedTasks(ctx context.Context, after string, before time.Time) (ids []string, next string, err error)
}
