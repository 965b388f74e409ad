package postgres

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// ErrEarlierRelease is returned by [Migrate] while gateways serve on the tables that it would change.
var ErrEarlierRelease = errors.New("a gateway of an earlier release is running on this database, and cannot use the new schema: stop all gateways, then migrate")

// ErrGatewaysRunning is the same for [Revert].
var ErrGatewaysRunning = errors.New("a gateway is running on this database, and cannot use an older schema: stop all gateways, then roll back")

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
// It logs each step, and the sessions that block it.
func Migrate(ctx context.Context, url string, log *slog.Logger) error {
	return withHandles(ctx, url, func(conn *pgx.Conn, db *sql.DB) error {
		if err := lockMigrations(ctx, conn, log); err != nil {
			return err
		}
		err := checkSchema(ctx, conn)
		schema, ok := errors.AsType[*store.SchemaError](err)
		if !ok || schema.Have > schema.Want {
			return err
		}
		if schema.Have > 0 {
			if err := excludeGateways(ctx, conn, ErrEarlierRelease); err != nil {
				return err
			}
		}
		return migrateTo(ctx, conn, db, schema.Want, log)
	})
}

// Revert rolls back the migrations above a version, which must not exceed the current one. It returns
// [ErrGatewaysRunning] and changes nothing while a gateway serves. It logs as [Migrate] does.
func Revert(ctx context.Context, url string, version int64, log *slog.Logger) error {
	return withHandles(ctx, url, func(conn *pgx.Conn, db *sql.DB) error {
		if err := lockMigrations(ctx, conn, log); err != nil {
			return err
		}
		// Only a newer program knows how to revert a newer schema.
		err := checkSchema(ctx, conn)
		schema, differs := errors.AsType[*store.SchemaError](err)
		older := differs && schema.Have < schema.Want
		if err != nil && !older {
			return err
		}
		if err := excludeGateways(ctx, conn, ErrGatewaysRunning); err != nil {
			return err
		}
		return migrateTo(ctx, conn, db, version, log)
	})
}

// lockMigrations waits until no other migration runs, and excludes them for the rest of the session.
func lockMigrations(ctx context.Context, conn *pgx.Conn, log *slog.Logger) error {
	var taken bool
	err := conn.QueryRow(ctx, "select pg_try_advisory_lock($1)", int64(migrationKey)).Scan(&taken)
	if err != nil || taken {
		return err
	}
	log.Info("waiting for another migration of this database")
	_, err = conn.Exec(ctx, "select pg_advisory_lock($1)", int64(migrationKey))
	return err
}

// migrateTo changes the schema through db, while conn looks for the sessions that block it.
func migrateTo(ctx context.Context, conn *pgx.Conn, db *sql.DB, version int64, log *slog.Logger) error {
	var application string
	if err := db.QueryRowContext(ctx, "show application_name").Scan(&application); err != nil {
		return err
	}
	stop := watchBlockers(ctx, conn, application, log)
	defer stop()
	return migrate.To(ctx, migrate.Postgres, db, version, log)
}

// excludeGateways takes the deployment's lock for the rest of the session, or returns inUse.
func excludeGateways(ctx context.Context, conn *pgx.Conn, inUse error) error {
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
		return inUse
	}
	return nil
}
