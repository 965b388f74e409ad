package backlog_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	alice = "ag::w::i::alice"
	bob   = "ag::w::i::bob"
	jobs  = "tb::w::i"
	// foreign is an address of another partition.
	foreign = "ag::w::i::foreign"
)

// world is one partition of a log, and a store.
type world struct {
	t     *testing.T
	log   *streamstest.Memory
	store *storetest.Memory
	seq   atomic.Uint64
	// reads counts how often the indexes have read the mark or a backlog.
	reads atomic.Int64
	// onLog runs before each call of the log by an index, and may fail it. The calls are OpenConsumer, Pick,
	// First and End.
	onLog func(call string) error
	// silent makes the log's consumers receive nothing.
	silent bool
	// idParts replaces the store's answer to FindID, unless it is nil.
	idParts []store.IDRange
}

func inVirtualTime(t *testing.T, test func(t *testing.T, w *world)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, log: streamstest.NewMemory(1), store: storetest.NewMemory(time.Now)}
		w.failLog()
		test(t, w)
	})
}

// inCases runs a test for each case of a table, in a world of its own.
func inCases[C any](t *testing.T, cases map[string]C, test func(t *testing.T, w *world, c C)) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) { test(t, w, c) })
		})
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

func (w *world) want(what string, got, want any) {
	w.t.Helper()
	if !reflect.DeepEqual(got, want) {
		w.t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}

func (w *world) wantError(err, want error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Errorf("got the error %v, want %v", err, want)
	}
}

var errLog = errors.New("the log is unavailable")

// failLog makes these calls of the log fail, and no others.
func (w *world) failLog(calls ...string) {
	w.onLog = func(call string) error {
		if slices.Contains(calls, call) {
			return errLog
		}
		return nil
	}
}

// beforeLogCall runs f once, before the next such call of the log.
func (w *world) beforeLogCall(name string, f func()) {
	w.onLog = func(call string) error {
		if call == name {
			w.failLog()
			f()
		}
		return nil
	}
}

// failOnce fails the next call of a method of the store.
func (w *world) failOnce(method string) {
	w.store.SetFault(storetest.Only(method, storetest.FailNext(1, false)))
}

// beforeStoreCall runs f once, before the next call of a method of the store.
func (w *world) beforeStoreCall(method string, f func()) {
	w.store.SetFault(storetest.Only(method, func(_ string, run func() error) error {
		w.store.SetFault(nil)
		f()
		return run()
	}))
}

// writeRaw appends an entry to the log, and returns its first position.
func (w *world) writeRaw(entry []byte) int64 {
	confirmed, driver := make(chan uint64, 1), w.log.Driver()
	defer driver.Close()
	p, err := driver.OpenProducer(context.Background(), 0, fmt.Sprint(w.seq.Add(1)), func(id uint64) { confirmed <- id })
	w.must(err)
	w.must(p.Send(1, entry))
	<-confirmed
	entries := w.log.Entries(0)
	return int64(streams.At(entries[len(entries)-1].Offset, 0))
}

// entryOf encodes envelopes as an entry. It fills in the workspace and the time if they are missing.
func (w *world) entryOf(list ...envelope.Envelope) []byte {
	entry := streams.BeginEntry(nil)
	for _, e := range list {
		e.Origin, e.Seq = 1, w.seq.Add(1)
		e.Workspace, e.TimestampMS = cmp.Or(e.Workspace, "w"), cmp.Or(e.TimestampMS, time.Now().UnixMilli())
		entry = streams.AppendEnvelope(entry, e.Append(nil))
	}
	return entry
}

// write appends one entry of envelopes, and returns the position of the first.
func (w *world) write(list ...envelope.Envelope) int64 { return w.writeRaw(w.entryOf(list...)) }

// sendAtEnd writes a message at the last position of an entry.
func (w *world) sendAtEnd(to string) int64 {
	filler := slices.Repeat([]envelope.Envelope{{Kind: envelope.Marker}}, int(endOf(0)))
	return endOf(w.write(append(filler, envelope.Envelope{Topic: to})...))
}

func (w *world) writeDamaged() int64 { return w.writeRaw([]byte{0xff}) }

func (w *world) send(to string) int64 { return w.write(envelope.Envelope{Topic: to}) }

func (w *world) writeBarrier() int64 { return w.write(envelope.Envelope{Kind: envelope.Marker}) }

// endOf returns the last position of the entry that holds a position.
func endOf(position int64) int64 {
	return int64(streams.At(streams.Position(position).Offset()+1, 0)) - 1
}

// trimBefore removes the entries before the one that holds a position, as retention does.
func (w *world) trimBefore(position int64) { w.log.Trim(0, streams.Position(position).Offset()) }

// loseFrom cuts the log back, so that it ends before the entry that holds a position.
func (w *world) loseFrom(position int64) {
	w.log.Lose(0, slices.IndexFunc(w.log.Entries(0), func(e streams.Entry) bool { return e.Offset == streams.Position(position).Offset() }))
}

func (w *world) mark() store.IndexMark {
	w.t.Helper()
	mark, err := w.store.IndexMark(w.t.Context(), 0)
	w.must(err)
	return mark
}

// wantStored compares the positions that the store lists for an address.
func (w *world) wantStored(address string, want ...int64) {
	w.t.Helper()
	stored, err := w.store.Backlog(w.t.Context(), 0, address, backlog.None, 1000)
	w.must(err)
	var list []backlog.Message
	for _, s := range stored.Segments {
		list, err = backlog.AppendMessages(list, s.Data, s.Sizes, backlog.None, math.MaxInt64)
		w.must(err)
	}
	if got := positionsOf(list); !slices.Equal(got, want) {
		w.t.Errorf("the store lists %v for %s, want %v", got, address, want)
	}
}

func (w *world) commitIn(log store.LogRef, address string, position int64) {
	w.t.Helper()
	w.must(w.store.Commit(w.t.Context(), []store.Commit{{Identity: address, Address: address, Position: uint64(position), Epoch: 1, Log: log}}))
}

// consumed returns the position up to which an address is consumed.
func (w *world) consumed(address string) int64 {
	w.t.Helper()
	position, known, err := w.store.Position(w.t.Context(), address, address)
	w.must(err)
	return backlog.ConsumedUpTo(position, known, w.mark().Generation)
}

func positionsOf(list []backlog.Message) (positions []int64) {
	for _, m := range list {
		positions = append(positions, m.Position)
	}
	return positions
}
