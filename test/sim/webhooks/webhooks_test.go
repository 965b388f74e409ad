//go:build integration

package webhooks_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/task/webhook"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const pool = "tb::w::shop"

var secret = "whsec_" + strings.Repeat("A", 32)

// shop is two gateways, an agent and a user. It is also the network to the endpoints, of which "dead" never responds.
type shop struct {
	*world.World
	t    *testing.T
	user *client.Client
	// hanging makes the other endpoints act like "dead".
	hanging atomic.Bool

	mu sync.Mutex
	// received has "ENDPOINT TYPE ROOT STATUS APPROVERS" by endpoint and webhook id.
	received map[string]string
}

func (s *shop) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Host == "dead" || s.hanging.Load() {
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	body, _ := io.ReadAll(r.Body)
	verifier, _ := standardwebhooks.NewWebhook(secret)
	var e struct {
		Type string
		Data map[string]any
	}
	err := errors.Join(verifier.Verify(body, r.Header), json.Unmarshal(body, &e))
	if err != nil || e.Data["user"] != "ann" || bytes.Contains(body, []byte("private")) {
		s.t.Errorf("got %s: %v", body, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received[r.Host+r.Header.Get("Webhook-Id")] = fmt.Sprintf("%s %s %s %s %v", r.Host, e.Type, e.Data["root_call_id"], e.Data["status"], e.Data["approvers"])
	return &http.Response{StatusCode: http.StatusNoContent, Body: http.NoBody}, nil
}

func handle(ctx context.Context, call *client.Call) (err error) {
	switch command, rest, _ := strings.Cut(call.Text, " "); command {
	case "delegate":
		child, err := call.Call(ctx, pool, rest)
		if err == nil {
			_, err = child.Text(ctx)
		}
		return err
	case "ask":
		_, err = call.Ask(ctx, "private?")
	case "approve":
		_, err = call.Ask(ctx, "private?", client.AskApprovers("boss"))
	case "fail":
		err = call.Fail("private")
	}
	return err
}

func inShop(t *testing.T, run func(*shop)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &shop{t: t, received: map[string]string{}}
		endpoint := func(name, workspace string, events ...string) webhook.Endpoint {
			return webhook.Endpoint{Name: name, URL: "http://" + name, Secret: secret, Workspaces: []string{workspace}, Events: events}
		}
		s.World = world.New(t, world.Options{Gateways: 2, Tune: func(o *gateway.Options) {
			o.Webhooks = webhook.Options{Transport: s, Endpoints: []webhook.Endpoint{
				endpoint("dead", "*"), endpoint("ends", "*", webhook.CallEnded), endpoint("asks", "w", webhook.QuestionAsked), endpoint("other", "lab"),
			}}
		}})
		host := s.Host("agent")
		agent := host.MustConnect(client.Options{Identity: client.Task("w", "shop")}, s.Gateways...)
		go func() { _ = agent.Serve(host.Context(), handle, client.ServeResumable()) }()
		token := s.Token(auth.Claims{Kind: auth.KindUser, User: "ann", Workspaces: []string{"w"}})
		s.user = s.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "1"), Token: token}, s.Gateways...)
		run(s)
	})
}

// call returns the id of a call that has ended or asks.
func (s *shop) call(text string, options ...client.CallOption) string {
	s.t.Helper()
	answer, err := s.user.Call(s.t.Context(), pool, text, options...)
	if err != nil {
		s.t.Fatal(err)
	}
	_, _ = answer.Text(s.t.Context()) // the webhooks show the outcome
	return answer.ID
}

func (s *shop) want(events ...string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	slices.Sort(events)
	if got := slices.Sorted(maps.Values(s.received)); !slices.Equal(got, events) {
		s.t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(events, "\n"))
	}
}

func ended(id, status string) string { return "ends call.ended " + id + " " + status + " <nil>" }

func asked(id string, approvers any) string {
	return fmt.Sprintf("asks question.asked %s waiting_input %v", id, approvers)
}

func TestEachEndAndQuestionHasOneWebhookBesideADeadEndpoint(t *testing.T) {
	inShop(t, func(s *shop) {
		replaced, late := s.call("ask", client.InConversation("c")), s.call("approve", client.WithCallDeadline(time.Second))
		events := []string{
			asked(replaced, nil), ended(replaced, "cancelled"), asked(late, "[boss]"), ended(late, "failed"),
			ended(s.call("private", client.InConversation("c"), client.Replacing(replaced)), "completed"),
			ended(s.call("fail"), "failed"),
			ended(s.call("delegate private"), "completed"),
			asked(s.call("delegate delegate ask"), nil),
			asked(s.call("delegate delegate approve"), "[boss]"),
		}
		time.Sleep(5 * time.Second)
		s.want(events...)
		time.Sleep(time.Minute)
		if age := s.Gateways[0].Core().Counts().OldestWebhook; age < time.Minute {
			s.t.Errorf("the oldest webhook of the dead endpoint has the age %s", age)
		}
	})
}

func TestNoWebhookIsLostWithItsGateways(t *testing.T) {
	inShop(t, func(s *shop) {
		s.hanging.Store(true)
		var events []string
		// The gateways die before the claim, during the request, and after its timeout.
		for _, pause := range []time.Duration{time.Millisecond, 2 * time.Second, 18 * time.Second} {
			events = append(events, ended(s.call("private"), "completed"), asked(s.call("ask"), nil))
			time.Sleep(pause)
			for _, g := range s.Gateways {
				g.Kill()
			}
			for _, g := range s.Gateways {
				g.Start()
				g.AwaitReady(time.Minute)
			}
		}
		s.want()
		s.hanging.Store(false)
		time.Sleep(6 * time.Minute)
		s.want(events...)
	})
}

func TestEachReassignmentHasAWebhook(t *testing.T) {
	inShop(t, func(s *shop) {
		id, operator := s.call("delegate approve"), s.Operator(s.Gateways[0])
		for _, r := range []*adminv1.ReassignCallsRequest{{Approver: "boss", NewApprover: "gus"}, {Approver: "gus", NewApprover: "boss"}} {
			if _, err := operator.ReassignCalls(s.t.Context(), r); err != nil {
				s.t.Fatal(err)
			}
		}
		time.Sleep(5 * time.Second)
		s.want(asked(id, "[boss]"), asked(id, "[gus]"), asked(id, "[boss]"))
	})
}
