//go:build integration

package tables

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// emptyDatabase has no keys, accepts each new one, and runs each transaction for a millisecond.
type emptyDatabase struct {
	DB
	Writer
	commitErr           error
	commits, roundTrips int
}

func (d *emptyDatabase) Transact(_ context.Context, _ string, fn func(Writer) error) error {
	time.Sleep(time.Millisecond)
	err := fn(d)
	if err != nil {
		return err
	}
	d.commits++
	return d.commitErr
}

func (d *emptyDatabase) Pipeline(steps ...Step) error {
	d.roundTrips++
	if insert := steps[0]; insert.Bulk == insertKeys {
		for _, number := range insert.Args[0].([]string) {
			_ = insert.Row(func(dest ...any) error {
				*dest[0].(*string) = number
				return nil
			})
		}
	}
	return nil
}

func changeKey(t *testing.T, in *Tables, key string, verb store.KVVerb) error {
	return in.ChangeKV(t.Context(), store.KVSpace{}, key, store.KVAccount{Name: "w"}, func(time.Time, *store.KVRow) (store.KVChange, error) {
		return store.KVChange{Verb: verb, Value: []byte("new")}, nil
	})
}

func TestNewKeysShareTheirStatementsAndTheirCommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &emptyDatabase{}
		in := New(db, Options{Now: time.Now})
		var writers sync.WaitGroup
		for i := range 16 {
			writers.Go(func() {
				for range 10 {
					if err := changeKey(t, in, strconv.Itoa(i), store.KVPut); err != nil {
						t.Error(err)
					}
				}
			})
		}
		writers.Wait()
		if db.commits > 160/4 || db.roundTrips != 2*db.commits {
			t.Errorf("160 writes took %d commits, and %d other round trips", db.commits, db.roundTrips)
		}
	})
}

func TestOnlyTheWritesOfALostCommitAreUncertain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := New(&emptyDatabase{commitErr: errors.New("the connection is lost")}, Options{Now: time.Now})
		var writers sync.WaitGroup
		for i, verb := range []store.KVVerb{store.KVPut, store.KVKeep, store.KVPut, store.KVKeep, store.KVPut} {
			writers.Go(func() {
				err := changeKey(t, in, strconv.Itoa(i), verb)
				if verb == store.KVPut && !errors.Is(err, store.ErrUncertain) || verb == store.KVKeep && err != nil {
					t.Errorf("change %d returns %v", i, err)
				}
			})
		}
		writers.Wait()
	})
}
