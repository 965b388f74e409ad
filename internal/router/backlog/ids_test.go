package backlog_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func TestFindIDReturnsOnlyThePartsThatMayHoldIt(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		indexed := func(to, id string) int64 {
			defer g.flush()
			return w.write(envelope.Envelope{Topic: to, MessageID: id})
		}
		old := indexed(alice, "id")
		time.Sleep(time.Hour)
		restore := w.store.Backup()
		other, broadcast, later := indexed(alice, "other"), indexed("ga::w", "id"), indexed(alice, "later")
		unstored := w.write(envelope.Envelope{Topic: alice, MessageID: "id"})
		g.read()
		want := func(since time.Time, unknown bool, want ...int64) {
			t.Helper()
			parts, err := g.FindID(t.Context(), "id", since)
			w.must(err)
			got := slices.DeleteFunc([]int64{old, other, broadcast, later, unstored}, func(position int64) bool {
				return !slices.ContainsFunc(parts, func(r store.IDRange) bool { return r.First <= position && position <= r.Last })
			})
			if !slices.Equal(got, want) || parts[len(parts)-1].Unknown != unknown {
				t.Errorf("the parts %v hold %v, want %v", parts, got, want)
			}
		}
		want(time.Time{}, false, old, broadcast, unstored)
		want(time.Now().Add(-time.Minute), false, broadcast, unstored)
		restore()
		want(time.Time{}, true, old, other, broadcast, later, unstored)
	})
}

// The hash is stored data. The expected one is the check value of CRC-32C.
func TestIDsOfMessagesAreStoredAsHashes(t *testing.T) {
	kinds := map[string]envelope.Kind{"a message": envelope.Message, "progress": envelope.Progress, "a dead letter": envelope.DeadLetter}
	inCases(t, kinds, func(t *testing.T, w *world, kind envelope.Kind) {
		g := w.start()
		w.write(envelope.Envelope{Topic: alice, MessageID: "123456789", Kind: kind}, envelope.Envelope{Topic: alice})
		g.flush()
		for hash, want := range map[string]bool{"\x83\x92\x06\xe3": kind != envelope.DeadLetter, "\x00\x00\x00\x00": false} {
			parts, err := w.store.FindID(t.Context(), 0, []byte(hash), time.Time{})
			if err != nil || len(parts) > 0 != want {
				t.Errorf("the hash %x is in %v, %v", hash, parts, err)
			}
		}
	})
}

func TestFindIDOrdersAndJoinsThePartsUpToTheMark(t *testing.T) {
	const mark, end = 1023, math.MaxInt64
	type parts = []store.IDRange
	above := store.IDRange{First: mark + 1, Last: end}
	inCases(t, map[string]struct{ stored, want parts }{
		"apart":         {parts{{First: 7, Last: 9}, {First: 1, Last: 5}}, parts{{First: 1, Last: 5}, {First: 7, Last: 9}, above}},
		"touching":      {parts{{First: 6, Last: 9}, {First: 1, Last: 5}, {First: 7, Last: 8}}, parts{{First: 1, Last: 9}, above}},
		"of two kinds":  {parts{{First: 1, Last: 5, Unknown: true}, {First: 6, Last: 9}}, parts{{First: 1, Last: 5, Unknown: true}, {First: 6, Last: 9}, above}},
		"over the mark": {parts{{First: mark, Last: 2000, Unknown: true}}, parts{{First: mark, Last: mark, Unknown: true}, above}},
		"past the mark": {parts{{First: 2000, Last: 3000}}, parts{above}},
	}, func(t *testing.T, w *world, c struct{ stored, want parts }) {
		g := w.start()
		g.flush()
		w.idParts = c.stored
		got, err := g.FindID(t.Context(), "id", time.Time{})
		w.must(err)
		w.want("the parts", got, c.want)
	})
}

func TestFindIDReportsAFailureOfTheStore(t *testing.T) {
	methods := map[string]string{"the verification": "Witnesses", "the mark": "IndexMark", "the search": "FindID"}
	inCases(t, methods, func(t *testing.T, w *world, method string) {
		g := w.unverified()
		if method != "Witnesses" {
			w.must(g.verify())
		}
		w.failOnce(method)
		_, err := g.FindID(t.Context(), "id", time.Time{})
		w.wantError(err, storetest.ErrFault)
	})
}

func TestFindIDFailsIfTheLogChangesMeanwhile(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		w.beforeStoreCall("IndexMark", func() { g.rewind(backlog.None) })
		_, err := g.FindID(t.Context(), "id", time.Time{})
		w.wantError(err, backlog.ErrUnverified)
	})
}
