//go:build integration

package gateway_test

import (
	"context"
	"errors"
	"sync"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// While the database hangs or is down, operators and new clients get retryable errors, and
// connected sessions and their tasks continue. No change is partial. A gateway learns of changes
// that it missed when the database is back.
func TestSessionsSurviveADatabaseOutage(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	db := testservices.NewPostgres(t)
	check(t, gatewaytest.MigrateUp(db.URL()))
	open := func() *postgres.Store {
		s, err := postgres.Open(ctx, db.URL(), postgres.Options{})
		check(t, err)
		t.Cleanup(func() { _ = s.Close() })
		return s
	}
	own, operator := open(), open()
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) {
		o.AutoCreate = false
		o.Store, o.TaskGrace = own, shortGrace
	})
	r := &gatewaytest.Deployment{A: g, B: g}
	for _, name := range []string{"w", "v"} {
		r.Create(t, name)
	}
	service, agent, other := r.Service(t, g), r.Agent(t, g, "w", "1"), r.Agent(t, g, "v", "1")
	talks := func(text string) {
		t.Helper()
		if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::v::echo::1", text, text)); code != "" {
			t.Errorf("a send: %s", code)
		}
		if m := other.Message(); string(m.GetPayload()) != text {
			t.Errorf("delivered: %q", m.GetPayload())
		}
	}

	graceEnds(t, g)
	work := newOutageTask(t, g)

	db.Stop()
	talks("while it hangs")
	var calls sync.WaitGroup // each waits for the store's timeout
	for what, call := range map[string]func() error{
		"create": func() error { _, _, err := g.Router.Workspaces().Create(ctx, "x", "test"); return err },
		"delete": func() error { return g.Router.Workspaces().Delete(ctx, "v") },
		"rule":   func() error { return g.Router.Workspaces().SetOverride(ctx, "v", "u", store.OverrideIn) },
	} {
		calls.Go(func() {
			if err := call(); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%s: %v", what, err)
			}
		})
	}
	calls.Go(func() {
		if _, err := r.User(t, g, "1", "v"); status.Code(err) != codes.Unavailable {
			t.Errorf("a user connects: %v", err)
		}
	})
	calls.Go(func() { work.expectUnavailable(t) })
	calls.Wait()
	talks("still")
	db.Cont()

	// Each failed call had no effect or its full effect, so it can be retried.
	testwait.Eventually(t, "the database answers", func() bool { return own.Ping(ctx) == nil })
	if _, _, err := g.Router.Workspaces().Create(ctx, "x", "test"); err != nil {
		t.Errorf("create again: %v", err)
	}
	talks("again")
	db.Kill()
	talks("while it is dead")
	work.expectUnavailable(t)
	db.Start()
	work.expectRecovery(t)
	testwait.Eventually(t, "the operator deletes a workspace", func() bool {
		deleted, err := operator.DeleteWorkspace(ctx, "w")
		return err == nil && deleted
	})
	gatewaytest.ExpectDenied(t, agent, "WORKSPACE_DELETED")
	talks("after all")
}
