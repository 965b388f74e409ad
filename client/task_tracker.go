package client

import (
	"strconv"
	"sync"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxTracked bounds the assigned tasks, the created tasks and the claims. Beyond it, the
	// tracker forgets an arbitrary task.
	maxTracked = 1 << 16
	// maxEnded is the number of ended tasks that the tracker remembers, because a
	// notice and an answer about one task can overtake each other.
	maxEnded = 1024
)

// taskTracker holds the task state that a client keeps across its sessions. It is safe for
// concurrent use. Its lock is a leaf.
type taskTracker struct {
	stale    chan struct{} // capacity 1: a task was added after the session began
	claiming atomic.Int32  // the program's claims in flight

	mu                sync.Mutex
	secret            string // of the last ConnectionAck
	assigned, created trackedTasks
	claims            map[string]int32 // the last attempt that the program has claimed, until the program ends it
	clock             uint64
	ended             map[string]outcomeOfTask
	endedOrder        []string // the keys of ended, the oldest first
	incomplete        bool     // the program may work on tasks that are not tracked
}

// trackedTask is the state of a task that the program last learned.
type trackedTask struct {
	attempt   int32
	status    TaskStatus
	workspace string
	version   uint64 // the tracker's clock at the last update
	ending    int    // the program's operations in flight that end the attempt
	claimed   bool   // the program has claimed the attempt
	launch    bool   // the task has launched this process
}

// taskState is a task's status in one of its attempts.
type taskState struct {
	status  TaskStatus
	attempt int32
}

// lastEnded returns the last attempt that has ended, or 0.
func (s taskState) lastEnded() int32 {
	if s.status.Over() {
		return s.attempt
	}
	return s.attempt - 1
}

type outcomeOfTask struct {
	attempt    int32
	reconciled bool // the program got the notice from a reconciliation
}

type trackedTasks map[string]*trackedTask

func newTaskTracker() *taskTracker {
	return &taskTracker{
		stale: make(chan struct{}, 1), assigned: trackedTasks{}, created: trackedTasks{}, claims: map[string]int32{}, ended: map[string]outcomeOfTask{},
	}
}

func (tr *taskTracker) resumeSecret() string {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return tr.secret
}

func (tr *taskTracker) setResumeSecret(secret string) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	tr.secret = secret
}

// put records the state of a task, unless a later one is known. The lock is held.
func (tr *taskTracker) put(tasks trackedTasks, id, workspace string, attempt int32, status TaskStatus) {
	t := tasks[id]
	if end, ok := tr.ended[id]; ok && end.attempt >= attempt || t != nil && t.attempt > attempt {
		return
	}
	if t == nil || t.attempt != attempt {
		for other := range tasks {
			if len(tasks) < maxTracked {
				break
			}
			delete(tasks, other)
			tr.incomplete = true
		}
		t = &trackedTask{attempt: attempt}
		tasks[id] = t
	}
	tr.clock++
	t.status, t.workspace, t.version = status, workspace, tr.clock
}

// end forgets a task that has ended. The lock is held.
func (tr *taskTracker) end(id string, outcome outcomeOfTask) {
	for _, tasks := range []trackedTasks{tr.assigned, tr.created} {
		if t := tasks[id]; t != nil && t.attempt <= outcome.attempt {
			delete(tasks, id)
		}
	}
	if _, known := tr.ended[id]; !known {
		tr.endedOrder = append(tr.endedOrder, id)
		if len(tr.endedOrder) > maxEnded {
			delete(tr.ended, tr.endedOrder[0])
			tr.endedOrder = tr.endedOrder[1:]
		}
	}
	tr.ended[id] = outcome
}

// recordAssignment records an assignment, and reports whether it is new to the program.
func (tr *taskTracker) recordAssignment(a *aetherv1.TaskAssignment) bool {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	status := statusOf(a.GetStatus())
	if t := tr.assigned[a.GetTaskId()]; t != nil && t.attempt == a.GetAttempt() && (a.GetInherited() || status != TaskQueued) {
		return false
	}
	tr.put(tr.assigned, a.GetTaskId(), a.GetWorkspace(), a.GetAttempt(), status)
	if t := tr.assigned[a.GetTaskId()]; t != nil {
		t.launch = status != TaskQueued && !a.GetInherited()
	}
	return true
}

// create records a task that the program created or retried.
func (tr *taskTracker) create(id string, attempt int32) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if t := tr.created[id]; t == nil || t.attempt < attempt {
		tr.put(tr.created, id, "", attempt, TaskQueued)
	}
}

// recordOperation records the answer to an operation on a task that the program works on.
func (tr *taskTracker) recordOperation(op aetherv1.TaskOperation_OpType, info *aetherv1.TaskInfo) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	tr.put(tr.assigned, info.GetTaskId(), info.GetWorkspace(), info.GetAttempt(), statusOf(info.GetStatus()))
	if op != aetherv1.TaskOperation_OP_TYPE_CLAIM {
		return
	}
	if t := tr.assigned[info.GetTaskId()]; t != nil {
		t.claimed = true
	}
	for other := range tr.claims {
		if len(tr.claims) < maxTracked {
			break
		}
		delete(tr.claims, other)
	}
	tr.claims[info.GetTaskId()] = info.GetAttempt()
}

// claimOf returns the attempt that the program has claimed and not ended, or 0. That attempt may have timed out.
func (tr *taskTracker) claimOf(id string) int32 {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return tr.claims[id]
}

// forgetClaim follows an operation of the program that has ended an attempt.
func (tr *taskTracker) forgetClaim(id string, ended int32) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if tr.claims[id] <= ended {
		delete(tr.claims, id)
	}
}

// attemptOf returns the attempt of a task that is assigned to the program, or 0.
func (tr *taskTracker) attemptOf(id string) int32 {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if t := tr.assigned[id]; t != nil {
		return t.attempt
	}
	return 0
}

// mayBeAssigned reports whether the program may be working on a task.
func (tr *taskTracker) mayBeAssigned(id string) bool {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return tr.incomplete || tr.assigned[id] != nil
}

// bypassed records that the program operates on tasks with raw frames.
func (tr *taskTracker) bypassed() {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	tr.incomplete = true
}

// ending is called before an operation that ends the named attempt or, for 0, the program's. It
// returns that attempt, or 0, and a function to call after the operation.
func (tr *taskTracker) ending(id string, named int32) (attempt int32, done func(ended bool)) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	t := tr.assigned[id]
	if t == nil || named != 0 && named != t.attempt {
		return named, func(bool) {}
	}
	t.ending++
	return t.attempt, func(ended bool) {
		tr.mu.Lock()
		defer tr.mu.Unlock()
		t.ending--
		if ended && tr.assigned[id] == t {
			delete(tr.assigned, id)
		}
	}
}

// noticedState returns the state in the gateway's notice about a task. ok is false for a worker's report.
func noticedState(u *aetherv1.ProgressUpdate) (state taskState, ok bool) {
	attempt, err := strconv.ParseInt(u.GetMetadata()["attempt"], 10, 32)
	ok = u.GetKind() == aetherv1.ProgressKind_PROGRESS_KIND_TASK && u.GetRecipient() != "" && err == nil
	return taskState{TaskStatus(u.GetState()), int32(attempt)}, ok
}

// heard records the gateway's notice about a task, and reports whether it is new
// to the program.
func (tr *taskTracker) heard(u *aetherv1.ProgressUpdate, state taskState) bool {
	id, attempt, status := u.GetTaskId(), state.attempt, state.status
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if end, ok := tr.ended[id]; ok && end.reconciled && attempt <= end.attempt {
		return false
	}
	if status.Over() {
		tr.end(id, outcomeOfTask{attempt: attempt})
		return true
	}
	if tr.created[id] != nil {
		tr.put(tr.created, id, u.GetWorkspace(), attempt, status)
	}
	if t := tr.assigned[id]; t != nil && t.attempt < attempt {
		delete(tr.assigned, id)
	} else if t != nil {
		tr.put(tr.assigned, id, u.GetWorkspace(), attempt, status)
	}
	return true
}
