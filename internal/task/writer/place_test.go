package writer

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// refusingGroups is a store that sends each write away from its group, once the test lets it.
type refusingGroups struct {
	anyTasks
	proceed  chan struct{}
	sequence atomic.Pointer[store.Sequence]
}

type anyTasks = store.Tasks

func (s *refusingGroups) SaveTasks(_ context.Context, writes []*store.TaskWrite) error {
	<-s.proceed
	w := writes[0]
	s.sequence.Store(w.Sequence)
	if w.Done, w.Err = w.Alone, nil; !w.Alone {
		w.Err = store.ErrSaveAlone
	}
	return nil
}

func TestCreationThatLeavesItsGroupWaitsForTheEarlierOnes(t *testing.T) {
	for name, x := range map[string]struct{ create, first bool }{"a later creation": {create: true}, "the first": {create: true, first: true}, "an update": {}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				db, earlier := &refusingGroups{proceed: make(chan struct{})}, make(chan struct{})
				s := New(t.Context(), Options{Store: db})
				defer s.Close()
				var joined, stored, yielded atomic.Bool
				place := &Place{Sequence: &store.Sequence{}, Earlier: earlier, Joined: func() { joined.Store(true) }}
				if x.first {
					place.Earlier = nil
				}
				ctx := permit.WithYield(WithPlace(t.Context(), place), func() func() {
					yielded.Store(true)
					return func() { yielded.Store(false) }
				})
				go func() {
					w := &store.TaskWrite{Create: x.create}
					err := s.Commit(ctx, w)
					stored.Store(err == nil && w.Done)
				}()
				if synctest.Wait(); joined.Load() != x.create {
					t.Errorf("during the shared commit, the next creation may begin: %v", joined.Load())
				}
				close(db.proceed)
				waits := x.create && !x.first
				if synctest.Wait(); stored.Load() == waits || yielded.Load() != waits {
					t.Errorf("before the earlier ones have ended, it is stored: %v, and has given up its permit: %v", stored.Load(), yielded.Load())
				}
				close(earlier)
				if synctest.Wait(); !stored.Load() || (db.sequence.Load() == place.Sequence) != x.create {
					t.Errorf("it is stored: %v, in the sequence %p", stored.Load(), db.sequence.Load())
				}
			})
		})
	}
}

func TestCreationWithoutAPlaceWaitsForNoOther(t *testing.T) {
	db := &refusingGroups{proceed: make(chan struct{})}
	close(db.proceed)
	s := New(t.Context(), Options{Store: db})
	defer s.Close()
	if err := s.Commit(WithPlace(t.Context(), nil), &store.TaskWrite{Create: true}); err != nil {
		t.Error(err)
	}
}

func TestWriteWhoseContextHasEndedIsNotConfirmed(t *testing.T) {
	s := New(t.Context(), Options{Store: &refusingGroups{}})
	defer s.Close()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Commit(ctx, &store.TaskWrite{}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
