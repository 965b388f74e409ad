package session

import (
	"context"
	"errors"
	"maps"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Workers checks which worker holds a task. It is safe for concurrent use.
type Workers interface {
	// Owned describes a task that an identity holds. ok is false if the task does not exist, has
	// ended, has another worker, or has left the attempt, unless that is 0. Owned may query the store.
	Owned(ctx context.Context, task, identity string, attempt int32) (o turn.Ownership, ok bool, err error)
	// Running is Owned without the store. If ok is false, only Owned can decide.
	Running(task, identity string, attempt int32) (o turn.Ownership, ok bool)
	// Beat records that the worker of a task is alive, and Report also keeps what it has reported. They do not
	// block, and write at most once a second for each task.
	Beat(task string)
	Report(p *aetherv1.ProgressReport, o turn.Ownership)
}

// reports is a session's state for progress reports.
type reports struct {
	// queued counts the reports in the job queue. While it is not 0, later reports are queued too,
	// which keeps their order.
	queued atomic.Int32
	// owners caches the ownership lookups by task. Its expired entries were last removed at sweptAt. handling
	// guards both.
	owners  map[string]ownerLookup
	sweptAt time.Time
	// operations counts the session's finished task operations.
	operations atomic.Uint64
}

// ownerLookup says that a task was assigned to the session at a time.
type ownerLookup struct {
	owned turn.Ownership
	at    time.Time
	mark  ownerMark
}

// ownerMark changes when an attempt may have ended or begun, which outdates a cached lookup.
type ownerMark struct {
	operations uint64
	hasSlot    bool
}

func (s *frameHandler) markOf(task string) ownerMark {
	return ownerMark{s.reports.operations.Load(), s.worker.Holds(task)}
}

// knownOwner returns the ownership for a report that needs no lookup: it has no task, its task is known to run
// here, or an earlier lookup is still valid. The caller holds handling.
func (s *frameHandler) knownOwner(p *aetherv1.ProgressReport) (owned turn.Ownership, known bool) {
	if p.GetTaskId() != "" && s.m.o.Workers != nil {
		if owned, running := s.m.o.Workers.Running(p.GetTaskId(), s.identity, p.GetAttempt()); running {
			return owned, true
		}
	}
	l, cached := s.reports.owners[p.GetTaskId()]
	if !cached {
		return owned, p.GetTaskId() == ""
	}
	sameAttempt := p.GetAttempt() == 0 || p.GetAttempt() == l.owned.Attempt
	return l.owned, sameAttempt && s.m.o.Now().Sub(l.at) < ownerCacheTTL && l.mark == s.markOf(p.GetTaskId())
}

// cacheOwner keeps a lookup if there is room. The caller holds handling.
func (r *reports) cacheOwner(task string, l ownerLookup) {
	if r.owners == nil {
		r.owners = map[string]ownerLookup{}
	}
	if l.at.Sub(r.sweptAt) >= ownerCacheTTL {
		maps.DeleteFunc(r.owners, func(_ string, old ownerLookup) bool { return l.at.Sub(old.at) >= ownerCacheTTL })
		r.sweptAt = l.at
	}
	delete(r.owners, task)
	if len(r.owners) < maxCachedOwners {
		r.owners[task] = l
	}
}

// A session caches up to maxCachedOwners ownership lookups, each for ownerCacheTTL.
const maxCachedOwners, ownerCacheTTL = 1024, time.Second

// progress publishes a progress report, at once or after a lookup of its task's owner.
func (s *frameHandler) progress(p *aetherv1.ProgressReport) {
	if err := validate.Report(p); err != nil {
		s.rejectReport(p, err)
		return
	}
	limit := diagnostic.Limit(s.m.o.Router.MaxPayload())
	p.Summary = diagnostic.Clean(p.GetSummary(), limit)
	if step := p.GetStep(); step != nil {
		step.Detail = diagnostic.Clean(step.GetDetail(), limit)
	}
	if p.GetTaskId() != "" {
		s.worker.HeardReport()
	}
	r := &s.reports
	owned, known := s.knownOwner(p)
	switch {
	case !s.kind.Reports(), known && r.queued.Load() == 0:
		s.report(p, owned)
		return
	case p.GetTaskId() != "" && s.m.o.Workers == nil:
		s.rejectReport(p, errNoTask())
		return
	}
	r.queued.Add(1)
	err := s.enqueue(proto.Size(p), func(ctx context.Context) {
		defer r.queued.Add(-1)
		s.reportLater(ctx, p)
	})
	if err != nil {
		r.queued.Add(-1)
		s.rejectUnchecked(p, err)
	}
}

// reportLater publishes a queued report if the session holds its task.
func (s *frameHandler) reportLater(ctx context.Context, p *aetherv1.ProgressReport) {
	s.handling.Lock()
	owned, known := s.knownOwner(p)
	s.handling.Unlock()
	ok, mark := true, s.markOf(p.GetTaskId())
	if !known {
		var err error
		owned, ok, err = s.m.o.Workers.Owned(ctx, p.GetTaskId(), s.identity, p.GetAttempt())
		if err != nil {
			s.m.o.Logger.Warn("task ownership lookup failed; rejecting the progress report", "error", err)
			s.rejectUnchecked(p, wireerr.New(wireerr.Unavailable, "task ownership lookup is temporarily unavailable; the progress is not published"))
			return
		}
	}
	if !ok {
		s.rejectReport(p, errNoTask())
		return
	}
	s.handling.Lock()
	defer s.handling.Unlock()
	if s.hasEnded() || s.endIfExpired(s.m.o.Now()) {
		return
	}
	if !known {
		s.reports.cacheOwner(p.GetTaskId(), ownerLookup{owned, s.m.o.Now(), mark})
	}
	s.report(p, owned)
}

// report publishes a report that has no task, or whose task the session holds. The caller holds
// handling.
func (s *frameHandler) report(p *aetherv1.ProgressReport, owned turn.Ownership) {
	audience := router.Audience{
		Caller: owned.Caller, Viewer: owned.Viewer, Creator: owned.Creator, OtherCreators: owned.OtherCreators,
		Private: p.GetAttempt() != 0 && !p.GetBroadcast(), // the base protocol has no attempt
	}
	err := s.sender.Report(p, owned.Workspace, audience)
	switch {
	case p.GetTaskId() == "", !s.kind.Reports(): // no task was looked up
	case err == nil, err.Code == wireerr.RateLimited, err.Code == wireerr.WorkspaceRateLimited, errors.Is(err, acl.ErrMembershipExpired),
		router.FailedAtLog(err):
		// The router checks these last, so the report has passed the rules and the quota.
		s.m.o.Workers.Report(p, owned)
	case err.Code != wireerr.InvalidArgument:
		s.m.o.Workers.Beat(p.GetTaskId())
	}
	if err != nil {
		s.rejectReport(p, err)
	}
}

// rejectUnchecked rejects a report whose task could not be looked up. That is no silence of the task's worker.
func (s *frameHandler) rejectUnchecked(p *aetherv1.ProgressReport, err *wireerr.Error) {
	if s.worker.Holds(p.GetTaskId()) {
		s.m.o.Workers.Beat(p.GetTaskId())
	}
	s.rejectReport(p, err)
}

// errNoTask returns the same error for a missing task and for another worker's.
func errNoTask() *wireerr.Error {
	return wireerr.New(wireerr.NotFound, "this session is not working on such a task")
}

func (s *frameHandler) rejectReport(p *aetherv1.ProgressReport, err *wireerr.Error) {
	s.recordRejection("progress", p.GetTaskId(), err)
	id := p.GetRequestId()
	if len(id) > maxRequestID {
		id = "" // too long to echo
	}
	s.urgent(router.ErrorFrame(id, err))
}
