package orchestrator

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// checkInterval is the time between two checks of the local workers' tasks. A worker's
	// session outlives its task by at most about that long.
	checkInterval = time.Second
	// checkPage is the number of tasks that one query reads.
	checkPage = 500
	// maxEnded bounds the session ends that wait to be stored. Further ones are dropped, and
	// package task reports them through [Service.Lost].
	maxEnded = 1 << 14
	// closeTimeout bounds how long a clean close waits for the store.
	closeTimeout = 2 * time.Second
)

// WorkerSession is a session of an identity that may have been launched.
type WorkerSession struct {
	Session, Identity string
	// Instance is that of [task.Worker].
	Instance string
	// Run is the attempt that its task token is valid for. It is zero for another credential.
	Run auth.TaskRun
	// Deliver sends it the task that it was launched for. It must not block. It is nil if the
	// session takes no tasks.
	Deliver func(*aetherv1.TaskAssignment) bool
	// End closes the session because its task has ended. It must not block.
	End func(reason string)
}

// workers holds the local sessions that belong to a launch, and the session ends that are not
// stored yet.
type workers struct {
	mu    sync.Mutex
	by    map[string]*WorkerSession // by session
	ended map[string]sessionEnd     // by session; at most maxEnded
	wake  chan struct{}
}

type sessionEnd struct {
	worker WorkerSession
	clean  bool
	tries  int
	due    time.Time
}

// Find implements [auth.TaskTokens].
func (s *Service) Find(ctx context.Context, hash string) (auth.TaskRun, auth.Claims, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	t, ok, err := s.o.Store.TaskByToken(ctx, hash)
	switch {
	case err != nil:
		return auth.TaskRun{}, auth.Claims{}, fmt.Errorf("%w: %w", auth.ErrKeysAway, err)
	case !ok || t.State.Over() || t.TokenHash != hash:
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	identity := workerOf(&t)
	a, err := address.Parse(identity)
	if err != nil {
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	run := auth.TaskRun{Task: t.ID, Attempt: t.Attempt}
	claims := auth.Claims{
		Subject: identity, Workspaces: []string{a.Workspace()}, Impl: a.Implementation(), Spec: a.Specifier(), IssuedAt: t.ChangedAt,
	}
	switch a.Prefix() {
	case address.PrefixAgent:
		claims.Kind = auth.KindAgent
	case address.PrefixUniqueTask:
		claims.Kind = auth.KindTask
	case address.PrefixTask:
		claims.Kind, claims.Spec, run.Specifier = auth.KindTask, "", a.Specifier()
	default:
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	return run, claims, nil
}

// workerOf returns the identity that a task's token is valid for.
func workerOf(t *store.Task) string {
	if t.Mode == store.TaskStart && isPool(t.Target) {
		return poolWorker(t)
	}
	if t.Launch != "" {
		return t.Launch
	}
	if spec, err := task.DecodeSpec(t.Spec); err == nil && spec.TokenFor != "" {
		return spec.TokenFor
	}
	return t.AssignedTo
}

// Connected reports a new session. If the session has a task token, Connected marks the launch
// as running. The error is then [auth.ErrTaskToken] if the token's attempt has ended, or a
// store error. A session with another credential takes over its identity's active launch in the
// background.
func (s *Service) Connected(ctx context.Context, w WorkerSession) error {
	if w.Run.Task == "" {
		if _, _, ok := s.launchable(w.Identity); ok {
			s.spawn(func() { s.adoptWorker(w) })
		}
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	t, err := s.o.Tasks.Change(ctx, w.Run.Task, func(t *store.Task) error {
		if t.Attempt != w.Run.Attempt || t.TokenHash == "" || workerOf(t) != w.Identity {
			return errStale
		}
		return s.markRunning(t, &w)
	})
	switch {
	case isStale(err):
		return auth.ErrTaskToken
	case err != nil:
		return err
	}
	s.stats.Arrived.Add(1)
	s.orchestrators.untrack(w.Run.Task)
	s.workers.add(w)
	s.deliverTask(ctx, &t, &w)
	return nil
}

// deliverTask sends a worker the task that launched it, unless the task is only a launch.
func (s *Service) deliverTask(ctx context.Context, t *store.Task, w *WorkerSession) {
	if t.Mode == store.TaskStart || t.Launch == "" || w.Deliver == nil {
		return
	}
	payload, err := s.o.Store.TaskPayload(ctx, t.ID)
	if err != nil {
		s.o.Logger.Warn("reading a task payload failed; assigning the task without it", "task", t.ID, "error", err)
	}
	w.Deliver(baseAssignment(t, payload))
}

// markRunning is the change that makes a connected worker the holder of its launch.
func (s *Service) markRunning(t *store.Task, w *WorkerSession) error {
	now := s.o.Now()
	switch t.State {
	case store.TaskAssigned, store.TaskStarting:
		if err := task.Move(t, task.Run, "", now); err != nil {
			return err
		}
		t.HolderInstance = w.Instance
	case store.TaskQueued:
		return errStale
	default:
		if t.State.Over() {
			return errStale
		}
	}
	t.AssignedTo, t.Missed = w.Identity, ""
	task.Adopt(t, w.Identity, w.Session, s.o.Presence.Self().ID, now)
	return nil
}

// adoptWorker gives an identity's active launch to a session that has its own credential.
func (s *Service) adoptWorker(w WorkerSession) {
	ctx, cancel := s.storeContext()
	defer cancel()
	list, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: w.Identity, Active: true}, store.TaskPage{}, 1)
	if err != nil || len(list) == 0 {
		return // after an error, Due finds the worker through presence
	}
	t, err := s.o.Tasks.Change(ctx, list[0].ID, func(t *store.Task) error {
		if t.State == store.TaskQueued { // the worker connected without an orchestrator
			if err := task.Move(t, task.Assign, "", s.o.Now()); err != nil {
				return err
			}
		}
		return s.markRunning(t, &w)
	})
	if err != nil {
		return
	}
	s.stats.Arrived.Add(1)
	s.orchestrators.untrack(t.ID)
	w.Run = auth.TaskRun{Task: t.ID, Attempt: t.Attempt}
	// Its own credential stays valid after the task has ended.
	w.End = nil
	s.workers.add(w)
	s.deliverTask(ctx, &t, &w)
}

func (l *workers) add(w WorkerSession) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.by == nil {
		l.by = map[string]*WorkerSession{}
	}
	if l.ended[w.Session].worker.Session != "" {
		return // the session has already ended
	}
	l.by[w.Session] = &w
}

// Disconnected reports that a session that was passed to [Service.Connected] has ended and its
// lease is free. clean means that the worker closed the session itself, which completes its
// task. Disconnected tries to store a clean end before it returns, so that the client's next
// step sees the result.
func (s *Service) Disconnected(w WorkerSession, clean bool) {
	l := &s.workers
	l.mu.Lock()
	if known := l.by[w.Session]; known != nil {
		w.Run = known.Run
	}
	delete(l.by, w.Session)
	l.mu.Unlock()
	e := sessionEnd{worker: w, clean: clean, due: s.o.Now()}
	if w.Run.Task != "" && (!clean || s.storeEnd(&e, closeTimeout) != nil) {
		l.mu.Lock()
		if l.ended == nil {
			l.ended = map[string]sessionEnd{}
		}
		if len(l.ended) < maxEnded {
			l.ended[w.Session] = e
		}
		l.mu.Unlock()
		signal(l.wake)
	}
	s.SessionEnded(w.Identity)
}

// runWorkers stores the ends of sessions, and closes the sessions whose tasks have ended.
func (s *Service) runWorkers() {
	last := time.Now()
	s.every(checkInterval, s.workers.wake, func() {
		s.storeEnds()
		if time.Since(last) >= checkInterval/2 {
			last = time.Now()
			s.checkWorkers()
		}
	})
}

// storeEnds stores the session ends that are due, oldest first. It stops at the first failure.
func (s *Service) storeEnds() {
	l, now := &s.workers, s.o.Now()
	l.mu.Lock()
	var due []sessionEnd
	for _, e := range l.ended {
		if !now.Before(e.due) {
			due = append(due, e)
		}
	}
	l.mu.Unlock()
	slices.SortFunc(due, func(a, b sessionEnd) int { return a.due.Compare(b.due) })
	for _, e := range due {
		err := s.storeEnd(&e, callTimeout)
		l.mu.Lock()
		if err == nil {
			delete(l.ended, e.worker.Session)
		} else {
			e.due = s.o.Now().Add(backoff(e.tries))
			e.tries++
			l.ended[e.worker.Session] = e
		}
		l.mu.Unlock()
		if err != nil {
			return // the store is unavailable
		}
	}
}

// storeEnd completes a worker's task after a clean close, and otherwise begins its grace
// window. It does nothing if the session no longer holds that attempt.
func (s *Service) storeEnd(e *sessionEnd, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	_, err := s.o.Tasks.Change(ctx, e.worker.Run.Task, func(t *store.Task) error {
		if t.HolderSession != e.worker.Session || t.Attempt != e.worker.Run.Attempt || t.State.Over() {
			return task.ErrUnchanged
		}
		now := s.o.Now()
		if e.clean && !task.Suspended(t.State) {
			return task.Move(t, task.Complete, "", now)
		}
		return s.abandon(t, e.clean, now)
	})
	if isStale(err) {
		return nil
	}
	return err
}

// abandon records that the session of a launched worker has ended.
func (s *Service) abandon(t *store.Task, clean bool, now time.Time) error {
	return task.Timeouts{Grace: max(s.o.GraceWindow, time.Millisecond)}.Abandon(t, clean, now)
}

// checkWorkers closes the sessions whose tokens are no longer valid, because their tasks have
// ended or moved to another attempt.
func (s *Service) checkWorkers() {
	l := &s.workers
	byTask := map[string]*WorkerSession{}
	l.mu.Lock()
	for _, w := range l.by {
		byTask[w.Run.Task] = w
	}
	l.mu.Unlock()
	ids := make([]string, 0, len(byTask))
	for id := range byTask {
		ids = append(ids, id)
	}
	for page := range slices.Chunk(ids, checkPage) {
		ctx, cancel := s.storeContext()
		list, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: page}, store.TaskPage{}, checkPage)
		cancel()
		if err != nil {
			return // the next check retries
		}
		valid := make(map[string]bool, len(list))
		for i := range list {
			t := &list[i]
			w := byTask[t.ID]
			// A worker with its own credential may have connected before a token was issued.
			valid[t.ID] = !t.State.Over() && t.Attempt == w.Run.Attempt && (t.TokenHash != "" || t.HolderSession == w.Session)
		}
		for _, id := range page {
			if valid[id] {
				continue
			}
			w := byTask[id]
			l.mu.Lock()
			if l.by[w.Session] == w {
				delete(l.by, w.Session)
			}
			l.mu.Unlock()
			if w.End != nil {
				w.End("the task has ended or moved to another attempt")
			}
		}
	}
}

// Context returns ConfigSnapshot.task_context for a launched worker. It is empty for a session
// without a task token.
func (s *Service) Context(ctx context.Context, run auth.TaskRun) (map[string]string, error) {
	if run.Task == "" {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	t, ok, err := s.o.Store.Task(ctx, run.Task)
	if err != nil || !ok {
		return nil, err
	}
	i, _ := s.o.Registry.Find(t.Implementation, t.Workspace)
	return contextOf(&t, i), nil
}

func contextOf(t *store.Task, i *store.Implementation) map[string]string {
	c := map[string]string{}
	spec, err := task.DecodeSpec(t.Spec)
	if err != nil {
		spec = &task.Spec{}
	}
	for k, v := range spec.Metadata {
		c[k] = v
	}
	for k, v := range launchParams(t, i) {
		c["lp."+k] = v
	}
	c["task_id"], c["workspace"], c["implementation"], c["profile"] = t.ID, t.Workspace, t.Implementation, t.Profile
	if a, err := address.Parse(workerOf(t)); err == nil {
		c["specifier"] = a.Specifier()
	}
	if t.Grant.SubjectType == "user" {
		c["user"] = t.Grant.SubjectID
	} else if a, err := address.Parse(t.Creator); err == nil && a.Prefix() == address.PrefixUser {
		c["user"] = a.UserID()
	}
	if t.Grant.RootSubjectType == "user" {
		c["root_user"] = t.Grant.RootSubjectID
	}
	return c
}
