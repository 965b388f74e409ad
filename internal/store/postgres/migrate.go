package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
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
	// databaseKey is the advisory lock of the gateways that serve on schema version 14. Unlike the deployment's
	// lock, it does not depend on the schema's name.
	databaseKey = 0x61657468_65720001
	// migrationKey is the advisory lock that serialises the changes of a database's final version.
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

// Migrate applies the pending migrations, and logs each step and the sessions that block it. It finalises
// all migrations of a new database, and those up to [migrate.Baseline] of any other. After an interruption, the next
// call continues.
//
// Gateways that know the baseline serve and start meanwhile. While another one serves, Migrate changes nothing, and
// returns [ErrEarlierRelease] or [ErrOlderGateways].
func Migrate(ctx context.Context, url string, log *slog.Logger) error {
	return withMigrationLock(ctx, url, log, func(conn *pgx.Conn, db *sql.DB, versions migrate.Versions) error {
		switch {
		case versions.Err() == nil:
			return nil
		case versions.Applied == 0:
			if err := migrateTo(ctx, conn, db, versions.Known, log); err != nil {
				return err
			}
			return migrate.Finalize(ctx, migrate.Postgres, db, versions.Known, nil)
		case versions.Final < migrate.Baseline:
			if err := reachBaseline(ctx, conn, db, versions, log); err != nil {
				return err
			}
		}
		// A gateway of the previous release needs these locks to restart with --migrate.
		_, err := conn.Exec(ctx, "select pg_advisory_unlock_all()")
		if err != nil {
			return err
		}
		return migrateTo(ctx, conn, db, versions.Known, log)
	})
}

// reachBaseline applies and finalises the migrations up to the baseline. If one is pending, it keeps gateways
// from starting for the rest of the session.
func reachBaseline(ctx context.Context, conn *pgx.Conn, db *sql.DB, versions migrate.Versions, log *slog.Logger) error {
	if versions.Applied < migrate.Baseline {
		if err := excludeGateways(ctx, conn, ErrEarlierRelease); err != nil {
			return err
		}
		if err := migrateTo(ctx, conn, db, migrate.Baseline, log); err != nil {
			return err
		}
	}
	log.Info("finalising the schema", "version", migrate.Baseline)
	return finalize(ctx, conn, db, migrate.Baseline, log)
}

// Revert rolls back the migrations above a version, which must not exceed the current one. It changes nothing and
// returns [ErrGatewaysRunning] while a gateway serves, or [migrate.ErrBelowBaseline]. It logs as [Migrate] does.
func Revert(ctx context.Context, url string, version int64, log *slog.Logger) error {
	return withMigrationLock(ctx, url, log, func(conn *pgx.Conn, db *sql.DB, versions migrate.Versions) error {
		// Only a newer program knows how to revert a newer schema.
		if versions.Applied > versions.Known {
			return &store.SchemaError{Have: versions.Applied, Want: versions.Known}
		}
		if err := excludeGateways(ctx, conn, ErrGatewaysRunning); err != nil {
			return err
		}
		return migrateTo(ctx, conn, db, version, log)
	})
}

// withMigrationLock calls fn once its connection holds migrationKey. It returns a [store.SchemaError] if a
// newer release has finalised the database.
func withMigrationLock(ctx context.Context, url string, log *slog.Logger, fn func(*pgx.Conn, *sql.DB, migrate.Versions) error) error {
	return withHandles(ctx, url, func(conn *pgx.Conn, db *sql.DB) error {
		if err := migrate.AwaitLock(ctx, migrationKey, log, getter(conn)); err != nil {
			return err
		}
		versions, err := migrate.ReadVersions(ctx, migrate.Postgres, getter(conn))
		if err != nil {
			return err
		}
		if versions.Final > versions.Known {
			return versions.Err()
		}
		return fn(conn, db, versions)
	})
}

func migrateTo(ctx context.Context, conn *pgx.Conn, db *sql.DB, version int64, log *slog.Logger) error {
	return reportingBlockers(ctx, conn, db, log, func() error { return migrate.To(ctx, migrate.Postgres, db, version, log) })
}

// runningGateways describes the holders of the deployment's lock ($1, $2) and of databaseKey ($3).
const runningGateways = lockHolders + `objsubid = 2 and classid = $1 and objid = $2 or objsubid = 1 and (classid << 32 | objid) = $3`

// excludeGateways takes the deployment's lock for the rest of the session, or returns inUse with the sessions
// that prevent it.
func excludeGateways(ctx context.Context, conn *pgx.Conn, inUse error) error {
	at, err := locate(ctx, conn)
	if err != nil {
		return err
	}
	// databaseKey is only tested, because one migration takes it too.
	const query = "select pg_try_advisory_xact_lock($1) and pg_try_advisory_lock($2, $3)"
	var free bool
	err = conn.QueryRow(ctx, query, int64(databaseKey), int32(lockClass), at.lockKey()).Scan(&free)
	if err != nil || free {
		return err
	}
	var sessions string
	err = conn.QueryRow(ctx, runningGateways, int64(lockClass), int64(at.lockKey()), int64(databaseKey)).Scan(&sessions)
	if err != nil || sessions == "" { // the gateway may have stopped meanwhile
		return errors.Join(inUse, err)
	}
	return fmt.Errorf("%w (%s)", inUse, sessions)
}
