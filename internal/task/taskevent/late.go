package taskevent

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
)

// VoidAndComplete is [Service.Void], but also gives some steps their whole output. The journal may have all
// of that already, or its start.
func (s *Service) VoidAndComplete(j *Journal, void func(*store.EventDetail) bool, whole []*aetherv1.StoredEvent) []store.TaskEvent {
	rows, lacking := make([]store.TaskEvent, len(whole)), map[string]int{}
	for i, e := range whole {
		rows[i] = store.TaskEvent{
			Kind: writableKinds[e.GetKind()], Name: e.GetName(), MediaType: e.GetMediaType(), Data: e.GetData(), At: s.o.Now(),
			Detail: store.EventDetail{Step: e.GetStep(), Files: file.Encode(e.GetFiles())},
		}
		lacking[e.GetStep()] += length(&rows[i])
	}
	for i := range j.Output {
		lacking[j.Output[i].Detail.Step] -= length(&j.Output[i])
	}
	events := s.Void(j, func(d *store.EventDetail) bool { return void(d) || lacking[d.Step] > 0 })
	last := j.Last
	if len(events) > 0 {
		last = events[len(events)-1]
	}
	for _, row := range rows {
		if lacking[row.Detail.Step] > 0 {
			row.Detail.Origin = last.Seq + 1
			if row.IsReport() {
				row.Detail.Late = !j.counted.claim(&row)
			}
			row.Follow(&last)
			events, j.Output, last = append(events, row), append(j.Output, row.Repeated()), row
		}
	}
	return events
}

// length measures output alike, however its text is split into events.
func length(e *store.TaskEvent) int {
	if e.Kind == store.EventText {
		return len(e.Data)
	}
	return 1
}
