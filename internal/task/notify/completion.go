package notify

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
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

// endMessage is the payload of the message to a creator that has set notify.
type endMessage struct {
	TaskID   string `json:"task_id"`
	TaskType string `json:"task_type"`
	Status   string `json:"status"`
	Reason   string `json:"reason"`
	// Key is the task's idempotency key. The other fields are those of a [taskevent.Result].
	Key         string          `json:"key"`
	Result      json.RawMessage `json:"result,omitempty"`
	ResultError string          `json:"result_error,omitempty"`
}

// outgoing is a message about an end.
type outgoing struct {
	*envelope.Envelope
	// withoutResult returns the same message with a cause in place of the task's result. It is nil if the message has no result.
	withoutResult func(cause *wireerr.Error) *envelope.Envelope
}

// messagesOf returns the messages that a task's creators have asked for at an end. They depend only on the end and on the
// task's immutable fields, so the router recognises a retry. Their sender is a creator, as which no other client can send.
func (s *Service) messagesOf(t *store.Task, end store.TaskEnd, result taskevent.Result) []outgoing {
	spec, status := &t.Spec, string(end.State)
	messages := s.endMessages(t, spec, end, result, creatorsOf(t))
	if done := spec.Done; done != nil && (len(done.On) == 0 || slices.Contains(done.On, int32(taskwire.Status(end.State)))) {
		metadata := spec.Metadata
		if metadata == nil {
			metadata = map[string]string{}
		}
		e := s.envelopeOf(t, spec, end)
		e.Topic, e.Type = "event::"+t.Workspace, int32(aetherv1.MessageType_MESSAGE_TYPE_EVENT)
		e.Roles = machine.RolesOf(spec.UserRoles, acl.PersonOf(t.Creator)) // a trigger checks that she may call its target
		e.Payload = encode(completion{
			SourceAgent: "orchestrator", Workspace: t.Workspace, EventNames: []string{cmp.Or(done.Name, "task."+status)},
			Data: completionData{
				TaskID: t.ID, Status: status, TaskType: t.Type, CorrelationID: t.CorrelationID, RootTaskID: t.RootID, Metadata: metadata,
			},
		})
		messages = append(messages, outgoing{Envelope: &e})
	}
	return messages
}

// envelopeOf returns what the messages about one end have in common.
func (s *Service) envelopeOf(t *store.Task, spec *store.Spec, end store.TaskEnd) envelope.Envelope {
	// The time tells two ends of one attempt apart, if a failover of the database has undone the first.
	e := envelope.Envelope{Source: t.Creator, Workspace: t.Workspace, MessageID: fmt.Sprintf("%s-%d-%d", t.ID, end.Attempt, end.AtMS)}
	if traceparent := cmp.Or(s.o.Traces.TraceparentOfWhole(t), spec.Traceparent); traceparent != "" {
		e.Metadata = map[string]string{"traceparent": traceparent}
	}
	return e
}

// endMessages returns the message about an end for each of some creators, if the task has notify.
func (s *Service) endMessages(t *store.Task, spec *store.Spec, end store.TaskEnd, result taskevent.Result, creators []string) (messages []outgoing) {
	if !spec.Notify || s.erasedWithCreator(t, spec.Viewer) {
		return nil
	}
	common, status := s.envelopeOf(t, spec, end), string(end.State)
	body := endMessage{
		TaskID: t.ID, TaskType: t.Type, Status: status, Reason: diagnostic.Clean(end.Reason, diagnostic.Limit(s.o.MaxPayload())),
		Key: t.IdempotencyKey, Result: result.JSON, ResultError: result.Error,
	}
	messageTo := func(creator string, payload []byte) *envelope.Envelope {
		e := common
		e.Source, e.Topic, e.Subject, e.Payload = creator, creator, "task."+status, payload
		e.Metadata = map[string]string{"attempt": strconv.Itoa(int(end.Attempt))}
		maps.Copy(e.Metadata, common.Metadata)
		return &e
	}
	payload := encode(body)
	for _, creator := range creators {
		m := outgoing{Envelope: messageTo(creator, payload)}
		if len(result.JSON) > 0 {
			m.withoutResult = func(cause *wireerr.Error) *envelope.Envelope {
				short := body
				short.Result, short.ResultError = nil, taskevent.DroppedResult(cause).Error
				return messageTo(creator, encode(short))
			}
		}
		messages = append(messages, m)
	}
	return messages
}

// erasedWithCreator reports whether an erasure has covered both a task and its creator's state. It covers the tasks of
// that state's groups, and those that the user views. A message about the task would begin a new state for the erased user.
func (s *Service) erasedWithCreator(t *store.Task, viewer string) bool {
	if s.o.ErasedSince == nil {
		return false
	}
	covered := strings.HasPrefix(t.IdempotencyKey, store.GroupKeyPrefix) || viewer != "" && s.o.ErasedSince(viewer, t.CreatedAt)
	return covered && s.o.ErasedSince(t.Creator, t.CreatedAt)
}
