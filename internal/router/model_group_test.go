package router

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

var groupSteps = flag.Int("group.steps", 1500, "how many messages each schedule of TestPoolModel sends")

// Whatever the workers do, no job is lost, and each is delivered once without the redelivered flag.
// Another worker gets it only after a nack or a departure (delivery rule T3). The schedule runs in
// virtual time.
func TestPoolModel(t *testing.T) {
	t.Parallel()
	seed := *modelSeed
	if seed == 0 {
		seed = rand.Uint64N(1 << 32)
	}
	for i := range uint64(3) {
		t.Run(fmt.Sprint(seed+i), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { newPoolModel(t, seed+i).run(*groupSteps) })
			if t.Failed() {
				t.Logf("again with -model.seed=%d", seed+i)
			}
		})
	}
}

// poolModel holds the workers of one pool and their deliveries.
type poolModel struct {
	t    *testing.T
	w    *world
	seed uint64

	mu         sync.Mutex
	deliveries map[string]int          // by text
	unflagged  map[string]int          // deliveries without the flag
	holder     map[string]*modelWorker // the worker that has it, until it nacks or begins to leave
	acked      map[string]bool
	workers    int
}

// modelWorker is a worker's session.
type modelWorker struct {
	box *delivery.Mailbox
	sub *Subscription
}

func newPoolModel(t *testing.T, seed uint64) *poolModel {
	w := setup(t, func(o *Options) { o.CacheBytes, o.Logger = 4000, nil })
	return &poolModel{
		t: t, w: w, seed: seed,
		deliveries: map[string]int{}, unflagged: map[string]int{}, holder: map[string]*modelWorker{}, acked: map[string]bool{},
	}
}

func (c *poolModel) run(messages int) {
	stop := make(chan struct{})
	var all sync.WaitGroup
	for i := range 4 {
		all.Go(func() { c.work(rand.New(rand.NewPCG(c.seed, uint64(i))), i > 0, stop) })
	}
	synctest.Wait() // the first worker has joined
	all.Go(func() { c.injectFaults(rand.New(rand.NewPCG(c.seed, 100)), stop) })
	from, rng := c.w.agent("a", client(0)), rand.New(rand.NewPCG(c.seed, 101))
	for i := range messages {
		from.send(workersTopic, fmt.Sprintf("%d %s", i, make([]byte, rng.IntN(200))), "")
		if rng.IntN(10) == 0 {
			sleepUpTo(rng, 200)
		}
	}
	deadline := time.Now().Add(5 * time.Minute)
	for !c.done(messages) && time.Now().Before(deadline) {
		<-time.After(time.Second)
	}
	close(stop)
	all.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	deliveries := 0
	for text, n := range c.unflagged {
		deliveries += c.deliveries[text]
		if n > 1 {
			c.t.Errorf("%.10q was delivered %d times, %d times without a flag", text, c.deliveries[text], n)
		}
	}
	ended := int(c.w.r.stats.Exhausted.Load())
	if missing := messages - len(c.acked); missing > ended {
		c.t.Errorf("%d of %d messages are not done, and only %d were dead-lettered", missing, messages, ended)
	}
	c.t.Logf("%d messages, %d workers, delivered %d times, dead-lettered %d, catch-ups %d",
		messages, c.workers, deliveries, ended, c.w.r.stats.CatchUps.Load())
}

func (c *poolModel) done(messages int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.acked)+int(c.w.r.stats.Exhausted.Load()) >= messages
}

// injectFaults restarts the tail, and fails rounds before or after their commit.
func (c *poolModel) injectFaults(r *rand.Rand, stop <-chan struct{}) {
	for {
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(r.IntN(5000)) * time.Millisecond):
		}
		switch r.IntN(3) {
		case 0:
			c.w.r.parts[0].tail.Reset()
		case 1:
			c.w.store.SetFault(storetest.Only("ChangePool", storetest.FailNext(1+r.IntN(3), r.IntN(2) == 0)))
		}
	}
}

// work runs one worker after another.
func (c *poolModel) work(r *rand.Rand, leaves bool, stop <-chan struct{}) {
	for {
		c.mu.Lock()
		c.workers++
		name := fmt.Sprint(c.workers)
		c.mu.Unlock()
		h := c.startWorker(name, delivery.Options{Mode: delivery.Client, MaxUnacked: 1 + r.IntN(5), QueueBytes: 300 + r.IntN(1000)})
		over := c.serve(h, r, leaves, stop)
		c.leave(h)
		if over {
			return
		}
		sleepUpTo(r, 300)
	}
}

func (c *poolModel) startWorker(name string, o delivery.Options) *modelWorker {
	a, err := address.Task("w", "i", name)
	if err != nil {
		c.t.Error(err)
	}
	for {
		h := &modelWorker{box: delivery.NewMailbox(o)}
		c.w.r.NewSender(&acl.Principal{Kind: acl.Task, Address: a, Workspace: "w"}, a.String(), Reads{}.Lease, h.box, func() {})
		h.sub, err = c.w.r.Subscribe(context.Background(), h.box, Reads{Workers: workersTopic, Identity: a.String()})
		if err == nil {
			return h
		} else if !errors.Is(err, storetest.ErrFault) {
			c.t.Error(err)
		}
	}
}

// leave ends a worker's session while its last frames are in flight.
func (c *poolModel) leave(h *modelWorker) {
	c.mu.Lock()
	for text, who := range c.holder {
		if who == h {
			delete(c.holder, text)
		}
	}
	c.mu.Unlock()
	h.sub.Leave(context.Background(), Leaving{})
}

// serve runs one worker. It reports whether stop ended it.
func (c *poolModel) serve(h *modelWorker, r *rand.Rand, leaves bool, stop <-chan struct{}) (over bool) {
	var batch delivery.Batch
	var has []*aetherv1.IncomingMessage
	until := time.After(time.Duration(r.IntN(3000)) * time.Millisecond)
	if !leaves {
		until = nil
	}
	for {
		if !h.box.Take(&batch) {
			select {
			case <-h.box.Wake():
				continue
			case <-stop:
				return true
			case <-until:
				c.nackAll(h, has)
				return false
			case <-time.After(time.Duration(1+r.IntN(50)) * time.Millisecond):
			}
		}
		for _, in := range batch.Feed {
			c.w.r.CatchUp(in)
		}
		for _, f := range batch.Frames {
			if m := c.read(f); m != nil {
				c.got(h, m)
				has = append(has, m)
			}
		}
		if leaves && r.IntN(40) == 0 {
			c.nackAll(h, has)
			return false
		}
		has = c.answer(h, r, has, leaves)
		sleepUpTo(r, 20) // the handler runs
	}
}

// sleepUpTo sleeps for a random time of up to ms milliseconds.
func sleepUpTo(r *rand.Rand, ms int) { <-time.After(time.Duration(r.IntN(ms)) * time.Millisecond) }

func (c *poolModel) read(frame []byte) *aetherv1.IncomingMessage {
	var d aetherv1.DownstreamMessage
	if err := proto.Unmarshal(frame, &d); err != nil {
		c.t.Error(err)
	}
	return d.GetMsg()
}

func (c *poolModel) got(h *modelWorker, m *aetherv1.IncomingMessage) {
	text := string(m.GetPayload())
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deliveries[text]++
	if !m.GetRedelivered() {
		c.unflagged[text]++
	}
	if c.holder[text] != nil {
		c.t.Errorf("%.10q is given to a second worker, and the first still has it", text)
	}
	c.holder[text] = h
}

// answer acks or nacks some of a worker's jobs.
func (c *poolModel) answer(h *modelWorker, r *rand.Rand, has []*aetherv1.IncomingMessage, mayNack bool) (left []*aetherv1.IncomingMessage) {
	for _, m := range has {
		switch x := r.IntN(12); {
		case x == 0 && mayNack:
			c.nack(h, m)
		case x < 4:
			left = append(left, m)
		default:
			c.finish(h, m)
		}
	}
	return left
}

func (c *poolModel) finish(h *modelWorker, m *aetherv1.IncomingMessage) {
	text := string(m.GetPayload())
	c.mu.Lock()
	delete(c.holder, text)
	c.acked[text] = true
	c.mu.Unlock()
	if err := h.box.AckOne(m.GetDeliveryId()); err != nil {
		c.t.Error(err)
	}
}

func (c *poolModel) nack(h *modelWorker, m *aetherv1.IncomingMessage) {
	c.mu.Lock()
	if text := string(m.GetPayload()); c.holder[text] == h {
		delete(c.holder, text)
	}
	c.mu.Unlock()
	if n, err := h.box.Nack(m.GetDeliveryId(), true, ""); err == nil {
		c.w.r.Nacked(n, retry.Nack{})
	}
}

// nackAll nacks all of a worker's jobs while its session ends.
func (c *poolModel) nackAll(h *modelWorker, has []*aetherv1.IncomingMessage) {
	for _, m := range has {
		go c.nack(h, m)
	}
}
