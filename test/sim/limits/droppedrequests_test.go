//go:build integration

package limits

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// endRequest ends a request as its payload says.
func endRequest(ctx context.Context, m *client.Message) error {
	refusal := errors.New("no such order")
	switch string(m.Payload) {
	case "dead letter":
		return client.DeadLetter(refusal)
	case "exception":
		return errors.Join(errors.New("a secret"), client.Drop(refusal))
	case "failures":
		return client.RetryAfter(refusal, time.Millisecond)
	case "reply first":
		_, _ = m.Reply(ctx, []byte("the reply")) // the requester checks that it arrives
	case "later":
		time.Sleep(2 * time.Second)
	}
	return client.Drop(refusal)
}

func wantDropped(t *testing.T, err error, reason string) {
	t.Helper()
	e, ok := errors.AsType[*client.Error](err)
	if !ok || e.Code != client.CodeNoReply || e.Details["reason"] != "dropped" || !strings.HasSuffix(e.Message, reason) {
		t.Errorf("the request has ended with %v, want a drop for %q", err, reason)
	}
}

func TestDroppedRequestFailsAtOnce(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for _, id := range []client.Identity{agent("responder"), client.Task(world.Workspace, "render")} {
			w.Host("responder").MustConnect(client.Options{Identity: id, Handler: endRequest}, w.Gateways[0])
		}
		for i, g := range w.Gateways {
			user := w.Host("user").MustConnect(client.Options{Identity: client.User("ann", strings.Repeat("w", i+1)), Workspace: world.Workspace}, g)
			for to, exhausted := range map[string]string{agent("responder").Address(): "rejected", pool: "unfinished"} {
				ask := func(payload string) (*client.Message, error) {
					ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
					defer cancel()
					return user.Request(ctx, to, []byte(payload))
				}
				for payload, reason := range map[string]string{
					"drop": "no such order", "dead letter": "no such order", "exception": outcome.HiddenReason, "failures": exhausted,
				} {
					_, err := ask(payload)
					wantDropped(t, err, reason)
				}
				reply, err := ask("reply first")
				check(t, err)
				wantEqual(t, "the reply before a drop", string(reply.Payload), "the reply")
			}
		}
	})
}

func TestRequesterLearnsOfADropAfterItsReconnect(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		responder := w.Host("responder").MustConnect(client.Options{Identity: agent("responder"), Handler: endRequest}, w.Gateways[0])
		g := w.Gateways[1]
		requester := w.Host("requester").MustConnect(client.Options{Identity: agent("requester")}, g)
		var ended inbox[error]
		go func() {
			_, err := requester.Request(t.Context(), responder.Address(), []byte("later"))
			ended.add(err)
		}()
		time.Sleep(time.Second)
		g.Kill()
		time.Sleep(5 * time.Second)
		g.Start()
		now(t).within(time.Minute, "the end of the request", ended.has(1))
		wantDropped(t, ended.all()[0], "no such order")
	})
}

// A tracked request would report its drop too, but its receipt and its votes cost messages between the gateways.
func TestAnsweredRequestIsNotTrackedAndCostsNoRecord(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 2, Settings: map[string]string{"streams.partitions": "1"}}, func(t *testing.T, w *world.World) {
		responder := w.Host("responder").MustConnect(client.Options{Identity: agent("responder"), Handler: func(ctx context.Context, m *client.Message) error {
			_, err := m.Reply(ctx, nil)
			return err
		}}, w.Gateways[0])
		requester := w.Host("requester").MustConnect(client.Options{Identity: agent("requester")}, w.Gateways[1])
		_, err := requester.Request(t.Context(), responder.Address(), nil)
		check(t, err)
		time.Sleep(tick)
		records, tracked := 0, false
		for _, entry := range w.Log.Entries(0) {
			for it := streams.Open(entry.Data); it.Next(); {
				var v envelope.View
				check(t, v.Parse(it.Bytes()))
				if topic := string(v.Topic); topic == requester.Address() || topic == responder.Address() {
					records, tracked = records+1, tracked || v.Tracking != 0
				}
			}
		}
		wantEqual(t, "the records of a request and its reply", records, 2)
		wantEqual(t, "one of them is tracked", tracked, false)
	})
}
