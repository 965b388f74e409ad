package migrate

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
)

// ErrDeadLetters rejects a rollback that would lose dead letters. The call has changed nothing.
var ErrDeadLetters = errors.New("the previous release cannot read the dead letters that only the database has")

// leaveDeadLetters prepares the rollback of the table of dead letters, or returns [ErrDeadLetters]. Release 1.0.0 reads
// only the dead letters that came from its stream and are still there.
func leaveDeadLetters(ctx context.Context, db *sql.DB) error {
	const inStream = `exists (select 1 from dead_letter_mark m where position >= m.first_position + m.shift and position < m.below + m.shift)`
	var lost int64
	err := db.QueryRowContext(ctx, `select count(*) from dead_letters where state = '' and not `+inStream).Scan(&lost)
	if err != nil {
		return err
	}
	if lost > 0 {
		return fmt.Errorf("%w, and there are %d: start a gateway of this release, replay or purge them with `gateway dead-letters`, and try again", ErrDeadLetters, lost)
	}
	// If the rollback is interrupted, that release may start and write to its stream. The import must then continue.
	_, err = db.ExecContext(ctx, `delete from dead_letters where not `+inStream+`; update dead_letter_mark set complete = 0`)
	return err
}
