//go:build integration

package packages

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"
	"time"

	_ "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/client/clienttest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// docs/build/tasks.md shows this table and the next three functions.
const outboxTable = `CREATE TABLE outbox (id text PRIMARY KEY, customer text NOT NULL, payload text NOT NULL, tries integer NOT NULL DEFAULT 0)`

// enqueue asks for an import, which starts only if tx commits.
func enqueue(ctx context.Context, tx *sql.Tx, customer string, payload []byte) error {
	_, err := tx.ExecContext(ctx, "INSERT INTO outbox (id, customer, payload) VALUES ($1, $2, $3)", rand.Text(), customer, string(payload))
	return err
}

// relay turns the rows into tasks until ctx ends.
func relay(ctx context.Context, db *sql.DB, c *client.Client) {
	for ctx.Err() == nil {
		if err := relayOne(ctx, db, c); err != nil {
			if !errors.Is(err, sql.ErrNoRows) {
				slog.Warn("outbox relay failed", "error", err)
			}
			time.Sleep(time.Second)
		}
	}
}

func relayOne(ctx context.Context, db *sql.DB, c *client.Client) error {
	spec := client.TaskSpec{Pool: "worker", Type: "import", Attempts: 10, ReportTimeout: 2 * time.Minute}
	// A row that keeps failing moves behind the others.
	const next = "UPDATE outbox SET tries = tries + 1 WHERE id = (SELECT id FROM outbox ORDER BY tries LIMIT 1) RETURNING id, customer, payload"
	if err := db.QueryRowContext(ctx, next).Scan(&spec.Key, &spec.Viewer, &spec.Payload); err != nil {
		return err
	}
	if _, err := c.CreateTask(ctx, spec); err != nil {
		return err
	}
	_, err := db.ExecContext(ctx, "DELETE FROM outbox WHERE id = $1", spec.Key)
	return err
}

func TestTheManualShowsThisOutbox(t *testing.T) {
	t.Parallel()
	const heading = "Creating a task from a database transaction"
	for _, language := range []string{"sql", "go"} {
		checkListingsAreIn(t, "outbox_test.go", sectionBlocks(t, root+"/docs/build/tasks.md", heading, language))
	}
}

// testOutbox runs the recipe against the gateway and the workers of the project in dir.
func testOutbox(t *testing.T, dir, addr string) {
	ctx := t.Context()
	db, err := sql.Open("sqlite", filepath.Join(t.TempDir(), "orders.db"))
	must(t, err)
	defer db.Close()
	db.SetMaxOpenConns(1)
	exec := func(statement string, args ...any) {
		_, err := db.ExecContext(ctx, statement, args...)
		must(t, err)
	}
	exec(outboxTable)
	const payload = `{"invoices": 1}`
	order := func(customer string, end func(*sql.Tx) error) {
		tx, err := db.BeginTx(ctx, nil)
		must(t, err)
		must(t, enqueue(ctx, tx, customer, []byte(payload)))
		must(t, end(tx))
	}
	order("stranger", (*sql.Tx).Commit) // she is no member, so her row keeps failing
	order("bob", (*sql.Tx).Rollback)
	order("carol", (*sql.Tx).Commit)
	const carolsRow = "SELECT id FROM outbox WHERE customer = 'carol'"
	var id string
	must(t, db.QueryRowContext(ctx, carolsRow).Scan(&id))

	c := connectRelay(t, dir, addr)
	defer c.Close(ctx)
	relayCarolsRow := func() {
		running, stop := context.WithCancel(ctx)
		var relays sync.WaitGroup
		defer relays.Wait()
		defer stop()
		relays.Go(func() { relay(running, db, c) })
		testwait.Eventually(t, "the row's deletion", func() bool {
			return errors.Is(db.QueryRowContext(ctx, carolsRow).Scan(new(string)), sql.ErrNoRows)
		})
	}
	relayCarolsRow()
	exec("INSERT INTO outbox (id, customer, payload) VALUES ($1, 'carol', $2)", id, payload) // as after a crash before the deletion
	relayCarolsRow()

	tasks, _, err := c.Tasks(ctx, client.TaskFilter{})
	if err != nil || len(tasks) != 1 {
		t.Fatalf("the relay has created %d tasks: %v", len(tasks), err)
	}
	if task := clienttest.AwaitTask(t, c, tasks[0].ID); task.Status != client.TaskCompleted {
		t.Errorf("the task is %s: %s", task.Status, task.Reason)
	}
}

func connectRelay(t *testing.T, dir, addr string) *client.Client {
	issuer, err := access.New(access.Options{KeyFile: filepath.Join(dir, ".aether/aether-dev.hs256")})
	must(t, err)
	token, err := issuer.Sign(access.Claims{Kind: "agent", Workspaces: []string{"live"}, Implementation: "outbox", Specifier: "main"}, time.Hour)
	must(t, err)
	c, err := client.Connect(t.Context(), client.Options{Addr: addr, Token: token, Identity: client.Agent("live", "outbox", "main")})
	must(t, err)
	return c
}
