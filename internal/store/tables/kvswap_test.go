//go:build integration

package tables

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// swapDatabase runs each transaction for a millisecond. It finds the expected value of each key but "stale".
type swapDatabase struct {
	DB
	Writer
	// After a failure, it runs the transaction again, as an engine does with a new connection.
	statementErr, commitErr error
	statements              int
}

func (d *swapDatabase) Transact(_ context.Context, _ string, fn func(Writer) error) (err error) {
	time.Sleep(time.Millisecond)
	for range 2 {
		if err = fn(d); err == nil {
			err = d.commitErr
		}
		if err == nil {
			break
		}
	}
	return err
}

func (d *swapDatabase) Pipeline(steps ...Step) error {
	d.statements++
	for i, key := range steps[0].Args[5].([]string) {
		if key != "stale" {
			_ = steps[0].Row(func(dest ...any) error {
				*dest[0].(*string) = strconv.Itoa(i)
				return nil
			})
		}
	}
	return d.statementErr
}

func swap(t *testing.T, in *Tables, key string) (bool, error) {
	return in.SwapKV(t.Context(), store.KVSwap{Key: key, Expected: []byte("old"), Value: []byte("new")})
}

func TestConcurrentSwapsShareAStatementAndALoneOneDoesNotWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &swapDatabase{}
		in, began := New(db, Options{Now: time.Now}), time.Now()
		for range 10 {
			if swapped, err := swap(t, in, "lone"); !swapped || err != nil {
				t.Fatal(swapped, err)
			}
		}
		if took := time.Since(began); took != 10*time.Millisecond {
			t.Errorf("ten swaps in a row took %v", took)
		}
		db.statements = 0
		var agents sync.WaitGroup
		for i := range 32 {
			agents.Go(func() {
				for range 10 {
					if swapped, err := swap(t, in, strconv.Itoa(i)); !swapped || err != nil {
						t.Error(swapped, err)
					}
				}
			})
		}
		agents.Wait()
		if db.statements > 320/8 {
			t.Errorf("320 swaps took %d statements", db.statements)
		}
	})
}

// distantDatabase takes 5 ms for a statement, and a second for a commit.
type distantDatabase struct {
	swapDatabase
	open atomic.Int32
}

func (d *distantDatabase) Transact(_ context.Context, _ string, fn func(Writer) error) error {
	d.open.Add(1)
	defer d.open.Add(-1)
	time.Sleep(5 * time.Millisecond)
	err := fn(d)
	time.Sleep(time.Second)
	return err
}

func TestTheNextSwapsBeginDuringACommitAndEachWaitsForItsOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &distantDatabase{}
		in := New(db, Options{Now: time.Now})
		var agents sync.WaitGroup
		for i, want := range []int32{1, 2, 2, 2} {
			agents.Go(func() {
				began := time.Now()
				if swapped, err := swap(t, in, strconv.Itoa(i)); !swapped || err != nil || time.Since(began) < time.Second {
					t.Errorf("swap %d returned %t, %v after %v", i, swapped, err, time.Since(began))
				}
			})
			time.Sleep(100 * time.Millisecond)
			if open := db.open.Load(); open != want {
				t.Errorf("after swap %d, %d transactions are open, want %d", i, open, want)
			}
		}
		agents.Wait()
	})
}

func TestASwapIsUncertainAndNotRepeatedOnlyIfItsCommitIsLost(t *testing.T) {
	lost := errors.New("the connection is lost")
	db := &swapDatabase{statementErr: lost}
	in := New(db, Options{Now: time.Now})
	if swapped, err := swap(t, in, "k"); swapped || !errors.Is(err, lost) || errors.Is(err, store.ErrUncertain) {
		t.Errorf("after a failed statement: %t, %v", swapped, err)
	}
	*db = swapDatabase{commitErr: lost}
	if swapped, err := swap(t, in, "k"); swapped || !errors.Is(err, store.ErrUncertain) || db.statements != 1 {
		t.Errorf("after a lost commit: %t, %v, with %d statements", swapped, err, db.statements)
	}
	if swapped, err := swap(t, in, "stale"); swapped || err != nil {
		t.Errorf("a swap that the lost commit did not contain: %t, %v", swapped, err)
	}
}
