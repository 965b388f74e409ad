package kv

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestExpiry(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	o := put("k", "v")
	o.Ttl = 60
	b.do(a, o)
	b.ahead.Store(int64(59 * time.Second))
	b.value(a, "k", "v")
	b.ahead.Store(int64(61 * time.Second))
	b.value(a, "k", "")
	if !b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_NX, Key: "k", Value: []byte("new"), Ttl: 60}).GetApplied() {
		t.Error("an expired key blocks SET_NX")
	}
	b.do(a, put("k", "for ever"))
	// Incrementing a counter does not extend its expiry.
	for range 3 {
		b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_INCREMENT, Key: "n", Ttl: 60})
		b.ahead.Add(int64(25 * time.Second))
	}
	b.value(a, "n", "")
	b.value(a, "k", "for ever")
	n := b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_INCREMENT, Key: "n", Ttl: maxTTL})
	if n.GetCounterValue() != 1 {
		t.Errorf("the expired counter continued at %d", n.GetCounterValue())
	}
}

func (b *fixture) list(c *Caller, o *aetherv1.KVOperation) (keys []string, pages int) {
	b.t.Helper()
	o.Op = aetherv1.KVOperation_OP_TYPE_LIST
	for {
		r := b.do(c, o)
		pages++
		keys = append(keys, r.GetKeys()...)
		if r.GetHasMore() != (r.GetNextCursor() != "") {
			b.t.Fatalf("has_more %v, cursor %q", r.GetHasMore(), r.GetNextCursor())
		}
		if !r.GetHasMore() {
			return keys, pages
		}
		o.Cursor = r.GetNextCursor()
	}
}

func TestListPages(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	var want []string
	for i := range 25 {
		key := fmt.Sprintf("p/%02d", i)
		want = append(want, key)
		b.do(a, put(key, key))
	}
	for _, key := range []string{"p", "p%", "p_00", "q/1"} {
		b.do(a, put(key, key))
	}
	for limit, pages := range map[int32]int{0: 1, 1: 25, 7: 4, 25: 1, 24: 2, 1 << 30: 1} {
		if got, n := b.list(a, &aetherv1.KVOperation{Key: "p/", Limit: limit}); !slices.Equal(got, want) || n != pages {
			t.Errorf("limit %d: %q on %d pages", limit, got, n)
		}
	}
	if r := b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Key: "p/0"}); len(r.GetKvMap()) != 10 || string(r.GetKvMap()["p/03"]) != "p/03" {
		t.Errorf("kv_map has %d", len(r.GetKvMap()))
	}
	for prefix, n := range map[string]int{"p%": 1, "p_": 1, "": 29, "P": 0, "p": 28} {
		if got, _ := b.list(a, &aetherv1.KVOperation{Key: prefix}); len(got) != n {
			t.Errorf("prefix %q: %q", prefix, got)
		}
	}
	// Large values shorten the pages, so that each fits in a frame.
	for i := range 3 {
		b.do(a, put(fmt.Sprint("big", i), strings.Repeat("v", MaxValue)))
	}
	if got, n := b.list(a, &aetherv1.KVOperation{Key: "big"}); len(got) != 3 || n != 3 {
		t.Errorf("%q on %d pages", got, n)
	}
	// A cursor belongs to its listing.
	first := b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Key: "p/", Limit: 1}).GetNextCursor()
	for what, o := range map[string]*aetherv1.KVOperation{
		"another prefix":   {Key: "p", Cursor: first},
		"another scope":    {Key: "p/", Scope: aetherv1.KVOperation_SCOPE_GLOBAL, Cursor: first},
		"nonsense":         {Key: "p/", Cursor: "nonsense"},
		"no base64":        {Key: "p/", Cursor: "!!"},
		"too long":         {Key: "p/", Cursor: strings.Repeat("A", 10_000)},
		"cut":              {Key: "p/", Cursor: first[:8]},
		"with a zero byte": {Key: "p/", Cursor: cursorOf(strings.Join([]string{"2", "w", "i", "", "p/"}, "\x00"), "p/\x00")},
		"not UTF-8":        {Key: "p/", Cursor: cursorOf(strings.Join([]string{"2", "w", "i", "", "p/"}, "\x00"), "p/\xff")},
	} {
		o.Op = aetherv1.KVOperation_OP_TYPE_LIST
		if _, err := b.try(a, o); err == nil || err.Code != wireerr.InvalidArgument || !strings.Contains(err.Message, "cursor") {
			t.Errorf("a cursor %s: %v", what, err)
		}
	}
	b.rejected(agent("w", "j", "1"), &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Key: "p/", Cursor: first}, wireerr.InvalidArgument, "cursor")
}

func FuzzCursor(f *testing.F) {
	f.Add("", "l", "")
	f.Add(cursorOf("l", "key"), "l", "k")
	f.Add("AAAAAAAAAAAA", "l", "")
	f.Fuzz(func(t *testing.T, cursor, listing, prefix string) {
		after, err := parseCursor(cursor, listing, prefix)
		if err != nil || cursor == "" {
			return
		}
		if !strings.HasPrefix(after, prefix) || cursorOf(listing, after) != cursor {
			t.Errorf("cursor %q of %q leads to %q", cursor, listing, after)
		}
	})
}

// FuzzCounter checks that only canonical decimals parse.
func FuzzCounter(f *testing.F) {
	for _, s := range []string{"", "0", "-0", "01", "+1", "-9223372036854775808", "9223372036854775808", "1e3", " 1"} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, value []byte) {
		if n, ok := parseCounter(value); ok && itoa(n) != string(value) {
			t.Errorf("%q is read as %d", value, n)
		}
	})
}
