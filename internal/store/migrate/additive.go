package migrate

import (
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"regexp"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
)

// While a migration waits for a lock on a table, or holds one, the gateways' statements queue behind it.
// These settings make the server end that soon, even if the migrating process has frozen or lost its network.
const (
	briefWait = "lock_timeout = '200ms'"
	briefIdle = "idle_in_transaction_session_timeout = '1s'"
)

// The backoff between two tries, in which the gateways catch up.
const minBackoff, maxBackoff = 500 * time.Millisecond, 4 * time.Second

// concurrentIndex finds the name of each index that a file builds concurrently.
var concurrentIndex = regexp.MustCompile(`(?m)^create (?:unique )?index concurrently if not exists (\w+)`)

// applyBesideGateways applies an additive migration to a PostgreSQL database that is in use.
func (r runner) applyBesideGateways(ctx context.Context, m Migration) error {
	text, err := fs.ReadFile(r.files, m.Name)
	if err != nil {
		return err
	}
	s := session{log: r.log, settings: []string{briefWait, briefIdle}}
	for _, match := range concurrentIndex.FindAllSubmatch(text, -1) {
		s.indexes = append(s.indexes, string(match[1]))
	}
	if len(s.indexes) > 0 {
		// A concurrent build waits for all older transactions, and blocks no gateway meanwhile.
		// A timeout would only discard its work.
		s.settings = []string{"lock_timeout = 0"}
	}
	return retryWhileBlocked(ctx, func() error {
		if err := r.cancelAutovacuums(ctx, string(text)); err != nil {
			return err
		}
		return r.run(ctx, m, up, s)
	})
}

// retryWhileBlocked repeats try for as long as the server ends it in favour of other sessions.
func retryWhileBlocked(ctx context.Context, try func() error) error {
	backoff := delay.Exponential{First: minBackoff, Max: maxBackoff}
	for n := 0; ; n++ {
		err := try()
		if !isBlocked(err) {
			return err
		}
		if !delay.Sleep(ctx, backoff.Delay(n)) {
			return ctx.Err()
		}
	}
}

func isBlocked(err error) bool {
	const lockTimeout, deadlock, idleTimeout = "55P03", "40P01", "25P03"
	failure, ok := errors.AsType[*pgconn.PgError](err)
	return ok && (failure.Code == lockTimeout || failure.Code == deadlock || failure.Code == idleTimeout)
}

// Finalize makes the migrations up to a version final, so that no gateway starts that lacks one of them. It
// returns a [store.SchemaError] if one is pending. permit is nil for a database that no such gateway can have
// opened. Otherwise it runs while no gateway can read the version, and its error leaves that unchanged.
func Finalize(ctx context.Context, engine Engine, db *sql.DB, version int64, permit func(*sql.Tx) error) error {
	versions, err := ReadVersions(ctx, engine, getter(db))
	if err != nil || versions.Final >= version {
		return err
	}
	if versions.Applied < version {
		return &store.SchemaError{Have: versions.Applied, Want: version}
	}
	return retryWhileBlocked(ctx, func() error { return raiseVersion(ctx, db, version, permit) })
}

func raiseVersion(ctx context.Context, db *sql.DB, version int64, permit func(*sql.Tx) error) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	if permit != nil {
		// A gateway takes its lock and then reads the version. So either permit sees that gateway, or
		// the gateway sees the new version.
		_, err = tx.ExecContext(ctx, "set local "+briefWait+"; set local "+briefIdle+"; lock table "+VersionTable)
		if err != nil {
			return err
		}
		if err := permit(tx); err != nil {
			return err
		}
	}
	const copyVersions = "insert into " + VersionTable + " (version_id, is_applied) select version_id, true from " + AdditiveTable +
		" where version_id <= $1 and version_id > (select max(version_id) from " + VersionTable + ") order by version_id"
	_, err = tx.ExecContext(ctx, copyVersions, version)
	if err != nil {
		return err
	}
	return tx.Commit()
}
