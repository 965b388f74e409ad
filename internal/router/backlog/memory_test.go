package backlog_test

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// flood writes a message each to 1,100 long addresses, which takes more than 8 MiB to index.
func flood(g *gateway) (addresses []string, positions []int64) {
	for range 11 {
		var list []envelope.Envelope
		for range 100 {
			addresses = append(addresses, fmt.Sprint("ag::w::i::", len(addresses), strings.Repeat("x", 8000)))
			list = append(list, envelope.Envelope{Topic: addresses[len(addresses)-1]})
		}
		first := g.w.write(list...)
		for i := range list {
			positions = append(positions, first+int64(i))
		}
		g.read()
		pass(0)
	}
	return addresses, positions
}

// Delivery rules C3 and C5.
func TestMemoryIsBoundedWhileTheStoreIsUnavailable(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		w.store.SetFault(storetest.Unavailable)
		addresses, positions := flood(g)
		last := len(addresses) - 1
		if n := len(g.AppendUnstored(nil)); n*8000 > 8<<20 || g.Complete() {
			t.Errorf("%d addresses are in memory, complete %v", n, g.Complete())
		}
		if _, err := g.Lookup(t.Context(), addresses[0], backlog.None); !errors.Is(err, storetest.ErrFault) {
			t.Errorf("a lookup below the part in memory: %v", err)
		}
		if page := g.page(addresses[last], positions[last]-1); !page.Lists(positions[last]) {
			t.Errorf("a lookup within the part in memory: %+v", page)
		}
		w.store.SetFault(nil)
		g.wantRead(addresses[0], positions[0])
		g.flush()
		for i, address := range addresses {
			g.wantListed(address, positions[i])
		}
	})
}

func TestBurstIsStoredBeforeItFillsTheMemory(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.run()
		addresses, positions := flood(g)
		w.wantStored(addresses[0], positions[0])
		if len(g.recovered) > 0 {
			t.Errorf("the indexer read %d addresses from the log", len(g.recovered))
		}
	})
}

func TestTransactionsAreBounded(t *testing.T) {
	inCases(t, map[string]bool{"from memory": false, "from the log": true}, func(t *testing.T, w *world, fromLog bool) {
		g := w.start()
		for i := range 3 { // each entry takes more than 1 MiB to index
			w.write(envelope.Envelope{Topic: alice}, envelope.Envelope{Topic: alice, Workspace: strings.Repeat(fmt.Sprint(i), 1<<20)})
		}
		if fromLog {
			g = w.start()
		}
		g.flush()
		w.want("the segments", g.segments.Load(), uint64(3))
		if fromLog {
			g.wantLogged(slog.LevelInfo)
		}
	})
}

func TestBatchThatFitsStaysInMemoryUntilItIsDue(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.run()
		w.write(envelope.Envelope{Topic: alice, Workspace: strings.Repeat("w", 300_000)})
		for range 20 {
			w.write(slices.Repeat([]envelope.Envelope{{Topic: alice}}, 200)...)
		}
		g.read()
		pass(time.Second)
		w.wantStored(alice)
		pass(3 * time.Second)
		w.want("the segments", g.segments.Load(), uint64(4))
	})
}

// size returns the bytes that the log takes up.
func (w *world) size() (bytes int64) {
	for _, e := range w.log.Entries(0) {
		bytes += int64(len(e.Data)) + backlog.EntryOverhead
	}
	return bytes
}

// The keeper copies messages before the log has grown enough to remove them.
func TestGrownCountsEachEntryOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, b := w.start(), w.start()
		middle := w.send(alice)
		w.send(alice)
		a.flushUpTo(middle)
		b.read()
		b.run() // learns of a mark in the middle of its batch
		w.want("in memory", b.Grown(), w.size())
		b.flush()
		w.want("after the flush", b.Grown(), w.size())
		w.want("the mark", w.mark().Grown, w.size())
		w.send(alice)
		restarted := w.start()
		restarted.flush()
		w.want("after a rebuild", restarted.Grown(), w.size())
	})
}

func TestGrownCountsTheEntriesThatLeftTheMemory(t *testing.T) {
	inCases(t, map[string]bool{"which the log keeps": false, "unless the log loses them": true}, func(_ *testing.T, w *world, lose bool) {
		g := w.start()
		w.send(alice)
		last := w.send(alice)
		g.flush()
		_, positions := flood(g)
		w.want("after the flood", g.Grown(), w.size())
		if lose {
			w.loseFrom(positions[0])
			g.rewind(endOf(last))
			w.must(g.verify())
		} else {
			g.flush()
		}
		w.want("afterwards", g.Grown(), w.size())
	})
}

func TestGrownDoesNotFallWhenTheStoreLosesCommits(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		restore := w.store.Backup()
		w.send(alice)
		g.flush()
		restore()
		w.failOnce("AdvanceIndex")
		w.wantError(g.Flush(t.Context()), storetest.ErrFault)
		w.want("before the rebuild", g.Grown(), w.size())
		g.flush()
		w.want("after the rebuild", g.Grown(), w.size())
	})
}
