//go:build integration || race

package rest_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

const hookPath = "/v1/hooks/orders"

// startHook returns a gateway with one hook, and a function that signs with the library of Standard Webhooks.
func startHook(t *testing.T, options ...gatewaytest.Option) (*httpapitest.Shop, func(id, body string, at time.Time) httpapitest.Client) {
	secret := strings.Repeat("abcd", 8)
	to, _ := topology.ParseHookTarget("event::shop")
	h, err := hook.New("orders", hook.Format{Scheme: "standard"}, to)
	httpapitest.Check(t, err)
	httpapitest.Check(t, h.AddSecret(secret))
	signer, err := standardwebhooks.NewWebhook(secret)
	httpapitest.Check(t, err)
	shop := httpapitest.Start(t, rest.New, append(options, func(o *gateway.Options) { o.Hooks, o.MaxPayload = []hook.Hook{h}, 2048 })...)
	return shop, func(id, body string, at time.Time) httpapitest.Client {
		signature, err := signer.Sign(id, at, []byte(body))
		httpapitest.Check(t, err)
		return shop.As("").With("webhook-id", id).With("webhook-timestamp", fmt.Sprint(at.Unix())).With("webhook-signature", signature)
	}
}

func TestHookStoresEachSignedRequestOnce(t *testing.T) {
	t.Parallel()
	shop, signed := startHook(t)
	post := func(id, body string) *httpapitest.Response { return signed(id, body, time.Now()).Post(hookPath, body) }
	const paid = `{"type":"order.paid"}`
	largest := strings.Repeat("x", 2048)

	post("1", paid).Want(http.StatusOK, "subject=orders.order.paid", "duplicate=false")
	post("1", paid).Want(http.StatusOK, "duplicate=true")
	post("1", `{"type":"order.paid","try":3}`).Want(http.StatusOK, "duplicate=true")
	signed("2", paid, time.Now()).Post(hookPath, paid+" ").Want(http.StatusUnauthorized)
	signed("2", paid, time.Now().Add(-6*time.Minute)).Post(hookPath, paid).Want(http.StatusUnauthorized)
	shop.User("ann").Post(hookPath, paid).Want(http.StatusUnauthorized)
	post("2", largest+"x").Want(http.StatusRequestEntityTooLarge)
	signed("2", paid, time.Now()).Post(hookPath+"2", paid).Want(http.StatusNotFound)
	signed("2", "", time.Now()).Get(hookPath).Want(http.StatusMethodNotAllowed)
	allow := gatewaytest.AddRule(t, shop.Gateway, policytest.Rule{Effect: "deny", Principal: "br::hook::orders", Action: "send", Address: "event::shop", Grammar: "strict"})
	post("2", paid).Want(http.StatusForbidden)
	allow(shop.Gateway)
	post("2", largest).Want(http.StatusOK, "duplicate=false")

	engine := shop.Connect(client.WorkflowEngine("main"), shop.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Spec: "main", Workspaces: []string{"shop"}}))
	for i, want := range []string{paid, largest} {
		m, err := engine.Receive(shop.Ctx)
		httpapitest.Check(t, err)
		if string(m.Payload) != want || m.Key() != fmt.Sprint("br::hook::orders event::shop ", i+1) {
			t.Errorf("event %d has the key %q and the payload %.40q", i+1, m.Key(), m.Payload)
		}
	}
}

func TestHookReportsAnOutageOfTheLog(t *testing.T) {
	t.Parallel()
	var options *gateway.Options
	_, signed := startHook(t, func(o *gateway.Options) { options, o.PublishTimeout = o, time.Second })
	httpapitest.Check(t, options.Driver.Close())
	signed("1", "{}", time.Now()).Post(hookPath, "{}").Want(http.StatusServiceUnavailable, "error.retryable=true")
}

func TestReportIsAnEventAndNoPartOfTheAnswer(t *testing.T) {
	t.Parallel()
	shop := httpapitest.Start(t, rest.New)
	agent := shop.Connect(client.Agent("shop", "packer", "1"), shop.AgentToken("shop", "packer"))
	go agent.Serve(shop.Ctx, func(_ context.Context, call *client.Call) error { return call.Report(0.5, "Packing") })
	ann := shop.User("ann")
	id := ann.Post("calls", `{"to":"ag::shop::packer::1","text":"7"}`).At("id")
	var summaries string
	for e := range ann.Get("calls/" + id + "/events").Events {
		if e.Name == "report" {
			summaries += e.At("summary")
		}
	}
	if summaries != "Packing" {
		t.Errorf("the stream has the reports %q", summaries)
	}
	ann.Get("calls/"+id).Want(http.StatusOK, "status=completed", "data.0=")
}
