package pool_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

const (
	address     = "tb::w::i"
	maxAttempts = 5
)

// world is one pool with its log and store, and the gateways that share them.
type world struct {
	t     *testing.T
	log   *memoryLog
	store *storetest.Memory
	// settings apply to a pool that starts later.
	settings atomic.Pointer[pool.Settings]
	// noticesLost keeps the gateways from hearing of each other's changes.
	noticesLost atomic.Bool
	bids        atomic.Int64 // counts those that gateways have sent
	// withoutBids makes the gateways that start later neither send nor receive bids, as if theirs were lost.
	withoutBids bool
	workers     []*worker

	mu         sync.Mutex
	gateways   []*gateway
	madeBy     []string // of each call of MadeDurable
	unattended int
}

func inVirtualTime(t *testing.T, test func(t *testing.T, w *world)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, log: &memoryLog{generation: 1}, store: storetest.NewMemory(time.Now)}
		w.declare(pool.ByWorker)
		test(t, w)
	})
}

// onOneAndTwoGateways runs a test in which here and there are the same gateway, and one in which
// they differ.
func onOneAndTwoGateways(t *testing.T, test func(t *testing.T, w *world, here, there *gateway)) {
	t.Helper()
	t.Parallel()
	for _, n := range []int{1, 2} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				here := w.start()
				there := here
				if n == 2 {
					there = w.start()
				}
				test(t, w, here, there)
			})
		})
	}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) declare(d pool.Durability) {
	w.settings.Store(&pool.Settings{Workspace: "w", Durability: d, Capacity: 8, Retry: retry.Policy{MaxAttempts: maxAttempts}.Or(retry.Default)})
}

func (w *world) locked(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

// moment is long enough for a round that waits for acks, and shorter than any other delay.
const moment = 100 * time.Millisecond

// pass lets time go by. Before and after, all workers read their mailboxes.
func (w *world) pass(d time.Duration) {
	for _, d := range []time.Duration{0, d} {
		time.Sleep(d)
		for again := true; again; {
			synctest.Wait()
			again = false
			for _, k := range w.workers {
				again = k.pump() || again
			}
		}
	}
}

// send appends jobs of one sender to the log.
func (w *world) send(texts ...string) {
	w.log.append("ag::w::i::sender", texts...)
	w.pass(moment)
}

// numbered returns the texts "0" to n-1.
func numbered(n int) (texts []string) {
	for i := range n {
		texts = append(texts, fmt.Sprint(i))
	}
	return texts
}

func (w *world) state() *store.PoolState {
	w.t.Helper()
	state, _, err := w.store.Pool(w.t.Context(), address)
	w.must(err)
	return &state
}

// wantOpen compares the numbers of stored claims and retries.
func (w *world) wantOpen(claims, retries int) {
	w.t.Helper()
	w.pass(moment)
	rows, err := w.store.Retries(w.t.Context(), address)
	w.must(err)
	if got := pool.InFlight(w.state()); got != claims || len(rows) != retries {
		w.t.Errorf("the store has %d claims and the retries %+v, want %d and %d", got, rows, claims, retries)
	}
}

type gateway struct {
	*pool.Manager
	w           *world
	id          string
	withoutBids bool
	redelivered atomic.Uint64
	// absent hides the gateway from the others. isolated hides the others from it.
	absent, isolated atomic.Bool
}

func (w *world) start(change ...func(*pool.Options)) *gateway {
	g := &gateway{w: w, withoutBids: w.withoutBids}
	w.locked(func() { g.id = fmt.Sprint("gateway-", len(w.gateways)) })
	log := &gatewayLog{memoryLog: w.log, start: w.log.Tail()}
	o := pool.Options{
		Store: w.store, Gateway: g.id, Redelivered: &g.redelivered, Logger: slog.New(slog.NewTextHandler(w.t.Output(), nil)),
		Log:      func(string) pool.Log { return log },
		Settings: func(string) pool.Settings { return *w.settings.Load() },
		Gateways: func() (live []string, serving bool) {
			for _, other := range w.all() {
				if !other.absent.Load() && !g.isolated.Load() {
					live = append(live, other.id)
				}
			}
			return live, !g.isolated.Load()
		},
		Changed: func(address string) {
			for _, other := range w.all() {
				if other != g && !w.noticesLost.Load() {
					other.Refresh(address)
				}
			}
		},
		Announce: func(b pool.Bid) {
			w.bids.Add(1)
			for _, other := range w.all() {
				if other != g && !w.noticesLost.Load() && !g.withoutBids && !other.withoutBids {
					other.OnBid(g.id, b)
				}
			}
		},
		MadeDurable: func(_, by string) { w.locked(func() { w.madeBy = append(w.madeBy, by) }) },
		Unattended:  func(string) { w.locked(func() { w.unattended++ }) },
	}
	for _, c := range change {
		c(&o)
	}
	g.Manager = pool.New(o)
	w.locked(func() { w.gateways = append(w.gateways, g) })
	g.Start()
	w.t.Cleanup(g.kill)
	return g
}

func (w *world) all() (list []*gateway) {
	w.locked(func() { list = slices.Clone(w.gateways) })
	return list
}

// kill ends the gateway without another write to the store.
func (g *gateway) kill() {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	g.absent.Store(true)
	g.Close(ctx)
}

func (g *gateway) status() pool.Status {
	g.w.t.Helper()
	s, err := g.Status(g.w.t.Context(), address)
	g.w.must(err)
	return s
}

// worker is a session without a stream. Its client acknowledges each job.
type worker struct {
	*pool.Worker
	w     *world
	name  string
	box   *delivery.Mailbox
	batch delivery.Batch
	// unread holds the jobs that have arrived since the last check, and ids the delivery ids of all.
	unread []*aetherv1.IncomingMessage
	ids    map[string]uint64
	gaps   []delivery.Gap
	// blocked keeps the frames in the mailbox.
	blocked bool
}

type option func(*pool.WorkerOptions, *delivery.Options)

func window(n int) option {
	return func(_ *pool.WorkerOptions, o *delivery.Options) { o.MaxUnacked = n }
}

func prefetch(p pool.Prefetch) option {
	return func(o *pool.WorkerOptions, _ *delivery.Options) { o.Prefetch = p }
}

func durable(o *pool.WorkerOptions, _ *delivery.Options) { o.Durable = true }

// anonymous is a client without the jobs extension, which the pool cannot recognise again.
func anonymous(o *pool.WorkerOptions, _ *delivery.Options) { o.Instance = "" }

// tryJoin connects a worker. Workers of one name are sessions of the same client.
func (g *gateway) tryJoin(name string, options ...option) (k *worker, err error) {
	o, box := pool.WorkerOptions{Client: retry.Client{Identity: name, Instance: name}, Prefetch: pool.Unlimited}, delivery.Options{Mode: delivery.Client}
	for _, apply := range options {
		apply(&o, &box)
	}
	k = &worker{w: g.w, name: name, box: delivery.NewMailbox(box), ids: map[string]uint64{}}
	o.Inbox = k.box.NewInbox(name, address, 0, false)
	k.Worker, err = g.Join(g.w.t.Context(), address, o)
	if err == nil {
		g.w.workers = append(g.w.workers, k)
	}
	return k, err
}

func (g *gateway) join(name string, options ...option) *worker {
	g.w.t.Helper()
	k, err := g.tryJoin(name, options...)
	g.w.must(err)
	synctest.Wait()
	return k
}

func (k *worker) pump() bool {
	if k.blocked || !k.box.Take(&k.batch) {
		return false
	}
	k.gaps = append(k.gaps, k.batch.Gaps...)
	for _, frame := range k.batch.Frames {
		var d aetherv1.DownstreamMessage
		k.w.must(proto.Unmarshal(frame, &d))
		k.unread, k.ids[string(d.GetMsg().GetPayload())] = append(k.unread, d.GetMsg()), d.GetMsg().GetDeliveryId()
	}
	if k.box.Written(&k.batch, 0); len(k.batch.Feed) > 0 {
		k.Wake()
	}
	return true
}

// arrived returns the jobs that have arrived since the last check. It adds "*" to the text of a
// redelivery, and then the number of failed attempts, if any.
func (k *worker) arrived() (texts []string) {
	for _, m := range k.unread {
		text := string(m.GetPayload())
		if m.GetRedelivered() {
			text += "*"
		}
		if n := m.GetFailedAttempts(); n > 0 {
			text += fmt.Sprint(n)
		}
		texts = append(texts, text)
	}
	k.unread = nil
	return texts
}

// gets compares the jobs that have arrived after a time, in the form of [worker.arrived].
func (k *worker) gets(within time.Duration, want ...string) {
	k.w.t.Helper()
	k.w.pass(within)
	if got := k.arrived(); !slices.Equal(got, want) {
		k.w.t.Fatalf("%s got %q, want %q", k.name, got, want)
	}
}

func (k *worker) ack(texts ...string) {
	k.w.t.Helper()
	for _, text := range texts {
		k.w.must(k.box.AckOne(k.ids[text]))
	}
}

func (k *worker) nack(text string, after time.Duration) {
	k.w.t.Helper()
	n, err := k.box.Nack(k.ids[text], true, "")
	k.w.must(err)
	position, _, _ := k.box.PositionOf(n.ID)
	k.Nack(position, retry.Nack{Consumer: k.name, Error: "failed", After: after})
	k.box.Finish(n.ID)
}

// end ends the worker's session, and waits until the store has the change.
func (k *worker) end(how retry.End) {
	k.box.Close()
	<-k.Leave(how)
}

// drain makes workers acknowledge their jobs until no more arrive. It returns the jobs of each.
func (w *world) drain(workers ...*worker) [][]string {
	got := make([][]string, len(workers))
	for again := true; again; {
		w.pass(time.Second)
		again = false
		for i, k := range workers {
			for _, m := range k.unread {
				w.must(k.box.AckOne(m.GetDeliveryId()))
				again = true
			}
			got[i] = append(got[i], k.arrived()...)
		}
	}
	return got
}

// wantEachOnce compares the result of drain with a list of jobs, in any order.
func (w *world) wantEachOnce(got [][]string, want []string) {
	w.t.Helper()
	if all := slices.Sorted(slices.Values(slices.Concat(got...))); !slices.Equal(all, slices.Sorted(slices.Values(want))) {
		w.t.Errorf("the workers got %q, want each of %q once", got, want)
	}
}
