//go:build integration

package limits

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const pool = "tb::w::render"

// worker is a process with one worker of the pool.
type worker struct {
	*world.Host
	client *client.Client
	jobs   inbox[string]
}

// hire connects a worker whose jobs take the given time.
func hire(w *world.World, g *world.Gateway, jobTime time.Duration) *worker {
	k := &worker{Host: w.Host("worker")}
	k.client = k.MustConnect(client.Options{Identity: client.Task(world.Workspace, "render"), Handler: func(ctx context.Context, m *client.Message) error {
		k.jobs.add(string(m.Payload))
		world.Sleep(ctx, jobTime)
		return ctx.Err()
	}}, g)
	return k
}

// The first worker always has room when the workers are idle, so only the gateway's choice spreads
// the jobs (delivery rule T1).
func TestEveryWorkerGetsAShareOfTheJobs(t *testing.T) {
	t.Parallel()
	const workers, jobs = 4, 120
	for name, c := range map[string]struct {
		gateways int
		jobTime  time.Duration
		interval time.Duration
	}{
		"one gateway, idle workers":  {1, 0, 50 * time.Millisecond},
		"one gateway, busy workers":  {1, 30 * time.Millisecond, 10 * time.Millisecond},
		"two gateways, busy workers": {2, 30 * time.Millisecond, 10 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, c.gateways, func(t *testing.T, w *world.World) {
				var all []*worker
				for i := range workers {
					all = append(all, hire(w, w.Gateways[i%c.gateways], c.jobTime))
				}
				sender := connect(t, w, w.Gateways[0], agent("sender"))
				time.Sleep(time.Second)
				for i := range jobs {
					sender.post(message(pool, fmt.Sprint(i)))
					time.Sleep(c.interval)
				}
				time.Sleep(time.Second)
				total := 0
				for i, k := range all {
					n := len(k.jobs.all())
					t.Logf("worker %d ran %d jobs", i, n)
					if total += n; n < jobs/workers/2 {
						t.Errorf("worker %d ran less than half its share of %d jobs", i, jobs)
					}
				}
				if total != jobs {
					t.Errorf("%d jobs ran, want %d", total, jobs)
				}
			})
		})
	}
}

func TestJobOfALostWorkerGoesToAnotherInTime(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		lose            func(*world.World, *worker)
		earliest, limit time.Duration
	}{
		"the worker closes": {func(_ *world.World, k *worker) {
			ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
			defer cancel()
			_ = k.client.Close(ctx) // reports the cancelled handler
		}, 0, atOnce},
		"the worker crashes": {func(_ *world.World, k *worker) { k.Crash() }, 5 * time.Second, 5*time.Second + atOnce},
		"its gateway dies": {func(w *world.World, k *worker) {
			k.Vanish()
			w.Gateways[0].Kill()
		}, 5 * time.Second, (9 + 5) * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				time.Sleep(15 * time.Second) // just after a start, the wait is longer
				first := hire(w, w.Gateways[0], time.Hour)
				connect(t, w, w.Gateways[0], agent("sender")).store(pool, "job")
				now(t).within(atOnce, "the first worker gets the job", first.jobs.has(1))
				second := hire(w, w.Gateways[1], 0)
				time.Sleep(3 * time.Second)
				lost := now(t)
				c.lose(w, first)
				lost.between(c.earliest, c.limit, "the second worker gets the job", second.jobs.has(1))
			})
		})
	}
}

func TestJobWaitsTwelveSecondsForItsWorkerAfterARestart(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		g := w.Gateways[0]
		first := hire(w, g, time.Hour)
		connect(t, w, g, agent("sender")).store(pool, "job")
		now(t).within(atOnce, "the first worker gets the job", first.jobs.has(1))
		first.Vanish()
		g.Kill()
		time.Sleep(10 * time.Second)
		started := now(t)
		g.Start()
		g.AwaitReady(time.Minute)
		started.between(12*time.Second, 12*time.Second+tick, "another worker gets the job", hire(w, g, 0).jobs.has(1))
	})
}

func TestPoolKeepsJobsWhileItsOnlyWorkerAndAllGatewaysRestart(t *testing.T) {
	// A worker with a handler asks for jobs in its handshake. This one asks later, and leaves at once.
	askLater := func(t *testing.T, w *world.World) {
		p := connect(t, w, w.Gateways[0], client.Task(world.Workspace, "render"), takingNoJobs)
		p.write(&up{Payload: &aetherv1.UpstreamMessage_Ack{Ack: &aetherv1.DeliveryAck{Prefetch: &aetherv1.Prefetch{Jobs: 1}, Closing: true}}})
		check(t, p.stream.CloseSend())
	}
	withHandler := func(t *testing.T, w *world.World) { check(t, hire(w, w.Gateways[0], 0).client.Close(t.Context())) }
	for name, visit := range map[string]func(*testing.T, *world.World){"a later prefetch": askLater, "a handler": withHandler} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				visit(t, w)
				time.Sleep(time.Second)
				connect(t, w, w.Gateways[1], agent("first")).store(pool, "before")
				for _, g := range w.Gateways {
					g.Kill()
					g.Start()
					g.AwaitReady(time.Minute)
				}
				time.Sleep(time.Minute) // beyond the grace window
				connect(t, w, w.Gateways[1], agent("second")).store(pool, "after")
				now(t).within(time.Second, "the next worker gets both jobs", hire(w, w.Gateways[0], 0).jobs.has(2))
			})
		})
	}
}

// takingNoJobs is the handshake of an SDK's worker without a message handler.
func takingNoJobs(init *aetherv1.InitConnection) {
	init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:jobs"})
	init.Delivery.Prefetch = &aetherv1.Prefetch{}
}

func TestOnlyAWorkerThatAsksForAJobMakesItsPoolDurable(t *testing.T) {
	for name, options := range map[string][]option{
		"a client without an SDK":    nil,
		"a worker that takes no job": {takingNoJobs},
		"a worker that opts out": {takingNoJobs, func(init *aetherv1.InitConnection) {
			init.Delivery.Prefetch.Jobs, init.Delivery.NotDurable = 1, true
		}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				g := w.Gateways[0]
				check(t, connect(t, w, g, client.Task(world.Workspace, "render"), options...).stream.CloseSend())
				time.Sleep(time.Second)
				receipt := connect(t, w, g, agent("sender")).ask(message(pool, "job")).GetReceipt()
				wantEqual(t, "the receipt's status", receipt.GetStatus(), aetherv1.SendReceipt_STATUS_STORED)
				wantEqual(t, "no consumers", receipt.GetNoConsumers(), true)
			})
		})
	}
}

func TestPoolKeepsJobsForThirtySecondsAfterItsLastWorkerIsLost(t *testing.T) {
	notDurable := map[string]string{"topics": "[{address: '" + pool + "', durable: false}]"}
	inWorldWith(t, world.Options{Gateways: 2, Settings: notDurable}, func(t *testing.T, w *world.World) {
		last, sender := hire(w, w.Gateways[0], 0), connect(t, w, w.Gateways[1], agent("sender"))
		time.Sleep(15 * time.Second)
		last.Crash()
		lost := now(t)
		time.Sleep(29 * time.Second)
		lost.between(30*time.Second-trip, 30*time.Second+tick, "a job has no consumers", func() bool {
			return sender.ask(message(pool, "job")).GetReceipt().GetNoConsumers()
		})
	})
}
