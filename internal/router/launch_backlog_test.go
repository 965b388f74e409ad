package router

import (
	"errors"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// If the failure counted as an empty backlog, the launcher would not check again.
func TestUnreadablePositionsAreNoEmptyBacklog(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.agent("a", client(0)).stores(absent, "waiting")
		w.store.SetFault(storetest.Only("Consumptions", storetest.FailNext(1, false)))
		if needed, _, err := w.r.NeedConsumers(t.Context(), []string{absent}); !errors.Is(err, storetest.ErrFault) {
			t.Errorf("during the fault: %v, %v", needed, err)
		}
		if needed, _, err := w.r.NeedConsumers(t.Context(), []string{absent, bystander}); len(needed) != 1 || !needed[absent] || err != nil {
			t.Errorf("after the fault: %v, %v", needed, err)
		}
	})
}

// The reset stores the position 0 for a consumer, and the new log's first message has that position too.
func TestFirstMessageOfANewLogNeedsAConsumer(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.agent("absent", client(0))
		for _, text := range series("old", 3) {
			a.stores(absent, text)
			c.consumes(text)
		}
		c.leave()
		time.Sleep(10 * time.Second)
		w.log.Lose(0, 0)
		a.stores(absent, "first")
		time.Sleep(30 * time.Second)
		if needed, _, err := w.r.NeedConsumers(t.Context(), []string{absent}); !needed[absent] || err != nil {
			t.Errorf("%v, %v", needed, err)
		}
	})
}

func TestEventsThatEitherKindOfEngineConsumedAreNoBacklog(t *testing.T) {
	t.Parallel()
	for name, workspaces := range map[string]acl.WorkspaceSet{"one workspace": acl.Workspaces("w"), "all": acl.All()} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				a, engine := w.agent("a", client(0)), w.engine(workspaces)
				publish := func(text string) {
					event := &aetherv1.SendMessage{TargetTopic: "event::w", Payload: []byte(text), MessageType: aetherv1.MessageType_MESSAGE_TYPE_EVENT}
					if err := a.sender.Send(event); err != nil {
						t.Fatal(err)
					}
				}
				publish("consumed")
				engine.consumes("consumed")
				engine.leave()
				publish("waiting")
				time.Sleep(10 * time.Second)
				if _, known, err := w.r.inspector.CommittedUpTo(t.Context(), parsed(t, "event::w")); !known || err != nil {
					t.Errorf("the events have no committed position: %v", err)
				}
				if got := w.backlogOf("event::w"); got.Count != 1 {
					t.Errorf("the backlog is %+v", got)
				}
			})
		})
	}
}
