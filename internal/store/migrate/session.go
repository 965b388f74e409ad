package migrate

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/pressly/goose/v3/lock"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// fileKey is the advisory lock of the connection that runs a file. The server finishes the statement of
// a process that was killed, and this lock makes the next migration wait for that.
const fileKey int64 = 0x61657468_65720003

// lockRetry is the time between two tries for an advisory lock.
const lockRetry = 100 * time.Millisecond

// session prepares the PostgreSQL connection on which goose runs one file.
type session struct {
	log *slog.Logger
	// settings are assignments to the two timeouts that [session.SessionUnlock] resets.
	settings []string
	// indexes are those that the file builds concurrently.
	indexes []string
}

var _ lock.SessionLocker = session{}

// SessionLock implements [lock.SessionLocker].
func (s session) SessionLock(ctx context.Context, conn *sql.Conn) error {
	err := AwaitLock(ctx, fileKey, s.log, func(ctx context.Context, query string, dest *int64) error {
		return conn.QueryRowContext(ctx, query).Scan(dest)
	})
	if err != nil {
		return err
	}
	err = s.prepare(ctx, conn)
	if err != nil {
		return errors.Join(err, s.SessionUnlock(context.WithoutCancel(ctx), conn))
	}
	return nil
}

func (s session) prepare(ctx context.Context, conn *sql.Conn) error {
	for _, setting := range s.settings {
		_, err := conn.ExecContext(ctx, "set "+setting)
		if err != nil {
			return err
		}
	}
	for _, index := range s.indexes {
		err := s.dropIfInvalid(ctx, conn, index)
		if err != nil {
			return err
		}
	}
	return nil
}

// dropIfInvalid removes what an interrupted build has left: an index that no query uses, but that
// "if not exists" would accept.
func (s session) dropIfInvalid(ctx context.Context, conn *sql.Conn, index string) error {
	const query = "select exists (select from pg_index where indexrelid = to_regclass($1) and not indisvalid)"
	var invalid bool
	err := conn.QueryRowContext(ctx, query, index).Scan(&invalid)
	if err != nil || !invalid {
		return err
	}
	s.log.Info("rebuilding an index whose build was interrupted", "index", index)
	_, err = conn.ExecContext(ctx, "drop index concurrently "+index)
	return err
}

// SessionUnlock implements [lock.SessionLocker].
func (s session) SessionUnlock(ctx context.Context, conn *sql.Conn) error {
	statements := fmt.Sprintf("select pg_advisory_unlock(%d)", fileKey)
	if len(s.settings) > 0 {
		statements += "; reset lock_timeout; reset idle_in_transaction_session_timeout"
	}
	_, err := conn.ExecContext(ctx, statements)
	return err
}

// AwaitLock takes an advisory lock for the session of get. It polls, because a statement that waits
// keeps its snapshot, and an index that the lock's holder builds would wait for that snapshot forever.
func AwaitLock(ctx context.Context, key int64, log *slog.Logger, get Getter) error {
	for tries := 0; ; tries++ {
		var taken int64
		err := get(ctx, fmt.Sprintf("select pg_try_advisory_lock(%d)::int", key), &taken)
		if err != nil || taken == 1 {
			return err
		}
		if tries == 0 {
			log.Info("waiting for another migration of this database")
		}
		if !delay.Sleep(ctx, lockRetry) {
			return ctx.Err()
		}
	}
}
