package client

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// taskPollEvery is the interval of the poll for the changes that have no notice: a resume, and the pause of
	// a task that its worker has created. Every fullPollEvery-th poll covers all runs, because a notice can be lost.
	taskPollEvery = time.Second
	fullPollEvery = 10
	// lastPollTimeout bounds the poll of a closing client.
	lastPollTimeout = 5 * time.Second
	// drainCheckEvery is how often a closing client checks whether its tasks have ended.
	drainCheckEvery = 10 * time.Millisecond
)

// taskServer holds the tasks of [Options.TaskHandler], passes the gateway's changes on to them, and drains them.
// task_served.go has the states of one task. It is safe for concurrent use.
type taskServer struct {
	c     *Client
	slots chan struct{} // one element for each running handler
	// claiming ends when the drain begins, and running when it ends.
	claiming, running         context.Context
	stopClaiming, stopRunning context.CancelFunc

	mu    sync.Mutex
	tasks map[string]*servedTask // the gateway bounds them
}

func newTaskServer(c *Client) *taskServer {
	s := &taskServer{c: c, slots: make(chan struct{}, c.opts.MaxTasks), tasks: map[string]*servedTask{}}
	s.running, s.stopRunning = context.WithCancel(c.handlerCtx)
	s.claiming, s.stopClaiming = context.WithCancel(s.running)
	return s
}

// worker returns the name under which the gateway assigns tasks to this client.
func (s *taskServer) worker() string { return cmp.Or(s.c.Address(), s.c.opts.Identity.String()) }

// assigned takes an assignment. It does not block.
func (s *taskServer) assigned(a *aetherv1.TaskAssignment) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t, known := s.tasks[a.GetTaskId()]
	if known {
		t.wake()
	} else {
		t = &servedTask{s: s, id: a.GetTaskId(), assignment: a, woken: make(chan struct{}, 1)}
		s.tasks[t.id] = t
		go t.serve()
	}
	t.latest = max(t.latest, a.GetAttempt())
	status := statusOf(a.GetStatus())
	if !a.GetInherited() {
		t.launch = status == TaskRunning || status.waits()
	}
	if status == TaskRunning && (a.GetInherited() || a.GetLaunchedEarlier()) {
		t.inherited = a.GetAttempt()
	}
}

// created takes a task that the client has created for itself, for which the gateway sends no assignment.
func (s *taskServer) created(ctx context.Context, id string, r *aetherv1.CreateTaskRequest) error {
	attempt := 1
	if !r.GetIdempotencyKeyDrawn() {
		// The key may name an older task. If that has begun, it is served already or arrives as an inherited one.
		task, err := s.c.Task(ctx, id)
		if err != nil || task.Worker != s.worker() || task.Status == TaskRunning || task.Status.Over() {
			return err
		}
		attempt = task.Attempt
	}
	s.assigned(&aetherv1.TaskAssignment{TaskId: id, Attempt: int32(attempt), Payload: bytes.Clone(r.GetPayload()), Metadata: maps.Clone(r.GetMetadata())})
	return nil
}

// heard takes a notice about a task. The end of an attempt is final, so that notice cancels its run without a read,
// if it has the source that the gateway gives it.
func (s *taskServer) heard(u *aetherv1.ProgressUpdate, state taskState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.tasks[u.GetTaskId()]
	if t == nil || state.status == TaskRunning && !t.parked {
		return
	}
	t.latest = max(t.latest, state.attempt)
	if t.run != nil && t.run.attempt <= state.lastEnded() && u.GetSource() == t.creator {
		t.run.cancel()
	}
	t.wake()
}

// forget removes a task, unless it may have changed since it was last read.
func (s *taskServer) forget(t *servedTask) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(t.woken) > 0 {
		return false
	}
	delete(s.tasks, t.id)
	return true
}

// matching returns the ids of the tasks that meet a condition, which runs under the lock.
func (s *taskServer) matching(condition func(*servedTask) bool) (ids []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, t := range s.tasks {
		if condition(t) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (s *taskServer) has(id string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tasks[id] != nil
}

func (s *taskServer) idle() bool {
	return len(s.matching(func(t *servedTask) bool { return !t.parked })) == 0
}

// hasOpenLaunch reports whether a clean close could complete a task whose handler has not succeeded.
func (s *taskServer) hasOpenLaunch() bool {
	return len(s.matching(func(t *servedTask) bool { return t.launch })) > 0
}

// keepPolling polls for as long as a session lasts. The first poll finds what has changed between the sessions.
func (s *taskServer) keepPolling(session context.Context) {
	worker := s.worker()
	for round := 0; session.Err() == nil; round++ {
		s.poll(session, func(t *servedTask) bool {
			return t.parked || t.run != nil && (t.creator == worker || round%fullPollEvery == 0)
		})
		delay.Sleep(session, taskPollEvery)
	}
}

// poll wakes those of the selected tasks that have changed.
func (s *taskServer) poll(ctx context.Context, selected func(*servedTask) bool) {
	for ids := range slices.Chunk(s.matching(selected), reconcilePage) {
		found, err := s.c.tasksByID(ctx, ids)
		if err != nil {
			return // the next poll covers them
		}
		s.mu.Lock()
		for _, id := range ids {
			if t := s.tasks[id]; t != nil && t.watched != t.stateOf(found[id]) {
				t.wake()
			}
		}
		s.mu.Unlock()
	}
}

// drainAnnouncement returns nil until the drain has begun. A program without a task handler may be working on tasks
// that it has not claimed, so it keeps them.
func (s *taskServer) drainAnnouncement() *aetherv1.DrainTasks {
	if s.claiming.Err() == nil {
		return nil
	}
	return &aetherv1.DrainTasks{ReturnUnclaimed: s.c.opts.TaskHandler != nil}
}

// announceDrain waits until the drain has begun, and then asks the gateway to assign no further task to a session.
func (s *taskServer) announceDrain(l *link) {
	select {
	case <-s.claiming.Done():
		frame := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_DrainTasks{DrainTasks: s.drainAnnouncement()}}
		_ = l.sendFrame(l.ctx, frame) // the next session repeats it
	case <-l.ctx.Done():
	}
}

// noTask is an id that no task has.
const noTask = "00000000-0000-0000-0000-000000000000"

// drain waits until the gateway has the results of all handlers, or the client cuts them off.
func (s *taskServer) drain() {
	defer s.stopRunning()
	awaitCondition(s.running, s.idle)
	l, err := s.c.connected()
	if err == nil && s.c.opts.TaskHandler != nil {
		ctx, cancel := context.WithTimeout(l.ctx, lastPollTimeout)
		defer cancel()
		if s.c.opts.TaskToken != "" {
			// The task that has launched this process may still be in flight. It arrives before any response.
			// A list without an id would make the gateway search the tasks of all agents of the implementation.
			_, _ = s.c.tasksByID(ctx, []string{noTask})
		}
		s.poll(ctx, func(t *servedTask) bool { return t.parked })
	}
	awaitCondition(s.running, s.idle)
}

// abandon gives the tasks whose handlers were cut off up to handOverTimeout to fail their attempts. Otherwise the
// grace window ends them.
func (s *taskServer) abandon() {
	l, err := s.c.connected()
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(l.ctx, handOverTimeout)
	defer cancel()
	awaitCondition(ctx, s.idle)
}

// awaitCondition waits until a condition holds or ctx ends.
func awaitCondition(ctx context.Context, holds func() bool) {
	for !holds() && ctx.Err() == nil {
		delay.Sleep(ctx, drainCheckEvery)
	}
}
