package notify

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// kindReported is the notice of a progress report, for other gateways. It may be lost.
const kindReported = "task.reported"

// report is a progress report for a task's subscribers.
type report struct {
	ID        string `json:"id"`
	Workspace string `json:"ws"`
	AtMS      int64  `json:"at"`    // unread, because Event has the time too; a message between gateways keeps its fields
	Event     []byte `json:"event"` // a TaskProgressEvent
}

// reports buffers the newest report of each task until the next tick, or the task's end.
type reports struct {
	mu sync.Mutex
	by map[string]report // at most maxReports; further ones are dropped, and followers get them from the store
}

const maxReports = 4096

// Reported passes the result of [taskevent.EncodeProgress] to a task's subscribers. They get the newest
// report at each tick. It does not block.
func (s *Service) Reported(id, workspace string, encoded []byte) {
	r := &s.reports
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.by == nil {
		r.by = map[string]report{}
	}
	if _, known := r.by[id]; known || len(r.by) < maxReports {
		r.by[id] = report{id, workspace, s.o.Now().UnixMilli(), encoded}
	}
}

// PublishReports sends the buffered reports to the followers on all gateways.
func (s *Service) PublishReports() {
	s.reports.mu.Lock()
	ids := slices.Collect(maps.Keys(s.reports.by))
	s.reports.mu.Unlock()
	for _, id := range ids {
		s.PublishReport(id)
	}
}

// PublishReport sends a task's buffered report, if there is one. It holds the lock meanwhile, so that the task's
// end cannot overtake a report that a tick is sending. It does not block.
func (s *Service) PublishReport(id string) {
	s.reports.mu.Lock()
	defer s.reports.mu.Unlock()
	r, buffered := s.reports.by[id]
	if !buffered {
		return
	}
	delete(s.reports.by, id)
	s.sendReport(&r)
	for _, gateway := range s.o.Events.Following() {
		_ = s.o.Presence.Send(gateway, kindReported, encode(r)) // the next report replaces a lost one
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
	if p := taskevent.DecodeProgress(r.Event, s.o.Now()); p != nil {
		s.o.Events.Progress(r.ID, r.Workspace, p)
	}
}

// Close stops receiving the progress reports of other gateways.
func (s *Service) Close() { s.stopListening() }

// encode returns the payload of a notice or a message.
func encode[T report | completion | endMessage](v T) []byte {
	var payload bytes.Buffer
	encoder := json.NewEncoder(&payload)
	encoder.SetEscapeHTML(false) // a result with markup would grow up to six times
	_ = encoder.Encode(v)        // these types have only strings, integers, bytes and checked JSON
	return bytes.TrimSuffix(payload.Bytes(), []byte("\n"))
}
