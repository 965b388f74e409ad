//go:build release

package browser

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// serveRefunds notes each request in the conversation's state. It fails the first attempt of a request that begins
// with "flaky", and answers any other with a receipt.
func serveRefunds(ctx context.Context, call *client.Call) error {
	if err := call.State().Put(ctx, "last", []byte(call.Text)); err != nil {
		return err
	}
	if strings.HasPrefix(call.Text, "flaky") && call.Attempt == 1 {
		return call.Fail("the bank is down")
	}
	fmt.Fprint(call, "Paid.")
	return call.WriteFile(ctx, client.Upload{Name: "Receipt-77.pdf", MediaType: "application/pdf", Content: strings.NewReader("%PDF")})
}

// The subjects of an operator's actions change while her dialogs are open. Search is on, as always under dev.
func TestAnOperatorActsOnlyOnWhatSheSees(t *testing.T) {
	testservices.NeedNode(t)
	testservices.Need(t, chromium())
	g := newGateway(t, "operated", []string{"AETHER_DATA_DIR=" + t.TempDir(), "AETHER_RETRY_INITIAL_DELAY=1h", "AETHER_RETRY_MAX_DELAY=1h"}, "dev")
	t.Cleanup(g.finish)
	check(t, g.start())
	close(g.begun)
	ctx := t.Context()
	connect := func(o client.Options, claims map[string]any) *client.Client {
		claims["workspaces"] = []string{"shop"}
		token, err := mint(time.Hour, claims)
		check(t, err)
		o.Addr, o.Token = g.GRPC, token
		c, err := client.Connect(ctx, o)
		check(t, err)
		t.Cleanup(func() { _ = c.Close(context.Background()) })
		return c
	}
	agent := func(implementation, specifier string, failure error) *client.Client {
		o := client.Options{Identity: client.Agent("shop", implementation, specifier), Handler: func(context.Context, *client.Message) error { return failure }}
		return connect(o, map[string]any{"kind": "agent", "impl": implementation, "spec": "*"})
	}
	ann := connect(client.Options{Identity: client.User("ann", "tab")}, map[string]any{"kind": "user", "user": "ann"})
	for _, specifier := range []string{"1", "10"} {
		agent("parser", specifier, client.DeadLetter(errors.New("no ZIP code")))
	}
	for n := range 7 {
		_, err := ann.Send(ctx, agent("tax", fmt.Sprint(n), errors.New("no rate")).Address(), nil)
		check(t, err)
	}
	record := `{"version":1,"revision":1,"state":{"balance":5},"timers":{"late":{"at":1000000000000},"next":{"at":4000000000000}}}`
	check(t, agent("account", "ann", nil).Keys(client.KeySpace{Scope: client.ScopeExclusive}).Put(ctx, "aether.state", []byte(record), 0))

	clerk := agent("clerk", "1", nil)
	go func() { _ = clerk.Serve(ctx, serveRefunds) }()
	call := func(text, conversation string, options ...client.CallOption) string {
		answer, err := ann.Call(ctx, clerk.Address(), text, append(options, client.InConversation(conversation), client.WithCallAttempts(1))...)
		check(t, err)
		_, _ = answer.Text(ctx) // some calls fail
		return answer.ID
	}
	flaky, overtaken := call("flaky", "alone"), call("flaky", "busy")
	call("hello", "busy")
	call("Where is it?", "refund", client.Replacing(call("Refund parcel 1Z-999-AA1", "refund")))

	c := &control{gateways: map[string]*gateway{"operated": g, "alone": g}} // the harness asks the latter for tokens
	t.Cleanup(c.stage.clear)
	server := httptest.NewServer(c.handler())
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/seen.mjs", "CONTROL="+server.URL, "FLAKY_CALL="+flaky, "OVERTAKEN_CALL="+overtaken) {
		tell(t, line)
	}
}
