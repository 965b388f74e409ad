package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	dropContent = `size = 0, digest = null, envelope = null, last_error = ''`
	// eraseLetters lacks its condition. The trigger dead_letters_erased makes the same change.
	eraseLetters = `update dead_letters set state = 'erased', ` + dropContent + `,
		message_id = null, topic = '', source = '', sender = '', receiver = '', failed_by = '' where `
	deleteLetters = `delete from dead_letters where `

	// The rows are in the order of time, so the oldest are among the first.
	expireLetters = deleteLetters + `stored_at < $1 and position in (select position from dead_letters order by position limit $2)`
	// The subquery begins behind the rows that stay.
	expireRemovedLetters = deleteLetters + `position in (select position from dead_letters where state <> '' order by position desc limit $2 offset $1)`

	ofGenerations = `workspace = $1 and era <= $2`
	// stillDeletedSpace keeps a purge from deleting the rows of a recreated workspace.
	stillDeletedSpace = `select era from workspaces where name = $1 and deleted_at is not null and exists (select 1 from dead_letter_counts where workspace = $1)`
)

var deleteLettersAt = &Bulk{Row: deleteLetters + `position = $1`, Rows: deleteLetters + `position = any($1::bigint[])`}

// changeLettersInBatches repeats a statement that changes up to expireBatch rows, until it finds fewer.
func (t *Tables) changeLettersInBatches(ctx context.Context, what, query string, args ...any) (total int64, err error) {
	for changed := int64(expireBatch); changed == expireBatch && err == nil; total += changed {
		err = t.changeLetters(ctx, what, func(w Writer) (err error) {
			changed, err = w.Exec(query, args...)
			return err
		})
	}
	return total, err
}

// RemoveDeadLetters implements [store.DeadLetters].
func (t *Tables) RemoveDeadLetters(ctx context.Context, from, to uint64, state store.LetterState) error {
	const (
		what   = "remove dead letters"
		listed = ` where position between $1 and $2 and state = ''`
	)
	for first := signedPosition(from); ; {
		positions, err := t.readNumbers(ctx, what, `select position from dead_letters`+listed+` order by position limit $3`, first, signedPosition(to), expireBatch)
		if err != nil || len(positions) == 0 {
			return err
		}
		last := positions[len(positions)-1]
		err = t.changeLetters(ctx, what, func(w Writer) error {
			_, err := w.Exec(`update dead_letters set state = $3, `+dropContent+listed, positions[0], last, string(state))
			return err
		})
		if err != nil || len(positions) < expireBatch {
			return err
		}
		first = last + 1
	}
}

// EraseDeadLetters implements [store.DeadLetters].
func (t *Tables) EraseDeadLetters(ctx context.Context) ([]uint64, error) {
	const what = "erase dead letters"
	for _, column := range []string{"d.sender", "d.receiver"} {
		// SQLite keeps the order of a cross join, so it looks up each erased id in an index.
		query := eraseLetters + `position in (select d.position from revocations r cross join dead_letters d
			where r.what = 'erased' and ` + column + ` = r.id and ` + column + ` <> '' and d.sent_at <= r.issued_before limit $1)`
		_, err := t.changeLettersInBatches(ctx, what, query, expireBatch)
		if err != nil {
			return nil, err
		}
	}
	const erased = `select position from dead_letters where state <> '' and state = 'erased' order by position limit $1`
	return readRows(ctx, t, what, erased, []any{expireBatch}, func(position *uint64) []any { return []any{position} })
}

// ForgetDeadLetters implements [store.DeadLetters].
func (t *Tables) ForgetDeadLetters(ctx context.Context, positions []uint64) error {
	return t.changeLetters(ctx, "delete dead letters", func(w Writer) error {
		_, err := w.Bulk(deleteLettersAt, len(positions), nil, columnOf(positions, func(p *uint64) int64 { return signedPosition(*p) }))
		return err
	})
}

// DeleteDeadLettersOf implements [store.DeadLetters].
func (t *Tables) DeleteDeadLettersOf(ctx context.Context, workspace string, era uint32) error {
	const what = "delete the dead letters of a workspace"
	if err := checkTexts(workspace); err != nil {
		return err
	}
	const some = deleteLetters + `position in (select position from dead_letters where ` + ofGenerations + ` limit $3)`
	_, err := t.changeLettersInBatches(ctx, what, some, workspace, int64(era), expireBatch)
	if err != nil {
		return err
	}
	return t.changeLetters(ctx, what, func(w Writer) error {
		// A dead letter that has arrived meanwhile keeps its count, by which the next deletion finds it.
		_, err := w.Exec(`delete from dead_letter_counts where `+ofGenerations+` and letters = 0`, workspace, int64(era))
		return err
	})
}

// purgeDeadLetters deletes the dead letters of a workspace if that is deleted.
func (t *Tables) purgeDeadLetters(ctx context.Context, workspace string) error {
	var era uint32
	found, err := t.readRow(ctx, "purge a workspace", stillDeletedSpace, []any{workspace}, &era)
	if err != nil || !found {
		return err
	}
	return t.DeleteDeadLettersOf(ctx, workspace, era)
}

// ExpireDeadLetters implements [store.DeadLetters].
func (t *Tables) ExpireDeadLetters(ctx context.Context, before time.Time, keepRemoved int) error {
	const what = "expire dead letters"
	_, err := t.changeLettersInBatches(ctx, what, expireLetters, before.UnixMilli(), expireBatch)
	if err != nil {
		return err
	}
	_, err = t.changeLettersInBatches(ctx, what, expireRemovedLetters, keepRemoved, expireBatch)
	return err
}

// TrimDeadLetters implements [store.DeadLetters].
func (t *Tables) TrimDeadLetters(ctx context.Context, workspace string, bytes int64) (total int64, err error) {
	if err := checkTexts(workspace); err != nil {
		return 0, err
	}
	// The inner query gives each row the size of the older ones.
	const query = deleteLetters + `position in (select position from (select position, sum(size) over (order by position) - size as older
			from (select position, size from dead_letters where workspace = $1 and state = '' order by position limit $3) oldest) sized
		where older < (select sum(bytes) from dead_letter_counts where workspace = $1) - cast($2 as bigint))`
	for deleted := int64(expireBatch); deleted == expireBatch; total += deleted {
		err = t.changeLetters(ctx, "trim dead letters", func(w Writer) (err error) {
			deleted, err = w.Exec(query, workspace, bytes, expireBatch)
			if err != nil || deleted == 0 {
				return err
			}
			return t.addLosses(w, []store.Loss{{Kind: store.LostDeadLetter, Workspace: workspace, Messages: deleted}})
		})
		if err != nil {
			return total, err
		}
	}
	return total, nil
}
