package store

// TaskPhase groups the open states of a task as its caller sees them.
type TaskPhase string

// The phases. A task that has ended or waits for authority has none.
const (
	// PhaseSubmitted is a queued task that has never run.
	PhaseSubmitted TaskPhase = "submitted"
	// PhaseAsking is a task whose worker has asked for input.
	PhaseAsking TaskPhase = "asking"
	// PhaseWorking is any other task, also a paused one.
	PhaseWorking TaskPhase = "working"
)

// Phase returns the task's phase, or "".
func (t *Task) Phase() TaskPhase {
	queued := t.State == TaskQueued || t.State == TaskAssigned || t.State == TaskStarting
	switch {
	case t.State.Over() || t.State == TaskWaitingAuthority:
		return ""
	case queued && t.Attempt == 1 && t.StartedAt.IsZero():
		return PhaseSubmitted
	case t.State == TaskWaitingInput && !t.Paused():
		return PhaseAsking
	}
	return PhaseWorking
}
