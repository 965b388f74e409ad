package forward

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"go.uber.org/goleak"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	goleak.VerifyTestMain(m)
}

// faultyStore is a store with two faults that a test can switch on.
type faultyStore struct {
	store.Store
	commitsFail     atomic.Bool // those of routes
	poolsUnreadable atomic.Bool
}

var errFault = errors.New("the store is unavailable")

func (s *faultyStore) Commit(ctx context.Context, list []store.Commit) error {
	if s.commitsFail.Load() && len(list) > 0 && list[0].Identity == identity {
		return errFault
	}
	return s.Store.Commit(ctx, list)
}

func (s *faultyStore) Pool(ctx context.Context, name string) (store.PoolState, bool, error) {
	if s.poolsUnreadable.Load() {
		return store.PoolState{}, false, errFault
	}
	return s.Store.Pool(ctx, name)
}

// world is a router and a forwarder on a log in memory.
type world struct {
	t      *testing.T
	log    *streamstest.Memory
	store  *faultyStore
	leases *local.Leases
	r      *router.Router
	f      *Forwarder
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// setup returns a gateway whose routes forward everything that is sent from now on.
func setup(t *testing.T, routes ...topology.Route) *world {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "gateway.db"))
	t.Cleanup(func() { _ = file.Close() })
	db, err := sqlite.Open(t.Context(), file, sqlite.Options{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	shared := world{t: t, log: streamstest.NewMemory(1), store: &faultyStore{Store: db}, leases: local.New(nil)}
	w := shared.second(routes...)
	testwait.Eventually(w.t, "the route has a position", func() bool { return w.position(routes[0]) > 0 })
	return w
}

// second starts another gateway on the same log, store and leases.
func (w world) second(routes ...topology.Route) *world {
	driver, placement := w.log.Driver(), streams.Placement{Partitions: 1}
	logger := slog.New(slog.NewTextHandler(w.t.Output(), nil))
	w.r = router.New(router.Options{Driver: driver, Placement: placement, Store: w.store, Logger: logger})
	w.f = Start(Options{Routes: routes, Router: w.r, Driver: driver, Placement: placement, Positions: w.store, Leases: w.leases, Logger: logger})
	w.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testtier.HangGuard)
		defer cancel()
		w.f.Stop(ctx)
		_ = w.r.Close(ctx)
		_ = driver.Close()
	})
	testwait.Eventually(w.t, "the router is healthy", func() bool { return w.r.Check(w.t.Context()) == nil })
	return &w
}

// position returns the committed position of a route, or 0.
func (w *world) position(route topology.Route) uint64 {
	position, _, err := w.store.Position(w.t.Context(), identity, "route::0::"+route.Name)
	must(w.t, err)
	return position
}

// count waits until a counter reaches a value, which it must not exceed.
func (w *world) count(counter *atomic.Uint64, want uint64) {
	w.t.Helper()
	testwait.Eventually(w.t, "the counter reaches its value", func() bool { return counter.Load() >= want })
	if got := counter.Load(); got != want {
		w.t.Errorf("counted %d, want %d", got, want)
	}
}

// settled waits until the router has read everything that is stored.
func (w *world) settled() {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), testtier.HangGuard)
	defer cancel()
	_, err := w.r.Barrier(ctx, 0)
	must(w.t, err)
}

// session is a client without a stream.
type session struct {
	w      *world
	box    *delivery.Mailbox
	sender *router.Sender
	frames []*aetherv1.DownstreamMessage
	leave  func()
}

func (w *world) agent(spec string) *session { return w.connect(acl.Agent, "ag::w::i::"+spec, "") }

func (w *world) worker(id string) *session { return w.connect(acl.Task, "ta::w::i::"+id, "tb::w::i") }

func (w *world) connect(kind acl.Kind, name, pool string) *session {
	w.t.Helper()
	a, err := address.Parse(name)
	must(w.t, err)
	s, lease := &session{w: w, box: delivery.NewMailbox(delivery.Options{Mode: delivery.Client})}, presence.Lease{Epoch: 1}
	s.sender = w.r.NewSender(&acl.Principal{Kind: kind, Address: a, Workspace: "w"}, name, lease, s.box, func() { w.t.Errorf("%s overflowed", name) })
	sub, err := w.r.Subscribe(w.t.Context(), s.box, router.Reads{Identity: name, Workspace: "w", Exclusive: []string{name}, Workers: pool, Lease: lease})
	must(w.t, err)
	s.leave = sync.OnceFunc(func() { sub.Leave(context.Background(), router.Leaving{End: retry.Interrupted}) })
	w.t.Cleanup(s.leave)
	return s
}

func (s *session) send(to, text, requestID string) {
	s.w.t.Helper()
	if err := s.sender.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), RequestId: requestID}); err != nil {
		s.w.t.Fatal(err)
	}
}

// pump moves the mailbox's frames to s.frames, as a session's pump would write them.
func (s *session) pump() {
	for batch := new(delivery.Batch); s.box.Take(batch); {
		for _, frame := range batch.Frames {
			m := new(aetherv1.DownstreamMessage)
			must(s.w.t, proto.Unmarshal(frame, m))
			s.frames = append(s.frames, m)
		}
		s.box.Written(batch, 0)
		for _, in := range batch.Feed {
			s.w.r.CatchUp(in)
		}
	}
}

func (s *session) next() *aetherv1.DownstreamMessage {
	s.w.t.Helper()
	testwait.Eventually(s.w.t, "a frame arrives", func() bool { s.pump(); return len(s.frames) > 0 })
	m := s.frames[0]
	s.frames = s.frames[1:]
	return m
}

func (s *session) message() *aetherv1.IncomingMessage { return s.next().GetMsg() }

func (s *session) wants(texts ...string) {
	s.w.t.Helper()
	for _, text := range texts {
		if m := s.next(); string(m.GetMsg().GetPayload()) != text {
			s.w.t.Fatalf("got %v, want %q", m, text)
		}
	}
}

func (s *session) receipts(n int) {
	s.w.t.Helper()
	for range n {
		if m := s.next(); m.GetReceipt() == nil {
			s.w.t.Fatalf("got %v, want a receipt", m)
		}
	}
}

func (s *session) quiet() {
	s.w.t.Helper()
	if s.pump(); len(s.frames) > 0 {
		s.w.t.Fatalf("got %v", s.frames[0])
	}
}

func (s *session) ack(upTo uint64) {
	s.w.t.Helper()
	must(s.w.t, s.box.Ack(upTo))
}
