package postgres

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"hash/crc32"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// ErrDatabaseInUse is returned by [Store.LockSingleGateway] while any other gateway uses the
// database, and by [Store.LockSharedGateway] while one holds it exclusively.
var ErrDatabaseInUse = errors.New("postgres: another gateway is using this database")

// lockClass and [place.lockKey] name the advisory lock of a deployment. A gateway that serves alone
// holds it exclusively, as do a rollback and a migration to the baseline. Gateways that share leases hold it together.
const lockClass = 0x61657468

// lockKey depends on the schema, because advisory locks apply to a whole database.
func (p location) lockKey() int32 { return int32(crc32.ChecksumIEEE([]byte(p.schema)) >> 1) }

// holderPrefix begins the application name of the connection that holds the lock.
const holderPrefix = "aether-gateway "

// lockCheck is the time between two health checks of the lock's connection.
const lockCheck = 2 * time.Second

// GatewayLock is the advisory lock that permits a gateway to serve on a database: exclusively,
// or together with the gateways that share its leases. It lives on a dedicated connection, and
// is taken again if that connection is lost.
type GatewayLock struct {
	s      *Store
	name   string // the application name of the lock's connections
	try    string // the statement that takes the lock
	cancel context.CancelFunc
	wg     sync.WaitGroup
	lost   chan error // capacity 1
}

// LockSingleGateway takes the lock exclusively, or returns [ErrDatabaseInUse]. The database
// releases it when the process ends.
func (s *Store) LockSingleGateway(ctx context.Context) (*GatewayLock, error) {
	return s.takeLock(ctx, "SELECT pg_try_advisory_lock($1, $2)")
}

// LockSharedGateway takes the lock in shared mode, or returns [ErrDatabaseInUse]. The database
// releases it when the process ends.
func (s *Store) LockSharedGateway(ctx context.Context) (*GatewayLock, error) {
	return s.takeLock(ctx, "SELECT pg_try_advisory_lock_shared($1, $2)")
}

func (s *Store) takeLock(ctx context.Context, try string) (*GatewayLock, error) {
	l := &GatewayLock{s: s, name: holderPrefix + cmp.Or(s.o.Process, rand.Text()), try: try, lost: make(chan error, 1)}
	conn, err := l.take(ctx)
	if err != nil {
		return nil, err
	}
	own, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	l.wg.Go(func() { l.keep(own, conn) })
	return l, nil
}

// Lost receives the reason why this gateway must stop: [ErrDatabaseInUse], or a
// [store.SchemaError] if a newer release has finalised the schema. Either can happen only after
// the connection to the database was lost.
func (l *GatewayLock) Lost() <-chan error { return l.lost }

// Close releases the lock.
func (l *GatewayLock) Close() error {
	l.cancel()
	l.wg.Wait()
	return nil
}

// take opens a connection and takes the lock on it.
func (l *GatewayLock) take(ctx context.Context) (*pgx.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, l.s.o.Timeout)
	defer cancel()
	conn, err := l.s.direct.connect(ctx, l.name)
	if err != nil {
		return nil, l.s.secret.wrap("lock", err)
	}
	if err = l.lock(ctx, conn); err != nil {
		release(conn)
		return nil, l.s.secret.wrap("lock", err)
	}
	return conn, nil
}

func (l *GatewayLock) lock(ctx context.Context, conn *pgx.Conn) error {
	// A half-open earlier connection of this gateway may still hold the lock, until the
	// database notices that it is dead.
	const endOwn = `SELECT pg_terminate_backend(pid, 1000) FROM pg_stat_activity
		WHERE application_name = $1 AND pid <> pg_backend_pid()`
	if _, err := conn.Exec(ctx, endOwn, l.name); err != nil {
		return err
	}
	// The announcement comes first, so that [Finalize] never takes this gateway for an older one.
	version, err := migrate.Latest(migrate.Postgres)
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, "SELECT pg_advisory_lock_shared($1)", l.s.location.versionKey(version))
	if err != nil {
		return err
	}
	var taken bool
	if err := conn.QueryRow(ctx, l.try, int32(lockClass), l.s.location.lockKey()).Scan(&taken); err != nil {
		return err
	}
	if !taken {
		return ErrDatabaseInUse
	}
	return checkSchema(ctx, conn) // a migration may have held the lock
}

// release closes a connection. It first unlocks explicitly, so that the locks are free before
// the database notices the end of the connection.
func release(conn *pgx.Conn) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_, _ = conn.Exec(ctx, "SELECT pg_advisory_unlock_all()")
	_ = conn.Close(ctx)
}

// keep holds the lock until ctx ends.
func (l *GatewayLock) keep(ctx context.Context, conn *pgx.Conn) {
	tick := time.NewTicker(lockCheck)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			if conn != nil {
				release(conn)
			}
			return
		case <-tick.C:
		}
		if conn != nil && l.alive(ctx, conn) {
			continue
		}
		var err error
		conn, err = l.take(ctx)
		schema, migrated := errors.AsType[*store.SchemaError](err)
		if errors.Is(err, ErrDatabaseInUse) || migrated && schema.Have > schema.Want {
			l.lost <- err
			<-ctx.Done()
			return
		}
	}
}

func (l *GatewayLock) alive(ctx context.Context, conn *pgx.Conn) bool {
	ctx, cancel := context.WithTimeout(ctx, l.s.o.Timeout)
	defer cancel()
	if writable(ctx, conn) == nil {
		return true
	}
	_ = conn.Close(ctx)
	return false
}
