package storetest

import (
	"errors"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func swapOf(key, expected, value string) store.KVSwap {
	return store.KVSwap{Space: kvHere, Key: key, Account: kvAnyCount, Expected: []byte(expected), Value: []byte(value)}
}

func (b *fixture) wantSwap(what string, s store.KVSwap, want bool) {
	b.t.Helper()
	if swapped, err := b.s.SwapKV(b.t.Context(), s); swapped != want || err != nil {
		b.t.Errorf("%s: swapped is %t, %v", what, swapped, err)
	}
}

func kvSwaps(t *testing.T, b *fixture) {
	fullStep := strings.Repeat("v", store.KVStep-len("k"))
	b.putKV(kvHere, "k", "old", time.Time{})
	for what, change := range map[string]func(*store.KVSwap){
		"another value":          func(s *store.KVSwap) { s.Expected = []byte("odd") },
		"no expected value":      func(s *store.KVSwap) { s.Expected = nil },
		"a larger charge":        func(s *store.KVSwap) { s.Value = []byte(fullStep + "v") },
		"another key":            func(s *store.KVSwap) { s.Key = "absent" },
		"another workspace":      func(s *store.KVSwap) { s.Space.Workspace = "x" },
		"another scope":          func(s *store.KVSwap) { s.Space.Scope++ },
		"another implementation": func(s *store.KVSwap) { s.Space.Implementation = "x" },
		"another owner":          func(s *store.KVSwap) { s.Space.Owner = "x" },
		"another account":        func(s *store.KVSwap) { s.Account.Name = "x" },
		"another writer":         func(s *store.KVSwap) { s.Account.Writer = "x" },
	} {
		s := swapOf("k", "old", "new")
		change(&s)
		b.wantSwap(what, s, false)
	}
	b.wantKV(kvHere, "k", "old")

	expiring := swapOf("k", "old", fullStep)
	expiring.TTL = time.Hour
	b.wantSwap("within the step", expiring, true)
	rows, _, err := b.s.ListKV(t.Context(), kvHere, "", "", 1, 1)
	if err != nil || string(rows[0].Value) != fullStep || rows[0].ExpiresAt.Sub(rows[0].ChangedAt) != time.Hour {
		t.Errorf("the key is %+v, %v", rows, err)
	}
	b.wantSwap("without an expiry", swapOf("k", fullStep, "lasting"), true)
	b.putKV(kvHere, "expired", "old", b.now().Add(time.Minute))
	b.later.Add(int64(2 * time.Hour))
	b.wantKV(kvHere, "k", "lasting")
	b.wantSwap("an expired key", swapOf("expired", "old", "new"), false)
	b.deleteKV(kvHere, "k")
	b.wantKVCount("w", 1, store.KVStep)

	b.noError(b.s.ChangeKV(t.Context(), kvHere, "set", kvAnyCount, func(time.Time, *store.KVRow) (store.KVChange, error) {
		return store.KVChange{Verb: store.KVPut, Value: []byte("old"), Form: 1}, nil
	}))
	b.wantSwap("another form", swapOf("set", "old", "new"), false)
	b.putKV(kvHere, "large", fullStep+"v", time.Time{})
	b.wantSwap("a smaller charge", swapOf("large", fullStep+"v", "new"), false)
	if _, err := b.s.SwapKV(t.Context(), swapOf("a\x00", "old", "new")); !errors.Is(err, store.ErrText) {
		t.Errorf("a key with a zero byte: %v", err)
	}
}

// Each key has two writers. A swap that declines must have changed nothing, and one that succeeds exactly its own key.
func raceOfKVSwaps(t *testing.T, b *fixture) {
	const keys, increments = 8, 10
	var writers sync.WaitGroup
	for i := range keys {
		key := strconv.Itoa(i)
		b.putKV(kvHere, key, "0", time.Time{})
		for range 2 {
			writers.Go(func() {
				for done := 0; done < increments; {
					row, _, readErr := b.s.GetKV(t.Context(), kvHere, key)
					n, _ := strconv.Atoi(string(row.Value))
					swapped, err := b.s.SwapKV(t.Context(), swapOf(key, string(row.Value), strconv.Itoa(n+1)))
					if err := errors.Join(readErr, err); err != nil {
						t.Error(err)
						return
					}
					if swapped {
						done++
					}
				}
			})
		}
	}
	writers.Wait()
	for i := range keys {
		b.wantKV(kvHere, strconv.Itoa(i), strconv.Itoa(2*increments))
	}
}

func kvIsFoundAmongAllOwners(t *testing.T, b *fixture) {
	of := func(owner string) store.KVSpace {
		space := kvHere
		space.Owner = owner
		return space
	}
	b.putKV(of("ann"), "k", "earlier", time.Time{})
	b.later.Add(int64(time.Second))
	b.putKV(of("bob"), "k", "later", time.Time{})
	b.later.Add(int64(time.Second))
	b.putKV(of("cat"), "k", "expired", b.now())
	b.putKV(of("dan"), "other", "another key", time.Time{})
	b.putKV(store.KVSpace{Workspace: "w", Scope: kvHere.Scope, Implementation: "other", Owner: "eve"}, "k", "elsewhere", time.Time{})
	if owner, row, found, err := b.s.FindKV(t.Context(), kvHere, "k"); owner != "bob" || string(row.Value) != "later" || !found || err != nil {
		t.Errorf("found %q of %q, %t, %v", row.Value, owner, found, err)
	}
	if _, _, found, err := b.s.FindKV(t.Context(), kvHere, "absent"); found || err != nil {
		t.Errorf("an absent key: %t, %v", found, err)
	}
}

func kvOwnersAreFoundByTheirEnds(t *testing.T, b *fixture) {
	for _, owner := range []string{"", "ann", "ag::w::b::änn", "ag::v::a::änn", "ag::w::a::joänn", "ag::w::a::änna", "ag::w::a::%", "tu::w::a::änn", "ah::w::a::änn"} {
		space := kvHere
		space.Owner = owner
		b.putKV(space, "first", "value", time.Time{})
		b.putKV(space, "second", "value", time.Time{})
	}
	for suffix, want := range map[string]string{"::änn": "ag::v::a::änn ag::w::b::änn", "::%": "ag::w::a::%", "::a name that is longer than any owner": ""} {
		if owners, err := b.s.KeyOwners(t.Context(), "ag::", suffix); strings.Join(owners, " ") != want || err != nil {
			t.Errorf("the owners that end in %q are %q, %v", suffix, owners, err)
		}
	}
}
