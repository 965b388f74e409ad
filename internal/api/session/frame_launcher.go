package session

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const extensionLauncher = "urn:aether:launcher"

// Launchers serves the reports of launchers. It is safe for concurrent use.
type Launchers interface {
	// Report calls wake, which may be nil, when the launcher should report again.
	Report(ctx context.Context, c *access.Caller, r *aetherv1.LauncherReport, wake func()) (*aetherv1.LauncherStatus, *wireerr.Error)
}

// launcherReport queues a launcher's report, so that reports apply in their order.
func (s *frameHandler) launcherReport(r *aetherv1.LauncherReport) {
	size := proto.Size(r)
	if !s.admitTask(r, r.GetRequestId(), size) {
		return
	}
	if s.m.o.Launchers == nil || !s.negotiated(extensionLauncher) {
		s.reject(r.GetRequestId(), wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionLauncher))
		return
	}
	c := s.taskCaller(r)
	var wake func()
	if r.GetWakeable() {
		wake = s.wakeLauncher
	}
	if err := s.enqueue(size, func(ctx context.Context) {
		status, err := s.m.o.Launchers.Report(ctx, c, r, wake)
		if err != nil {
			s.recordRejection("launcher report", "", err)
			s.urgent(router.ErrorFrame(r.GetRequestId(), err))
			return
		}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_LauncherStatus{LauncherStatus: status}}))
	}); err != nil {
		s.reject(r.GetRequestId(), err)
	}
}

// wakeLauncher asks the client for a report. A slow reader loses the frame, and reports at its usual time.
func (s *Session) wakeLauncher() {
	s.box.Urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_LauncherWake{LauncherWake: &aetherv1.LauncherWake{}}}))
}

// traffic implements [dispatch.Worker.Traffic].
func (s *Session) traffic() dispatch.Activity {
	open, delivered := s.box.Activity()
	calls, served := s.http.Activity()
	return dispatch.Activity{Load: open + calls, Total: delivered + served}
}
