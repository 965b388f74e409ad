package notify

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// completion is the payload of a completion event.
type completion struct {
	SourceAgent string         `json:"source_agent"`
	Workspace   string         `json:"workspace"`
	EventNames  []string       `json:"event_names"`
	Data        completionData `json:"data"`
}

type completionData struct {
	TaskID        string            `json:"task_id"`
	Status        string            `json:"status"`
	TaskType      string            `json:"task_type"`
	CorrelationID string            `json:"correlation_id"`
	RootTaskID    string            `json:"root_task_id"`
	Metadata      map[string]string `json:"metadata"`
}

// EmitCompletion sends the completion event of a task that has just ended, if its creator asked for one.
// The event is lost if the gateway dies before the log has it.
func (s *Service) EmitCompletion(t *store.Task) {
	if s.o.Emit == nil || !strings.Contains(t.Spec, `"done":`) { // spares most tasks the decoding
		return
	}
	spec := machine.SpecOf(t)
	if spec.Done == nil || len(spec.Done.On) > 0 && !slices.Contains(spec.Done.On, int32(taskwire.Status(t.State))) {
		return
	}
	if spec.Metadata == nil {
		spec.Metadata = map[string]string{}
	}
	to, err := address.Event(t.Workspace)
	var payload []byte
	if err == nil {
		payload, err = json.Marshal(completion{
			SourceAgent: "orchestrator", Workspace: t.Workspace, EventNames: []string{cmp.Or(spec.Done.Name, "task."+string(t.State))},
			Data: completionData{
				TaskID: t.ID, Status: string(t.State), TaskType: t.Type, CorrelationID: t.CorrelationID, RootTaskID: t.RootID, Metadata: spec.Metadata,
			},
		})
	}
	if err != nil {
		s.o.Errors.LogFailure("encoding a completion event failed", err)
		return
	}
	s.o.Emit(to, t.Creator, payload)
}
