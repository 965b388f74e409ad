package pool

import (
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// A suspect needs a worker without jobs, and busy workers might never be empty. So one
// worker gets no more jobs until it is empty, but only while all its jobs are younger
// than drainAge. After a suspect has waited for drainAfter, any worker will do.
const (
	drainAge   = time.Second
	drainAfter = time.Minute
)

// plan assigns jobs to workers. It changes neither of them, because the round may fail.
type plan struct {
	policy   retry.Policy
	slots    []slot
	free     int  // the sum over slots
	healthy  int  // workers on any gateway whose last job did not fail
	draining bool // one worker is being emptied for a suspect
	waiting  bool // a suspect has found no empty worker
	turn     uint64
}

// slot is a worker within a plan.
type slot struct {
	w          *Worker
	load, free int
	turn       uint64
	senders    map[uint32]struct{} // of its jobs; nil unless it takes one job per sender
	jobs       []*job              // assigned by the plan
}

func (p *Pool) newPlan() *plan {
	pl := &plan{policy: p.settings.Retry, slots: make([]slot, len(p.workers)), healthy: p.known.healthy, turn: p.turn}
	for i, w := range p.workers {
		s := &pl.slots[i]
		s.w, s.turn = w, w.turn
		if !w.failing {
			pl.healthy++
		}
		if !w.recorded {
			continue // a join that fails must leave no job behind
		}
		s.load, s.free = w.room()
		pl.free += s.free
		if s.free > 0 && w.prefetch.Load().OnePerSender {
			s.senders = make(map[uint32]struct{}, len(w.jobs))
			for _, j := range w.jobs {
				s.senders[j.Sender] = struct{}{}
			}
		}
	}
	return pl
}

// leastLoad returns the lowest load among the workers with room.
func (pl *plan) leastLoad() (load int) {
	found := false
	for i := range pl.slots {
		if s := &pl.slots[i]; s.free > 0 && (!found || s.load < load) {
			load, found = s.load, true
		}
	}
	return load
}

// assign gives a job to the best worker that can start it, and reports false if there
// is none.
func (pl *plan) assign(j *job) bool {
	alone := retry.Suspect(&j.Retry)
	best := pl.best(&j.Retry, alone)
	if best == nil {
		if alone {
			pl.drainFor(&j.Retry)
		}
		return false
	}
	pl.give(best, j)
	return true
}

// drainFor closes the least loaded worker that may be emptied for a suspect.
func (pl *plan) drainFor(r *store.Retry) {
	pl.waiting = true
	if pl.draining {
		return
	}
	overdue := time.Since(time.UnixMilli(r.DueMS)) > drainAfter
	var best *slot
	for i := range pl.slots {
		if s := &pl.slots[i]; s.free > 0 && (overdue || !s.w.hasJobOlderThan(drainAge)) && (best == nil || s.before(best)) {
			best = s
		}
	}
	if best != nil {
		pl.draining = true
		pl.close(best)
	}
}

// best returns the least loaded worker that may take a job. A retry prefers a worker
// that is not failing. With empty, the worker must hold no job.
func (pl *plan) best(r *store.Retry, empty bool) (best *slot) {
	bestAvoided := false
	for i := range pl.slots {
		s := &pl.slots[i]
		if s.free == 0 || empty && s.w.acknowledges() && len(s.w.jobs)+len(s.jobs) > 0 {
			continue
		}
		if _, held := s.senders[r.Sender]; held && r.Sender != 0 {
			continue
		}
		avoided := r.Nacks+r.Unhandled > 0 && (s.w.failing || s.w.o.Identity == r.Consumer)
		if avoided && pl.policy.Last(r) && pl.healthyBesides(s.w) {
			continue // a broken worker is always idle, and must not use the last attempt
		}
		if best == nil || bestAvoided && !avoided || bestAvoided == avoided && s.before(best) {
			best, bestAvoided = s, avoided
		}
	}
	return best
}

func (s *slot) before(other *slot) bool {
	return s.load < other.load || s.load == other.load && s.turn < other.turn
}

func (pl *plan) healthyBesides(w *Worker) bool {
	return pl.healthy > 1 || pl.healthy == 1 && w.failing
}

// give assigns a job to a worker, with or without room.
func (pl *plan) give(s *slot, j *job) {
	pl.turn++
	s.jobs, s.load, s.turn = append(s.jobs, j), s.load+1, pl.turn
	if s.senders != nil {
		s.senders[j.Sender] = struct{}{}
	}
	if retry.Suspect(&j.Retry) && s.w.acknowledges() {
		pl.close(s)
	} else if s.free > 0 {
		s.free--
		pl.free--
	}
}

// close gives a worker no further job in this plan.
func (pl *plan) close(s *slot) {
	pl.free -= s.free
	s.free = 0
}

// holder returns the worker that a retry is held for; nil if it is not on this gateway.
func (pl *plan) holder(r *store.Retry) *slot {
	for i := range pl.slots {
		if s := &pl.slots[i]; r.Holder != "" && s.w.recorded && s.w.o.Instance == r.Holder {
			return s
		}
	}
	return nil
}

// takesAny reports whether a worker could start one of the jobs.
func (pl *plan) takesAny(jobs []*job) bool {
	for _, j := range jobs {
		if pl.best(&j.Retry, false) != nil {
			return true
		}
	}
	return false
}
