package client

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// reconcilePage is the number of tasks that one query covers.
const reconcilePage = 200

// taskAssignment gives the program the notice of an assignment.
func (l *link) taskAssignment(a *aetherv1.TaskAssignment) {
	switch c := l.c; {
	case c.opts.Identity.kind == kindOrchestrator:
		c.notices.put(Assigned{Assignment: newAssignment(a)})
	case a.GetCall() != nil:
		c.callAssigned(a)
	case c.opts.TaskHandler != nil:
		c.served.assigned(a)
	case !c.tasks.recordAssignment(a):
	case a.GetInherited():
		c.notices.put(TaskInherited{Task: newTaskAssigned(a), Status: statusOf(a.GetStatus())})
	default:
		c.notices.put(newTaskAssigned(a))
	}
}

// progressUpdate gives the program the notice of progress or of a task's state.
func (l *link) progressUpdate(u *aetherv1.ProgressUpdate) {
	state, isNotice := noticedState(u)
	if isNotice {
		l.c.served.heard(u, state)
		l.c.taskWaits.heard(u.GetTaskId(), state.status)
		l.c.reports.forget(u.GetTaskId(), state.lastEnded())
	}
	if !isNotice || l.c.tasks.heard(u, state) {
		l.c.notices.put(Progressed{Progress: newProgress(u)})
	}
}

// failUnknown fails the attempts that the gateway lists as running here, but that this client does
// not have. The gateway lists a task again if the operation is lost.
func (l *link) failUnknown(running *aetherv1.RunningTasks) {
	c, unknown := l.c, running.GetTurns()
	maps.DeleteFunc(unknown, func(id string, _ uint64) bool {
		return c.serving.has(id) || c.served.has(id) || c.tasks.mayBeAssigned(id)
	})
	l.tasks.Go(func() {
		for id, turn := range unknown {
			_ = c.operateCall(l.ctx, false, &aetherv1.TaskOperation{
				Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: id, Turn: turn, Reason: "its worker no longer runs it",
			})
		}
	})
}

// reconcileTasks gives the program the notices about its tasks that it missed
// while it was offline. It runs until the session ends.
func (l *link) reconcileTasks() {
	tr := l.c.tasks
	for {
		for ids := range slices.Chunk(tr.open(), reconcilePage) {
			for !l.reconcile(l.ctx, ids) {
				if !delay.Sleep(l.ctx, time.Second) {
					return
				}
			}
		}
		select {
		case <-tr.stale:
		case <-l.ctx.Done():
			return
		}
	}
}

// recheckTasks reconciles again if the session has changed since the given one,
// because the new session may have begun before a task was recorded.
func (c *Client) recheckTasks(session string) {
	if c.Session().ID != session {
		select {
		case c.tasks.stale <- struct{}{}:
		default:
		}
	}
}

// reconcile compares some tasks with the gateway. It reports false if it failed.
func (l *link) reconcile(ctx context.Context, ids []string) bool {
	c := l.c
	asOf := c.tasks.now()
	found, err := c.tasksByID(ctx, ids)
	if err != nil {
		return false
	}
	for _, id := range ids {
		if p, missed := c.tasks.compare(id, found[id], l.session.Address, asOf); missed {
			c.notices.put(Progressed{Progress: p})
		}
	}
	return true
}

// tasksByID reads those of up to reconcilePage tasks that the client may see.
func (c *Client) tasksByID(ctx context.Context, ids []string) (map[string]*aetherv1.TaskInfo, error) {
	found := map[string]*aetherv1.TaskInfo{}
	for page := ""; ; {
		filter := &aetherv1.TaskFilter{TaskIds: ids, Limit: reconcilePage, PageToken: page}
		answer, err := c.queryTasks(ctx, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST, Filter: filter})
		if err != nil {
			return nil, err
		}
		for _, info := range answer.GetTasks() {
			found[info.GetTaskId()] = info
		}
		if page = answer.GetNextPageToken(); page == "" {
			return found, nil
		}
	}
}

// open returns the ids of the tasks that are assigned to the program, then of those that it created.
func (tr *taskTracker) open() []string {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	ids := slices.Sorted(maps.Keys(tr.assigned))
	for _, id := range slices.Sorted(maps.Keys(tr.created)) {
		if tr.assigned[id] == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

func (tr *taskTracker) now() uint64 {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return tr.clock
}

// compare takes the state that a task had after the clock showed asOf, and
// returns the notice that the program missed. info is nil for a task that the
// client at the address self can no longer see.
func (tr *taskTracker) compare(id string, info *aetherv1.TaskInfo, self string, asOf uint64) (p Progress, missed bool) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	status, attempt, workspace := statusOf(info.GetStatus()), info.GetAttempt(), info.GetWorkspace()
	p = missedNotice(id, info, self)
	// The answer to an operation in flight will give the worker the outcome.
	if t := tr.assigned[id]; t != nil && t.ending == 0 && (t.version <= asOf || status.Over() && t.attempt <= attempt) {
		if status.Over() || info.GetAssignedTo() != self || attempt != t.attempt {
			delete(tr.assigned, id)
			missed, p.Workspace = true, t.workspace
		} else {
			missed = status.waits() != t.status.waits()
			tr.put(tr.assigned, id, workspace, attempt, status)
		}
	}
	switch t := tr.created[id]; {
	case t == nil:
	case status.Over():
		missed = missed || t.attempt <= attempt
	case t.version > asOf:
	case info == nil:
		delete(tr.created, id)
	case !status.waits():
		missed = missed || status != t.status || attempt != t.attempt
		tr.put(tr.created, id, workspace, attempt, status)
	}
	if missed && status.Over() {
		tr.end(id, outcomeOfTask{attempt: attempt, reconciled: true})
	}
	return p, missed
}

// missedNotice has the form of the gateway's notices about a task.
func missedNotice(id string, info *aetherv1.TaskInfo, self string) Progress {
	p := Progress{TaskID: id, Kind: TaskProgress, Recipient: self, Time: time.Now()}
	if info == nil {
		p.State, p.Summary = string(TaskQueued), "the task is no longer assigned to this worker"
		p.Metadata = map[string]string{"status": p.State}
		return p
	}
	p.State, p.Summary, p.Workspace = string(statusOf(info.GetStatus())), info.GetError(), info.GetWorkspace()
	p.Source = cmp.Or(info.GetAssignedTo(), info.GetCreatorActorId())
	p.Metadata = map[string]string{
		"status": p.State, "task_type": info.GetTaskType(), "attempt": strconv.Itoa(int(info.GetAttempt())),
		"started_at_ms": strconv.FormatInt(info.GetStartedAt()*1000, 10),
	}
	if TaskStatus(p.State) == TaskCompleted {
		p.Completion = 1
	}
	return p
}
