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
)

// ErrNotAlone is returned by [Store.BeAlone] while another gateway serves on
// the database, and by [Store.BeAmong] while one does that must be alone.
var ErrNotAlone = errors.New("postgres: another gateway is using this database")

// lockClass and [place.lockKey] name the advisory lock of a deployment. A gateway that serves alone
// holds it exclusively, as does a migration. Gateways that share leases hold it together.
const lockClass = 0x61657468

// lockKey depends on the schema, because advisory locks apply to a whole database.
func (p place) lockKey() int32 { return int32(crc32.ChecksumIEEE([]byte(p.schema)) >> 1) }

// holderPrefix begins the application name of the connection that holds the lock.
const holderPrefix = "aether-gateway "

// aloneCheck is how often the lock's connection is looked after.
const aloneCheck = 2 * time.Second

// Right is the right to serve on a database: as the only gateway, or as one of
// those that share their leases. It lasts as long as a connection of its own;
// when that is lost, it is taken anew.
type Right struct {
	s      *Store
	name   string // by which the database knows the lock's connections
	try    string // the statement that takes the lock
	cancel context.CancelFunc
	wg     sync.WaitGroup
	lost   chan error // holds one
}

// BeAlone takes the right to be the only gateway, or returns [ErrNotAlone]. The
// database gives it back by itself when the process ends.
func (s *Store) BeAlone(ctx context.Context) (*Right, error) {
	return s.serve(ctx, "SELECT pg_try_advisory_lock($1, $2)")
}

// BeAmong takes the right to be one of several gateways, or returns
// [ErrNotAlone]. The database gives it back by itself when the process ends.
func (s *Store) BeAmong(ctx context.Context) (*Right, error) {
	return s.serve(ctx, "SELECT pg_try_advisory_lock_shared($1, $2)")
}

func (s *Store) serve(ctx context.Context, try string) (*Right, error) {
	a := &Right{s: s, name: holderPrefix + cmp.Or(s.o.Process, rand.Text()), try: try, lost: make(chan error, 1)}
	conn, err := a.take(ctx)
	if err != nil {
		return nil, err
	}
	own, cancel := context.WithCancel(context.Background())
	a.cancel = cancel
	a.wg.Go(func() { a.keep(own, conn) })
	return a, nil
}

// Lost receives the reason why this gateway must stop: [ErrNotAlone], or a [store.SchemaError] if a
// newer gateway has migrated the tables. Either can happen only after the connection to the
// database was lost.
func (a *Right) Lost() <-chan error { return a.lost }

// Close gives the right back.
func (a *Right) Close() error {
	a.cancel()
	a.wg.Wait()
	return nil
}

// take opens a connection and takes the lock on it.
func (a *Right) take(ctx context.Context) (*pgx.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, a.s.o.Timeout)
	defer cancel()
	conn, err := a.s.direct.connect(ctx, a.name)
	if err != nil {
		return nil, a.s.secret.wrap("lock", err)
	}
	if err = a.lock(ctx, conn); err != nil {
		release(conn)
		return nil, a.s.secret.wrap("lock", err)
	}
	return conn, nil
}

func (a *Right) lock(ctx context.Context, conn *pgx.Conn) error {
	// A connection that was cut off without a word may hold the lock for this
	// very gateway as long as the database does not notice.
	const endOwn = `SELECT pg_terminate_backend(pid, 1000) FROM pg_stat_activity
		WHERE application_name = $1 AND pid <> pg_backend_pid()`
	if _, err := conn.Exec(ctx, endOwn, a.name); err != nil {
		return err
	}
	var taken bool
	if err := conn.QueryRow(ctx, a.try, int32(lockClass), a.s.place.lockKey()).Scan(&taken); err != nil {
		return err
	}
	if !taken {
		return ErrNotAlone
	}
	return checkSchema(ctx, conn) // a migration may have held the lock
}

// release closes a connection. It first gives back the locks by a statement, so that they are free
// even before the database notices the end of the connection.
func release(conn *pgx.Conn) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_, _ = conn.Exec(ctx, "SELECT pg_advisory_unlock_all()")
	_ = conn.Close(ctx)
}

// keep holds the lock until ctx ends.
func (a *Right) keep(ctx context.Context, conn *pgx.Conn) {
	tick := time.NewTicker(aloneCheck)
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
		if conn != nil && a.alive(ctx, conn) {
			continue
		}
		var err error
		conn, err = a.take(ctx)
		schema, migrated := errors.AsType[*store.SchemaError](err)
		if errors.Is(err, ErrNotAlone) || migrated && schema.Have > schema.Want {
			a.lost <- err
			<-ctx.Done()
			return
		}
	}
}

func (a *Right) alive(ctx context.Context, conn *pgx.Conn) bool {
	ctx, cancel := context.WithTimeout(ctx, a.s.o.Timeout)
	defer cancel()
	if writable(ctx, conn) == nil {
		return true
	}
	_ = conn.Close(ctx)
	return false
}
