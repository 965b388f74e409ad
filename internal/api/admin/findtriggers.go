package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// addTriggers adds what the triggers have made of a stored event.
func (s *Service) addTriggers(ctx context.Context, place *adminv1.MessagePlace, e *inspect.Found) {
	letters := sync.OnceValues(func() ([]deadletter.Record, error) { return s.deadLettersOf(ctx, e) })
	reads := func(d *forward.Definition) bool { return d.From.Takes(e.Topic) }
	for _, t := range s.o.Triggers {
		// A trigger that calls into the workspace may have a misspelt from.
		if !slices.ContainsFunc(t.Definitions(), reads) && address.EventPrefix+t.To.Workspace() != e.Topic {
			continue
		}
		outcome, err := s.triggerOutcome(ctx, t, e, letters)
		if err != nil {
			s.o.Logger.Warn("finding the call of an event failed", "trigger", t.Name, "error", err)
			outcome = &adminv1.TriggerOutcome{State: "unknown", Reason: "the store or the dead-letter queue did not respond; try again in a moment"}
		}
		outcome.Trigger = t.Name
		place.Triggers = append(place.Triggers, outcome)
	}
	if place.GetReason() == locate.ReasonOffline {
		place.Reason = ""
		if len(place.GetTriggers()) == 0 {
			place.Reason = "no workflow engine is connected, and this gateway has no trigger that reads " + e.Topic
		}
	}
}

func (s *Service) triggerOutcome(ctx context.Context, t *forward.Trigger, e *inspect.Found, letters func() ([]deadletter.Record, error)) (*adminv1.TriggerOutcome, error) {
	found, err := t.Outcome(ctx, e)
	if err != nil {
		return nil, err
	}
	outcome := &adminv1.TriggerOutcome{State: found.State, Reason: found.Reason}
	if found.CallID != "" {
		call, _, err := s.o.Store.Task(ctx, found.CallID)
		first := call.Spec.Trigger
		switch {
		case err != nil || first == nil: // it has just been deleted
		case first.Subject == e.Subject:
			outcome, err = s.callOutcome(ctx, &call)
			if time.UnixMilli(e.TimestampMS).Sub(call.CreatedAt) > time.Minute { // more than the gateways' clocks differ
				outcome.Reason = strings.TrimSuffix("it repeats the id of an earlier event, whose payload counts; "+outcome.GetReason(), "; ")
			}
		case found.State != forward.Skipped:
			outcome.State = "duplicate"
			outcome.Reason = fmt.Sprintf("its sender has also used this id for the subject %q, whose call %s counts; send the event again with a new id", first.Subject, call.ID)
		}
		return outcome, err
	}
	list, err := letters()
	for _, d := range list {
		if d.Reason == deadletter.Trigger && d.FailedBy == t.ID() {
			return &adminv1.TriggerOutcome{State: "given_up", DeadLetterPosition: d.Position, Reason: fmt.Sprintf("%s; see dead letter %d", d.LastError, d.Position)}, nil
		}
	}
	if found.State == forward.Missed && err == nil {
		var why string
		if why, err = s.beyondReplay(ctx, t, e.TimestampMS); why != "" {
			return &adminv1.TriggerOutcome{State: "unknown", Reason: "no call was found, but " + why}, nil
		}
		outcome.Reason += "; `gateway triggers replay` makes its call"
	}
	return outcome, err
}

// callOutcome describes an event's call. That of a joined event is completed once it is read, so its reader counts.
func (s *Service) callOutcome(ctx context.Context, call *store.Task) (*adminv1.TriggerOutcome, error) {
	reason := call.Reason
	if id := machine.ReaderOf(call); id != "" {
		reader, found, err := s.o.Store.Task(ctx, id)
		if !found {
			return &adminv1.TriggerOutcome{State: "unknown", Reason: "the call " + id + " has read the event, and is no longer kept"}, err
		}
		call, reason = &reader, "this call has read the event"
		if reader.State.Over() && reader.State != store.TaskCompleted {
			reason += ", but has not completed; `gateway tasks retry " + id + "` runs it again"
		}
	}
	if call.State == store.TaskQueued {
		info, _ := s.o.Tasks.Operator.Find(ctx, call.ID) // the state is worth showing without a reason
		reason = cmp.Or(info.GetQueueReason(), reason)
	}
	outcome := &adminv1.TriggerOutcome{CallId: call.ID, State: call.Status(), Reason: reason}
	if call.ShowsHold() {
		outcome.State = "held"
	}
	return outcome, nil
}
