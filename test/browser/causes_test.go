//go:build release

package browser

import (
	"context"
	"encoding/json"
	"errors"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// An application fails in six ways at once, on a gateway with the default settings. The scenario adds the
// launcher whose command crashes.
func TestANewOperatorFindsEachCause(t *testing.T) {
	testservices.NeedNode(t)
	testservices.Need(t, chromium())
	g := newGateway(t, "operated", []string{"AETHER_DATA_DIR=" + t.TempDir()}, "dev")
	t.Cleanup(g.finish)
	check(t, g.start())
	close(g.begun)
	ctx := t.Context()
	connect := func(implementation string, o client.Options) *client.Client {
		token, err := mint(time.Hour, map[string]any{"kind": "agent", "workspaces": []string{"shop"}, "impl": implementation, "spec": "*"})
		check(t, err)
		o.Addr, o.Token, o.Identity = g.GRPC, token, client.Agent("shop", implementation, "north-wind-traders")
		c, err := client.Connect(ctx, o)
		check(t, err)
		t.Cleanup(func() { _ = c.Close(context.Background()) })
		return c
	}
	connect("tax", client.Options{Handler: func(context.Context, *client.Message) error {
		return errors.New("no tax rate for <img src=x onerror=alert(1)>")
	}})
	connect("parser", client.Options{Handler: func(_ context.Context, m *client.Message) error {
		return client.DeadLetter(json.Unmarshal(m.Payload, new(any)))
	}})
	connect("mailer", client.Options{Handler: func(context.Context, *client.Message) error {
		<-ctx.Done()
		return nil
	}})
	connect("importer", client.Options{TaskHandler: func(_ context.Context, task *client.TaskRun) error {
		if task.Type == "import" {
			return client.DeadLetter(errors.New("row 17 has no amount"))
		}
		err := task.Report(ctx, client.Progress{Completion: 0.4, Summary: "400 of 1,000 invoices"})
		<-ctx.Done()
		return err
	}})
	backend := connect("backend", client.Options{})
	record := `{"version":1,"revision":12,"state":{"customer":"<img src=x onerror=alert(1)>","cents":9007199254740993,"orders":[{"id":"a, \"b\": {c}"}],"tags":[]},
		"timers":{"expire.<b>1042</b>":{"at":1900000000000,"failures":2}}}`
	check(t, backend.Keys(client.KeySpace{Scope: client.ScopeExclusive}).Put(ctx, "aether.state", []byte(record), 0))
	for _, to := range []string{"tax", "parser", "mailer", "improter"} {
		_, err := backend.Send(ctx, "ag::shop::"+to+"::north-wind-traders", []byte("{"), client.WithSubject("invoice.uploaded"))
		check(t, err)
	}
	for _, task := range [][2]string{{"importer", "import"}, {"importer", "export"}, {"researcher", "research"}, {"exproter", "archive"}} {
		_, err := backend.CreateTask(ctx, client.TaskSpec{Pool: task[0], Type: task[1], Payload: []byte(`{"file":"march.csv"}`)})
		check(t, err)
	}

	gateways := map[string]*gateway{"operated": g, "alone": g} // the harness asks the latter for tokens
	server := httptest.NewServer((&control{gateways: gateways}).handler())
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/causes.mjs", "CONTROL="+server.URL) {
		tell(t, line)
	}
}
