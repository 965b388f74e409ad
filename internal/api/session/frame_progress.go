package session

import (
	"context"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Workers checks which worker holds a task. It is safe for concurrent use.
type Workers interface {
	// Owned describes a task that an identity holds. ok is false if the task does not exist, has
	// ended, or has another worker. Owned may query the store.
	Owned(ctx context.Context, task, identity string) (o turn.Ownership, ok bool, err error)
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
	// These cache the last ownership lookup: this task was assigned to the session at this time. handling
	// guards them.
	task  string
	owned turn.Ownership
	at    time.Time
}

// ownerCacheTTL is how long an ownership lookup is cached.
const ownerCacheTTL = time.Second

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
	known := p.GetTaskId() == "" || p.GetTaskId() == r.task && s.m.o.Now().Sub(r.at) < ownerCacheTTL
	switch {
	case !s.kind.Reports(), known && r.queued.Load() == 0:
		s.report(p)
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
	owned, ok := turn.Ownership{}, true
	if p.GetTaskId() != "" {
		var err error
		owned, ok, err = s.m.o.Workers.Owned(ctx, p.GetTaskId(), s.identity)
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
	if p.GetTaskId() != "" {
		s.reports.task, s.reports.owned, s.reports.at = p.GetTaskId(), owned, s.m.o.Now()
	}
	s.report(p)
}

// report publishes a report that has no task, or whose task the session holds. The caller holds
// handling.
func (s *frameHandler) report(p *aetherv1.ProgressReport) {
	var owned turn.Ownership
	if p.GetTaskId() != "" {
		owned = s.reports.owned
	}
	err := s.sender.Report(p, owned.Workspace, owned.Caller)
	switch {
	case p.GetTaskId() == "":
	case err == nil, err.Code == wireerr.RateLimited, err.Code == wireerr.WorkspaceRateLimited: // the rates are checked last
		s.m.o.Workers.Report(p, owned)
	case err.Code == wireerr.QuotaExceeded, err.Code == wireerr.Unavailable:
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
