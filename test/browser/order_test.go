//go:build release

package browser

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// One call is begun by HTTP, approved by another person in the console, continued by a callback, and announced
// by a webhook. Both gateways get SIGKILL after each of the first three.
func TestAnOrderSurvivesAKillBetweenEachTwoInterfaces(t *testing.T) {
	backend := startBackend(t)
	a, b := newGateway(t, "a", nil, "serve"), newGateway(t, "b", nil, "serve")
	two := []*gateway{a, b}
	for _, g := range two {
		g.Env = append(g.Env, "AETHER_INSTANCE_ID="+g.name, "AETHER_HTTP_PUBLIC_URL=http://"+a.HTTP, backend.setting)
	}
	startTwo(t, two)
	killBoth := func() { check(t, errors.Join(a.stop(syscall.SIGKILL), b.stop(syscall.SIGKILL))) }
	startBoth := func() { check(t, errors.Join(a.start(), b.start())) }
	payments := serveOrders(t, a)
	ann, err := mint(time.Hour, map[string]any{"kind": "user", "user": "ann", "workspaces": []string{"shop"}})
	check(t, err)

	call := exchange(t, http.MethodPost, "http://"+a.HTTP+"/v1/ws/shop/calls?wait=600", ann, `{"to":"ag::shop::orders::1","text":"a teapot"}`)
	callURL := "http://" + b.HTTP + "/v1/ws/shop/calls/" + call.ID
	killBoth()
	startBoth()

	gateways := map[string]*gateway{"b": b, "alone": b} // the harness asks the latter for tokens
	server := httptest.NewServer((&control{gateways: gateways}).handler())
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/order.mjs", "CONTROL="+server.URL) {
		tell(t, line)
	}
	if t.Failed() {
		return
	}
	callbackURL := within(t, payments)
	killBoth()
	startBoth()

	exchange(t, http.MethodPost, callbackURL, "", `{"eur":30}`)
	killBoth()
	backend.up.Store(true)
	startBoth()

	if event := within(t, backend.ends); !strings.Contains(event, call.ID) {
		t.Errorf("the webhook announces another call: %s", event)
	}
	if got := exchange(t, http.MethodGet, callURL, ann, "").Text; got != `boss: approve, paid: {"eur":30}` {
		t.Errorf("the answer is %q", got)
	}
}

// backend is the endpoint of a webhook. It refuses the ends of calls until it is up.
type backend struct {
	setting string
	up      atomic.Bool
	ends    chan string // the first verified event of a completed call
}

func startBackend(t *testing.T) *backend {
	hookSecret, file := "whsec_"+strings.Repeat("A", 32), filepath.Join(t.TempDir(), "hook.secret")
	verifier, err := standardwebhooks.NewWebhook(hookSecret)
	check(t, errors.Join(err, os.WriteFile(file, []byte(hookSecret), 0o600)))
	b := &backend{ends: make(chan string, 1)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err == nil && !strings.Contains(string(body), `"completed"`) {
			return
		}
		if err != nil || !b.up.Load() || verifier.Verify(body, r.Header) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		offer(b.ends, string(body))
	}))
	t.Cleanup(server.Close)
	b.setting = fmt.Sprintf("AETHER_WEBHOOKS=[{name: backend, url: %q, secret_file: %q, workspaces: [shop]}]", server.URL, file)
	return b
}

// serveOrders connects the agent. The channel gets the URL that it gives to the payment provider.
func serveOrders(t *testing.T, g *gateway) <-chan string {
	id, claims, err := principal("ag::shop::orders::1")
	check(t, err)
	token, err := mint(time.Hour, claims)
	check(t, err)
	agent, err := client.Connect(t.Context(), client.Options{Addr: g.GRPC, Identity: id, Token: token})
	check(t, err)
	payments := make(chan string, 1)
	order := func(ctx context.Context, call *client.Call) error {
		reply, err := call.Ask(ctx, "Order "+call.Text+"?", client.AskChoices("approve", "deny"), client.AskApprovers("boss"))
		if err != nil {
			return err
		}
		payment, err := call.Callback(ctx, "payment")
		if err != nil {
			return err
		}
		offer(payments, payment.URL)
		body, err := payment.Wait(ctx)
		if err == nil {
			fmt.Fprintf(call, "%s: %s, paid: %s", reply.By, reply.Text, body.Text)
		}
		return err
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = agent.Serve(t.Context(), order, client.ServeResumable()) })
	t.Cleanup(func() {
		serving.Wait()
		_ = agent.Close(t.Context()) // that context has ended, so it does not wait
	})
	return payments
}

// exchange sends a request that must get the status 200. The token may be empty.
func exchange(t *testing.T, method, url, token, body string) (call struct{ ID, Text string }) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	check(t, err)
	r.Header.Set("Content-Type", "application/json")
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	check(t, err)
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		t.Fatalf("%s %s: got %d %s", method, url, response.StatusCode, answer)
	}
	check(t, errors.Join(err, json.Unmarshal(answer, &call)))
	return call
}

// offer drops a value if the channel is full.
func offer(to chan<- string, value string) {
	select {
	case to <- value:
	default:
	}
}

func within(t *testing.T, from <-chan string) (value string) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(testtier.HangGuard):
		t.Fatal("nothing has arrived")
	}
	return value
}
