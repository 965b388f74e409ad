package dispatch_test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// pace is the interval of calls at about seven a second.
const pace = 140 * time.Millisecond

// fill gives each slot of the pool a call, and then has each gateway queue one, which runs in its turn. It
// returns the running calls, oldest first.
func (p *spreadPool) fill(slots int) (running []claimedCall) {
	for range slots {
		p.call()
		running = append(running, p.next())
	}
	for _, n := range p.nodes {
		p.caller = n.Connect("ag::w::boss::" + n.Self().ID)
		p.call()
		time.Sleep(pace)
		p.complete(running[0])
		running = append(running[1:], p.next())
	}
	return running
}

// nextAtOnce is next for a call that must not wait for any timer.
func (p *spreadPool) nextAtOnce() claimedCall {
	p.t.Helper()
	began := time.Now()
	c := p.next()
	if waited := time.Since(began); waited > 0 {
		p.t.Error("a call has waited for", waited)
	}
	return c
}

// queueReads counts the reads of the queues of calls.
type queueReads struct {
	tappedTasks
	n *atomic.Int64
}

func (q queueReads) NextCalls(ctx context.Context, s store.CallSelection) (store.CallHeads, error) {
	q.n.Add(1)
	return q.tappedTasks.NextCalls(ctx, s)
}

func TestCostOfACallToAFullPoolDoesNotGrowWithTheGateways(t *testing.T) {
	const calls, slots = 16, 2
	for _, c := range []struct{ gateways, withWorkers, waiting int }{{2, 2, 2}, {8, 8, 0}, {8, 8, 2}, {8, 1, 2}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				var reads atomic.Int64
				p := newSpreadPool(t, c.gateways, c.withWorkers, slots, func(o *task.Options) { o.Store = queueReads{o.Store, &reads} })
				var callers []*tasktest.Session
				for i, n := range p.nodes {
					callers = append(callers, n.Connect(fmt.Sprint("ag::w::caller::", i)))
				}
				running := p.fill(slots * c.withWorkers)
				for range c.waiting {
					p.call()
				}
				synctest.Wait()
				p.Sent.Store(0)
				reads.Store(0)
				for i := range calls {
					p.caller = callers[i%len(callers)]
					p.call()
					time.Sleep(pace)
					p.complete(running[0])
					running = append(running[1:], p.nextAtOnce())
				}
				if sent := p.Sent.Load(); sent > 10*calls || reads.Load() > 2*calls {
					t.Errorf("%d calls took %d notices and %d reads of a queue", calls, sent, reads.Load())
				}
			})
		})
	}
}

// lossy loses the notices for which lost reports true.
type lossy struct {
	dispatch.Presence
	lost func(kind string, payload []byte) bool
}

func (l lossy) Send(to, kind string, payload []byte) error {
	if l.lost(kind, payload) {
		return nil
	}
	return l.Presence.Send(to, kind, payload)
}

func losing(lost func(kind string, payload []byte) bool) func(*task.Options) {
	return func(o *task.Options) { o.Presence = lossy{o.Presence, lost} }
}

// unwatchable answers requests without confirming a watch, as a gateway with too many watchers does.
type unwatchable struct{ dispatch.Peers }

func (u unwatchable) HandleFrequent(kind string, f rpc.Handler) {
	u.Peers.HandleFrequent(kind, func(ctx context.Context, request []byte) []byte {
		return f(ctx, bytes.ReplaceAll(request, []byte(`"watcher"`), []byte(`"unknown"`)))
	})
}

func TestCallFindsTheFreeSlotOfAGatewayThatWasFull(t *testing.T) {
	without := func(kinds ...string) func(*task.Options) {
		return losing(func(kind string, _ []byte) bool { return slices.Contains(kinds, kind) })
	}
	for name, changes := range map[string][]func(*task.Options){
		"with all notices":          nil,
		"without the wanted notice": {without("task.wanted")},
		"without the report of room": {losing(func(kind string, payload []byte) bool {
			return kind == "task.room" && !bytes.Contains(payload, []byte("wanted"))
		})},
		"without a confirmed watch": {without("task.wanted", "task.room"), func(o *task.Options) { o.Peers = unwatchable{o.Peers} }},
	} {
		t.Run(name, func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				p := newSpreadPool(t, 5, 4, 1, changes...)
				for _, c := range p.fill(4) {
					p.caller = p.nodes[0].Connect("ag::w::boss::" + c.id)
					p.complete(c)
					time.Sleep(pace)
					p.call()
					if next := p.nextAtOnce(); next.by != c.by {
						t.Error("a full worker got the call")
					}
				}
			})
		})
	}
}

// launchRequests is a launcher that counts the requests to launch the pool.
type launchRequests struct {
	*registry
	n atomic.Int64
}

func (l *launchRequests) LaunchFor(context.Context, store.Task) error {
	l.n.Add(1)
	return nil
}

func TestPoolIsLaunchedAfterItsFullWorkerHasLeft(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		p := newSpreadPool(t, 3, 1, 1)
		launcher := &launchRequests{registry: &registry{}}
		launcher.set(store.Implementation{Name: "bot"})
		p.nodes[0].Tasks.Dispatcher().SetLauncher(launcher)
		p.fill(1)[0].by.Worker.Leave()
		p.caller = p.nodes[0].Connect("ag::w::boss::2")
		p.call()
		if synctest.Wait(); launcher.n.Load() == 0 {
			t.Error("the pool was not launched")
		}
	})
}
