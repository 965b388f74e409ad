package webhook

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The types of events.
const (
	CallEnded     = "call.ended"
	QuestionAsked = "question.asked"
)

// event is the body of a webhook. It has nothing that a user or an agent has written.
type event struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      eventData `json:"data"`
}

type eventData struct {
	Workspace  string   `json:"workspace"`
	CallID     string   `json:"call_id"`
	RootCallID string   `json:"root_call_id"`
	To         string   `json:"to"`
	ContextID  string   `json:"context_id,omitempty"`
	Status     string   `json:"status"`
	User       string   `json:"user,omitempty"`
	EndUser    string   `json:"end_user,omitempty"`
	Approvers  []string `json:"approvers,omitempty"`
}

// typeOf returns the event for a task's new status, or "".
//
// A question passes up a tree of calls, and has an event only where a person can answer it: an approver at
// the call that has asked, and the root's caller at the top.
func typeOf(t *store.Task) string {
	switch isRoot := t.Link == ""; {
	case !t.IsCall():
	case t.State.Over() && isRoot:
		return CallEnded
	case t.Phase() != store.PhaseAsking:
	case machine.QuestionOf(t.Wait).Restricted():
		if machine.AskedFor(t) == nil {
			return QuestionAsked
		}
	case isRoot || machine.AsksRootCaller(t):
		return QuestionAsked
	}
	return ""
}

// idOf returns the id of a task's event. A call that waits again at the same question repeats it,
// unless the question has been reassigned.
func idOf(t *store.Task, eventType string) string {
	occasion := fmt.Sprint(t.Attempt, t.State, t.ChangedAt.UnixMilli())
	if eventType == QuestionAsked {
		occasion = cmp.Or(machine.TokenOf(t.Wait), occasion)
		if w := t.Wait; w != nil && w.Reassignments > 0 {
			occasion += fmt.Sprint(" ", w.Reassignments)
		}
	}
	sum := sha256.Sum256([]byte(t.ID + " " + occasion))
	return fmt.Sprintf("msg_%x", sum[:16])
}

func bodyOf(t *store.Task, eventType string) string {
	spec := &t.Spec
	data := eventData{
		Workspace: t.Workspace, CallID: t.ID, RootCallID: t.ID, To: machine.QueueAddress(t), ContextID: t.ContextID, Status: t.Status(),
		User: spec.User, EndUser: spec.EndUser,
	}
	if len(spec.Ancestors) > 0 {
		data.RootCallID = spec.Ancestors[0]
	}
	if question := machine.QuestionOf(t.Wait); question != nil && eventType == QuestionAsked {
		data.Approvers = question.Approvers
	}
	body, _ := json.Marshal(event{Type: eventType, Timestamp: t.ChangedAt.UTC(), Data: data}) // it has only strings and a current time
	return string(body)
}

// announce is the service's [store.Announcer].
func (s *Service) announce(t *store.Task) (deliveries []store.WebhookDelivery) {
	eventType := typeOf(t)
	for _, to := range s.senders {
		if eventType != "" && to.wants(t.Workspace, eventType) {
			deliveries = append(deliveries, store.WebhookDelivery{Endpoint: to.Name, ID: idOf(t, eventType), Body: bodyOf(t, eventType)})
		}
	}
	return deliveries
}
