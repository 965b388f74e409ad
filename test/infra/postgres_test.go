//go:build release

package infra

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// urlAt returns the URL of a database at other hosts.
func urlAt(db *testservices.Database, hosts ...string) string {
	return strings.Replace(db.URL(), loopback(db.Port()), strings.Join(hosts, ","), 1)
}

func execute(t *testing.T, db *testservices.Database, statement string) {
	t.Helper()
	conn, err := pgx.Connect(bounded(t), db.URL())
	must(t, err)
	defer conn.Close(t.Context())
	_, err = conn.Exec(bounded(t), statement)
	must(t, err)
}

func TestDatabaseNamePointsToAStandbyForAWhile(t *testing.T) {
	begin(t)
	primary := testservices.NewPostgres(t)
	name := faultproxy.New(t, loopback(primary.Port()))
	d := deploy(t, "AETHER_POSTGRES_URL="+urlAt(primary, name.Addr()))
	g := d.serve()
	standby := primary.Standby()
	sender := d.agent("sender", g.GRPC)

	name.Redirect(loopback(standby.Port()))
	name.Cut()
	g.awaitReadiness(http.StatusServiceUnavailable, "standby")
	wantText(t, "the report of doctor", d.run(1, "doctor"), "only a standby")

	name.Redirect(loopback(primary.Port())) // connections to the standby stay open
	g.awaitReady()
	exchange(t, sender, d.agent("late", g.GRPC), "after the standby")
}

// The old primary stays up and keeps its connections, but accepts no writes.
func TestSwitchoverBetweenListedHosts(t *testing.T) {
	t.Parallel()
	primary := testservices.NewPostgres(t)
	standby := primary.Standby()
	primary.Set("synchronous_standby_names", "*")
	silent := faultproxy.New(t, loopback(primary.Port()))
	silent.Blackhole(true)
	d := deploy(t, "AETHER_POSTGRES_URL="+urlAt(primary, loopback(standby.Port()), loopback(primary.Port())))
	wantText(t, "migrate", d.with("AETHER_POSTGRES_URL="+urlAt(primary, silent.Addr(), loopback(primary.Port()))).run(0, "migrate", "up"), "migrations applied")
	g := d.serve()
	traffic := d.startLoad(g.GRPC)

	primary.Set("default_transaction_read_only", "on")
	g.awaitReadiness(http.StatusServiceUnavailable, "read-only")
	standby.Promote()
	g.awaitReady()
	d.agent("late", g.GRPC)
	traffic.finish()
	testwait.Eventually(t, "the lock to move", func() bool { return strings.Contains(d.run(0, "doctor"), "running gateways: 1") })
}

// pgbouncer starts PgBouncer with its defaults, apart from the given lines, and returns its URL for db.
func pgbouncer(t *testing.T, db *testservices.Database, settings string) string {
	t.Helper()
	port := testservices.FreePort(t)
	testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: "pgbouncer", Args: []string{"pgbouncer.ini"}, Port: port, Unprivileged: true,
		Files: map[string]string{
			"users": `"postgres" "right"` + "\n",
			"pgbouncer.ini": fmt.Sprintf("[databases]\n%s = host=127.0.0.1 port=%d\n[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = %d\n"+
				"unix_socket_dir =\nauth_file = users\n%s\n", db.Name(), db.Port(), port, settings),
		},
	})
	return strings.Replace(urlAt(db, loopback(port)), "postgres@", "postgres:right@", 1)
}

// fillPool makes a pooler open n connections to its server, and leaves them idle.
func fillPool(t *testing.T, url string, n int) {
	t.Helper()
	conn, err := pgx.Connect(bounded(t), url)
	must(t, err)
	defer conn.Close(t.Context())
	tx, err := conn.Begin(bounded(t))
	must(t, err)
	if n > 1 {
		fillPool(t, url, n-1)
	}
	must(t, tx.Commit(bounded(t)))
}

// wantPromptRevocation revokes an API key at one gateway while its client is at another.
func wantPromptRevocation(t *testing.T, d *deployment, at, other *gateway) {
	t.Helper()
	for round := range 3 {
		name := fmt.Sprint("key", round)
		var key string
		for word := range strings.FieldsSeq(d.operator(at).run(0, "key", "create", "--name", name, "--kind", "agent", "--workspace", workspace, "--impl", name, "--spec", "*")) {
			if len(word) > len(key) {
				key = word
			}
		}
		c := d.connect(client.Options{Addr: other.GRPC, Identity: client.Agent(workspace, name, "1"), APIKey: key})
		d.operator(at).run(0, "key", "revoke", name)
		revoked := time.Now()
		testwait.Eventually(t, "the session to end", func() bool { return c.Err() != nil })
		t.Logf("the revocation took %v", time.Since(revoked).Round(time.Millisecond))
	}
}

// wantListeners waits until the server has a listening connection for each gateway.
func wantListeners(t *testing.T, db *testservices.Database, want int) {
	t.Helper()
	conn, err := pgx.Connect(bounded(t), db.URL())
	must(t, err)
	defer conn.Close(t.Context())
	testwait.Eventually(t, "the gateways to listen", func() bool {
		var n int
		must(t, conn.QueryRow(t.Context(), `select count(*) from pg_stat_activity
			where datname = current_database() and application_name = 'aether-gateway changes'`).Scan(&n))
		return n == want
	})
}

func TestPgBouncerWithItsDefaults(t *testing.T) {
	begin(t)
	db := testservices.Postgres(t)
	execute(t, db, "create schema own")
	url := pgbouncer(t, db, "") + "&search_path=own"
	d := deploy(t, "AETHER_POSTGRES_URL="+url)
	d.startLoad(d.serve().GRPC).finish()
	wantListeners(t, db, 1)
	wantText(t, "the report of doctor", d.run(0, "doctor"), "schema own is current", "pass a pooler")

	d.with("AETHER_POSTGRES_URL=" + strings.Replace(url, ":right@", ":wrong@", 1)).wantRefusal("authentication failed")
	d.with("AETHER_POSTGRES_URL=" + url + "&work_mem=8MB").wantRefusal("unsupported startup parameter")
}

func TestPgBouncerInTransactionMode(t *testing.T) {
	begin(t)
	db := testservices.Postgres(t)
	// Without a direct URL, every way to start fails.
	for _, pool := range []struct{ size, roundRobin int }{{1, 0}, {2, 0}, {2, 1}, {3, 1}} {
		url := pgbouncer(t, db, fmt.Sprintf("pool_mode = transaction\ndefault_pool_size = %d\nserver_round_robin = %d", pool.size, pool.roundRobin))
		fillPool(t, url, pool.size)
		pooled := deploy(t, "AETHER_POSTGRES_URL="+url)
		pooled.with("AETHER_POSTGRES_MIGRATE=false").wantRefusal("transaction mode", "postgres.direct_url")
		wantText(t, "the error of migrate", pooled.run(1, "migrate", "up"), "postgres.direct_url")
	}

	d := deploy(t, "AETHER_POSTGRES_URL="+pgbouncer(t, db, "pool_mode = transaction\ndefault_pool_size = 3"),
		"AETHER_POSTGRES_DIRECT_URL="+db.URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL())
	a, b := d.pair()
	traffic := d.startLoad(a.GRPC, b.GRPC)
	wantListeners(t, db, 2)
	wantPromptRevocation(t, d, a, b)
	d.with("AETHER_POSTGRES_DIRECT_URL=").wantRefusal("transaction mode") // also while the pooler is busy
	traffic.finish()

	d.with("AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL()).wantRefusal("different databases")
	d.with("AETHER_POSTGRES_URL=" + pgbouncer(t, db, "pool_mode = statement")).wantRefusal("transaction blocks not allowed")
}

func TestOnlyOneGatewayWithoutRedisServesBehindAPooler(t *testing.T) {
	begin(t)
	db := testservices.Postgres(t)
	d := deploy(t, "AETHER_POSTGRES_URL="+pgbouncer(t, db, "pool_mode = transaction"), "AETHER_POSTGRES_DIRECT_URL="+db.URL())
	first, second := d.serve(), d.start()
	testwait.Eventually(t, "the second gateway to wait", func() bool { return strings.Contains(second.Output(), "another gateway is using this database") })
	first.stop()
	second.awaitReady()
}

func TestTwoDeploymentsInTwoSchemas(t *testing.T) {
	begin(t)
	db := testservices.Postgres(t)
	execute(t, db, "create schema one; create schema two")
	for _, choice := range []string{"", "&search_path=one", "&options=-csearch_path%3Dtwo"} {
		d := deploy(t, "AETHER_POSTGRES_URL="+db.URL()+"&pool_max_conns=3"+choice, "AETHER_POSTGRES_MIGRATE=false")
		wantText(t, "the report of doctor", d.run(1, "doctor"), "gateway migrate up")
		d.run(0, "migrate", "up") // while the earlier deployments run
		g := d.serve()
		exchange(t, d.agent("a", g.GRPC), d.agent("b", g.GRPC), choice)
		wantText(t, "the report of doctor", d.run(0, "doctor"), "running gateways: 1")
	}
}
