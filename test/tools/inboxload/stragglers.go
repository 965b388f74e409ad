package inboxload

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// batch is the number of messages that a consumer gets at a time.
const batch = 10

// Stragglers are the unfinished messages of the workspace [Quiet], and their consumers.
type Stragglers struct {
	*Site
	all []*queue

	offline, slow, replayed, retries *queue // for agents
	jobs, running, jobRetries        *queue // for pools
	ownEvents, farEvents             *queue // for the two kinds of engine
	route, trigger                   *queue

	// permits has a value for each message that the slow reader may finish.
	permits chan struct{}
	// runner holds the running job.
	runner                     *client.Client
	resumeRoute, resumeTrigger func()
}

// LeaveStragglers leaves unfinished messages of every kind.
func (s *Site) LeaveStragglers() *Stragglers {
	x := &Stragglers{Site: s, permits: make(chan struct{}, 1000)}
	sender := s.connect(agent(Quiet, "sender"), client.Options{})
	add := func(name, to string, consumer role) *queue {
		q := &queue{site: s, name: name, to: to, sender: sender, consumer: consumer, nacks: map[int]int{}}
		x.all = append(x.all, q)
		return q
	}
	forAgent := func(name string) *queue { return add(name, agent(Quiet, name).Address(), agent(Quiet, name)) }
	forPool := func(name string) *queue { return add(name, "tb::quiet::"+name, worker(name)) }
	x.offline, x.slow, x.replayed, x.retries = forAgent("offline"), forAgent("slow"), forAgent("replayed"), forAgent("retries")
	x.jobs, x.running, x.jobRetries = forPool("jobs"), forPool("running"), forPool("failing")
	x.ownEvents, x.farEvents = add("own", "event::quiet", engine("own", Quiet)), add("far", "event::far", engine("all", "*"))
	x.farEvents.sender = s.connect(agent(far, "sender"), client.Options{})
	x.route, x.trigger = add("route", agent(Quiet, "route").Address(), agent(full, "route")), add("trigger", "event::quiet", worker("trigger"))

	x.blockTrigger()
	x.blockRoute()
	for _, q := range []*queue{x.farEvents, x.ownEvents, x.jobs} {
		q.visit(1) // an engine now has a position, and the pool is durable
	}
	x.retries.fail(batch)
	x.jobRetries.fail(batch)
	x.replay()
	x.startSlowReader()
	x.startJob()
	x.Add()
	return x
}

// blockTrigger denies the trigger its calls, which makes it wait.
func (x *Stragglers) blockTrigger() {
	c := x.connect(x.trigger.consumer, client.Options{})
	go func() {
		_ = c.Serve(x.t.Context(), func(_ context.Context, call *client.Call) error { // it ends with the test
			x.trigger.record(call.Text, 1)
			return nil
		})
	}()
	x.trigger.send(1)
	x.trigger.await()
	rule := &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "sv::trigger::clerk", Action: "send", Address: "tb::quiet::trigger"}
	added, err := x.admins[0].AddRule(x.bounded(), &adminv1.AddRuleRequest{Rule: rule})
	must(x.t, err)
	x.resumeTrigger = func() {
		_, err := x.admins[0].RemoveRule(x.bounded(), &adminv1.RemoveRuleRequest{Id: added.GetRule().GetId()})
		must(x.t, err)
	}
}

// blockRoute fills the quota of the route's target with keys. The agent at its source acknowledges everything, so
// only the route waits for those messages.
func (x *Stragglers) blockRoute() {
	const largestKey = 512_000
	x.connect(agent(Quiet, "route"), client.Options{Handler: func(context.Context, *client.Message) error { return nil }})
	keys := x.route.connect().Keys(client.KeySpace{})
	for n, size := 0, largestKey; size >= payloadBytes/8; n++ {
		err := keys.Put(x.bounded(), fmt.Sprint(n), make([]byte, size), 0)
		if client.CodeOf(err) == client.CodeQuotaExceeded {
			size /= 2
			continue
		}
		must(x.t, err)
	}
	for i := range x.gateways {
		probe := x.connect(agent(full, fmt.Sprint("probe", i)), client.Options{})
		// A gateway reads the usage before it rejects a key. For a message it relies on its periodic read, which can be
		// a minute old on a slow machine.
		for n := 0; ; n++ {
			err := probe.Keys(client.KeySpace{}).Put(x.bounded(), fmt.Sprint(n), make([]byte, largestKey), 0)
			if client.CodeOf(err) == client.CodeQuotaExceeded {
				break
			}
			must(x.t, err)
		}
		testwait.Eventually(x.t, "each gateway knows that the workspace is full", func() bool {
			_, err := probe.Send(x.bounded(), agent(full, "absent").Address(), make([]byte, payloadBytes), client.WithTTL(time.Millisecond))
			return client.CodeOf(err) == client.CodeQuotaExceeded
		})
		must(x.t, probe.Close(x.bounded()))
	}
	x.resumeRoute = func() {
		for n := range 8 {
			must(x.t, keys.Delete(x.bounded(), fmt.Sprint(n)))
		}
	}
}

func (x *Stragglers) replay() {
	x.replayed.visit(batch)
	x.replayed.arrived = nil
	testwait.Succeeds(x.t, func() error { // it fails until the session has released the address
		_, err := x.admins[0].ReplayMail(x.bounded(), &adminv1.ReplayMailRequest{Address: x.replayed.to, Start: &adminv1.ReplayMailRequest_FromPosition{}})
		return err
	})
}

func (x *Stragglers) startSlowReader() {
	x.connect(x.slow.consumer, client.Options{MaxUnacked: 2, Handler: func(ctx context.Context, m *client.Message) error {
		select {
		case <-x.permits:
			return x.slow.handle(ctx, m)
		case <-ctx.Done():
			return ctx.Err()
		}
	}})
}

func (x *Stragglers) startJob() {
	var started atomic.Bool
	x.runner = x.connect(x.running.consumer, client.Options{Handler: func(context.Context, *client.Message) error {
		started.Store(true)
		<-x.t.Context().Done()
		return nil
	}})
	x.running.send(1)
	testwait.Eventually(x.t, "the job runs", started.Load)
}

// Add lengthens the backlogs.
func (x *Stragglers) Add() {
	for _, q := range []*queue{x.offline, x.slow, x.replayed, x.jobs, x.ownEvents, x.farEvents, x.route, x.trigger} {
		q.send(batch)
	}
}

// ReadOne lets the slow reader finish one message.
func (x *Stragglers) ReadOne() { x.permits <- struct{}{} }

// ReadJobs lets a worker finish the jobs that are queued so far.
func (x *Stragglers) ReadJobs() { x.jobs.visit(0) }

// CheckWaiting checks that each consumer still waits, and that the quota counts each of their messages once.
func (x *Stragglers) CheckWaiting() {
	x.t.Helper()
	const envelopeBytes = 200 // at most
	testwait.Eventually(x.t, "the slow reader has used its permits", func() bool { return len(x.permits) == 0 })
	var waiting int64
	for _, q := range x.all {
		count := q.sent - len(q.arrivals())
		if count <= 0 {
			x.t.Errorf("%s: no message waits", q.name)
		}
		if q != x.farEvents {
			waiting += int64(count)
		}
	}
	bytes := x.AwaitUsage(waiting*payloadBytes, waiting*(payloadBytes+envelopeBytes), Quiet)
	x.t.Logf("%d messages wait in the quiet workspace, and count as %d bytes", waiting, bytes)
}

// Drain lets every consumer continue, and checks what it gets.
func (x *Stragglers) Drain() {
	x.t.Helper()
	close(x.permits)
	x.resumeRoute()
	x.resumeTrigger()
	abort(x.runner)
	x.connect(x.running.consumer, client.Options{Handler: func(_ context.Context, m *client.Message) error {
		x.running.record(string(m.Payload), 1) // the loss of its worker may have cost an attempt
		return nil
	}})
	for _, q := range []*queue{x.offline, x.replayed, x.retries, x.jobs, x.jobRetries} {
		q.connect()
	}
	x.ownEvents.visit(1) // the two engines cannot be connected at once
	x.farEvents.connect()
	for _, q := range x.all {
		q.await()
	}
}
