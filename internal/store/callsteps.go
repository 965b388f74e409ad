package store

import "context"

// CallStep is the stored result of a step of a resumable call.
type CallStep struct {
	Name, MediaType string
	Data            []byte
	Failed          bool
	// Files is as [EventDetail.Files].
	Files string
	// Attempt is that of the call when the step ended.
	Attempt int32
	// Bytes is the [CallStep.Size] of a step that was read, with or without its data.
	Bytes int64
	// SavedMS is when the gateway got the result, in Unix milliseconds.
	SavedMS int64
	// DurationMS and Tries are as the worker has reported them, or 0.
	DurationMS int64
	Tries      int32
}

// Size returns what a step adds to the storage of its workspace.
func (s *CallStep) Size() int64 {
	return int64(2*TaskEventOverhead + len(s.Name) + len(s.MediaType) + len(s.Data) + len(s.Files))
}

// StepQuery selects the steps of a call.
type StepQuery struct {
	TaskID string
	// First and Last are inclusive bounds of the names. An empty one is no bound.
	First, Last string
	// Names, if set, replaces the bounds. The steps then have no certain order.
	Names    []string
	WithData bool
}

// CallSteps stores the steps of calls. They are deleted with the events of their call.
type CallSteps interface {
	// CallSteps returns steps in the order of their names.
	CallSteps(ctx context.Context, q StepQuery) ([]CallStep, error)
	// CountCallSteps returns the number of steps of some calls, by id.
	CountCallSteps(ctx context.Context, ids []string) (map[string]int32, error)
}
