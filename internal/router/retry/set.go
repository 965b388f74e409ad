package retry

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
)

// Set is a session's cache of the retries of one exclusive address. Changes reach the
// store with [Set.Save]. The zero value is empty. A Set is safe for concurrent use,
// and calls nothing while it holds its lock.
type Set struct {
	saving  store.Lock   // orders calls of Save and Commit
	delayed atomic.Int32 // counts the rows that have a nack

	mu       sync.Mutex
	rows     map[uint64]store.Retry
	changed  map[uint64]struct{} // the positions that the next Save stores or removes
	waiting  map[uint64][]func() // the callbacks of Put that Save has not called yet
	removing []uint64            // the removals of the last Save, which may still run
}

// Load adds a retry that the store already has.
func (s *Set) Load(r store.Retry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.set(r)
}

func (s *Set) set(r store.Retry) {
	if s.rows == nil {
		s.rows, s.changed, s.waiting = map[uint64]store.Retry{}, map[uint64]struct{}{}, map[uint64][]func(){}
	}
	s.delayed.Add(delayed(r) - delayed(s.rows[r.Position]))
	s.rows[r.Position] = r
}

func delayed(r store.Retry) int32 { return int32(min(r.Nacks, 1)) }

// Get returns the retry at a position. Without one, it returns an empty history.
func (s *Set) Get(position uint64) (r store.Retry, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, found = s.rows[position]
	r.Position = position
	return r, found
}

// Put adds or replaces a retry. Save calls safe, if it is not nil, once the store has
// the retry or the retry is removed.
func (s *Set) Put(r store.Retry, safe func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.set(r)
	s.changed[r.Position] = struct{}{}
	if safe != nil {
		s.waiting[r.Position] = append(s.waiting[r.Position], safe)
	}
}

// Remove deletes the retry at a position, if there is one.
func (s *Set) Remove(position uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.remove(position)
}

// RemoveAbove deletes the retries after a position.
func (s *Set) RemoveAbove(position int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for at := range s.rows {
		if int64(at) > position {
			s.remove(at)
		}
	}
}

func (s *Set) remove(position uint64) {
	if r, found := s.rows[position]; found {
		s.delayed.Add(-delayed(r))
		delete(s.rows, position)
		s.changed[position] = struct{}{}
	}
}

// PassedBy reports whether a retry lies at or below a position.
func (s *Set) PassedBy(position int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for at := range s.rows {
		if int64(at) <= position {
			return true
		}
	}
	return false
}

// Commit stores a position together with the retries that it passes. They were saved before,
// but the store may have lost its newest commits since.
func (s *Set) Commit(ctx context.Context, to store.Retries, c store.Commit) error {
	// If a message is finished during the commit, the Save that removes its retry must run after the commit.
	if err := s.saving.Acquire(ctx); err != nil {
		return err
	}
	defer s.saving.Release()
	return to.CommitPast(ctx, c, func(stored int64) (list []store.Retry) {
		s.mu.Lock()
		defer s.mu.Unlock()
		for at, r := range s.rows {
			if int64(at) > stored && at <= c.Position {
				list = append(list, r)
			}
		}
		return list
	})
}

// RowsFor returns the retries that a position passes, and the results of [Done].
func (s *Set) RowsFor(position uint64) (rows []store.Retry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for at, r := range s.rows {
		if _, done := AsDone(&r); done || at <= position {
			rows = append(rows, r)
		}
	}
	return rows
}

// Pending returns the positions of the retries, without the results of [Done].
func (s *Set) Pending() map[uint64]bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	pending := map[uint64]bool{}
	for at, r := range s.rows {
		if _, done := AsDone(&r); !done {
			pending[at] = true
		}
	}
	return pending
}

// Removed returns the positions of the removed retries that the store may still have.
func (s *Set) Removed() []uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.AppendSeq(slices.Clone(s.removing), maps.Keys(s.changed)), func(position uint64) bool {
		_, kept := s.rows[position]
		return kept
	})
}

// Full reports whether the address has [MaxPending] delayed retries. It takes no lock.
func (s *Set) Full() bool { return s.delayed.Load() >= MaxPending }

// Save writes the changes to the store. After an error they stay unsaved. log returns the log
// that their positions belong to. If that log is replaced while Save collects the changes, they may
// belong to either log, and Save fails with [store.ErrOtherLog].
func (s *Set) Save(ctx context.Context, to store.Retries, address string, log func() (store.LogRef, error)) error {
	if err := s.saving.Acquire(ctx); err != nil {
		return err
	}
	defer s.saving.Release()
	before, _ := log()
	put, remove, waiting := s.takeChanges()
	if len(put)+len(remove) == 0 {
		return nil
	}
	ref, err := log()
	if err == nil && ref.Reader != before.Reader {
		err = store.ErrOtherLog
	}
	if err == nil {
		err = to.ChangeRetries(ctx, ref, address, put, remove)
	}
	if err != nil {
		s.restoreChanges(put, remove, waiting)
	}
	for _, callbacks := range waiting {
		for _, safe := range callbacks {
			safe()
		}
	}
	return err
}

func (s *Set) takeChanges() (put []store.Retry, remove []uint64, waiting map[uint64][]func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, position := range slices.Sorted(maps.Keys(s.changed)) {
		if r, found := s.rows[position]; found {
			put = append(put, r)
		} else {
			remove = append(remove, position)
		}
	}
	waiting, s.removing = maps.Clone(s.waiting), remove
	clear(s.changed)
	clear(s.waiting)
	return put, remove, waiting
}

// restoreChanges undoes takeChanges. It leaves the callbacks of removed retries in
// waiting, because those do not need the store.
func (s *Set) restoreChanges(put []store.Retry, remove []uint64, waiting map[uint64][]func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, position := range remove {
		s.changed[position] = struct{}{}
	}
	for _, r := range put {
		s.changed[r.Position] = struct{}{}
		s.waiting[r.Position] = append(s.waiting[r.Position], waiting[r.Position]...)
		delete(waiting, r.Position)
	}
}
