package task

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// completionOf checks the request for a completion event. It returns nil if none is wanted.
func (s *Service) completionOf(c *Caller, e *aetherv1.TaskCompletionEvent, workspace string) (*machine.CompletionEvent, *wireerr.Error) {
	switch {
	case !e.GetEnabled():
		return nil, nil
	case s.o.Emit == nil:
		return nil, wireerr.New(wireerr.NotImplemented, "completion_event is not supported")
	case len(e.GetEventName()) > machine.MaxText:
		return nil, wireerr.New(wireerr.InvalidArgument, "completion_event.event_name has %d bytes; the limit is %d", len(e.GetEventName()), machine.MaxText)
	}
	done := &machine.CompletionEvent{Name: e.GetEventName()}
	for _, status := range e.GetOnStatuses() {
		if !slices.ContainsFunc(statesOf(status), store.TaskState.Over) {
			return nil, wireerr.New(wireerr.InvalidArgument, "completion_event.on_statuses: %v does not end a task", status)
		}
		if !slices.Contains(done.On, int32(status)) {
			done.On = append(done.On, int32(status))
		}
	}
	to, bad := address.Event(workspace)
	if bad != nil {
		return nil, wireerr.New(wireerr.InvalidArgument, "completion_event: %v", bad)
	}
	// The name selects the workflow that runs. A kind that cannot send events gets only the default names.
	if d := s.o.Router.Decide(&c.Principal, to); !d.Allowed && (done.Name != "" || d.Reason != acl.ReasonKind) {
		return nil, wireerr.New(wireerr.PermissionDenied, "completion_event: %s", d.Message(&c.Principal, to))
	}
	return done, nil
}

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

// emitCompletion sends the completion event of a task that has just ended, if its creator asked for one.
// The event is lost if the gateway dies before the log has it.
func (s *Service) emitCompletion(t *store.Task) {
	if s.o.Emit == nil || !strings.Contains(t.Spec, `"done":`) { // spares most tasks the decoding
		return
	}
	spec := machine.SpecOf(t)
	if spec.Done == nil || len(spec.Done.On) > 0 && !slices.Contains(spec.Done.On, int32(Status(t.State))) {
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
		s.logFailure("encoding a completion event failed", err)
		return
	}
	s.o.Emit(to, t.Creator, payload)
}
