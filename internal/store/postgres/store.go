package postgres

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/socket"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// Options configure a [Store]. The zero value is valid.
type Options struct {
	// Process names the holder of this store's [GatewayLock] in [Deployment]. It must be
	// unique; the default is random.
	Process string
	// MaxConns bounds the pool. A further call waits for a connection, within its timeout.
	// Default: the URL's pool_max_conns, or 8.
	MaxConns int32
	// Timeout bounds each call, including the wait for a connection. It is also the server's
	// statement timeout. Default 5 s.
	Timeout time.Duration
	// Now is the clock for the times of rows. Default [time.Now].
	Now func() time.Time
	// DirectURL reaches the same database without a transaction pooler. If it is set, the store
	// listens and locks there, and keeps no session state on its other connections.
	DirectURL string
	// Log gets the statements that keep failing. Default: none.
	Log *slog.Logger
}

const (
	defaultConns   = store.DefaultConnections
	defaultTimeout = 5 * time.Second
)

// Store is a [store.Store] in a PostgreSQL database. It is safe for
// concurrent use.
type Store struct {
	*tables.Tables
	pool     *pgxpool.Pool
	direct   *target // for connections that keep their session
	begin    pgx.TxOptions
	location location
	history  atomic.Pointer[string] // Open sets it
	secret   secret
	o        Options
	listener listener
	failures tables.FailureLog
}

var _ store.Store = (*Store)(nil)

// CheckURL returns [ErrURL] for a URL that Open would reject. It does not connect.
func CheckURL(url string) error {
	_, _, err := parseURL(url)
	return err
}

// Open connects to the primary server and checks its tables. It returns [ErrURL], or an [Error],
// which may wrap a [store.SchemaError], [ErrTransactionPooler] or [ErrOtherDatabase].
func Open(ctx context.Context, url string, o Options) (*Store, error) {
	o.Timeout = cmp.Or(max(o.Timeout, 0), defaultTimeout)
	if o.Now == nil {
		o.Now = time.Now
	}
	pooled, err := servingTarget(url, o.Timeout)
	if err != nil {
		return nil, err
	}
	config := pooled.pool
	if o.MaxConns <= 0 && pooled.named["pool_max_conns"] != "" {
		o.MaxConns = config.MaxConns
	}
	o.MaxConns = cmp.Or(max(o.MaxConns, 0), defaultConns)
	config.MaxConns = o.MaxConns
	config.MinConns = min(config.MinConns, o.MaxConns)
	config.PingTimeout = o.Timeout

	s := &Store{o: o, direct: pooled, failures: tables.FailureLog{Log: o.Log}}
	config.AfterConnect = func(ctx context.Context, conn *pgx.Conn) error {
		if o.DirectURL == "" {
			if err := pooled.configure(ctx, conn); err != nil {
				return err
			}
		}
		if err := s.readHistory(ctx, conn); err != nil {
			return err
		}
		return registerArrays(ctx, conn)
	}
	dial := config.ConnConfig.DialFunc
	config.ConnConfig.DialFunc = func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := dial(ctx, network, addr)
		return socket.Wrap(conn), err
	}
	if o.DirectURL != "" {
		s.direct, err = servingTarget(o.DirectURL, o.Timeout)
		if err != nil {
			return nil, err
		}
		// Prepared statements and settings would stay with a server connection that the next
		// transaction does not get.
		if pooled.named["default_query_exec_mode"] == "" {
			config.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe
		}
		s.begin.BeginQuery = "begin; " + pooled.setStatement(true)
	}
	// These modes send no parameter types, which an array of records needs. Their replacement
	// keeps no state in the server either.
	if mode := &config.ConnConfig.DefaultQueryExecMode; *mode == pgx.QueryExecModeExec || *mode == pgx.QueryExecModeSimpleProtocol {
		*mode = pgx.QueryExecModeCacheDescribe
	}
	s.secret = newSecret(config.ConnConfig, s.direct.pool.ConnConfig)
	s.listener.s = s
	s.Tables = tables.New(database{s}, tables.Options{Now: o.Now, ForUpdate: " for update", WritableWith: true, Lateral: true, Scans: scans{database{s}}, Connections: int(o.MaxConns)})
	s.pool, err = pgxpool.NewWithConfig(ctx, config)
	if err != nil {
		return nil, s.secret.wrap("open", err)
	}
	if err = s.call(ctx, "open", s.check); err != nil {
		s.pool.Close()
		return nil, err
	}
	return s, nil
}

// servingTarget parses a URL and adds the default settings of a serving gateway.
func servingTarget(url string, timeout time.Duration) (*target, error) {
	t, err := parseTarget(url, timeout)
	if err != nil {
		return nil, err
	}
	limit := strconv.FormatInt(timeout.Milliseconds(), 10)
	setDefault(t.settings, "statement_timeout", limit)
	// A gateway that freezes inside a transaction must not keep its row locks.
	setDefault(t.settings, "idle_in_transaction_session_timeout", limit)
	setDefault(t.pool.ConnConfig.RuntimeParams, "application_name", "aether-gateway")
	return t, nil
}

// check finds the tables, and makes sure that both URLs reach them.
func (s *Store) check(ctx context.Context) error {
	conn, err := s.direct.connect(ctx, "aether-gateway check")
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	if err := checkSchema(ctx, conn); err != nil {
		return err
	}
	if err := s.readHistory(ctx, conn); err != nil {
		return err
	}
	s.location, err = locate(ctx, conn)
	if err != nil || s.o.DirectURL == "" {
		return err
	}
	pooled, err := locate(ctx, s.pool)
	if err != nil {
		return err
	}
	if pooled != s.location {
		return ErrOtherDatabase
	}
	// A pooler in statement mode rejects this.
	return pgx.BeginTxFunc(ctx, s.pool, s.begin, func(pgx.Tx) error { return nil })
}

// attempts is the number of tries of one call.
const attempts = 2

// call runs fn within the store's timeout, and retries it after a lost connection. It resets
// the pool first, because a restart or a failover breaks all pooled connections.
func (s *Store) call(caller context.Context, what string, fn func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(caller, s.o.Timeout)
	defer cancel()
	var err error
	for range attempts {
		if err = fn(ctx); err == nil {
			return nil
		}
		var schema *store.SchemaError
		if ctx.Err() != nil || errors.As(err, &schema) || !retryable(err) {
			break
		}
		s.pool.Reset()
	}
	return s.failed(what, s.explainTimeout(caller, ctx, err))
}

// failed returns the [Error] of a call, or nil for nil. It counts a statement that the server has rejected,
// unless an outage or overload is the cause.
func (s *Store) failed(what string, err error) error {
	err = s.secret.wrap(what, err)
	if _, rejected := errors.AsType[*pgconn.PgError](err); rejected && !IsTransient(err) {
		s.failures.Rejected(what, err)
	}
	return err
}

// onConn is call for a function that needs one connection of the pool.
func (s *Store) onConn(ctx context.Context, what string, fn func(context.Context, *pgx.Conn) error) error {
	return s.call(ctx, what, func(ctx context.Context) error {
		return s.pool.AcquireFunc(ctx, func(c *pgxpool.Conn) error { return fn(ctx, c.Conn()) })
	})
}

// Ping implements [store.Store]. A server that accepts no writes fails it.
func (s *Store) Ping(ctx context.Context) error {
	return s.onConn(ctx, "ping", func(ctx context.Context, conn *pgx.Conn) error {
		if err := writable(ctx, conn); err != nil {
			return err
		}
		return s.readHistory(ctx, conn)
	})
}

// Close implements [store.Store]. It waits for running calls.
func (s *Store) Close() error {
	s.listener.close()
	s.pool.Close()
	return nil
}
