package deadletter_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
)

const (
	stream         = 1 // that of the dead letters
	confirmTimeout = 5 * time.Second
	maxAge         = 100 * time.Hour

	alice = "ag::w::i::alice"
	bob   = "ag::w::i::bob"
	ulla  = "us::ulla::tab"
)

type message = aetherv1.MessageEnvelope

// world is a log and a store in memory, with the workspaces "w" and "other". Its upgrade is not final.
type world struct {
	t          *testing.T
	log        *streamstest.Memory
	store      *storetest.Memory
	members    *removedMembers
	workspaces *workspace.Registry
	logger     *slog.Logger // all gateways share it, and so its lock on lines
	lines      bytes.Buffer // what the gateways have logged as warnings and errors
	writers    uint64       // counts the gateways and the calls of write
	sends      []send       // what the gateways have republished
}

// noWorkspaces makes a registry rely on its cache, which the tests fill.
type noWorkspaces struct{ workspaceStore }

type workspaceStore = store.Workspaces

// removedMembers is a store of the users whom an operator has removed.
type removedMembers struct {
	store.Members
	list []store.Membership
}

func (m *removedMembers) MembershipChanges(context.Context, store.Cursor, int) ([]store.Membership, store.Cursor, error) {
	return m.list, 0, nil
}

// inVirtualTime runs a test on an empty world with one gateway.
func inVirtualTime(t *testing.T, test func(w *world, g *gateway)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, log: streamstest.NewMemory(stream + 1), store: storetest.NewMemory(time.Now), members: new(removedMembers)}
		w.store.SetFinal(false)
		w.logger = slog.New(slog.NewTextHandler(&w.lines, &slog.HandlerOptions{Level: slog.LevelWarn}))
		w.workspaces = workspace.New(workspace.Options{Workspaces: noWorkspaces{}, Members: w.members})
		w.workspaces.Apply(store.Workspace{Name: "w"})
		w.workspaces.Apply(store.Workspace{Name: "other"})
		test(w, w.start())
	})
}

func (w *world) finalize() { w.store.SetFinal(true) }

// inBothPhases runs a test before and after the finalisation.
func inBothPhases(t *testing.T, test func(w *world, g *gateway)) {
	t.Helper()
	eachCase(t, map[string]bool{"not final": false, "final": true}, func(w *world, g *gateway, final bool) {
		w.store.SetFinal(final)
		test(w, g)
	})
}

// eachCase runs a subtest on an empty world for each case of a table.
func eachCase[C any](t *testing.T, cases map[string]C, test func(w *world, g *gateway, c C)) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { inVirtualTime(t, func(w *world, g *gateway) { test(w, g, c) }) })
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

// within returns a context that ends after some time.
func (w *world) within(d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(w.t.Context(), d)
	w.t.Cleanup(cancel)
	return ctx
}

func (w *world) encode(m *message) []byte {
	raw, err := proto.Marshal(m)
	w.must(err)
	return raw
}

func (w *world) decode(raw []byte, into proto.Message) { w.must(proto.Unmarshal(raw, into)) }

// plain returns a message from alice to bob.
func plain(id string, changes ...func(*message)) *message {
	m := &message{MessageId: id, Source: alice, Topic: bob, Workspace: "w", TimestampMs: time.Now().UnixMilli()}
	for _, change := range changes {
		change(m)
	}
	return m
}

// letter returns a dead letter from alice to bob, in the format of the stream.
func letter(id string, changes ...func(*message)) *message {
	m := &message{
		Kind: aetherv1.MessageEnvelope_KIND_DEAD_LETTER, MessageId: id, Source: alice, Topic: bob, Workspace: "w",
		Metadata: map[string]string{
			"aether-dead-reason": deadletter.Rejected, "aether-dead-position": "7", "aether-dead-attempts": "3",
			"aether-dead-at": strconv.FormatInt(time.Now().UnixMilli(), 10), "aether-dead-error": "no", "aether-dead-by": bob,
		},
	}
	for _, change := range changes {
		change(m)
	}
	return m
}

// failed sets a part of a dead letter's failure, such as "reason".
func failed(part string, value any) func(*message) {
	return func(m *message) { m.Metadata["aether-dead-"+part] = fmt.Sprint(value) }
}

func to(topic string) func(*message) { return func(m *message) { m.Topic = topic } }

func from(source, workspace string) func(*message) {
	return func(m *message) { m.Source, m.Workspace = source, workspace }
}

func sized(payload int) func(*message) { return func(m *message) { m.Payload = make([]byte, payload) } }

// barrier returns a barrier record of a gateway outside the test.
func barrier() *message {
	return &message{Kind: aetherv1.MessageEnvelope_KIND_MARKER, TimestampMs: time.Now().UnixMilli()}
}

// tombstone returns a tombstone in the format of the stream.
func tombstone(first, last uint64) *message {
	m := barrier()
	m.Metadata = map[string]string{"aether-purge-from": fmt.Sprint(first), "aether-purge-to": fmt.Sprint(last)}
	return m
}

// write stores one entry, as a gateway outside the test would, and returns the positions of its records. It stores a
// record that cannot be decoded for each nil.
func (w *world) write(records ...*message) (positions []uint64) {
	w.writers++
	entry := streams.BeginEntry(nil)
	for i, m := range records {
		raw := append(w.encode(letter("undecodable")), 0xff)
		if m != nil {
			m.Origin, m.OriginSeq = w.writers, uint64(i+1)
			raw = w.encode(m)
		}
		entry = streams.AppendEnvelope(entry, raw)
	}
	stored := make(chan struct{})
	producer, err := w.log.Driver().OpenProducer(w.t.Context(), stream, fmt.Sprint(w.writers), func(uint64) { close(stored) })
	w.must(err)
	w.must(producer.Send(1, entry))
	<-stored
	w.must(producer.Close())
	entries := w.log.Entries(stream)
	for i := range records {
		positions = append(positions, uint64(streams.At(entries[len(entries)-1].Offset, i)))
	}
	return positions
}

// add stores a dead letter for each id, in an entry of its own, and returns their positions.
func (w *world) add(ids ...string) (positions []uint64) {
	for _, id := range ids {
		positions = append(positions, w.write(letter(id))...)
	}
	return positions
}

// inStream returns the message ids of the dead letters that the previous release lists.
func (w *world) inStream() (ids []string) {
	listed := map[uint64]string{}
	for _, e := range w.log.Entries(stream) {
		for it := streams.Open(e.Data); it.Next(); {
			m := new(message)
			if proto.Unmarshal(it.Bytes(), m) != nil {
				continue
			}
			if m.GetKind() == aetherv1.MessageEnvelope_KIND_DEAD_LETTER {
				listed[uint64(streams.At(e.Offset, it.Index()))] = m.GetMessageId()
			} else if first, err := strconv.ParseUint(m.GetMetadata()["aether-purge-from"], 10, 64); err == nil {
				last, _ := strconv.ParseUint(m.GetMetadata()["aether-purge-to"], 10, 64)
				maps.DeleteFunc(listed, func(position uint64, _ string) bool { return first <= position && position <= last })
			}
		}
	}
	for _, position := range slices.Sorted(maps.Keys(listed)) {
		ids = append(ids, listed[position])
	}
	return ids
}

// contents returns the message ids of the rows that have a message or an error.
func (w *world) contents() (ids []string) {
	for _, row := range w.store.DeadLetterRows() {
		if len(row.Envelope)+len(row.LastError) > 0 {
			ids = append(ids, row.MessageID)
		}
	}
	return ids
}

func (w *world) entries() int { return len(w.log.Entries(stream)) }

// trim removes the entries before that of a position, as retention does.
func (w *world) trim(position uint64) { w.log.Trim(stream, streams.Position(position).Offset()) }

func (w *world) trimAll() { w.trim(math.MaxUint64) }

func (w *world) deleteWorkspace(name string) {
	w.workspaces.Apply(store.Workspace{Name: name, DeletedAt: time.Now()})
}

// gateway is one gateway's queue. Its own methods fail the test after an error.
type gateway struct {
	*deadletter.Queue
	w   *world
	log *faultyLog
	// afterSend, if set, runs when a replay has stored its message.
	afterSend func()
}

// start adds a gateway.
func (w *world) start(changes ...func(*deadletter.Options)) *gateway {
	w.writers++
	g := &gateway{w: w, log: &faultyLog{Driver: w.log.Driver()}}
	o := deadletter.Options{
		Driver: g.log, Partition: stream, Producer: fmt.Sprint(w.writers), Origin: w.writers, Timeout: confirmTimeout,
		Workspaces: w.workspaces, MaxAge: maxAge, Store: w.store, Republish: g.republish, Now: time.Now,
		Logger: w.logger,
	}
	for _, change := range changes {
		change(&o)
	}
	g.Queue = deadletter.New(o)
	w.t.Cleanup(func() {
		_ = g.Close(w.t.Context()) // the context has ended, so the queue abandons what it has not stored
		w.must(g.log.Close())
	})
	return g
}

func withoutStream(o *deadletter.Options) { o.Partition = stream + 1 }

func idsOf(records []deadletter.Record) (ids []string) {
	for _, r := range records {
		ids = append(ids, r.Message.GetMessageId())
	}
	return ids
}

func numbers(n int) (ids []string) {
	for i := range n {
		ids = append(ids, strconv.Itoa(i))
	}
	return ids
}

// lister is [deadletter.Queue.List] or [deadletter.Queue.ListNewest].
type lister func(context.Context, uint64, int, deadletter.Filter) ([]deadletter.Record, uint64, error)

// readPages returns the message ids of each page of a listing, up to the first error.
func readPages(ctx context.Context, list lister, start uint64, limit int, f deadletter.Filter) (pages [][]string, err error) {
	for range 100 {
		records, next, err := list(ctx, start, limit, f)
		if err != nil {
			return pages, err
		}
		pages = append(pages, idsOf(records))
		if next == 0 {
			return pages, nil
		}
		start = next
	}
	panic("the listing does not end")
}

func (g *gateway) oldestFirst(limit int, f deadletter.Filter) [][]string {
	g.w.t.Helper()
	pages, err := readPages(g.w.t.Context(), g.List, 0, limit, f)
	g.w.must(err)
	return pages
}

func (g *gateway) newestFirst(limit int, f deadletter.Filter) [][]string {
	g.w.t.Helper()
	pages, err := readPages(g.w.t.Context(), g.ListNewest, math.MaxUint64, limit, f)
	g.w.must(err)
	return pages
}

// listed returns the message ids of all dead letters, oldest first.
func (g *gateway) listed() []string {
	g.w.t.Helper()
	return g.oldestFirst(1000, deadletter.Filter{})[0]
}

// positions returns those of all dead letters, oldest first.
func (g *gateway) positions() (positions []uint64) {
	g.w.t.Helper()
	records, _, err := g.List(g.w.t.Context(), 0, 1000, deadletter.Filter{})
	g.w.must(err)
	for _, r := range records {
		positions = append(positions, r.Position)
	}
	return positions
}

func (g *gateway) count() int {
	g.w.t.Helper()
	n, err := g.Count(g.w.t.Context())
	g.w.must(err)
	return n
}

func (g *gateway) purge(first, last uint64) int {
	g.w.t.Helper()
	n, err := g.Purge(g.w.t.Context(), first, last)
	g.w.must(err)
	return n
}

// find returns the positions of the dead letters with a message id.
func (g *gateway) find(id string) (positions []uint64) {
	g.w.t.Helper()
	records, err := g.Find(g.w.t.Context(), id)
	g.w.must(err)
	for _, r := range records {
		positions = append(positions, r.Position)
	}
	return positions
}
