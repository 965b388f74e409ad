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
	// earlierKey is the advisory lock that earlier releases hold, in whichever schema they serve.
	earlierKey = 0x61657468_65720001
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

// Migrate applies the pending migrations, and logs each step and the sessions that block it. It
// finalises only a new database.
//
// Gateways serve and start during additive migrations. If an earlier migration is pending, Migrate returns
// [ErrEarlierRelease] and changes nothing while a gateway serves, and keeps gateways from starting.
func Migrate(ctx context.Context, url string, log *slog.Logger) error {
	return withMigrationLock(ctx, url, log, func(conn *pgx.Conn, db *sql.DB, versions migrate.Versions) error {
		switch {
		case versions.Applied >= versions.Known:
			return nil
		case versions.Applied == 0:
			if err := migrateTo(ctx, conn, db, versions.Known, log); err != nil {
				return err
			}
			return migrate.Finalize(ctx, migrate.Postgres, db, nil)
		case versions.Applied < migrate.LastExclusive:
			if err := excludeGateways(ctx, conn, ErrEarlierRelease); err != nil {
				return err
			}
			if err := migrateTo(ctx, conn, db, migrate.LastExclusive, log); err != nil {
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

// Revert rolls back the migrations above a version, which must not exceed the current one. It returns
// [ErrGatewaysRunning] and changes nothing while a gateway serves. It logs as [Migrate] does.
func Revert(ctx context.Context, url string, version int64, log *slog.Logger) error {
	return withMigrationLock(ctx, url, log, func(conn *pgx.Conn, db *sql.DB, versions migrate.Versions) error {
		// Only a newer program knows how to revert a newer schema.
		if versions.Applied > versions.Known {
			return &store.SchemaError{Have: versions.Applied, Want: versions.Known}
		}
		if err := excludeGateways(ctx, conn, ErrGatewaysRunning); err != nil {
			return err
		}
		for _, guard := range rollbackGuards {
			if version >= guard.schema || versions.Applied < guard.schema {
				continue
			}
			err := guard.check(ctx, conn)
			if err != nil {
				return err
			}
		}
		return migrateTo(ctx, conn, db, version, log)
	})
}

// rollbackGuards reject a rollback below their schema version, if the earlier release would ignore a stored permission.
var rollbackGuards = []struct {
	schema int64
	check  func(context.Context, *pgx.Conn) error
}{
	{store.EventsAndPermissionsSchema, checkNoPermissions},
	{store.RolesSchema, checkNoRoleRules},
	{store.HostsSchema, checkNoHostedImplementations},
}

// checkNoHostedImplementations rejects a rollback to a release that would not check the credentials of hosts.
func checkNoHostedImplementations(ctx context.Context, conn *pgx.Conn) error {
	var hosted int
	err := conn.QueryRow(ctx, "select count(*) from implementations where hosted <> 0").Scan(&hosted)
	if err != nil || hosted == 0 {
		return err
	}
	return fmt.Errorf("releases before 0.9.0 would let any orchestrator run the agents of the hosted implementations (%d): "+
		"start a gateway, and remove them with `gateway impl remove`", hosted)
}

// checkNoRoleRules rejects a rollback to a release that would skip the stored rules for roles.
func checkNoRoleRules(ctx context.Context, conn *pgx.Conn) error {
	var rules int
	err := conn.QueryRow(ctx, "select count(*) from rules where principal like 'role::%'").Scan(&rules)
	if err != nil || rules == 0 {
		return err
	}
	return fmt.Errorf("releases before 0.9.0 would skip the stored rules for roles (%d), and open their agents to all users: "+
		"start a gateway, add rules for single users, and remove those for roles with `gateway rule remove`", rules)
}

// checkNoPermissions rejects a rollback to a release that would not enforce the stored call rules and budgets.
func checkNoPermissions(ctx context.Context, conn *pgx.Conn) error {
	var rules, budgets int
	err := conn.QueryRow(ctx, `select (select count(*) from rules where action = 'call'),
		(select count(*) from agent_controls where tokens_per_call > 0 or tokens_per_caller_day > 0)`).Scan(&rules, &budgets)
	if err != nil || rules+budgets == 0 {
		return err
	}
	return fmt.Errorf("releases before 0.6.0 cannot enforce the stored call rules (%d) and budgets (%d): "+
		"start a gateway, and remove them with `gateway rule remove` and `gateway agents limit`", rules, budgets)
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
