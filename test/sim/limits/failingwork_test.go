//go:build integration

package limits

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const handlersError = "no tax rate"

func failEachMinute(context.Context, *client.Message) error {
	return client.RetryAfter(errors.New(handlersError), time.Minute)
}

// explanation returns the reasons on an address's page.
func explanation(t *testing.T, op adminv1.AdminClient, address string) (reasons string) {
	t.Helper()
	explained, err := op.ExplainAddress(t.Context(), &adminv1.ExplainAddressRequest{Address: address})
	check(t, err)
	for _, m := range explained.GetMessages() {
		reasons += m.GetReason()
	}
	return reasons
}

// statusReason returns the reason that an operator gets for a message.
func statusReason(t *testing.T, op adminv1.AdminClient, messageID string) string {
	t.Helper()
	found, err := op.FindMessage(t.Context(), &adminv1.FindMessageRequest{MessageId: messageID})
	if err != nil || len(found.GetMessages()) != 1 {
		t.Fatalf("found %v, %v", found, err)
	}
	return found.GetMessages()[0].GetReason()
}

func TestARetriedMessageKeepsItsAge(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"streams.recent_bytes": "1MiB", "streams.partitions": "1"}}, func(t *testing.T, w *world.World) {
		g := w.Gateways[0]
		op, sender := w.Operator(g), connect(t, w, g, agent("sender"))
		for _, id := range []client.Identity{agent("failing"), client.Task(world.Workspace, "job")} {
			w.Host(id.String()).MustConnect(client.Options{Identity: id, Handler: failEachMinute})
		}
		time.Sleep(2 * tick)
		sent := time.Now()
		sender.store(agent("failing").String(), "message")
		sender.store("tb::"+world.Workspace+"::job", "job")
		wantAges := func(when string) {
			t.Helper()
			for _, prefix := range []string{agent("failing").String(), "tb::"} {
				list, err := op.ListBacklogs(t.Context(), &adminv1.ListBacklogsRequest{Prefix: prefix})
				if b := list.GetBacklogs(); err != nil || len(b) != 1 || time.UnixMilli(b[0].GetOldestMs()).Sub(sent).Abs() > time.Second {
					t.Errorf("%s: %s has %v, %v; want a message of %d", when, prefix, b, err, sent.UnixMilli())
				}
			}
		}
		time.Sleep(70 * time.Second)
		wantAges("in the cache")

		for range 4 {
			sender.store(agent("offline").String(), strings.Repeat("x", 500_000))
		}
		time.Sleep(time.Minute)
		wantAges("beyond the cache")

		w.Log.Refuse(true)
		defer w.Log.Refuse(false)
		time.Sleep(20 * time.Second)
		wantAges("without the broker")
	})
}

func TestOperatorFindsTheCausesOfAnEngineForAllWorkspaces(t *testing.T) {
	inWorldWith(t, world.Options{}, func(t *testing.T, w *world.World) {
		ctx, op, events := t.Context(), w.Operator(w.Gateways[0]), "event::"+world.Workspace
		host := w.Host("engine")
		host.MustConnect(client.Options{
			Identity: client.WorkflowEngine("all"),
			Token:    w.Token(auth.Claims{Subject: "engine", Kind: auth.KindWorkflowEngine, Spec: "all", Workspaces: []string{auth.AllWorkspaces}}),
			Handler: func(ctx context.Context, m *client.Message) error {
				if string(m.Payload) == "blocked" {
					<-host.Context().Done()
				}
				return failEachMinute(ctx, m)
			},
		})
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})
		for _, id := range []string{"failing", "blocked"} {
			_, err := sender.Send(ctx, events, []byte(id), client.WithMessageID(id))
			check(t, err)
		}
		time.Sleep(10 * time.Second)
		totals, err := op.Totals(ctx, &adminv1.TotalsRequest{WithWarnings: true})
		retried := totals.GetFailures().GetRetried()
		if err != nil || len(retried) != 1 {
			t.Fatalf("the totals are %v, %v", totals, err)
		}
		wantCauses := func(where, reasons string) {
			if !strings.Contains(reasons, handlersError) || !strings.Contains(reasons, "has had it for") {
				t.Errorf("%s: %q", where, reasons)
			}
		}
		wantCauses("the statuses", statusReason(t, op, "failing")+statusReason(t, op, "blocked"))
		wantCauses("the event address", explanation(t, op, events))
		wantCauses("the address in the totals", explanation(t, op, retried[0].GetAddress()))
		_, err = op.ExplainAddress(ctx, &adminv1.ExplainAddressRequest{Address: "event::*/9999"})
		wantEqual(t, "an unknown partition is rejected", err != nil, true)
	})
}

// A store may have an erasure's revocation, and still have the errors of that user's retries.
func TestTheRevocationAloneHidesTheErrorOfAnErasedMessage(t *testing.T) {
	inWorldWith(t, world.Options{}, func(t *testing.T, w *world.World) {
		ctx, g, failing := t.Context(), w.Gateways[0], agent("failing").String()
		op := w.Operator(g)
		w.Host("failing").MustConnect(client.Options{Identity: agent("failing"), Handler: failEachMinute})
		alice := w.Host("alice").MustConnect(client.Options{Identity: client.User("alice", "1"), Workspace: world.Workspace})
		_, err := alice.Send(ctx, failing, nil, client.WithMessageID("m"))
		check(t, err)
		want := func(when string, shown, stored int) {
			t.Helper()
			rows, err := w.Database.Store().Retries(ctx, failing)
			check(t, err)
			wantEqual(t, "the retries "+when, len(rows), stored)
			wantEqual(t, "the shown errors "+when, strings.Count(explanation(t, op, failing)+statusReason(t, op, "m"), handlersError), shown)
		}
		time.Sleep(3 * tick)
		want("before the erasure", 2, 1)
		check(t, g.Core().Trust.Revoke(ctx, store.Revocation{What: store.RevokedErased, ID: "alice"}))
		time.Sleep(3 * tick)
		want("after the erasure", 0, 1)
		time.Sleep(time.Minute)
		want("after the due time", 0, 0)
	})
}
