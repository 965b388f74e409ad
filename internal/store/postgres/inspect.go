package postgres

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// Facts describe a database server and this store's use of it.
type Facts struct {
	Version, Schema string
	// Pooled is set if the store's queries pass a pooler.
	Pooled bool
	// Gateways is how many gateways serve on these tables.
	Gateways int
	// Needed is how many connections one gateway opens at most, and Free how many more the server accepts.
	Needed, Free int
	// Durable is false if the server may confirm a commit before it is on disk.
	Durable bool
	// Migrations are the versions of the schema.
	Migrations migrate.Versions
}

// ownConnections are those beside the pool: for the lock, and for notifications.
const ownConnections = 2

// Inspect reads the facts. It changes nothing.
func (s *Store) Inspect(ctx context.Context) (Facts, error) {
	const query = `select current_setting('server_version'), pg_backend_pid(),
		(select count(*) from pg_locks where locktype = 'advisory' and objsubid = 2 and classid::bigint = $1 and objid::bigint = $2
			and database = (select oid from pg_database where datname = current_database())),
		current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
			- (select sum(numbackends)::int from pg_stat_database),
		current_setting('fsync') = 'on' and current_setting('synchronous_commit') <> 'off'`
	f := Facts{Schema: s.location.schema, Needed: int(s.o.MaxConns) + ownConnections}
	err := s.onConn(ctx, "inspect", func(ctx context.Context, conn *pgx.Conn) error {
		var pid uint32
		err := conn.QueryRow(ctx, query, int64(lockClass), int64(s.location.lockKey())).Scan(&f.Version, &pid, &f.Gateways, &f.Free, &f.Durable)
		if err != nil {
			return err
		}
		f.Pooled = pid != conn.PgConn().PID()
		f.Migrations, err = migrate.ReadVersions(ctx, migrate.Postgres, getter(conn))
		return err
	})
	return f, err
}

// OldTransaction is an open transaction that keeps PostgreSQL from removing the dead versions of rows.
type OldTransaction struct {
	PID               int
	User, Application string
	// Later is the number of transactions that have written since it began.
	Later int
	// Age is 0 if the store's user may not see it.
	Age time.Duration
}

// OldestTransaction returns the oldest transaction in the database, or nil unless that is old: it has been open for a minute,
// or for two seconds and a thousand later transactions.
func (s *Store) OldestTransaction(ctx context.Context) (oldest *OldTransaction, err error) {
	const query = `select pid, usename, coalesce(application_name, ''), later, coalesce(open_for, '0') from
			(select *, greatest(age(backend_xmin), age(backend_xid)) as later, date_trunc('second', now() - xact_start) as open_for from pg_stat_activity) as a
		where datname = current_database() and usename is not null and later is not null
			and (open_for >= '1 minute' or later >= 1000 and coalesce(open_for >= '2 seconds', true))
		order by later desc, xact_start limit 1`
	err = s.onConn(ctx, "inspect", func(ctx context.Context, conn *pgx.Conn) error {
		var t OldTransaction
		err := conn.QueryRow(ctx, query).Scan(&t.PID, &t.User, &t.Application, &t.Later, &t.Age)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil
		}
		oldest = &t
		return err
	})
	return oldest, err
}

// Deployment describes the gateways that use these tables.
type Deployment struct {
	// Placement is the stored fingerprint, or "" before the first start.
	Placement string
	// Exclusive is set while a gateway without Redis, or a migration, has exclusive use.
	Exclusive bool
	// Sharing lists the [Options.Process] of the running gateways that share leases.
	Sharing []string
}

// Deployment reads the state of the deployment. It changes nothing.
func (s *Store) Deployment(ctx context.Context) (d Deployment, err error) {
	const query = `select coalesce((select value from settings where name = 'placement'), ''),
			coalesce(bool_or(l.mode = 'ExclusiveLock'), false),
			coalesce(array_agg(a.application_name) filter (where l.mode = 'ShareLock'), '{}')
		from pg_locks l join pg_stat_activity a using (pid)
		where l.granted and l.locktype = 'advisory' and l.objsubid = 2 and l.classid::bigint = $1 and l.objid::bigint = $2
			and l.database = (select oid from pg_database where datname = current_database())`
	err = s.onConn(ctx, "inspect", func(ctx context.Context, conn *pgx.Conn) error {
		return conn.QueryRow(ctx, query, int64(lockClass), int64(s.location.lockKey())).Scan(&d.Placement, &d.Exclusive, &d.Sharing)
	})
	for i, name := range d.Sharing {
		d.Sharing[i] = strings.TrimPrefix(name, holderPrefix)
	}
	return d, err
}
