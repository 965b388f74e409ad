package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// History implements [store.Store].
func (s *Store) History() string { return *s.history.Load() }

// readHistory runs on each new connection of the pool. It also runs with each ping, because a pooler's connections
// outlast the server, and a dump can replace the tables under open connections.
//
// A copy of the server's files and a promoted replica have another start time, a restored dump has new tables, and a
// copy of a template is another database. The timeline shows none of these but the promotion.
func (s *Store) readHistory(ctx context.Context, conn *pgx.Conn) error {
	const query = `select concat_ws(' ', extract(epoch from pg_postmaster_start_time()),
		(select oid from pg_database where datname = current_database()), to_regclass($1)::oid)`
	var facts string
	err := conn.QueryRow(ctx, query, pgx.QueryExecModeExec, migrate.VersionTable).Scan(&facts)
	if err == nil {
		s.history.Store(new(store.NameHistory(facts)))
	}
	return err
}
