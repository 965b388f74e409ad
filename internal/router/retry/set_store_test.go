package retry_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

const address = "ag::w::i::a"

var (
	errFault = errors.New("the test's fault")
	firstLog = store.LogRef{Partition: 3, Witness: store.Witness{Reader: 1, Position: 10}}
)

type retryStore = store.Retries

// recorder is a store that records what a set writes.
type recorder struct {
	retryStore
	during func() error // if set, runs at the start of the next call, which fails with its error
	stored int64        // the committed position

	changes int
	log     store.LogRef
	address string
	commit  store.Commit
	put     []store.Retry
	remove  []uint64
}

func (r *recorder) begin() error {
	during := r.during
	r.during = nil
	if during == nil {
		return nil
	}
	return during()
}

func (r *recorder) ChangeRetries(_ context.Context, log store.LogRef, address string, put []store.Retry, remove []uint64) error {
	if err := r.begin(); err != nil {
		return err
	}
	r.changes++
	r.log, r.address, r.put, r.remove = log, address, put, remove
	return nil
}

func (r *recorder) CommitPast(_ context.Context, c store.Commit, above func(int64) []store.Retry, _ ...uint64) error {
	if err := r.begin(); err != nil {
		return err
	}
	r.commit, r.put = c, inOrder(above(r.stored))
	return nil
}

func (r *recorder) save(ctx context.Context, s *retry.Set) error {
	return s.Save(ctx, r, address, func() (store.LogRef, error) { return firstLog, nil })
}

// counter counts the calls of its method add.
type counter int

func (c *counter) add() { *c++ }

func TestSaveWritesEachChangeOnce(t *testing.T) {
	t.Parallel()
	s, db := loaded(nacked(1), nacked(2), nacked(3)), new(recorder)
	want(t, "a save without changes", db.save(t.Context(), s), nil)
	s.Put(nacked(5), nil)
	s.Put(nacked(4), nil)
	s.Remove(2)
	s.Remove(9)
	for range 2 {
		want(t, "the error", db.save(t.Context(), s), nil)
	}
	want(t, "the transactions", db.changes, 1)
	want(t, "the stored retries", db.put, []store.Retry{nacked(4), nacked(5)})
	want(t, "the removed retries", db.remove, []uint64{2})
	want(t, "their address", db.address, address)
	want(t, "their log", db.log, firstLog)
}

func TestRetryIsSafeOnlyOnceTheStoreHasIt(t *testing.T) {
	t.Parallel()
	var first, second, late counter
	s, db := new(retry.Set), new(recorder)
	s.Put(nacked(1), first.add)
	s.Put(nacked(1), second.add)
	db.during = func() error {
		want(t, "the calls during the save", first+second, 0)
		s.Put(store.Retry{Position: 1, Nacks: 2}, late.add)
		return nil
	}
	want(t, "the error", db.save(t.Context(), s), nil)
	want(t, "the calls after the first save", []counter{first, second, late}, []int{1, 1, 0})
	want(t, "the error", db.save(t.Context(), s), nil)
	want(t, "the calls after the second save", []counter{first, second, late}, []int{1, 1, 1})
	want(t, "the stored retries", db.put, []store.Retry{{Position: 1, Nacks: 2}})
}

func TestFailedSaveKeepsItsChangesForTheNext(t *testing.T) {
	t.Parallel()
	type logResult struct {
		ref store.LogRef
		err error
	}
	otherLog := store.LogRef{Witness: store.Witness{Reader: 2}}
	for name, c := range map[string]struct {
		later      logResult // what the second call of log returns
		storeError error
		want       error
	}{
		"the store fails":     {logResult{ref: firstLog}, errFault, errFault},
		"the log is unknown":  {logResult{err: errFault}, nil, errFault},
		"the log is replaced": {logResult{ref: otherLog}, nil, store.ErrOtherLog},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var kept, finished counter
			s, db := new(retry.Set), &recorder{during: func() error { return c.storeError }}
			s.Put(nacked(1), kept.add)
			s.Put(nacked(2), finished.add)
			s.Remove(2)
			next := logResult{ref: firstLog}
			err := s.Save(t.Context(), db, address, func() (store.LogRef, error) {
				result := next
				next = c.later
				return result.ref, result.err
			})
			want(t, "the error", err, c.want)
			want(t, "the transactions", db.changes, 0)
			want(t, "the calls for the unsaved retry", kept, 0)
			want(t, "the calls for the removed retry", finished, 1)

			db.during = nil
			want(t, "the next error", db.save(t.Context(), s), nil)
			want(t, "the stored retries", db.put, []store.Retry{nacked(1)})
			want(t, "the removed retries", db.remove, []uint64{2})
			want(t, "the calls", []counter{kept, finished}, []int{1, 1})
		})
	}
}

func TestFailedSaveKeepsAChangeThatOverlapsIt(t *testing.T) {
	t.Parallel()
	var calls counter
	s, db := new(retry.Set), new(recorder)
	s.Put(nacked(1), calls.add)
	db.during = func() error {
		s.Put(store.Retry{Position: 1, Nacks: 2}, calls.add)
		return errFault
	}
	want(t, "the error", db.save(t.Context(), s), errFault)
	want(t, "the next error", db.save(t.Context(), s), nil)
	want(t, "the stored retries", db.put, []store.Retry{{Position: 1, Nacks: 2}})
	want(t, "the calls", calls, 2)
}

// The store checks the witness, so it must cover the positions of all changes.
func TestSaveNamesTheLogAsItIsAfterTheChanges(t *testing.T) {
	t.Parallel()
	s, db, log := new(retry.Set), new(recorder), firstLog
	s.Put(nacked(1), nil)
	err := s.Save(t.Context(), db, address, func() (store.LogRef, error) {
		log.Position++
		return log, nil
	})
	want(t, "the error", err, nil)
	want(t, "the log", db.log, log)
}

func TestRemovalIsListedWhileTheStoreMayHaveTheRetry(t *testing.T) {
	t.Parallel()
	s, db := loaded(nacked(1), nacked(2), nacked(3)), new(recorder)
	s.Remove(1)
	s.Remove(2)
	s.Put(nacked(4), nil)
	want(t, "before the save", removed(s), []uint64{1, 2})
	db.during = func() error {
		s.Put(nacked(2), nil)
		s.Remove(3)
		want(t, "during the save", removed(s), []uint64{1, 3})
		return nil
	}
	want(t, "the error", db.save(t.Context(), s), nil)
	want(t, "the removals of that save", db.remove, []uint64{1, 2})
}

func TestCommitStoresTheRetriesThatItNewlyPasses(t *testing.T) {
	t.Parallel()
	rows := []store.Retry{nacked(0), nacked(4), nacked(5), nacked(8), nacked(9)}
	commit := store.Commit{Address: address, Position: 8}
	for stored, passed := range map[int64][]store.Retry{-1: rows[:4], 4: rows[2:4], 8: nil} {
		s, db := loaded(rows...), &recorder{stored: stored}
		want(t, "the error", s.Commit(t.Context(), db, commit), nil)
		want(t, "the commit", db.commit, commit)
		want(t, fmt.Sprint("the retries above ", stored), db.put, passed)
		want(t, "the retries of the set", pending(s), []uint64{0, 4, 5, 8, 9})
	}
}

// Otherwise a commit could store a retry again that a concurrent save has removed.
func TestSavesAndCommitsTakeTurns(t *testing.T) {
	t.Parallel()
	writes := map[string]func(context.Context, *retry.Set, *recorder) error{
		"save": func(ctx context.Context, s *retry.Set, db *recorder) error {
			s.Put(nacked(1), nil)
			return db.save(ctx, s)
		},
		"commit": func(ctx context.Context, s *retry.Set, db *recorder) error {
			return s.Commit(ctx, db, store.Commit{Position: 1})
		},
	}
	ended, cancel := context.WithCancel(t.Context()) // a write with this context succeeds unless it has to wait
	cancel()
	for firstName, first := range writes {
		for secondName, second := range writes {
			s, db := new(retry.Set), new(recorder)
			db.during = func() error {
				want(t, "a "+secondName+" during a "+firstName, second(ended, s, db), context.Canceled)
				return errFault
			}
			want(t, "the "+firstName, first(ended, s, db), errFault)
			want(t, "a "+secondName+" after a "+firstName, second(ended, s, db), nil)
		}
	}
}
