//go:build integration

package triggers_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/router/dedup"
)

func TestEndedCollectorNamesItsEvents(t *testing.T) {
	for name, end := range map[string]func(s *rollout, id string) (any, error){
		"tasks cancel": func(s *rollout, id string) (any, error) {
			return s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: "cancel"})
		},
		"calls cancel": func(s *rollout, _ string) (any, error) {
			return s.admin.CancelCalls(s.ctx, &adminv1.CancelCallsRequest{})
		},
		"failure": func(s *rollout, id string) (any, error) {
			s.expect("abc")
			return s.admin.GetTask(s.ctx, &adminv1.GetTaskRequest{TaskId: id})
		},
	} {
		t.Run(name, func(t *testing.T) {
			inRollout(t, joining["triggers"], func(s *rollout) {
				s.fillBasket(s.debounce, useDatabase)
				s.sendAll("a", "b", "c")
				id := s.calls()[0].ID
				response, err := end(s, id)
				s.check(err)
				warning := "leaves 3 events unhandled, its own and 2 that it had read; `gateway tasks retry " + id
				s.expectText(fmt.Sprint(response), warning)
				s.expectLogged(warning, 1)
				_, err = s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: "retry"})
				s.check(err)
				s.expect("abc")
			})
		})
	}
}

func TestIDWithAnotherSubjectWarns(t *testing.T) {
	inRollout(t, trigger("filter: order.*, key: subject"), func(s *rollout) {
		s.noteRequests()
		allow := s.deny() // so that the repeats share a batch
		s.send("order.paid", "other")
		time.Sleep(time.Second)
		for _, subject := range []string{"order.paid", "order.sent", "order.paid"} {
			s.send(subject, subject, client.WithMessageID("7"))
			for n := range 3 * dedup.PerPair { // the log forgets the id
				_, err := s.sender.SendAsync(s.ctx, "event::w", nil, client.WithMessageID(fmt.Sprint(time.Now().UnixMilli(), "-", n)))
				s.check(err)
			}
			time.Sleep(time.Second)
		}
		allow()
		s.expect("other", "order.paid")
		s.expectLogged("used its id for another subject", 1)
		s.expectLogged("id=7 source=ag::w::shop::1 subject=order.sent first_subject=order.paid", 1)
	})
}

func TestDefaultThatOverridesTheHandlerWarns(t *testing.T) {
	for options, want := range map[string]int{"key: subject": 1, "key: subject, when_busy: queue": 0, "filter: order": 0} {
		t.Run(options, func(t *testing.T) {
			inRollout(t, trigger(options), func(s *rollout) {
				s.serve(sleeping(time.Second), client.ServeWhenBusy(client.BusyInterrupt))
				s.expectLogged("overrides its handler's interrupt with queue", want)
			})
		})
	}
}

func TestCallHasItsEventsIDAndTime(t *testing.T) {
	inRollout(t, keyed["triggers"], func(s *rollout) {
		allow := s.deny()
		sent := time.Now()
		s.serve(func(_ context.Context, call *client.Call) error {
			return s.note("%s %v", call.Trigger.ID, call.Trigger.Time.Sub(sent).Round(time.Second))
		})
		s.send("order", "", client.WithMessageID("e1"))
		s.expect()
		allow()
		s.expect("e1 0s")
	})
}
