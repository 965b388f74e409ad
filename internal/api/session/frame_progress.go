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
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Workers checks which worker holds a task. It is safe for concurrent use.
type Workers interface {
	// Owned returns the workspace of a task that an identity holds. ok is false if the task does
	// not exist, has ended, or has another worker. Owned may query the store. caller is the root
	// caller of a call, and "" for any other task.
	Owned(ctx context.Context, task, identity string) (workspace, caller string, ok bool, err error)
	// Beat records that the worker of a task is alive. It does not block, and writes at most once a
	// second for each task.
	Beat(task, identity string)
}

// reports is a session's state for progress reports.
type reports struct {
	// queued counts the reports in the job queue. While it is not 0, later reports are queued too,
	// which keeps their order.
	queued atomic.Int32
	// These cache the last ownership lookup: this task was assigned to the session at this time. handling
	// guards them.
	task, workspace, caller string
	at                      time.Time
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
		s.rejectReport(p, err)
	}
}

// reportLater publishes a queued report if the session holds its task.
func (s *frameHandler) reportLater(ctx context.Context, p *aetherv1.ProgressReport) {
	workspace, caller, owned := "", "", true
	if p.GetTaskId() != "" {
		var err error
		workspace, caller, owned, err = s.m.o.Workers.Owned(ctx, p.GetTaskId(), s.identity)
		if err != nil {
			s.m.o.Logger.Warn("task ownership lookup failed; rejecting the progress report", "error", err)
			s.rejectReport(p, wireerr.New(wireerr.Unavailable, "task ownership lookup is temporarily unavailable; the progress is not published"))
			return
		}
	}
	if !owned {
		s.rejectReport(p, errNoTask())
		return
	}
	s.handling.Lock()
	defer s.handling.Unlock()
	if s.hasEnded() || s.endIfExpired(s.m.o.Now()) {
		return
	}
	if p.GetTaskId() != "" {
		s.reports.task, s.reports.workspace, s.reports.caller, s.reports.at = p.GetTaskId(), workspace, caller, s.m.o.Now()
	}
	s.report(p)
}

// report publishes a report that has no task, or whose task the session holds. The caller holds
// handling.
func (s *frameHandler) report(p *aetherv1.ProgressReport) {
	workspace, caller := "", ""
	if p.GetTaskId() != "" {
		workspace, caller = s.reports.workspace, s.reports.caller
	}
	if err := s.sender.Report(p, workspace, caller); err != nil {
		s.rejectReport(p, err)
		return
	}
	if p.GetTaskId() != "" {
		s.m.o.Workers.Beat(p.GetTaskId(), s.identity)
		if s.m.o.Tasks != nil {
			s.m.o.Tasks.Notices.Reported(p, workspace)
		}
	}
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
