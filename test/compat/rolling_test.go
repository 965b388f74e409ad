//go:build integration

package compat

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

var plant = flag.String("plant", "", "a statement that TestTwoReleasesSideBySide runs as if it were a part of the migration")

// longestPause is the promise for a chat turn, an approval or a send during a migration.
const longestPause = 2 * time.Second

// rollout is two gateways that carry traffic, and whose programs change.
type rollout struct {
	*servers
	t              *testing.T
	db             *pgx.Conn
	previous, next string // the programs
	files          string
	hosts          [2]*testgateway.Gateway // the ports and settings of the gateways
	gateways       [2]*gateway
	traffic        *traffic
}

// The newest release and the working tree share a database through an upgrade, a rollback and a second
// upgrade. The long form has 200,000 stored calls, and the open applications of the release's SDKs.
func TestTwoReleasesSideBySide(t *testing.T) {
	slow(t)
	r := &rollout{servers: newServers(t), t: t, previous: try(newest().gateway()).or(t), next: testservices.Gateway(t), files: t.TempDir()}
	r.db = r.connect()
	for i := range r.gateways {
		// The gateways run as the Helm chart and the systemd unit run them.
		r.hosts[i] = prepareGateway(t, r.previous, append(r.env(), "AETHER_FILES_URL="+r.files), "serve", "--migrate")
		r.gateways[i] = runGateway(t, r.hosts[i], r.keyFile)
	}
	storeCalls(t, r.gateways[0], r.db, testtier.Size(200, 200_000))
	finishApplications := r.beginApplications()
	releasedTables := r.tables()
	r.exec(leakySideTable)
	r.traffic = startTraffic(t, r.gateways[0], r.gateways[1])
	r.goOn("the start")

	migrates := newest().needsMigration(t)
	if migrates {
		r.expectRefusal(r.next, "gateway migrate up", "migrate", "finalize")
		r.interruptMigration()
	}
	r.migrate()
	r.replace(0, r.next, "the first upgrade")
	r.expectErasure(r.gateways[0], r.gateways[1], missing(r.tables(), releasedTables))
	if migrates {
		r.expectRefusal(r.next, "earlier release is running", "migrate", "finalize")
	}
	// The features of the release do not wait for the finalisation of a later schema.
	for i, g := range r.gateways {
		check(t, g.sendFromAHandler(t))
		expectTaskOptionsWork(t, g, r.gateways[1-i])
	}
	r.replace(1, r.next, "the second upgrade")
	r.replace(0, r.previous, "the first rollback")
	r.replace(1, r.previous, "the second rollback")
	r.replace(0, r.next, "the third upgrade")
	r.replace(1, r.next, "the fourth upgrade")

	try(command(t, r.next, r.env(), "migrate", "finalize")).or(t)
	if migrates {
		r.expectRefusal(r.previous, "a newer gateway migrated it", append([]string{"serve", "--migrate"}, anyPorts...)...)
	}
	r.goOn("the finalisation")
	check(t, r.gateways[0].sendFromAHandler(t))
	expectTaskOptionsWork(t, r.gateways[0], r.gateways[1])
	r.traffic.finish()
	finishApplications()
}

func (r *rollout) connect() *pgx.Conn {
	db := try(pgx.Connect(r.t.Context(), r.postgres)).or(r.t)
	r.t.Cleanup(func() { _ = db.Close(context.Background()) })
	return db
}

func (r *rollout) exec(statements string) {
	r.t.Helper()
	try(r.db.Exec(r.t.Context(), statements)).or(r.t)
}

// column returns the result of a query with one column of texts.
func (r *rollout) column(query string, args ...any) []string {
	r.t.Helper()
	return try(pgx.CollectRows(try(r.db.Query(r.t.Context(), query, args...)).or(r.t), pgx.RowTo[string])).or(r.t)
}

func (r *rollout) tables() []string {
	return r.column("select tablename::text from pg_tables where schemaname = 'public'")
}

func (r *rollout) replace(i int, program, step string) {
	r.t.Helper()
	g := r.gateways[i]
	r.traffic.schedule(g)
	g.terminate(r.t)
	r.hosts[i].Program = program
	r.gateways[i] = runGateway(r.t, r.hosts[i], r.keyFile)
	// Clients spread their reconnects, so longestPause does not apply.
	r.t.Logf("the slowest request around %s took %v", step, r.traffic.advance(step).Round(time.Millisecond))
}

func (r *rollout) goOn(step string) {
	r.t.Helper()
	testtier.Measure(r.t, "the slowest request around "+step, r.traffic.advance(step), longestPause)
}

func (r *rollout) expectRefusal(program, cause string, args ...string) {
	r.t.Helper()
	_, err := command(r.t, program, append(r.env(), settings...), args...)
	if err == nil || !strings.Contains(err.Error(), cause) {
		r.t.Fatalf("gateway %q: got %v, want an error with %q", args, err, cause)
	}
}

// beginApplications leaves the calls of the shop open, in the long form. Its result finishes them.
func (r *rollout) beginApplications() (finish func()) {
	if !testtier.Long() {
		return func() {}
	}
	s := r.gateways[0].startShop(r.t, newest().version, 30*time.Second)
	open := s.begin(r.t)
	check(r.t, s.user.Close(r.t.Context()))
	return func() {
		s.user = try(r.gateways[1].user(r.t, caller)).or(r.t)
		s.finish(r.t, open)
	}
}

func (r *rollout) startMigration() *testservices.Child {
	return testservices.Background(r.t, testservices.Command(scratch, r.env(), r.next, "migrate", "up"))
}

// interruptMigration blocks a migration by a transaction that seems to have written to every table, and
// kills it. It then kills further migrations while they work.
func (r *rollout) interruptMigration() {
	forgotten := r.connect()
	try(forgotten.Exec(r.t.Context(), "begin; lock table "+strings.Join(r.tables(), ", ")+" in row exclusive mode")).or(r.t)
	migration := r.startMigration()
	// A migration that only adds tables does not wait.
	testwait.Eventually(r.t, "the migration names the session that blocks it", func() bool {
		return migration.Ended() || strings.Contains(migration.Log(), fmt.Sprint("pid ", forgotten.PgConn().PID()))
	})
	r.goOn("a blocked migration")
	r.replace(0, r.previous, "a restart during the migration")
	migration.Kill()
	r.exec("select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = current_database() and application_name like '% migrate'")
	check(r.t, forgotten.Close(r.t.Context()))

	for kill := range testtier.Size(1, 5) {
		migration = r.startMigration()
		testwait.Eventually(r.t, "the migration begins", func() bool { return migration.Ended() || strings.Contains(migration.Log(), "applying") })
		time.Sleep(time.Duration(kill) * 100 * time.Millisecond)
		migration.Kill()
	}
	r.goOn("killed migrations")
}

func (r *rollout) migrate() {
	began := time.Now()
	printed := try(command(r.t, r.next, r.env(), "migrate", "up")).or(r.t)
	r.t.Logf("after %v: %s", time.Since(began).Round(time.Millisecond), printed)
	equal(r.t, "invalid indexes", r.column("select indexrelid::regclass::text from pg_index where not indisvalid"), []string{})
	r.exec(*plant)
	r.goOn("the migration")
}

// leakySideTable is the control of expectErasure: a trigger fills it, and none empties it.
const leakySideTable = `create table leaky (id text);
	create function leak() returns trigger language plpgsql as 'begin insert into leaky values (new.id); return null; end';
	create trigger leak after insert on tasks for each row execute function leak()`

// expectErasure has a user work on the newer gateway, and the older one erase her. No new table may keep
// her name, her words, or the id of one of her calls.
func (r *rollout) expectErasure(newer, older *gateway, newTables []string) {
	const name = "mallory"
	user := try(newer.user(r.t, name)).or(r.t)
	r.traffic.count(r.traffic.wanted, "chat of "+name)
	check(r.t, r.traffic.chat(user.Client, "chat of "+name, 0))
	r.traffic.count(r.traffic.wanted, "approval of "+name)
	read(user, try(user.Call(user.ctx(), busyPool, "approval of "+name)).or(r.t)) // Its question stays open.
	calls := r.column("select id from tasks where owner like '%' || $1 || '%'", name)
	equal(r.t, "calls of the user", len(calls), 2)

	older.operate(r.t, "users erase --yes "+name)
	traces := strings.Join(append(calls, name, fmt.Sprintf("%x", name)), "|")
	withTraces := slices.DeleteFunc(newTables, func(table string) bool {
		return len(r.column("select t::text from "+table+" t where t::text ~ $1", traces)) == 0
	})
	equal(r.t, "new tables with traces of the erased user", withTraces, []string{"leaky"})
	r.goOn("the erasure")
}

// sendFromAHandler returns the error of a call whose handler sends an event.
func (g *gateway) sendFromAHandler(t *testing.T) error {
	t.Helper()
	agent := g.agent(t, "announcer")
	defer agent.Close(agent.ctx())
	go agent.Serve(t.Context(), func(ctx context.Context, call *client.Call) error {
		return call.Send(ctx, "paid", "event::"+workspace, nil)
	}, client.ServeResumable())
	_, err := try(agent.Call(agent.ctx(), agent.Address(), "pay")).or(t).Text(agent.ctx())
	return err
}

// expectTaskOptionsWork has a viewer cancel a task on one gateway, and its creator get the end on another.
func expectTaskOptionsWork(t *testing.T, ofViewer, ofCreator *gateway) {
	t.Helper()
	viewer, creator := try(ofViewer.user(t, "vera")).or(t), ofCreator.agent(t, "importer")
	id := try(creator.CreateTask(creator.ctx(), client.TaskSpec{Pool: "absent", Viewer: "vera", Notify: true})).or(t)
	try(viewer.CancelTask(viewer.ctx(), id, "")).or(t)
	equal(t, "the subject of the end", creator.awaitEnd(t, id), "task.cancelled")
	check(t, viewer.Close(viewer.ctx()))
	check(t, creator.Close(creator.ctx()))
}

// awaitEnd returns the subject of the message about a task's end. It skips other messages, because an
// earlier end can arrive twice.
func (p *peer) awaitEnd(t *testing.T, id string) string {
	t.Helper()
	for {
		m := p.next(t)
		if strings.Contains(string(m.Payload), id) {
			return m.Subject
		}
	}
}
