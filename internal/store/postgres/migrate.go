package postgres

import (
	"context"
	"database/sql"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// ErrEarlierRelease is returned by [Migrate] while gateways serve on the tables that it would change.
var ErrEarlierRelease = errors.New("a gateway of an earlier release is running on this database, and cannot use the new schema: stop all gateways, then migrate")

const (
	// earlierKey is the advisory lock that earlier releases hold, in whichever schema they serve.
	earlierKey = 0x61657468_65720001
	// migrationKey is the advisory lock that serialises the migrations of a database.
	migrationKey = 0x61657468_65720002
)

// WithDB calls fn with a database handle for package migrate, without a statement timeout, and
// then closes the handle. Errors do not contain the password.
func WithDB(ctx context.Context, url string, fn func(context.Context, *sql.DB) error) error {
	return withHandles(ctx, url, func(_ *pgx.Conn, db *sql.DB) error { return fn(ctx, db) })
}

// withHandles calls fn with a connection for locks and a handle for package migrate.
func withHandles(ctx context.Context, url string, fn func(*pgx.Conn, *sql.DB) error) error {
	const name = "aether-gateway migrate"
	t, err := parseTarget(url, defaultTimeout)
	if err != nil {
		return err
	}
	config := t.pool.ConnConfig
	setDefault(config.RuntimeParams, "application_name", name)
	setDefault(t.settings, "statement_timeout", "0") // the role may have a limit
	if t.hosts == 1 {
		config.ValidateConnect = nil // a standby can report the status
	}
	passwords := newSecret(config)
	conn, err := t.connect(ctx, name)
	if err != nil {
		return passwords.wrap("migrate", err)
	}
	defer release(conn)
	db := stdlib.OpenDB(*config, stdlib.OptionAfterConnect(t.configure))
	return passwords.wrap("migrate", errors.Join(fn(conn, db), db.Close()))
}

// Migrate applies the pending migrations. It returns [ErrEarlierRelease] and changes nothing while
// a gateway serves on the old tables, and it keeps gateways from starting until it is done.
func Migrate(ctx context.Context, url string) error {
	return withHandles(ctx, url, func(conn *pgx.Conn, db *sql.DB) error {
		if _, err := conn.Exec(ctx, "select pg_advisory_lock($1)", int64(migrationKey)); err != nil {
			return err
		}
		err := checkSchema(ctx, conn)
		schema, ok := errors.AsType[*store.SchemaError](err)
		if !ok || schema.Have > schema.Want {
			return err
		}
		if schema.Have > 0 {
			if err := excludeGateways(ctx, conn); err != nil {
				return err
			}
		}
		return migrate.Up(ctx, migrate.Postgres, db)
	})
}

// excludeGateways takes the deployment's lock for the rest of the session.
func excludeGateways(ctx context.Context, conn *pgx.Conn) error {
	at, err := locate(ctx, conn)
	if err != nil {
		return err
	}
	// The earlier lock is only tested, because one migration takes it too.
	const query = "select pg_try_advisory_xact_lock($1) and pg_try_advisory_lock($2, $3)"
	var free bool
	if err := conn.QueryRow(ctx, query, int64(earlierKey), int32(lockClass), at.lockKey()).Scan(&free); err != nil {
		return err
	}
	if !free {
		return ErrEarlierRelease
	}
	return nil
}
