package deadletter

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// Purge removes the dead letters at the positions from to to, inclusive, and returns their number.
// It never affects later dead letters.
func (q *Queue) Purge(ctx context.Context, from, to uint64) (int, error) {
	err := q.Import(ctx)
	if err != nil {
		return 0, err
	}
	listed, err := q.o.Store.DeadLetterSpan(ctx, from, to)
	if err != nil || listed.Count == 0 {
		return 0, err
	}
	return listed.Count, q.remove(ctx, span{listed.First, listed.Last, store.LetterPurged})
}

// remove drops the messages of some dead letters. The tombstone comes first, because a repetition finds only listed ones.
func (q *Queue) remove(ctx context.Context, s span) error {
	err := q.hideInStream(ctx, []span{s})
	if err != nil {
		return err
	}
	return q.o.Store.RemoveDeadLetters(ctx, s.first, s.last, s.state)
}

// hideInStream appends tombstones for those parts of some spans of the table that came from the stream.
func (q *Queue) hideInStream(ctx context.Context, list []span) error {
	mark, err := q.o.Store.DeadLetterMark(ctx)
	if err != nil {
		return err
	}
	var tombstones []span
	for _, s := range list {
		first, end := max(s.first, mark.Shift), min(s.last+1, mark.Below+mark.Shift)
		if first < end {
			tombstones = append(tombstones, span{first - mark.Shift, end - 1 - mark.Shift, s.state})
		}
	}
	return q.stream.appendTombstones(ctx, tombstones)
}

// Erase deletes the dead letters that a stored [store.RevokedErased] covers: those from and to an erased user, and
// those that an agent with an erased state has sent to itself.
func (q *Queue) Erase(ctx context.Context) error {
	err := q.Import(ctx)
	for err == nil {
		var positions []uint64
		positions, err = q.o.Store.EraseDeadLetters(ctx)
		if len(positions) == 0 {
			break
		}
		err = q.forget(ctx, positions)
	}
	return err
}

// forget deletes the rows of erased dead letters, once the stream hides those too.
func (q *Queue) forget(ctx context.Context, positions []uint64) error {
	var list []span
	for _, position := range positions {
		list = append(list, span{position, position, store.LetterPurged})
	}
	err := q.hideInStream(ctx, list)
	if err != nil {
		return err
	}
	return q.o.Store.ForgetDeadLetters(ctx, positions)
}
