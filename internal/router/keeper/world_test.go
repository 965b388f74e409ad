package keeper_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The addresses of the tests. Those with "far" in their name are in partition 1, and all others in partition 0.
const (
	alice  = "ag::w::i::alice"
	bob    = "ag::w::i::bob"
	far    = "ag::w::i::far"
	jobs   = "tb::w::i"
	window = "us::ulla::tab"
	events = "event::w"
	// broadcast has no backlog, so a message to it is finished at once.
	broadcast = "ga::w"
)

var (
	allEvents = backlog.AllEventsKey(0)
	route     = forwarder("orders")
)

func forwarder(name string) store.Forwarder {
	key := backlog.RouteKey(0, name)
	return store.Forwarder{Key: key, Identity: key, PositionKey: key}
}

func partitionOf(key string) int {
	if strings.Contains(key, "far") {
		return 1
	}
	return 0
}

// world is a log of two partitions and a store, in memory, with the gateways that share them. Its methods that take
// no address concern partition 0.
type world struct {
	t        *testing.T
	log      *streamstest.Memory
	store    *storetest.Memory
	gateways []*gateway
	seq      uint64

	mu    sync.Mutex // guards fault and calls
	fault storetest.Fault
	calls int

	// The tests change the remaining fields only while no job runs.
	online  map[string]bool
	deleted map[string]bool      // workspaces whose generation 0 is deleted
	erased  map[string]time.Time // by user
	removed map[string]bool      // workspaces that have removed the user of the window
	// damaged entries end the connection of their reader, and garbled ones have a corrupt first envelope.
	damaged, garbled map[uint64]bool
}

// inVirtualTime runs a test on an empty world.
func inVirtualTime(t *testing.T, test func(w *world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			t: t, log: streamstest.NewMemory(2), store: storetest.NewMemory(time.Now),
			online: map[string]bool{}, deleted: map[string]bool{}, erased: map[string]time.Time{},
			damaged: map[uint64]bool{}, garbled: map[uint64]bool{},
		}
		w.store.SetFault(w.intercept)
		test(w)
	})
}

// eachCase runs a subtest on an empty world for each case of a table.
func eachCase[C any](t *testing.T, cases map[string]C, test func(w *world, c C)) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { inVirtualTime(t, func(w *world) { test(w, c) }) })
	}
}

// pass lets time go by, and waits until all goroutines have done what was due.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// want compares the printed forms of two values.
func (w *world) want(what string, got, want any) {
	w.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.t.Errorf("%s: got %.700s, want %.700s", what, fmt.Sprint(got), fmt.Sprint(want))
	}
}

func (w *world) wantError(got, want error) {
	w.t.Helper()
	if !errors.Is(got, want) {
		w.t.Errorf("got the error %v, want %v", got, want)
	}
}

// Deleted, Erased and ErasedSince implement keeper.Workspaces.
func (w *world) Deleted(name []byte, generation uint32) bool {
	return generation == 0 && w.deleted[string(name)]
}

func (w *world) Erased(v *envelope.View) bool {
	return string(v.Source) == window && w.ErasedSince("ulla", time.UnixMilli(v.TimestampMS))
}

func (w *world) ErasedSince(user string, t time.Time) bool { return !t.After(w.erased[user]) }

// message is an envelope in the log.
type message struct {
	position, size int64
	raw            []byte
}

func (m message) offset() uint64 { return streams.Position(m.position).Offset() }

func positionsOf(list ...message) (positions []int64) {
	for _, m := range list {
		positions = append(positions, m.position)
	}
	return positions
}

func sizeOf(list ...message) (sum int64) {
	for _, m := range list {
		sum += m.size
	}
	return sum
}

// write appends one entry to the partition of its first envelope, and lets the gateways read it. The workspace is w,
// unless an envelope names another one, or "none".
func (w *world) write(list ...envelope.Envelope) (written []message) {
	partition, entry := partitionOf(list[0].Topic), streams.BeginEntry(nil)
	for _, e := range list {
		w.seq++
		e.Origin, e.Seq, e.TimestampMS = 1, w.seq, time.Now().UnixMilli()
		switch e.Workspace {
		case "":
			e.Workspace = "w"
		case "none":
			e.Workspace = ""
		}
		raw := e.Append(nil)
		entry, written = streams.AppendEnvelope(entry, raw), append(written, message{size: int64(len(raw)), raw: raw})
	}
	confirmed, driver := make(chan uint64, 1), w.log.Driver()
	defer driver.Close()
	p, err := driver.OpenProducer(context.Background(), partition, fmt.Sprint(w.seq), func(id uint64) { confirmed <- id })
	w.must(err)
	w.must(p.Send(1, entry))
	<-confirmed
	entries := w.log.Entries(partition)
	for i := range written {
		written[i].position = int64(streams.At(entries[len(entries)-1].Offset, 0)) + int64(i)
	}
	for _, g := range w.gateways {
		g.tails[partition].read(entries)
	}
	return written
}

func (w *world) send(to string) message { return w.write(envelope.Envelope{Topic: to})[0] }

// sendSized sends a message whose envelope has exactly some size.
func (w *world) sendSized(e envelope.Envelope, size int64) message {
	w.t.Helper()
	probe := e
	probe.Origin, probe.Seq, probe.TimestampMS = 1, w.seq+1, time.Now().UnixMilli()
	if probe.Workspace = strings.TrimSuffix(e.Workspace, "none"); e.Workspace == "" {
		probe.Workspace = "w"
	}
	probe.Payload = make([]byte, size)
	for excess := 1; excess > 0; probe.Payload = probe.Payload[excess:] {
		excess = min(len(probe.Append(nil))-int(size), 8)
	}
	e.Payload = probe.Payload
	m := w.write(e)[0]
	w.want("the size of the message", m.size, size)
	return m
}

// sendMany sends a message to each of count addresses, in as few entries as possible.
func (w *world) sendMany(count int, to func(i int) string) (all []message) {
	list := make([]envelope.Envelope, count)
	for i := range list {
		list[i].Topic = to(i)
	}
	for entry := range slices.Chunk(list, 1000) {
		all = append(all, w.write(entry...)...)
	}
	return all
}

// sendFullEntry sends the most messages that an entry can have, so the last one has the entry's last position.
func (w *world) sendFullEntry(to string) []message {
	return w.write(slices.Repeat([]envelope.Envelope{{Topic: to}}, 1024)...)
}

func only(address string) func(int) string { return func(int) string { return address } }
func numbered(i int) string                { return fmt.Sprint("ag::w::i::", 100_000+i) }

// writeBarrier appends an entry without messages, and returns its last position.
func (w *world) writeBarrier(partition int) int64 {
	topic := []string{"", "far"}[partition]
	return history.EndOf(w.write(envelope.Envelope{Kind: envelope.Marker, Topic: topic})[0].offset())
}

// flush stores the index of all gateways.
func (w *world) flush() {
	w.t.Helper()
	for _, g := range w.gateways {
		for _, tail := range g.tails {
			w.must(tail.index.Flush(w.t.Context()))
		}
	}
}

// grow adds bytes to the growth of partition 0, as a neighbour's finished messages would. It changes only the stored
// index, so any size takes the same time.
func (w *world) grow(bytes int64) { w.growIn(0, bytes) }

func (w *world) growIn(partition int, bytes int64) {
	w.t.Helper()
	w.flush()
	from, err := w.store.IndexMark(w.t.Context(), partition)
	w.must(err)
	to := from
	to.Grown += bytes
	_, err = w.store.AdvanceIndex(w.t.Context(), from, to, nil, nil, from.Position)
	w.must(err)
	w.flush()
}

// growTo lets the stream grow until it is some bytes beyond a milestone.
func (w *world) growTo(from store.Milestone, bytes int64) {
	w.t.Helper()
	w.flush()
	w.grow(from.Grown + bytes - w.gateways[0].tails[0].index.Grown())
}

// removeUpTo lets retention remove a message and all entries before it.
func (w *world) removeUpTo(m message) { w.log.Trim(0, m.offset()+1) }

// removeAll lets retention remove all messages, and returns the first position that remains.
func (w *world) removeAll() (first int64) {
	offset := streams.Position(w.writeBarrier(0)).Offset()
	w.log.Trim(0, offset)
	return int64(streams.At(offset, 0))
}

// loseFrom cuts the log back, so that it ends before a message. The gateways then reset the index.
func (w *world) loseFrom(m message) {
	w.t.Helper()
	w.log.Lose(0, slices.IndexFunc(w.log.Entries(0), func(e streams.Entry) bool { return e.Offset == m.offset() }))
	for _, g := range w.gateways {
		g.tails[0].rewind(m.position - 1)
	}
	w.writeBarrier(0)
	w.flush()
}

// consume stores a consumer's position.
func (w *world) consume(key string, position int64) {
	w.t.Helper()
	if key == jobs {
		w.changePool(func(p *store.PoolState) { p.Floor = position })
		return
	}
	w.must(w.store.Commit(w.t.Context(), []store.Commit{{Identity: key, Address: key, Position: uint64(position), Epoch: 1}}))
}

func (w *world) changePool(change func(*store.PoolState)) {
	w.t.Helper()
	w.must(w.store.ChangePool(w.t.Context(), jobs, &store.PoolState{}, func(p *store.PoolState, _ store.PoolRetries) error {
		change(p)
		return nil
	}))
}

// claim lets a worker of the pool take a job, which the pool's position then passes.
func (w *world) claim(m message) {
	const version, holderLength, count = 1, 0, 1
	claims := binary.AppendUvarint([]byte{version, holderLength, count}, uint64(m.position)<<1)
	w.changePool(func(p *store.PoolState) {
		p.Floor, p.Members = max(p.Floor, m.position), append(p.Members, store.PoolMember{Claims: claims})
	})
}

// nack turns messages into retries, which their consumer's position then passes.
func (w *world) nack(key string, list ...message) {
	w.t.Helper()
	var rows []store.Retry
	for _, m := range list {
		rows = append(rows, store.Retry{Position: uint64(m.position), Nacks: 1})
	}
	w.must(w.store.ChangeRetries(w.t.Context(), store.LogRef{}, key, rows, nil))
	w.consume(key, list[len(list)-1].position)
}

func (w *world) finishRetry(key string, m message) {
	w.t.Helper()
	w.must(w.store.ChangeRetries(w.t.Context(), store.LogRef{}, key, nil, []uint64{uint64(m.position)}))
}

// replay moves a consumer's position back to before a message.
func (w *world) replay(key string, from message) {
	w.t.Helper()
	w.must(w.store.ReplayPosition(w.t.Context(), store.Commit{Identity: key, Address: key, Position: uint64(from.position - 1), Epoch: 1}, "w"))
}

func (w *world) logRef() store.LogRef {
	log, err := w.gateways[0].tails[0].index.Log()
	w.must(err)
	return log
}

// lists returns the stored segments and listings of a key.
func (w *world) lists(key string) []store.Segment {
	w.t.Helper()
	rows, err := w.store.SegmentsOf(w.t.Context(), key, store.Range{Last: math.MaxInt64}, math.MaxInt)
	w.must(err)
	return rows
}

// listed returns the positions in the lists of a key, and those of them that are flagged as copied.
func (w *world) listed(key string) (all, flagged []int64) {
	w.t.Helper()
	for _, row := range w.lists(key) {
		messages, _ := backlog.Decode(row.Data, row.Sizes)
		for _, m := range messages {
			if m.Position < row.First || m.Position > row.Last {
				continue
			}
			all = append(all, m.Position)
			if m.Copied {
				flagged = append(flagged, m.Position)
			}
		}
	}
	return all, flagged
}

// forgetSizes gives the segments of a key the stored form that has no sizes.
func (w *world) forgetSizes(key string) {
	w.t.Helper()
	w.flush()
	rows := w.lists(key)
	for i := range rows {
		rows[i].Sizes = nil
	}
	w.must(w.store.SetSizes(w.t.Context(), w.logRef(), rows))
}

// addMalformed stores a list that cannot be decoded.
func (w *world) addMalformed(key string, first, last int64) {
	w.must(w.store.AddListing(w.t.Context(), w.logRef(), store.Segment{Address: key, First: first, Last: last, Data: []byte{0xff}}))
}

// copies returns the stored copies of a key.
func (w *world) copies(key string) (all []store.Copy) {
	w.t.Helper()
	for after := backlog.None; ; after = all[len(all)-1].Position {
		page, err := w.store.ReadCopies(w.t.Context(), store.CopyRange{Address: key, After: after, Below: math.MaxInt64})
		w.must(err)
		if len(page) == 0 {
			return all
		}
		all = append(all, page...)
	}
}

func (w *world) copied(key string) (positions []int64) {
	w.t.Helper()
	for _, c := range w.copies(key) {
		positions = append(positions, c.Position)
	}
	return positions
}

func (w *world) wantCopies(key string, want ...message) {
	w.t.Helper()
	w.want("the copies of "+key, w.copied(key), positionsOf(want...))
}

func (w *world) mark() store.CopyMark {
	w.t.Helper()
	m, err := w.store.CopyMark(w.t.Context(), 0)
	w.must(err)
	return m
}

// losses returns the stored totals, in the form "kind/workspace=messages".
func (w *world) losses() (all []string) {
	w.t.Helper()
	totals, err := w.store.Losses(w.t.Context())
	w.must(err)
	for _, loss := range totals {
		all = append(all, fmt.Sprintf("%s/%s=%d", loss.Kind, loss.Workspace, loss.Messages))
	}
	slices.Sort(all)
	return all
}

func (w *world) wantLosses(want ...string) {
	w.t.Helper()
	w.want("the losses", w.losses(), want)
}
