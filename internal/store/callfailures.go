package store

import "context"

// CallFailure is the error with which a handler ended an attempt of a call or a task. Only operators read it.
type CallFailure struct {
	Attempt int32
	AtMS    int64
	// Cause is the worker's reason. The call's own reason may be a generic text.
	Cause, Traceback string
}

// Size returns what a failure adds to the storage of its workspace.
func (f *CallFailure) Size() int64 {
	return int64(2*TaskEventOverhead + len(f.Cause) + len(f.Traceback))
}

// CallFailures reads what [TaskWrite.Failure] has stored. Failures are deleted with the events of their call.
type CallFailures interface {
	// CallFailures returns up to limit failures of a call, newest first.
	CallFailures(ctx context.Context, id string, limit int) ([]CallFailure, error)
	// LastCauses returns the cause of the last failure of some calls, by id.
	LastCauses(ctx context.Context, ids []string) (map[string]string, error)
}
