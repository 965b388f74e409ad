package gateway_test

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func migrateUp(url string) error {
	return postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error { return migrate.Up(ctx, migrate.Postgres, db) })
}

// onPostgres gives each gateway a store of its own on one database.
func onPostgres(t *testing.T) func(*gateway.Options, func() time.Time) {
	t.Helper()
	url := testservices.PostgresLike(t, migrateUp).URL()
	return func(o *gateway.Options, now func() time.Time) {
		s, err := postgres.Open(context.Background(), url, postgres.Options{Now: now, Timeout: waitLimit})
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { _ = s.Close() })
		o.Store = s
	}
}

// While the database hangs or is down, operators and new clients get retryable errors, and
// connected sessions and their tasks continue. No change is partial. A gateway learns of changes
// that it missed when the database is back.
func TestSessionsSurviveADatabaseOutage(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	db := testservices.NewPostgres(t)
	check(t, migrateUp(db.URL()))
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
	r := &deployment{a: g, b: g}
	for _, name := range []string{"w", "v"} {
		r.create(t, name)
	}
	service, agent, other := r.service(t, g), r.agent(t, g, "w", "1"), r.agent(t, g, "v", "1")
	talks := func(text string) {
		t.Helper()
		if code := sendCode(service, send("ag::v::echo::1", text, text)); code != "" {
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
		if _, err := r.user(t, g, "1", "v"); status.Code(err) != codes.Unavailable {
			t.Errorf("a user connects: %v", err)
		}
	})
	calls.Go(func() { work.expectUnavailable(t) })
	calls.Wait()
	talks("still")
	db.Cont()

	// Each failed call had no effect or its full effect, so it can be retried.
	eventually(t, "the database answers", func() bool { return own.Ping(ctx) == nil })
	if _, _, err := g.Router.Workspaces().Create(ctx, "x", "test"); err != nil {
		t.Errorf("create again: %v", err)
	}
	talks("again")
	db.Kill()
	talks("while it is dead")
	work.expectUnavailable(t)
	db.Start()
	work.expectRecovery(t)
	eventually(t, "the operator deletes a workspace", func() bool {
		deleted, err := operator.DeleteWorkspace(ctx, "w")
		return err == nil && deleted
	})
	ended(t, agent, "WORKSPACE_DELETED")
	talks("after all")
}
