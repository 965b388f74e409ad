package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// ErrOlderGateways is returned by [Finalize] and [Migrate] while a gateway serves that could not start afterwards.
var ErrOlderGateways = errors.New("a gateway of an earlier release is running on this database: upgrade or stop it, and try again")

// versionKey names the shared advisory lock by which a gateway announces its newest migration.
// pg_locks shows the two halves as classid and objid.
func (p location) versionKey(version int64) int64 { return int64(p.lockKey())<<32 | version }

const (
	// lockHolders describes the sessions that hold advisory locks in this database. A condition follows it.
	lockHolders = `with held as materialized (select pid, classid::bigint, objid::bigint, objsubid from pg_locks
			where granted and locktype = 'advisory' and database = (select oid from pg_database where datname = current_database()))
		select coalesce(string_agg(concat_ws(' ', 'session ' || pid, 'from ' || host(client_addr)), ', ' order by pid), '')
		from held left join pg_stat_activity using (pid) where `

	// olderGateways describes the holders of the deployment's lock ($1, $2) that announce no version, or one
	// below $3. It leaves out the migration's own session $4.
	olderGateways = lockHolders + `objsubid = 2 and classid = $1 and objid = $2 and pid <> $4
		and pid not in (select pid from held where objsubid = 1 and classid = $2 and objid >= $3)`
)

// Finalize ends the time for a rollback: afterwards, no gateway starts that lacks one of this program's
// migrations. It returns [ErrOlderGateways] while such a gateway serves, and a [store.SchemaError] while
// a migration is pending. It logs the sessions that block it.
func Finalize(ctx context.Context, url string, log *slog.Logger) error {
	return withMigrationLock(ctx, url, log, func(conn *pgx.Conn, db *sql.DB, versions migrate.Versions) error {
		return finalize(ctx, conn, db, versions.Known, log)
	})
}

// finalize makes a version final, unless a gateway serves that lacks it. conn holds migrationKey.
func finalize(ctx context.Context, conn *pgx.Conn, db *sql.DB, version int64, log *slog.Logger) error {
	at, err := locate(ctx, conn)
	if err != nil {
		return err
	}
	var own int64 // a pooler gives the driver another pid
	if err := conn.QueryRow(ctx, "select pg_backend_pid()").Scan(&own); err != nil {
		return err
	}
	permit := func(tx *sql.Tx) error {
		var older string
		err := tx.QueryRowContext(ctx, olderGateways, int64(lockClass), int64(at.lockKey()), version, own).Scan(&older)
		if err != nil || older == "" {
			return err
		}
		return fmt.Errorf("%w (%s)", ErrOlderGateways, older)
	}
	return reportingBlockers(ctx, conn, db, log, func() error { return migrate.Finalize(ctx, migrate.Postgres, db, version, permit) })
}
