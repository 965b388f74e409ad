package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/aether-gateway/gateway/internal/store/migrate"
)

var (
	// ErrTransactionPooler reports that a URL which must keep its session names a pooler that
	// does not. Notifications and locks would fail silently there.
	ErrTransactionPooler = errors.New("the URL names a pooler in transaction mode, which breaks LISTEN and locks: " +
		"set postgres.direct_url to the database itself, or to a pool in session mode")
	// ErrOtherDatabase reports that the two URLs of a store reach different tables.
	ErrOtherDatabase = errors.New("postgres.url and postgres.direct_url reach different databases or schemas: " +
		"name the same database in both, and choose a schema with ALTER ROLE ... SET search_path")
	// ErrOldServer reports a server whose major version is below minServerVersion.
	ErrOldServer = fmt.Errorf("the gateway needs PostgreSQL %d or newer", minServerVersion)
)

// minServerVersion is the first whose pg_terminate_backend can wait, as [GatewayLock] requires.
const minServerVersion = 14

// sessionSettings are set by a statement after the login, because PgBouncer rejects them as
// startup parameters.
var sessionSettings = []string{"statement_timeout", "idle_in_transaction_session_timeout", "lock_timeout", "search_path"}

// target is a parsed URL.
type target struct {
	pool *pgxpool.Config
	// named holds the parameters of the URL that the pool takes for itself, and those of the server.
	named map[string]string
	// settings are the values of sessionSettings for each connection.
	settings map[string]string
	hosts    int
}

// parseTarget reads a URL. One connection attempt takes at most timeout, over all hosts.
func parseTarget(url string, timeout time.Duration) (*target, error) {
	pool, plain, err := parseURL(url)
	if err != nil {
		return nil, err
	}
	t := &target{pool: pool, named: plain.RuntimeParams, settings: map[string]string{}, hosts: countHosts(plain)}
	c := pool.ConnConfig
	if t.hosts > 1 {
		timeout /= time.Duration(t.hosts + 1) // a silent host must leave time for the others
	}
	if c.ConnectTimeout <= 0 || c.ConnectTimeout > timeout {
		c.ConnectTimeout = timeout
	}
	for _, name := range sessionSettings {
		if value, ok := c.RuntimeParams[name]; ok {
			t.settings[name] = value
			delete(c.RuntimeParams, name)
		}
	}
	c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	return t, nil
}

func countHosts(c *pgconn.Config) int {
	hosts := map[pgconn.FallbackConfig]bool{{Host: c.Host, Port: c.Port}: true}
	for _, f := range c.Fallbacks {
		hosts[pgconn.FallbackConfig{Host: f.Host, Port: f.Port}] = true
	}
	return len(hosts)
}

func setDefault(params map[string]string, name, value string) {
	if _, ok := params[name]; !ok {
		params[name] = value
	}
}

// configure applies the settings to a connection that keeps its session.
func (t *target) configure(ctx context.Context, conn *pgx.Conn) error {
	if len(t.settings) == 0 {
		return nil
	}
	_, err := conn.Exec(ctx, t.setStatement(false))
	return err
}

// setStatement returns a statement that applies the settings to a session, or if local is set, to
// a transaction.
func (t *target) setStatement(local bool) string {
	statement, scope := "select null", "false"
	if local {
		scope = "true"
	}
	for _, name := range slices.Sorted(maps.Keys(t.settings)) {
		statement += ", set_config('" + name + "', " + literal(t.settings[name]) + ", " + scope + ")"
	}
	return statement
}

// literal quotes a text for SQL, whatever standard_conforming_strings is.
func literal(text string) string { return "E'" + escaper.Replace(text) + "'" }

var escaper = strings.NewReplacer(`\`, `\\`, `'`, `''`)

// connect opens a connection outside the pool, which the server lists under the given name.
func (t *target) connect(ctx context.Context, name string) (*pgx.Conn, error) {
	config := t.pool.ConnConfig.Copy()
	config.RuntimeParams["application_name"] = name
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return nil, err
	}
	err = requireVersion(conn)
	if err == nil {
		err = t.requireSession(ctx, conn)
	}
	if err == nil {
		err = t.configure(ctx, conn)
	}
	if err != nil {
		_ = conn.Close(ctx)
		return nil, err
	}
	return conn, nil
}

// requireVersion returns [ErrOldServer] if the server has announced a version that is too old.
func requireVersion(conn *pgx.Conn) error {
	version := conn.PgConn().ParameterStatus("server_version")
	var major int
	_, err := fmt.Sscanf(version, "%d", &major)
	if err == nil && major < minServerVersion {
		return fmt.Errorf("%w, and the server has version %d", ErrOldServer, major)
	}
	return nil
}

// poolerRounds is how often requireSession compares server processes. Other clients of a busy pooler
// can hide a change in one round.
const poolerRounds = 8

// requireSession returns [ErrTransactionPooler] unless conn keeps one server process for itself.
func (t *target) requireSession(ctx context.Context, conn *pgx.Conn) error {
	own, err := serverProcess(ctx, conn)
	if err != nil || own == conn.PgConn().PID() { // a pooler announces a made-up process id
		return err
	}
	other, err := pgx.ConnectConfig(ctx, conn.Config())
	if err != nil {
		return err
	}
	defer other.Close(ctx)
	for range poolerRounds {
		// A pooler that reuses its last connection gives it to the other client. One that rotates
		// its connections gives two different ones in a row.
		for _, asked := range []*pgx.Conn{other, conn, conn} {
			pid, err := serverProcess(ctx, asked)
			if err != nil {
				return err
			}
			if (pid == own) != (asked == conn) {
				return ErrTransactionPooler
			}
		}
	}
	return nil
}

func serverProcess(ctx context.Context, conn *pgx.Conn) (pid uint32, err error) {
	err = conn.QueryRow(ctx, "select pg_backend_pid()", pgx.QueryExecModeExec).Scan(&pid)
	return pid, err
}

// writable checks that a connection is alive and that its server is still the primary.
func writable(ctx context.Context, conn *pgx.Conn) error {
	return pgconn.ValidateConnectTargetSessionAttrsReadWrite(ctx, conn.PgConn())
}

// rowQuerier is a connection, a pool or a transaction.
type rowQuerier interface {
	QueryRow(ctx context.Context, query string, args ...any) pgx.Row
}

// location identifies the tables of a deployment.
type location struct {
	server           int64 // the server's start time
	database, schema string
}

func locate(ctx context.Context, q rowQuerier) (p location, err error) {
	const query = `select extract(epoch from pg_postmaster_start_time())::bigint, current_database()::text, coalesce(
		(select nspname from pg_namespace n join pg_class c on c.relnamespace = n.oid where c.oid = to_regclass($1)),
		current_schema(), '')::text`
	err = q.QueryRow(ctx, query, migrate.VersionTable).Scan(&p.server, &p.database, &p.schema)
	return p, err
}

// checkSchema returns a [store.SchemaError] unless this program can use the tables.
func checkSchema(ctx context.Context, q rowQuerier) error {
	return migrate.Check(ctx, migrate.Postgres, getter(q))
}

func getter(q rowQuerier) migrate.Getter {
	return func(ctx context.Context, query string, dest *int64) error { return q.QueryRow(ctx, query).Scan(dest) }
}
