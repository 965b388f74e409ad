//go:build integration

package cli

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// usedSite returns a stopped site whose store has the workspace "confidential", and whose log has a message.
func usedSite(t *testing.T) site {
	s := initSite(t)
	g := s.serve()
	s.operate(g, "workspace", "create", "confidential")
	s.send(g, "first")
	s.with("AETHER_POSTGRES_URL=postgres://u@"+closedAddr(t)+"/db").expect(1, "another gateway is using", "move")
	g.stop(t)
	return s
}

func (s site) send(g *process, text string) {
	succeed(s.t, s.client(g), "send", "--as", "us::alice::cli", "--to", "ag::w::i::s", "--text", text)
}

// expectData starts a gateway, sends "next", and looks for texts in the workspaces and in the oldest delivery.
func (s site) expectData(texts ...string) {
	s.t.Helper()
	g := s.serve()
	defer g.stop(s.t)
	s.send(g, "next")
	_, stdout, stderr := command(s.client(g), "", "connect", "--as", "ag::w::i::s", "--count", "1")
	out := s.operate(g, "workspace", "list") + stdout + stderr
	for _, text := range texts {
		if !strings.Contains(out, text) {
			s.t.Errorf("%q is missing:\n%s", text, out)
		}
	}
	if status := s.operate(g, "status"); strings.Contains(status, "lost its end") {
		s.t.Errorf("status reports the move as a loss:\n%s", status)
	}
}

// copyOnly leaves the state of a move that was killed just after its hand-over.
func (s site) copyOnly() {
	cfg, err := config.Load(config.Options{Mode: config.Serve, File: s.config(), Environ: s.environ})
	noError(s.t, err)
	m := &move{p: &program{stderr: io.Discard}, cfg: cfg, log: slog.New(slog.DiscardHandler)}
	m.dir, err = app.LockDirectory(s.t.Context(), s.data)
	noError(s.t, err)
	noError(s.t, cmp.Or(m.createTables(s.t.Context()), m.copyStore(s.t.Context()), m.dir.Close()))
}

// snapshot returns a copy of the data directory.
func (s site) snapshot() string {
	dir := filepath.Join(s.t.TempDir(), "data")
	noError(s.t, os.CopyFS(dir, os.DirFS(s.data)))
	return dir
}

func inPostgres(t *testing.T, url, statements string) {
	t.Helper()
	noError(t, postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		_, err := db.ExecContext(ctx, statements)
		return err
	}))
}

func TestMoveContinuesAndNeverReplacesNewerData(t *testing.T) {
	t.Parallel()
	url, empty := testservices.Postgres(t).URL(), "AETHER_POSTGRES_URL="+testservices.Postgres(t).URL()
	source := usedSite(t)
	s := source.with("AETHER_POSTGRES_URL=" + url)
	source.expect(1, "no destination", "move")
	s.expect(1, "run `gateway move`", "serve", "--migrate")
	s.expect(1, "run `gateway move`", "doctor")
	s.expect(0, "   1  not applied", "migrate", "status")

	s.with("AETHER_DATA_DIR="+s.snapshot()).expect(2, "name the one to move", "move")

	// After a kill between the commit of the copy and the hand-over, the source goes on.
	before := s.snapshot()
	s.copyOnly()
	abandoned := s.snapshot()
	noError(t, cmp.Or(os.RemoveAll(s.data), os.CopyFS(s.data, os.DirFS(before))))
	s.expect(1, "repeat `gateway move`", "serve")
	g := source.serve()
	source.operate(g, "workspace", "create", "later")
	g.stop(t)

	// After the hand-over, only the right database lets the move delete its source.
	s.copyOnly()
	source.expect(1, "repeat `gateway move`", "serve")
	source.with(empty).expect(1, "is empty: correct postgres.url", "move")
	s.expect(1, "different deployments", "move", "--data-dir", abandoned, "--discard-messages")
	hasRows := func() bool {
		content, err := os.ReadFile(filepath.Join(s.data, app.DevStateFile))
		noError(t, err)
		return bytes.Contains(content, []byte("confidential"))
	}
	if !hasRows() {
		t.Fatal("a refused move has deleted the source")
	}
	s.expect(0, "removing the store", "move")
	if hasRows() {
		t.Error("the file still has bytes of the store")
	}

	s.expect(0, "nothing is left to move", "move", "--discard-messages")
	s.expect(1, "a copy from before the move", "move", "--data-dir", before, "--discard-messages")
	s.expect(1, "a copy from before the move", "serve", "--data-dir", before)
	source.expect(1, "set postgres.url", "serve")
	source.expect(1, "set postgres.url", "dev")
	source.with(empty).expect(1, "is empty: correct postgres.url", "serve", "--migrate")
	s.expectData("confidential", "later", "first")

	// The disk is lost.
	noError(t, os.RemoveAll(s.data))
	s.expect(1, "--discard-messages", "serve", "--migrate")
	s.expect(1, "--discard-messages", "move")
	s.expect(0, "", "move", "--discard-messages")
	s.expectData("confidential", "later", "next", "recreated")
}

func TestMoveCopiesEveryTableOrNone(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	s := usedSite(t).with("AETHER_POSTGRES_URL=" + url)
	for _, c := range []struct{ change, undo, cause string }{
		{"create table orders (id int)", "drop table orders", `it has the table "orders"`},
		{"insert into task_waits values ('a', 'b')", "delete from task_waits", "task_waits: the database is not empty"},
		{"alter table rules rename to other", "alter table other rename to rules", "rules has no place in PostgreSQL"},
		{"alter table rules add more int", "alter table rules drop more", "rules has the columns"},
		{"alter table workspaces alter name type char(40)", `alter table workspaces alter name type text collate "C"`, "workspaces: the copy differs"},
	} {
		inPostgres(t, url, c.change)
		s.expect(1, c.cause, "move")
		inPostgres(t, url, c.undo)
		s.expect(0, "", "migrate", "up")
	}

	// A table or a sequence that only PostgreSQL has needs a rule in package transfer.
	var names string
	onSQLite(t, s.data, func(db *sql.DB) error {
		return db.QueryRow(`select group_concat(quote(name)) from sqlite_schema where type = 'table'`).Scan(&names)
	})
	var unfilled string
	noError(t, postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		return db.QueryRowContext(ctx, `select string_agg(relname, ', ') from pg_class where relnamespace = 'public'::regnamespace
			and relkind in ('r', 'p', 'm', 'S') and relname not like 'gateway_schema%' and relname not in (`+names+`)`).Scan(&unfilled)
	}))
	if unfilled != "packed_events" {
		t.Errorf("only PostgreSQL has %s, but a move fills only packed_events", unfilled)
	}
	s.expect(0, "workspaces: 2 of 2 rows verified", "move")
	s.expectData("confidential", "first")
}

func TestMoveToRabbitMQNamesWhatItLoses(t *testing.T) {
	t.Parallel()
	database, broker := "AETHER_POSTGRES_URL="+testservices.Postgres(t).URL(), "AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL()
	source := usedSite(t)
	g := source.with("AETHER_RETRY_MAX_ATTEMPTS=1").serve()
	token := succeed(t, source.client(g), "token", "create", "--kind", "agent", "--workspace", "w", "--impl", "picky", "--spec", "1")
	picky, err := client.Connect(t.Context(), client.Options{
		Addr: g.grpc, Token: strings.TrimSpace(token), Identity: client.Agent("w", "picky", "1"),
		Handler: func(context.Context, *client.Message) error { return errors.New("no") },
	})
	noError(t, err)
	_, err = picky.Send(t.Context(), picky.Address(), nil)
	noError(t, err)
	for end := time.Now().Add(testtier.HangGuard); time.Now().Before(end) && !strings.Contains(source.operate(g, "dead-letters", "list"), "picky"); {
		time.Sleep(20 * time.Millisecond)
	}
	noError(t, picky.Close(t.Context()))
	g.stop(t)
	before := source.snapshot()

	s := source.with(database, broker)
	s.expect(1, "run `gateway move`", "serve", "--migrate")
	s.expect(1, "backlog of ag::w::i::s: 1\n", "move")
	s.expect(0, "   1  not applied", "migrate", "status")
	s.expect(0, "pending messages: 1,", "move", "--discard-messages")
	s.expectData("confidential", "next", "recreated")
	g = s.serve()
	if out := s.operate(g, "dead-letters", "replay", "--all"); !strings.Contains(out, "replay-") {
		t.Errorf("the move has lost the dead letter:\n%s", out)
	}
	g.stop(t)
	s.expect(0, "nothing is left to move", "move")
	s.expect(1, "belongs to a deployment on RabbitMQ", "move", "--data-dir", before, "--discard-messages")
	source.with(database).expect(1, "set its rabbitmq.stream_url", "serve")

	// Another deployment begins on PostgreSQL, and must not take these streams.
	other := initSite(t).with("AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL())
	other.serve("--migrate").stop(t)
	other.with(broker).expect(1, "not in RabbitMQ", "serve")
	other.with(broker).expect(1, "already has the streams", "move")
}

func TestMoveCountsOnlyTheEventsThatATriggerHasNotRead(t *testing.T) {
	t.Parallel()
	plain := initSite(t)
	source := plain.with("AETHER_TRIGGERS=[{name: ship, from: 'event::w', filter: paid, call: 'tb::w::clerk'}]")
	moved := source.with("AETHER_POSTGRES_URL="+testservices.Postgres(t).URL(), "AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL())
	run := func(s site, calls int, subjects ...string) {
		g := s.serve()
		defer g.stop(t)
		for _, subject := range subjects {
			succeed(t, s.client(g), "send", "--as", "ag::w::shop::1", "--to", "event::w", "--subject", subject, "--text", "7")
		}
		var list string
		testwait.Eventually(t, "the events have their calls", func() bool {
			list = s.operate(g, "tasks", "list")
			return strings.Count(list, "trigger:ship") == calls
		})
		shown := s.operate(g, "tasks", "show", strings.Fields(strings.Split(list, "\n")[1])[0])
		if !strings.Contains(shown, "ag::w::shop::1  paid") {
			t.Errorf("the call does not show its event:\n%s", shown)
		}
		// The trigger must have learnt of its call before it stops.
		testwait.Eventually(t, "the trigger has no lag", func() bool {
			return !regexp.MustCompile(`"lag_ms": *"?[1-9]`).MatchString(s.operate(g, "triggers", "list", "--output", "json"))
		})
	}
	run(source, 1, "paid")
	run(plain, 1, "paid", "other")
	moved.expect(1, "backlog of the trigger ship: 1\npending messages: 1,", "move")
	run(source, 2)
	moved.expect(0, "pending messages: 0,", "move")
	run(moved, 3, "paid")
}
