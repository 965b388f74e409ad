package storetest

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func concurrentKVChangesHaveTheirOwnResults(t *testing.T, b *fixture) {
	const each, room = 8, 3
	rejection, large := errors.New("rejected"), strings.Repeat("v", 200<<10)
	put := func(value string) store.KVChange { return store.KVChange{Verb: store.KVPut, Value: []byte(value)} }
	kinds := []struct {
		name, before, after string
		change              store.KVChange
		err                 error
	}{
		{"created", "", "new", put("new"), nil},
		{"replaced", "old", "new", put("new"), nil},
		{"deleted", "old", "", store.KVChange{Verb: store.KVDelete}, nil},
		{"kept", "old", "old", store.KVChange{}, nil},
		{"rejected", "old", "old", put("new"), rejection},
		{"grown", "old", large, put(large), nil},
		{"shrunk", large, "new", put("new"), nil},
	}
	var changes []func()
	var admitted atomic.Int64
	var keys, bytes int64
	for i := range each {
		for _, kind := range kinds {
			key := fmt.Sprint(kind.name, i)
			if kind.before != "" {
				b.putKV(kvHere, key, kind.before, time.Time{})
			}
			if kind.after != "" {
				keys, bytes = keys+1, bytes+store.KVCharge(int64(len(key)+len(kind.after)))
			}
			changes = append(changes, func() {
				err := b.s.ChangeKV(t.Context(), kvHere, key, kvAnyCount, func(_ time.Time, row *store.KVRow) (store.KVChange, error) {
					if (row == nil) != (kind.before == "") || row != nil && string(row.Value) != kind.before {
						t.Errorf("the change of %s gets another row", key)
					}
					return kind.change, kind.err
				})
				if !errors.Is(err, kind.err) {
					t.Errorf("the change of %s returns %v", key, err)
				}
				b.wantKV(kvHere, key, kind.after)
			})
		}
		changes = append(changes, func() {
			err := b.s.ChangeKV(t.Context(), kvHere, fmt.Sprint("limited", i), store.KVAccount{Name: "small", Keys: room},
				func(time.Time, *store.KVRow) (store.KVChange, error) { return put("new"), nil })
			if err == nil {
				admitted.Add(1)
			} else if !errors.Is(err, store.ErrFull) {
				t.Error(err)
			}
		})
	}
	var all sync.WaitGroup
	for _, change := range changes {
		all.Go(change)
	}
	all.Wait()
	if admitted.Load() != room {
		t.Errorf("an account for %d keys has admitted %d", room, admitted.Load())
	}
	b.wantKVCount("small", room, room*store.KVStep)
	b.wantKVCount(kvAnyCount.Name, keys, bytes)
}
