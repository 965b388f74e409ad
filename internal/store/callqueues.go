package store

import "context"

// CallQueue names the queue of an identity's calls or, if Target is empty, that of a pool.
type CallQueue struct {
	Target string
	Pool   Pool
}

// Queue returns the queue in which a call waits.
func (t *Task) Queue() CallQueue {
	if t.Mode == TaskPool {
		return CallQueue{Pool: Pool{t.Workspace, t.Implementation}}
	}
	return CallQueue{Target: t.Target}
}

// QueuedFor returns the caller whose turn a task takes in its queue: the root caller of a call, or else the customer.
func (t *Task) QueuedFor() string {
	if t.IsCall() {
		return t.RootCaller
	}
	return t.Customer
}

// Suspect reports whether a call or a task has lost so many workers in a row that it may be what crashes them.
func (t *Task) Suspect() bool { return t.Replay.Losses >= SuspectLosses }

const (
	// SuspectLosses is the number of lost workers that makes a suspect.
	SuspectLosses = 2
	// MaxCallers is the number of callers that one read of a queue covers.
	MaxCallers = 16
	// MaxCallsWanted bounds [CallSelection.Wanted].
	MaxCallsWanted = 64
)

// CallSelection selects queued calls that are not in a backoff.
type CallSelection struct {
	CallQueue
	// Tasks selects a pool's other tasks instead of its calls. Their customers count as their root callers.
	Tasks bool
	// After is the RootCaller after which the read begins. It continues with the first caller after
	// the last one.
	After string
	// Wanted is the number of calls that can be assigned.
	Wanted int
	// Workspaces limits a target's queue to the calls of these workspaces, unless it is empty.
	Workspaces []string
	// NoJournals omits the calls that need a worker with the ordered journal.
	NoJournals bool
	// Plain omits the calls that need a resumable handler, NoSuspects the suspects, and Skip those with
	// these ids. The read takes time for each omitted call that it passes.
	Plain, NoSuspects bool
	Skip              []string
	// SkipCallers omits the calls of these root callers, at the same cost.
	SkipCallers []string
	// SkipVersions omits the calls that need the ordered journal and have one of these versions, at the same
	// cost. OnlyVersion omits all but such calls of one version.
	SkipVersions []int32
	OnlyVersion  *int32
}

// CallHeads is the front of a queue.
type CallHeads struct {
	// Callers has the first calls of up to [MaxCallers] root callers, in the order of the read. All
	// have the highest Precedence of the selection. The calls of a caller are ordered by priority,
	// then by the age of their trees, and then by their own age. Each caller has up to
	// Wanted/len(Callers) + 1 of them.
	Callers [][]Task
	// More is false if the selection has no other calls.
	More bool
}

// CallQueues reads the queues of calls.
type CallQueues interface {
	// NextCalls returns the front of a queue. Its cost does not depend on the number of calls or
	// callers.
	NextCalls(ctx context.Context, s CallSelection) (CallHeads, error)
	// IdleCalls counts the open calls of a root caller that are queued or wait, up to most.
	IdleCalls(ctx context.Context, workspace, rootCaller string, most int) (int, error)
	// IdleTasks is IdleCalls for the other tasks of a customer. It also counts those that their creator runs itself,
	// because no worker's slots bound them.
	IdleTasks(ctx context.Context, workspace, customer string, most int) (int, error)
	// KnownWorker reports whether one of the identities has the record of a session, or was the worker
	// of a task. An identity that ends in "::" is a prefix.
	KnownWorker(ctx context.Context, identities []string) (bool, error)
}
