package router

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// peers are gateways on one log and one Redis.
type peers struct {
	t      *testing.T
	server *testservices.RedisServer
	raw    *goredis.Client
	list   []*gateway
}

type gateway struct {
	*world
	presence *redis.Presence
}

const tasks = "tb::w::i"

// together starts gateways.
func together(t *testing.T, n int, change ...func(*Options)) *peers {
	t.Helper()
	ps := &peers{t: t, server: redistest.Aged(t)}
	ps.raw = goredis.NewClient(&goredis.Options{Addr: ps.server.Addr()})
	t.Cleanup(func() { ps.raw.Close() })
	log, rows := streamstest.NewMemory(1), storetest.NewMemory(time.Now)
	for i := range n {
		boot := NewBoot()
		p, err := redis.New(redis.Options{URL: "redis://" + ps.server.Addr() + "/0", Instance: fmt.Sprint("gw", i), ID: boot.String()})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Second)
			defer cancel()
			_ = p.Close(ctx)
		})
		if err := p.Start(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		g := &gateway{&world{t: t, log: log, store: rows}, p}
		g.start(append(change[:len(change):len(change)], func(o *Options) { o.Presence, o.Boot = p, boot })...)
		ps.list = append(ps.list, g)
	}
	ps.noGrace()
	return ps
}

// noGrace ends the time in which a new Redis grants no lease.
func (ps *peers) noGrace() {
	ps.t.Helper()
	if err := ps.raw.HSet(ps.t.Context(), "{aether}:0:inc", "until", 0).Err(); err != nil {
		ps.t.Fatal(err)
	}
}

// open returns the number of claims and retries of the pool in the store.
func (ps *peers) open() int { return ps.list[0].openJobs() }

// tally counts the deliveries to workers.
type tally struct {
	mu    sync.Mutex
	times map[string]int        // delivered
	clean map[string]int        // delivered and not flagged
	acked map[string]int        // of these, acknowledged
	by    map[*ackingWorker]int // by worker
}

func newTally() *tally {
	return &tally{times: map[string]int{}, clean: map[string]int{}, acked: map[string]int{}, by: map[*ackingWorker]int{}}
}

func (y *tally) count() int {
	y.mu.Lock()
	defer y.mu.Unlock()
	return len(y.acked)
}

// startWorkers starts a worker on each gateway.
func (ps *peers) startWorkers(window int) *tally {
	ps.t.Helper()
	y := newTally()
	for i, g := range ps.list {
		g.startWorker(fmt.Sprint(i), window, y)
	}
	return y
}

// ackingWorker is a worker with a goroutine that acks its jobs.
type ackingWorker struct {
	g    *gateway
	box  *delivery.Mailbox
	sub  *Subscription
	stop chan struct{}
	done chan struct{}
	once sync.Once
}

// startWorker starts a worker that counts its jobs in y.
func (g *gateway) startWorker(id string, window int, y *tally) *ackingWorker {
	g.t.Helper()
	a, err := address.Task("w", "i", id)
	if err != nil {
		g.t.Fatal(err)
	}
	l := &ackingWorker{g: g, box: delivery.NewMailbox(client(window)), stop: make(chan struct{}), done: make(chan struct{})}
	g.r.NewSender(&acl.Principal{Kind: acl.Task, Address: a, Workspace: "w"}, a.String(), presence.Lease{}, l.box, func() {})
	l.sub, err = g.r.Subscribe(context.Background(), l.box, Reads{Workers: tasks, Identity: a.String(), Lease: presence.Lease{Epoch: 1}})
	if err != nil {
		g.t.Fatal(err)
	}
	go l.run(y)
	g.t.Cleanup(l.leave)
	return l
}

func (l *ackingWorker) leave() { l.end(retry.Interrupted) }

func (l *ackingWorker) end(how retry.End) {
	l.once.Do(func() {
		close(l.stop)
		<-l.done
		l.sub.Leave(context.Background(), Leaving{End: how})
	})
}

func (l *ackingWorker) run(y *tally) {
	defer close(l.done)
	var batch delivery.Batch
	for {
		if !l.box.Take(&batch) {
			select {
			case <-l.box.Wake():
				continue
			case <-l.stop:
				return
			}
		}
		for _, in := range batch.Feed {
			l.g.r.CatchUp(in)
		}
		for _, f := range batch.Frames {
			var d aetherv1.DownstreamMessage
			if err := proto.Unmarshal(f, &d); err != nil {
				l.g.t.Error(err)
			}
			m := d.GetMsg()
			if m == nil {
				continue
			}
			text := string(m.GetPayload())
			y.mu.Lock()
			y.times[text]++
			y.by[l]++
			if !m.GetRedelivered() {
				y.clean[text]++
			}
			y.mu.Unlock()
			if err := l.box.AckOne(m.GetDeliveryId()); err != nil {
				l.g.t.Error(err)
			}
			y.mu.Lock()
			y.acked[text]++
			y.mu.Unlock()
		}
	}
}

// flood sends n messages to the workers.
func flood(from *session, first, n int) {
	for i := first; i < first+n; i++ {
		from.send(tasks, fmt.Sprint(i), "")
	}
}
