package router

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// These tests run in virtual time with the default retry policy.

const consumerAgent = "ag::w::i::b"

func defaultPolicy(o *Options) { o.Retry = retry.Policy{} }

func inVirtualTime(t *testing.T, test func(t *testing.T, w *world), change ...func(*Options)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(t, withDeadLetters(t, append(change, defaultPolicy)...)) })
}

// onBothKinds runs a test on a pool and on an exclusive address.
func onBothKinds(t *testing.T, test func(t *testing.T, w *world, to string)) {
	t.Helper()
	t.Parallel()
	for _, to := range []string{workersTopic, consumerAgent} {
		t.Run(to[:2], func(t *testing.T) { inVirtualTime(t, func(t *testing.T, w *world) { test(t, w, to) }) })
	}
}

// consumer connects a client that negotiated the jobs extension. An empty instance
// connects one that did not.
func (w *world) consumer(to, instance string, change ...func(*Reads)) *session {
	w.t.Helper()
	name, reads := to, Reads{Instance: instance}
	if to == workersTopic {
		name, reads.Workers = fmt.Sprint("ta::w::i::", w.epoch.Add(1)), to
	}
	reads.Exclusive = []string{name}
	for _, c := range change {
		c(&reads)
	}
	a, err := address.Parse(name)
	if err != nil {
		w.t.Fatal(err)
	}
	return w.join(&acl.Principal{Kind: acl.Agent, Address: a, Workspace: "w"}, name, client(0), reads)
}

func prefetch(p pool.Prefetch) func(*Reads) { return func(r *Reads) { r.Prefetch = &p } }

func durable(r *Reads) { r.Durable = true }

// arrived returns the messages that reach the session within a time.
func (s *session) arrived(within time.Duration) (list []*aetherv1.IncomingMessage) {
	for _, d := range []time.Duration{0, within} {
		time.Sleep(d)
		for synctest.Wait(); s.pump(); synctest.Wait() {
		}
	}
	for _, frame := range s.queue {
		if m := frame.GetMsg(); m != nil {
			list = append(list, m)
		}
	}
	s.queue = nil
	return list
}

func (s *session) gets(within time.Duration, texts ...string) []*aetherv1.IncomingMessage {
	s.w.t.Helper()
	list := s.arrived(within)
	var got []string
	for _, m := range list {
		got = append(got, string(m.GetPayload()))
	}
	if !slices.Equal(got, texts) {
		s.w.t.Fatalf("%s got %q, want %q", s.name, got, texts)
	}
	return list
}

func (s *session) nackWith(m *aetherv1.IncomingMessage, nack retry.Nack) {
	s.w.t.Helper()
	n, err := s.box.Nack(m.GetDeliveryId(), true, "")
	if err != nil {
		s.w.t.Fatal(err)
	}
	nack.Consumer = s.name
	s.w.r.Nacked(n, nack)
}

// kill ends the router without letting its sessions leave, and starts another.
func (w *world) kill(sessions ...*session) {
	for _, s := range sessions {
		s.left = true
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_ = w.r.Close(ctx)
	w.start(defaultPolicy)
}

func (s *session) sendsJob(to, text string) *aetherv1.SendReceipt {
	s.w.t.Helper()
	s.send(to, text, "r")
	return s.answer().GetReceipt()
}

func TestTwentiethNackDeadLettersAndNotifiesTheSender(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a := w.consumer("ag::w::i::a", "a", func(r *Reads) { r.DeadLetters = true })
		c := w.consumer(to, "c")
		id := a.sendsJob(to, "x").GetMessageId()
		for attempt := range uint32(20) {
			m := c.gets(31*time.Second, "x")[0]
			if m.GetFailedAttempts() != attempt {
				t.Fatalf("attempt %d: %v", attempt, m)
			}
			c.nackWith(m, retry.Nack{Error: fmt.Sprint("error ", attempt)})
		}
		c.gets(time.Minute)
		n := a.next(func(m *aetherv1.DownstreamMessage) bool { return m.GetDeadLetter() != nil }).GetDeadLetter()
		if n.GetMessageId() != id || n.GetTopic() != to || n.GetAttempts() != 20 || n.GetError() != "error 19" || n.GetFailedBy() != c.name {
			t.Errorf("notice: %v", n)
		}
		if rows, _ := w.store.Retries(t.Context(), to); len(rows) > 0 || w.r.stats.DeadLetters.Load() != 1 {
			t.Errorf("retries %v, %d dead letters", rows, w.r.stats.DeadLetters.Load())
		}
	})
}

func TestDelayedRetrySurvivesAKilledGatewayAndIsOvertaken(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c")
		a.sendsJob(to, "later")
		c.nackWith(c.gets(time.Second, "later")[0], retry.Nack{After: 10 * time.Minute})
		a.sendsJob(to, "next")
		c.ack(c.gets(time.Second, "next")[0].GetDeliveryId())
		c.gets(2 * time.Second)
		w.kill(a, c)
		c = w.consumer(to, "new")
		c.gets(9 * time.Minute)
		m := c.gets(time.Minute, "later")[0]
		if m.GetFailedAttempts() != 1 || !m.GetRedelivered() {
			t.Errorf("got %v", m)
		}
		c.ack(m.GetDeliveryId())
		c.end(retry.Closed)
		w.consumer(to, "last").gets(time.Hour)
	})
}

func TestOnlyThePoisonMessageIsDeadLettered(t *testing.T) {
	for _, instance := range []string{"negotiated", ""} {
		t.Run("instance="+instance, func(t *testing.T) {
			onBothKinds(t, func(t *testing.T, w *world, to string) {
				losses, done := 0, map[string]bool{}
				connect := func() *session {
					if instance == "" {
						return w.consumer(to, "")
					}
					return w.consumer(to, fmt.Sprint(losses))
				}
				a, c := w.agent("a", client(0)), connect()
				for _, text := range []string{"poison", "1", "2", "3"} {
					a.sendsJob(to, text)
				}
				for range 20 {
					for _, m := range c.arrived(6 * time.Second) {
						if string(m.GetPayload()) == "poison" {
							c.end(retry.Lost)
							losses++
							c = connect()
							break
						}
						done[string(m.GetPayload())] = true
						c.ack(m.GetDeliveryId())
					}
				}
				list, _ := w.deadLetters(0, 10)
				if len(list) != 1 || list[0].Reason != deadletter.Crashed || string(list[0].Message.GetPayload()) != "poison" || len(done) != 3 {
					t.Errorf("dead letters %v, done %v", list, done)
				}
				if want := map[string]int{"negotiated": 4, "": 5}[instance]; losses != want {
					t.Errorf("%d sessions were lost, want %d", losses, want)
				}
			})
		})
	}
}

func TestResumedSessionsCostNothing(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c")
		a.sendsJob(to, "1")
		a.sendsJob(to, "2")
		for range 10 {
			if m := c.gets(time.Second, "1", "2")[0]; m.GetFailedAttempts() != 0 {
				t.Fatalf("got %v", m)
			}
			c.end(retry.Lost)
			c = w.consumer(to, "c")
		}
	})
}

func TestRedeliveriesAreFlaggedAfterARestart(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c")
		a.sendsJob(to, "1")
		a.sendsJob(to, "2")
		c.gets(time.Second, "1", "2")
		c.end(retry.Interrupted)
		a.sendsJob(to, "3")
		w.kill(a)
		for i, m := range w.consumer(to, "c").gets(time.Second, "1", "2", "3") {
			if m.GetRedelivered() != (i < 2) {
				t.Errorf("got %v", m)
			}
		}
	})
}

func TestDeliveryWaitsAtTenThousandRetries(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		var failed int
		for range retry.MaxPending / 250 {
			for range 250 {
				a.send(consumerAgent, "x", "")
			}
			for _, m := range c.arrived(time.Second) {
				c.nackWith(m, retry.Nack{After: time.Hour})
				failed++
			}
		}
		a.sendsJob(consumerAgent, "new")
		if c.gets(time.Minute); failed != retry.MaxPending {
			t.Fatalf("%d failed", failed)
		}
		time.Sleep(time.Hour - time.Minute)
		for seen := false; !seen; {
			for _, m := range c.arrived(time.Second) {
				seen = seen || string(m.GetPayload()) == "new"
				c.ack(m.GetDeliveryId())
			}
		}
	})
}

func TestPoolSurvivesAKilledGateway(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, one := w.agent("a", client(0)), w.consumer(workersTopic, "one", prefetch(pool.Prefetch{Jobs: 1}))
		a.sendsJob(workersTopic, "running")
		a.sendsJob(workersTopic, "queued")
		one.gets(time.Second, "running")
		w.kill(a, one)
		if w.agent("a", client(0)).sendsJob(workersTopic, "during").GetNoConsumers() {
			t.Error("the pool has no consumers right after a restart")
		}
		two := w.consumer(workersTopic, "two")
		two.gets(10*time.Second, "queued", "during")
		w.consumer(workersTopic, "one").gets(time.Second, "running")
	})
}

func TestReleasedJobsGoToAnIdleWorker(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, one := w.agent("a", client(0)), w.consumer(workersTopic, "one")
		for _, text := range []string{"long", "1", "2"} {
			a.sendsJob(workersTopic, text)
		}
		list := one.gets(time.Second, "long", "1", "2")
		two := w.consumer(workersTopic, "two")
		one.sub.SetPrefetch(pool.Prefetch{Jobs: 1})
		one.sub.Release([]uint64{list[1].GetDeliveryId(), list[2].GetDeliveryId()}, func(err error) { t.Error(err) })
		if m := two.gets(0, "1", "2")[0]; m.GetFailedAttempts() != 0 {
			t.Errorf("got %v", m)
		}
		one.gets(time.Minute)
	})
}

func TestPoolKeepsJobsForTheGraceWindowOnly(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		time.Sleep(time.Minute)
		w.consumer(workersTopic, "one").end(retry.Lost)
		for _, step := range []struct {
			after time.Duration
			text  string
		}{{29 * time.Second, "kept"}, {2 * time.Second, "dropped"}, {10 * time.Minute, "dropped"}} {
			time.Sleep(step.after)
			if got := a.sendsJob(workersTopic, step.text).GetNoConsumers(); got != (step.text == "dropped") {
				t.Errorf("after %v: no_consumers is %v", step.after, got)
			}
		}
		if state, _, _ := w.store.Pool(t.Context(), workersTopic); state.GraceUntilMS != 0 {
			t.Errorf("an outage would reopen the grace window: %+v", state)
		}
		if got, err := w.r.inspector.Pools(t.Context(), "", "", 10); len(got) != 1 || got[0].Backlog != 1 || err != nil {
			t.Errorf("the index must list only the kept job: %+v, %v", got, err)
		}
		two := w.consumer(workersTopic, "two")
		a.sendsJob(workersTopic, "new")
		two.gets(time.Second, "kept", "new")
	})
}

func TestJobWithoutConsumersCanBeSentAgainUnderItsID(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		send := func() *aetherv1.SendReceipt {
			if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: workersTopic, Payload: []byte("x"), MessageId: "id", RequestId: "r"}); err != nil {
				t.Fatal(err)
			}
			return a.answer().GetReceipt()
		}
		if first, second := send(), send(); !first.GetNoConsumers() || !second.GetNoConsumers() {
			t.Fatalf("receipts: %v, %v", first, second)
		}
		c := w.consumer(workersTopic, "c")
		if r := send(); r.GetNoConsumers() || r.GetDuplicate() {
			t.Errorf("receipt: %v", r)
		}
		c.gets(time.Second, "x")
	})
}

func TestDurablePoolKeepsJobsUntilItIsDeleted(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		w.consumer(workersTopic, "one", durable).end(retry.Closed)
		needsWorker := func() bool {
			unread, _, err := w.r.NeedConsumers(t.Context(), []string{workersTopic})
			return err == nil && unread[workersTopic]
		}
		if time.Sleep(time.Minute); needsWorker() || a.sendsJob(workersTopic, "1").GetNoConsumers() || !needsWorker() {
			t.Fatal("only the job must make the pool need a worker")
		}
		two := w.consumer(workersTopic, "two")
		two.ack(two.gets(time.Second, "1")[0].GetDeliveryId())
		two.end(retry.Closed)
		a.sendsJob(workersTopic, "2")
		list, err := w.r.inspector.Pools(t.Context(), "", "", 10)
		if want := []inspect.PoolInfo{{Address: workersTopic, Durable: true, Backlog: 1, Exact: true}}; err != nil || !slices.Equal(list, want) {
			t.Errorf("pools: %+v, %v", list, err)
		}
		if _, err := w.r.inspector.DeletePool(t.Context(), workersTopic); err != nil || !a.sendsJob(workersTopic, "3").GetNoConsumers() {
			t.Errorf("after the deletion: %v", err)
		}
		w.consumer(workersTopic, "three").gets(time.Minute)
	})
}

// The window and the ledger are full of live deliveries before the tail reads any of them.
func TestNackOfALiveDeliveryFreesAFullLedger(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.agent("a", client(0)), w.agent("b", client(1))
		w.warm(a, b)
		b.ack(1)
		const n = 21
		for i := range n {
			a.send(b.name, fmt.Sprint(i), "")
		}
		b.nackWith(b.message(), retry.Nack{After: time.Hour})
		for i := 1; i < n; i++ {
			b.ack(b.id(fmt.Sprint(i)))
		}
	})
}

func TestRetryLaunchesItsConsumerOnlyWhenItIsNearlyDue(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c", durable)
		a.sendsJob(to, "x")
		c.nackWith(c.gets(time.Second, "x")[0], retry.Nack{After: 5 * time.Second})
		c.end(retry.Closed)
		var reports launchReports
		w.r.SetLauncher(&reports)
		for _, want := range []bool{false, true} {
			if unread, _, err := w.r.NeedConsumers(t.Context(), []string{to}); err != nil || unread[to] != want {
				t.Errorf("unread is %v, want %v: %v", unread[to], want, err)
			}
			time.Sleep(6 * time.Second)
		}
		if reports.Load() == 0 {
			t.Error("the launcher received no report")
		}
	})
}

type launchReports struct{ atomic.Int32 }

func (*launchReports) Enabled() bool         { return true }
func (l *launchReports) Trigger(_, _ string) { l.Add(1) }
