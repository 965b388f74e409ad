package migrate

import (
	"context"
	"strings"
)

// vacuumedTables lists the tables that a text names and whose lock is that of a vacuum.
const vacuumedTables = `select coalesce(string_agg(distinct c.oid::regclass::text, ' '), '')
	from pg_locks l join pg_class c on c.oid = l.relation
	where l.database = (select oid from pg_database where datname = current_database())
		and l.mode = 'ShareUpdateExclusiveLock' and l.granted and c.relkind = 'r' and pg_table_is_visible(c.oid)
		and c.relname = any (regexp_split_to_array($1, '\W+')) and pg_has_role(c.relowner, 'usage')`

// outlastDeadlockTimeout lets a transaction wait for a lock two seconds longer than deadlock_timeout.
const outlastDeadlockTimeout = `select set_config('lock_timeout', (setting::bigint + 2000)::text, true) from pg_settings where name = 'deadlock_timeout'`

// cancelAutovacuums ends the autovacuums of the tables that a migration names.
//
// PostgreSQL cancels an autovacuum when a statement has waited for it for deadlock_timeout, by default a second. A
// migration must not wait that long, because the gateways queue behind it. So this asks for the vacuum's own kind
// of lock, behind which no read or write queues. A manual vacuum, or one against wraparound, goes on.
func (r runner) cancelAutovacuums(ctx context.Context, migration string) error {
	var tables string
	err := r.db.QueryRowContext(ctx, vacuumedTables, migration).Scan(&tables)
	if err != nil {
		return err
	}
	for table := range strings.FieldsSeq(tables) {
		r.log.Info("waiting for a vacuum to give way", "table", table)
		// Statements that are sent together form one transaction, whose end releases the lock.
		_, err := r.db.ExecContext(ctx, outlastDeadlockTimeout+"; lock table "+table+" in share update exclusive mode")
		if err != nil && !isBlocked(err) {
			return err
		}
	}
	return nil
}
