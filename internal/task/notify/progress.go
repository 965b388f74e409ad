package notify

import (
	"encoding/json"
	"sync"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// kindReported is the notice of a progress report, for other gateways. It may be lost.
const kindReported = "task.reported"

// report is a progress report for a task's subscribers.
type report struct {
	ID        string `json:"id"`
	Workspace string `json:"ws"`
	AtMS      int64  `json:"at"`
	Event     []byte `json:"event"` // a TaskProgressEvent
}

// reports buffers the newest report of each task until the next tick.
type reports struct {
	mu sync.Mutex
	by map[string]report // at most maxReports; further ones are dropped, because a newer one follows
}

const (
	maxReports = 4096
	// maxReport bounds an encoded event, in bytes. A larger event loses its metadata, and is
	// dropped if it is still too large.
	maxReport = 8 << 10
)

// Reported passes a worker's progress report to the task's subscribers. They get the newest
// report at each tick. A report with a recipient is private and is not passed on. It does not
// block.
func (s *Service) Reported(p *aetherv1.ProgressReport, workspace string) {
	if p.GetTaskId() == "" || p.GetRecipient() != "" {
		return
	}
	e := &aetherv1.TaskProgressEvent{State: p.GetState(), Progress: p.GetCompletion(), Message: diagnostic.Clean(p.GetSummary(), maxReport/2), Metadata: p.GetMetadata()}
	if proto.Size(e) > maxReport {
		e.Metadata = nil
	}
	b, err := proto.Marshal(e)
	if err != nil || len(b) > maxReport {
		return
	}
	r := &s.reports
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.by == nil {
		r.by = map[string]report{}
	}
	if _, known := r.by[p.GetTaskId()]; known || len(r.by) < maxReports {
		r.by[p.GetTaskId()] = report{p.GetTaskId(), workspace, s.o.Now().UnixMilli(), b}
	}
}

// PublishReports sends the buffered reports to the followers on all gateways.
func (s *Service) PublishReports() {
	s.reports.mu.Lock()
	by := s.reports.by
	s.reports.by = nil
	s.reports.mu.Unlock()
	if len(by) == 0 {
		return
	}
	gateways := s.o.Events.Following()
	for _, r := range by {
		s.sendReport(&r)
		for _, gateway := range gateways {
			_ = s.o.Presence.Send(gateway, kindReported, encode(r)) // the next report replaces a lost one
		}
	}
}

func (s *Service) onReportNotice(n presence.Notice) {
	var r report
	if json.Unmarshal(n.Payload, &r) == nil && r.ID != "" {
		s.sendReport(&r)
	}
}

// sendReport sends a report to the task's followers on this gateway.
func (s *Service) sendReport(r *report) {
	p := &aetherv1.TaskProgressEvent{}
	if proto.Unmarshal(r.Event, p) == nil {
		s.o.Events.Progress(r.ID, r.Workspace, r.AtMS, p)
	}
}

// Close stops receiving the progress reports of other gateways.
func (s *Service) Close() { s.stopListening() }

// encode returns a report as the payload of its notice.
func encode(r report) []byte {
	payload, _ := json.Marshal(r) // a report has only strings, numbers and bytes
	return payload
}
