package deadletter

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxPendingBytes bounds the dead letters that wait for the store. Beyond it, Append fails.
	maxPendingBytes = 32 << 20
	// gatherTime is the pause after a write of several dead letters. A transaction costs as much as dozens of rows, so
	// a flood must arrive in few of them.
	gatherTime = 5 * time.Millisecond
)

// pending is a dead letter on its way to the store.
type pending struct {
	letter  store.DeadLetter
	settled func(error)
	// err is set if only this dead letter of its group has failed.
	err error
}

// Append adds a message to the queue, regardless of any quota. Unless it returns an error, it calls settled once, with
// nil if the dead letter is stored. settled must not block. After an error the caller tries again.
// The queue keeps the bytes of v until it calls settled.
func (q *Queue) Append(v *envelope.View, f Failure, settled func(error)) error {
	p := &pending{letter: letterOf(v, f, q.o.Now().UnixMilli()), settled: settled}
	q.closing.RLock()
	defer q.closing.RUnlock()
	if q.closed {
		return streams.ErrClosed
	}
	size := p.letter.Size()
	if q.pendingBytes.Add(size) > maxPendingBytes {
		q.pendingBytes.Add(-size)
		return streams.ErrFull
	}
	// The batch would drop a dead letter with an ended context, and leave it unsettled.
	q.appends.Add(context.Background(), strconv.FormatInt(p.letter.Digest, 36), int(size), p)
	return nil
}

// flush stores a group of dead letters, and settles them.
func (q *Queue) flush(group []*pending) {
	err := q.addToTable(group)
	if errors.Is(err, store.ErrImporting) {
		err = q.addDuringImport(group)
	}
	for _, p := range group {
		failure := cmp.Or(p.err, err)
		if failure != nil {
			q.warn(failure)
		}
		q.pendingBytes.Add(-p.letter.Size())
		p.settled(failure)
	}
	if len(group) > 1 {
		delay.Sleep(q.ctx, gatherTime)
	}
}

func (q *Queue) warn(failure error) {
	if leftOut, ok := q.warnings.Allow(loglimit.Rate{Every: time.Minute}, q.o.Now()); ok {
		q.o.Logger.Warn("storing a dead letter failed; its message stays open, and the gateway tries again", "error", failure, "left_out", leftOut)
	}
}

// addToTable stores those of a group that have not failed.
func (q *Queue) addToTable(group []*pending) error {
	list := make([]store.DeadLetter, 0, len(group))
	for _, p := range group {
		if p.err == nil {
			list = append(list, p.letter)
		}
	}
	history := q.o.Store.History()
	err := q.o.Store.AddDeadLetters(q.ctx, list)
	if err == nil {
		q.grew(list)
		q.recent.add(list, history)
	}
	return err
}

// addDuringImport appends a group to the stream while a gateway of the previous release may read that. Otherwise it
// completes the import, and stores the group in the table.
func (q *Queue) addDuringImport(group []*pending) error {
	final, err := q.isFinal(q.ctx)
	if err != nil {
		return err
	}
	if final {
		return q.addAfterImport(group)
	}
	q.stream.appendLetters(q.ctx, group)
	// An error would make the callers append their dead letters a second time.
	err = q.ensureImport(group)
	for failures := 0; err != nil && delay.Sleep(q.ctx, delay.Backoff(failures)); failures++ {
		err = q.ensureImport(group)
	}
	return err
}

// ensureImport makes sure that a group which the stream has stored reaches the table. The last import begins after the
// finalisation, so it misses the group only if that has happened meanwhile.
func (q *Queue) ensureImport(group []*pending) error {
	final, err := q.isFinal(q.ctx)
	if final {
		return q.addAfterImport(group)
	}
	signal(q.wakeImport)
	return err
}

// addAfterImport completes the import, and stores a group in the table.
func (q *Queue) addAfterImport(group []*pending) error {
	err := q.Import(q.ctx)
	if err != nil {
		return err
	}
	return q.addToTable(group)
}
