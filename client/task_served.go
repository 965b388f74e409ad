package client

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// One goroutine serves each task through all its attempts, so two runs of an attempt never overlap. Assignments and
// notices can be late, repeated or lost, so they only wake that goroutine. It reads the task from the gateway,
// acts on the state, and reads again:
//
//	ended, or not assigned here   Forget the task.
//	paused or waiting             Wait for a change.
//	assigned                      Wait for a slot, claim the task, and run the handler. A closing client forgets
//	                              the task instead, and the gateway returns it to the queue.
//	running, inherited            Fail the attempt, because its side effects are unknown.
//	running                       The task was resumed, or has launched this process. Run the handler, even in a
//	                              closing client, because the task cannot return to the queue.
//	running, after the drain      Fail the attempt.
//
// A claim that may have been sent is repeated until it has a response, and the drain waits for it and for its run.
//
// A run lasts while its attempt is running here. Any other state cancels the handler and discards its result. So a
// pause that has ended before the client reads the task does not interrupt the handler. A result is repeated until the
// gateway accepts it, or the attempt no longer runs here.

// The reasons with which the SDK itself fails an attempt.
const (
	reasonInherited = "its worker restarted while the task was running"
	reasonClosed    = "its worker closed before the handler had finished"
)

// handlerHungAfter exceeds the time in which a gateway with the default settings replaces a hung worker.
const handlerHungAfter = time.Minute

// servedTask is a task that is assigned to a client with a task handler.
type servedTask struct {
	s          *taskServer
	id         string
	assignment *aetherv1.TaskAssignment // the first one; all have the same payload
	woken      chan struct{}            // capacity 1: the task may have changed
	// adopted is the last attempt that this process has run or has seen paused. Only the task's goroutine uses it.
	adopted int32

	// s.mu guards the rest.
	inherited int32     // the attempt that was running in an earlier process, or 0
	latest    int32     // the highest attempt that an assignment or a notice has named
	launch    bool      // the task has launched this process, so a clean close would complete it
	parked    bool      // the goroutine only waits for a resume
	watched   taskState // what a poll expects; zero if the task needs no poll
	creator   string
	run       *TaskRun // nil unless the handler runs
}

func (t *servedTask) serve() {
	state := taskState{cmp.Or(statusOf(t.assignment.GetStatus()), TaskQueued), t.assignment.GetAttempt()}
	for {
		finished := t.act(state)
		if finished && t.s.forget(t) {
			return
		}
		state = t.stateOf(t.read())
	}
}

// act does what a state requires, and reports whether the client has finished with the task.
func (t *servedTask) act(state taskState) (finished bool) {
	s := t.s
	s.mu.Lock()
	inherited := t.inherited == state.attempt && t.adopted != state.attempt
	s.mu.Unlock()
	switch {
	case state.status == "":
		return true
	case state.status.waits():
		t.adopted = state.attempt
		t.park(state)
		return false
	case state.status == TaskQueued:
		return s.claiming.Err() != nil || t.start(s.claiming, state.attempt)
	case inherited:
		return t.deliver(failOperation(t.id, state.attempt, reasonInherited))
	case s.running.Err() != nil:
		return t.deliver(failOperation(t.id, state.attempt, reasonClosed))
	}
	return t.start(s.running, state.attempt)
}

// park waits until a paused task may have changed.
func (t *servedTask) park(state taskState) {
	t.s.mu.Lock()
	t.watched, t.parked = state, len(t.woken) == 0
	t.s.mu.Unlock()
	select {
	case <-t.woken:
	case <-t.s.c.ctx.Done():
	}
	t.watch(taskState{}, nil)
}

// start claims and runs an attempt, unless allowed ends before there is a slot and a session. Its result is that of act.
func (t *servedTask) start(allowed context.Context, attempt int32) (finished bool) {
	s := t.s
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-t.woken:
		return false
	case <-allowed.Done():
	}
	_, stopped := s.c.awaitLink(allowed)
	if stopped != nil {
		return allowed == s.claiming // a task that is already running must still be failed
	}
	// The gateway rejects the claim of a task that this process has begun before, so the task's state decides.
	info, err := s.c.operateTask(s.c.ctx, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: t.id, Attempt: attempt})
	mayHaveReport := t.adopted != 0 || info.GetAttempt() > 1 || info.GetTurn() > 1
	if err != nil || mayHaveReport {
		info = t.read()
	}
	state := t.stateOf(info)
	if state == (taskState{TaskQueued, attempt}) {
		s.c.opts.failureLog().Warn("claiming a task failed", "task", t.id, "error", err)
		delay.Sleep(allowed, taskPollEvery)
	}
	if state != (taskState{TaskRunning, attempt}) || s.running.Err() != nil {
		return state.status == ""
	}
	t.adopted = attempt
	defer s.c.reports.forget(t.id, attempt)
	result := t.runHandler(info)
	return result != nil && t.deliver(result)
}

// runHandler returns the handler's result, or nil if it was cancelled.
func (t *servedTask) runHandler(info *aetherv1.TaskInfo) *aetherv1.TaskOperation {
	s, state := t.s, t.stateOf(info)
	run := &TaskRun{
		ID: t.id, Type: info.GetTaskType(), Workspace: info.GetWorkspace(), Creator: info.GetCreatorActorId(), Attempt: int(state.attempt),
		Payload: bytes.Clone(t.assignment.GetPayload()), Metadata: maps.Clone(t.assignment.GetMetadata()), Roles: slices.Clone(t.assignment.GetRoles()),
		LastReport: keptProgress(t.id, info.GetWorkspace(), info.GetLastReport()),
		c:          s.c, id: t.id, attempt: state.attempt,
	}
	if to, err := address.Parse(info.GetTargetTopic()); err == nil && to.Prefix() == address.PrefixTaskBroadcast {
		run.Pool = to.Implementation()
	}
	run.ctx, run.cancel = context.WithCancel(ContextWithTraceparent(s.running, info.GetTraceparent()))
	defer run.cancel()
	t.watch(state, run)
	defer t.watch(taskState{}, nil)
	result := make(chan *aetherv1.TaskOperation, 1)
	go run.handle(result)
	for run.ctx.Err() == nil {
		select {
		case op := <-result:
			return op
		case <-run.ctx.Done():
		case <-t.woken:
			if run.ctx.Err() == nil && t.stateOf(t.read()) != state {
				run.cancel()
			}
		}
	}
	if s.running.Err() != nil && len(result) > 0 {
		return <-result // the handler may have returned just in time
	}
	t.watch(taskState{}, nil)
	t.awaitCancelled(state.attempt, result)
	return nil
}

// awaitCancelled waits for a cancelled handler. It makes no request meanwhile, so that the gateway notices a hung
// worker and replaces it. The gateway keeps a worker that has other work, so the task's next attempt finally takes the slot.
func (t *servedTask) awaitCancelled(attempt int32, result <-chan *aetherv1.TaskOperation) {
	for superseded := false; !superseded; {
		select {
		case <-result:
			return
		case <-t.s.running.Done():
			return
		case <-time.After(handlerHungAfter):
		}
		t.s.c.opts.failureLog().Warn("a cancelled task handler has not returned", "task", t.id, "attempt", attempt)
		t.s.mu.Lock()
		superseded = t.latest > attempt
		t.s.mu.Unlock()
	}
}

// deliver ends an attempt. It returns false if the attempt no longer runs here.
func (t *servedTask) deliver(op *aetherv1.TaskOperation) bool {
	c := t.s.c
	stillRuns := func() bool { return t.stateOf(t.read()) == taskState{TaskRunning, op.GetAttempt()} }
	// The gateway rejects the completion of a paused task, but would accept its failure.
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL && t.s.running.Err() == nil && !stillRuns() {
		return false
	}
	for {
		_, err := c.operateTask(c.ctx, op)
		if err == nil {
			return true
		}
		if !stillRuns() {
			return false
		}
		c.opts.failureLog().Warn("reporting the result of a task failed", "task", t.id, "error", err)
		delay.Sleep(c.ctx, taskPollEvery)
	}
}

// read returns the task as the gateway has it. It returns nil if the client may no longer see the task, or has ended.
func (t *servedTask) read() *aetherv1.TaskInfo {
	select {
	case <-t.woken:
	default:
	}
	for c := t.s.c; ; {
		answer, err := c.queryTasks(c.ctx, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: t.id})
		if err == nil || CodeOf(err) == CodeNotFound || CodeOf(err) == CodePermissionDenied || !delay.Sleep(c.ctx, taskPollEvery) {
			return answer.GetTask()
		}
	}
}

// stateOf returns the zero state for a task that has ended or is not assigned to this client.
func (t *servedTask) stateOf(info *aetherv1.TaskInfo) taskState {
	status := statusOf(info.GetStatus())
	if status.Over() || info.GetAssignedTo() != t.s.worker() {
		return taskState{}
	}
	return taskState{status, info.GetAttempt()}
}

// watch sets the state that polls expect, and the run that a notice may cancel.
func (t *servedTask) watch(state taskState, run *TaskRun) {
	t.s.mu.Lock()
	defer t.s.mu.Unlock()
	t.watched, t.run = state, run
	if run != nil {
		t.creator = run.Creator
	}
}

// wake makes the goroutine read the task. The caller holds s.mu.
func (t *servedTask) wake() {
	t.parked = false
	select {
	case t.woken <- struct{}{}:
	default:
	}
}
