package postgres

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// blockerCheck is the time between two lookups of the sessions that block a migration.
const blockerCheck = time.Second

// watchBlockers logs the sessions that block a session of the named application, for as long as they
// do. It uses conn until stop returns.
func watchBlockers(ctx context.Context, conn *pgx.Conn, application string, log *slog.Logger) (stop func()) {
	done := make(chan struct{}) // a cancelled query would close conn, and so release its locks
	var watching sync.WaitGroup
	watching.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(blockerCheck):
			}
			blockers, err := findBlockers(ctx, conn, application)
			if err != nil {
				return // the migration itself reports an outage
			}
			if len(blockers) > 0 {
				log.Warn("the migration waits for other sessions; let them finish, or end them with pg_terminate_backend(pid)", "sessions", strings.Join(blockers, "; "))
			}
		}
	})
	return func() {
		close(done)
		watching.Wait()
	}
}

// findBlockers describes each session without its statement, which may contain users' data.
func findBlockers(ctx context.Context, conn *pgx.Conn, application string) ([]string, error) {
	// A session that waits for an advisory lock is another migration, which waits for this one.
	const query = `select distinct concat_ws(', ', 'pid ' || holder.pid, 'user ' || holder.usename, nullif(holder.application_name, ''), holder.state)
		from pg_stat_activity waiter join pg_stat_activity holder on holder.pid = any(pg_blocking_pids(waiter.pid))
		where waiter.datname = current_database() and waiter.application_name = $1
			and waiter.wait_event_type = 'Lock' and waiter.wait_event <> 'advisory'`
	rows, err := conn.Query(ctx, query, application)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}
