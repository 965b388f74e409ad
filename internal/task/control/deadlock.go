package control

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// stuckAfter is how long a call must have been queued to be part of a deadlock.
	stuckAfter = time.Second
	// maxSearchedPools bounds the pools of one search, and maxSearchedCalls the queued calls of one of its reads.
	maxSearchedPools = 32
	maxSearchedCalls = 10_000
)

// MayDeadlock reports whether a queued call may be one for which the calls that fill its limit wait.
func (c *Controls) MayDeadlock(t *store.Task) bool {
	return t.Link != "" && c.RestrictsTask(t) && c.waitsForRoom(t)
}

// waitsForRoom reports whether a call has been queued for a while, and waits neither for an operator nor for a backoff.
func (c *Controls) waitsForRoom(t *store.Task) bool {
	return c.o.Now().Sub(t.ChangedAt) >= stuckAfter && !c.Paused(t.Queue(), true) && (t.DueAt.IsZero() || t.Blocked())
}

// saveIfDeadlocked repeats an assignment without counting the calls that wait for it in a cycle. That happens
// when two agents call each other, or when an operator sets a limit below the number of waiting parents.
func (c *Controls) saveIfDeadlocked(ctx context.Context, queued *store.Task, w *store.TaskWrite) error {
	s := &search{c: c, start: queued, pools: map[store.Pool][]store.RunningCall{}, below: map[string][]*store.Task{}, free: map[string]bool{}}
	waiting := s.run(ctx)
	switch {
	case s.err != nil:
		return s.err
	case len(waiting) == 0:
		return store.ErrHeldBack
	}
	w.Admission.Exempt = append(w.Admission.Exempt, waiting...)
	return store.SaveAlone(ctx, c.o.Store, w)
}

// search looks for a deadlock. A queued call is stuck if all running calls in its way are stuck, and a running
// call is stuck if one of its queued descendants is.
type search struct {
	c     *Controls
	start *store.Task
	pools map[store.Pool][]store.RunningCall
	below map[string][]*store.Task // the queued descendants of each running call
	free  map[string]bool          // the calls that are certainly not stuck
	err   error

	// A pass assumes that each call is stuck from when it first visits it.
	visited map[string]bool
	cyclic  bool // the pass has returned to start
}

// run returns the stuck calls of start's pool, or nil unless start is in a cycle. It repeats its pass until no
// assumption turns out wrong.
func (s *search) run(ctx context.Context) (stuck []string) {
	for known := -1; known < len(s.free); {
		known, stuck, s.visited, s.cyclic = len(s.free), nil, map[string]bool{}, false
		if !s.queuedIsStuck(ctx, s.start) || !s.cyclic {
			return nil
		}
		for _, call := range s.running(ctx, s.start.Pool()) {
			if s.runningIsStuck(ctx, call.ID) {
				stuck = append(stuck, call.ID)
			}
		}
	}
	return stuck
}

// decide examines a call once in each pass, and reports whether it is stuck.
func (s *search) decide(id string, isStuck func() bool) bool {
	if !s.visited[id] && !s.free[id] {
		s.visited[id] = true
		if !isStuck() {
			s.free[id] = true
		}
	}
	return !s.free[id]
}

func (s *search) queuedIsStuck(ctx context.Context, t *store.Task) bool {
	return s.decide(t.ID, func() bool {
		room := Room{controls: s.c.of(t.Queue(), true), running: s.running(ctx, t.Pool())}
		blockers := room.blockers(t)
		if blockers == nil { // it waits for a slot, which any call that its workers can get may have
			blockers = slices.DeleteFunc(slices.Clone(room.running), func(call store.RunningCall) bool {
				return call.IsTask || call.Workspace != t.Workspace || t.Target != "" && call.Target != "" && call.Target != t.Target
			})
		}
		for _, call := range blockers {
			if !s.runningIsStuck(ctx, call.ID) {
				return false
			}
		}
		return len(blockers) > 0
	})
}

func (s *search) runningIsStuck(ctx context.Context, id string) bool {
	return s.decide(id, func() (stuck bool) {
		for _, t := range s.below[id] { // all of them, because any may be start
			s.cyclic = s.cyclic || t.ID == s.start.ID
			stuck = s.queuedIsStuck(ctx, t) || stuck
		}
		return stuck
	})
}

// running returns the running calls of a pool, and those of other workspaces that share a control with it. At first
// it reads them, with their queued descendants.
func (s *search) running(ctx context.Context, pool store.Pool) []store.RunningCall {
	pool = s.c.Widest(pool)
	calls, known := s.pools[pool]
	if known || s.err != nil || len(s.pools) == maxSearchedPools {
		return calls
	}
	var queued []store.Task
	calls, s.err = s.c.o.Store.RunningCalls(ctx, pool)
	if s.err == nil {
		queued, s.err = s.c.queuedInTrees(ctx, calls, store.TaskFilter{}, maxSearchedCalls)
	}
	for i := range queued {
		if t := &queued[i]; s.c.waitsForRoom(t) {
			for _, ancestor := range t.Spec.Ancestors {
				s.below[ancestor] = append(s.below[ancestor], t)
			}
		}
	}
	s.pools[pool] = calls
	return calls
}
