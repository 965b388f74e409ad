package postgres

import (
	"context"
	"database/sql"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	// blockerCheck is the time between two lookups of the sessions that block a migration. It is shorter
	// than the wait of an additive migration for a lock.
	blockerCheck = 100 * time.Millisecond
	// blockerRepeat is the time between two log lines about them.
	blockerRepeat = 5 * time.Second
)

// reportingBlockers runs work, which uses db. Meanwhile it logs the sessions that block it, which it finds through conn.
func reportingBlockers(ctx context.Context, conn *pgx.Conn, db *sql.DB, log *slog.Logger, work func() error) error {
	var application string
	if err := db.QueryRowContext(ctx, "show application_name").Scan(&application); err != nil {
		return err
	}
	done := make(chan struct{}) // a cancelled query would close conn, and so release its locks
	var watching sync.WaitGroup
	watching.Go(func() {
		for pause := blockerCheck; ; {
			select {
			case <-done:
				return
			case <-time.After(pause):
			}
			blockers, err := findBlockers(ctx, conn, application)
			if err != nil {
				return // the migration itself reports an outage
			}
			pause = blockerCheck
			if len(blockers) > 0 {
				log.Warn("the migration waits for other sessions; let them finish, or end them with pg_terminate_backend(pid)", "sessions", strings.Join(blockers, "; "))
				pause = blockerRepeat
			}
		}
	})
	defer watching.Wait()
	defer close(done)
	return work()
}

// findBlockers describes each session without its statement, which may contain users' data.
func findBlockers(ctx context.Context, conn *pgx.Conn, application string) ([]string, error) {
	// A session that waits for an advisory lock is another migration, which waits for this one.
	// The short transactions of gateways are not worth a warning. The server hides the age of another user's.
	const query = `select distinct concat_ws(', ', 'pid ' || holder.pid, 'user ' || holder.usename, nullif(holder.application_name, ''), holder.state)
		from pg_stat_activity waiter join pg_stat_activity holder on holder.pid = any(pg_blocking_pids(waiter.pid))
		where waiter.datname = current_database() and waiter.application_name = $1
			and waiter.wait_event_type = 'Lock' and waiter.wait_event <> 'advisory'
			and coalesce(holder.xact_start < now() - interval '1 second', true)`
	rows, err := conn.Query(ctx, query, application)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}
