package client

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// assign delivers a pool job with a number of failed attempts.
func (p *peer) assign(id uint64, messageID string, failed uint32) {
	p.t.Helper()
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: &aetherv1.IncomingMessage{
		SourceTopic: "ag::demo::boss::1", Topic: "tb::demo::pool", MessageId: messageID, DeliveryId: id, FailedAttempts: failed,
	}}})
}

// wantAck checks the next frame and the time until it on the bubble's clock.
func (p *peer) wantAck(after time.Duration, want *aetherv1.DeliveryAck) {
	p.t.Helper()
	began := time.Now()
	if got := p.nextAck(); !proto.Equal(got, want) || time.Since(began) != after {
		p.t.Errorf("got {%v} after %s, want {%v} after %s", got, time.Since(began), want, after)
	}
}

func (p *peer) wantFirstPrefetch(want *aetherv1.Prefetch) {
	p.t.Helper()
	if got := p.init.GetDelivery().GetPrefetch(); !proto.Equal(got, want) {
		p.t.Errorf("the first prefetch is {%v}, want {%v}", got, want)
	}
}

func jobs(n uint32) *aetherv1.Prefetch { return &aetherv1.Prefetch{Jobs: n} }

// scriptedWorker is a pool worker whose handlers end when the test says so.
// Jobs with a numeric id end at once.
type scriptedWorker struct {
	started chan *Message
	results chan error
}

func newScriptedWorker(g *gateway) (*scriptedWorker, Options) {
	w := &scriptedWorker{started: make(chan *Message, 16), results: make(chan error, 16)}
	o := g.options()
	o.Identity = Task("demo", "pool")
	o.Handler = func(ctx context.Context, m *Message) error {
		if m.ID != "" && m.ID[0] >= '0' && m.ID[0] <= '9' {
			return nil
		}
		w.started <- m
		select {
		case err := <-w.results:
			return err
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return w, o
}

// warmUp delivers n instant jobs, one at a time, and returns the last prefetch.
func (p *peer) warmUp(n uint64) (last *aetherv1.Prefetch) {
	p.t.Helper()
	for id := uint64(1); id <= n; id++ {
		p.assign(id, fmt.Sprint(id), 0)
		for acked := false; !acked; {
			a := p.nextAck()
			if acked = a.GetUpTo() == id; a.GetPrefetch() != nil {
				last = a.GetPrefetch()
			}
		}
	}
	return last
}

func TestFirstPrefetchIsWhatCanStart(t *testing.T) {
	for name, test := range map[string]struct {
		set  func(*Options)
		want *aetherv1.Prefetch
	}{
		"one handler": {func(*Options) {}, jobs(1)},
		"ordered":     {func(o *Options) { o.Concurrency = 4 }, &aetherv1.Prefetch{Jobs: 4, OnePerSender: true}},
		"unordered":   {func(o *Options) { o.Concurrency, o.Unordered = 4, true }, jobs(4)},
		"MaxUnacked":  {func(o *Options) { o.Concurrency, o.Unordered, o.MaxUnacked = 4, true, 2 }, jobs(2)},
		"Receive":     {func(o *Options) { o.Handler = nil }, jobs(0)},
		"an agent":    {func(o *Options) { o.Identity = Agent("demo", "echo", "1") }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				_, o := newScriptedWorker(g)
				test.set(&o)
				c, p := g.connect(o, g.welcomePatiently)
				p.wantFirstPrefetch(test.want)
				p.quiet()
				g.close(c, p)
			})
		})
	}
}

func TestSlowHandlersKeepThePrefetchAndAckAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		o.Concurrency, o.Unordered, o.Durable = 2, true, true
		c, p := g.connect(o, g.welcomePatiently)
		if !p.init.GetDelivery().GetDurable() {
			t.Error("the handshake does not ask for a durable pool")
		}
		p.assign(1, "a", 0)
		expect(t, w.started)
		pass(time.Second)
		p.assign(2, "b", 0)
		expect(t, w.started) // of the same sender, in parallel
		p.quiet()
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 1})
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 2})
		g.close(c, p)
	})
}

func TestFastHandlersGrowThePrefetchUpToMaxUnacked(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		_, o := newScriptedWorker(g)
		o.Concurrency, o.MaxUnacked = 4, 32
		c, p := g.connect(o, g.welcomePatiently)
		if got := p.warmUp(50); !proto.Equal(got, jobs(32)) {
			t.Errorf("the prefetch is {%v}", got)
		}
		g.close(c, p)
	})
}

func TestPipelineHoldsATenthOfASecondOfWork(t *testing.T) {
	t.Parallel()
	var p prefetcher
	for _, step := range []struct {
		took     time.Duration
		parallel int
		failed   bool
		want     int
	}{
		{time.Millisecond, 1, true, 0},
		{0, 1, false, 256},
		{10 * time.Millisecond, 1, false, 11},
		{10 * time.Millisecond, 4, false, 44},
		{time.Second, 64, false, 0},
	} {
		for range 300 {
			p.measure(step.took, step.parallel, 256, step.failed)
		}
		if p.depth != step.want {
			t.Errorf("%+v: the depth is %d", step, p.depth)
		}
	}
}

func TestUnstartedJobsAreReleasedAfterThePrefetchShrank(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.warmUp(10)
		p.assign(11, "long", 0)
		expect(t, w.started)
		p.assign(12, "b", 0)
		p.deliver(13, "direct", "") // not a job: it stays
		p.wantAck(shrinkAfter, &aetherv1.DeliveryAck{Prefetch: jobs(1)})
		p.assign(14, "c", 0) // it was in flight
		p.wantAck(releaseAfter, &aetherv1.DeliveryAck{Released: []uint64{12, 14}})
		p.quiet()

		w.results <- nil
		if m := expect(t, w.started); m.ID != "direct" {
			t.Errorf("the handler got %q", m.ID)
		}
		pass(time.Second)
		w.results <- nil
		p.assign(15, "b", 0)
		if m := expect(t, w.started); m.ID != "b" {
			t.Errorf("the handler got %q, want the released job", m.ID)
		}
		w.results <- nil
		g.close(c, p)
	})
}

func TestHandlerBusyWithADirectMessageTakesNoJob(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.deliver(1, "direct", "")
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(0)})
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 1, Prefetch: jobs(1)})
		g.close(c, p)
	})
}

func TestReceivePrefetchesOneJobPerCall(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		_, o := newScriptedWorker(g)
		o.Handler, o.Concurrency = nil, 2
		c, p := g.connect(o, g.welcomePatiently)
		var held []*Message
		for id := uint64(1); id <= 2; id++ {
			got := make(chan *Message)
			go func() { m, _ := c.Receive(t.Context()); got <- m }()
			p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(uint32(id))})
			p.assign(id, fmt.Sprint(id), 0)
			held = append(held, expect(t, got))
		}
		p.quiet()
		held[0].Ack()
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 1, Prefetch: jobs(1)})
		g.close(c, p)
	})
}

func TestReceiveThatTimedOutKeepsItsSlotForAWhile(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		_, o := newScriptedWorker(g)
		o.Handler = nil
		c, p := g.connect(o, g.welcomePatiently)
		poll := func() *Message {
			ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
			defer cancel()
			m, _ := c.Receive(ctx)
			return m
		}
		poll()
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(1)})
		p.quiet()
		p.assign(1, "a", 0)
		poll().Ack()
		p.nextAck()

		poll()
		pass(pollMemory)
		p.assign(2, "b", 0)
		p.wantAck(shrinkAfter, &aetherv1.DeliveryAck{Prefetch: jobs(0)})
		p.wantAck(releaseAfter, &aetherv1.DeliveryAck{Released: []uint64{2}})
		g.close(c, p)
	})
}

func TestExplicitAcksCanCollectJobsOfOneSender(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		_, o := newScriptedWorker(g)
		o.ExplicitAcks, o.Concurrency = true, 2
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(1, "1", 0)
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(3)})
		g.close(c, p)
	})
}

func TestCloseReleasesUnstartedJobsAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(1, "long", 0)
		p.assign(2, "b", 0)
		synctest.Wait()
		closed := make(chan error)
		go func() { closed <- c.Close(t.Context()) }()
		p.wantAck(0, &aetherv1.DeliveryAck{Released: []uint64{2}, Prefetch: jobs(0)})
		p.assign(3, "late", 0)
		p.wantAck(0, &aetherv1.DeliveryAck{Released: []uint64{3}})
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 3})
		<-p.eof
		p.finish(nil)
		if err := expect(t, closed); err != nil {
			t.Error(err)
		}
	})
}

func TestHandlerCutOffByCloseIsReleasedNotNacked(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(1, "long", 0)
		expect(t, w.started)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		closed := make(chan error)
		go func() { closed <- c.Close(ctx) }()
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(0)})
		p.wantAck(time.Second, &aetherv1.DeliveryAck{Released: []uint64{1}})
		p.wantAck(0, &aetherv1.DeliveryAck{Closing: true})
		if f := p.next(); f.GetHeartbeat() == nil {
			t.Fatalf("got %v, want a heartbeat", f)
		}
		noneOf(t, closed)
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}})
		if err := expect(t, closed); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Close: %v", err)
		}
		p.quiet()
		noneOf(t, p.eof) // a half-close would complete a launched worker's task
	})
}

func TestAgentCutOffByCloseAnnouncesItAndGivesUpOnASilentGateway(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		o.Identity = Agent("demo", "echo", "1")
		c, p := g.connect(o, g.welcomePatiently)
		p.deliver(1, "long", "")
		expect(t, w.started)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		began := time.Now()
		if err := c.Close(ctx); !errors.Is(err, context.Canceled) || time.Since(began) != handOverTimeout {
			t.Errorf("Close: %v after %s", err, time.Since(began))
		}
		p.wantAck(0, &aetherv1.DeliveryAck{Closing: true})
		p.next() // the heartbeat
		p.quiet()
	})
}

func TestRunningJobIsAdoptedAfterAReconnect(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(7, "long", 0)
		expect(t, w.started)
		p.quiet()
		g.cut()
		p = g.welcomePatiently()
		p.wantFirstPrefetch(jobs(0))
		p.assign(1, "long", 0)
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(1)})
		noneOf(t, w.started)
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 1})
		g.close(c, p)
	})
}

func TestJobThatIsNotAdoptedFreesItsSlotWhenItEnds(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(1, "long", 0)
		expect(t, w.started)
		g.cut()
		p = g.welcomePatiently()
		p.quiet()
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{Prefetch: jobs(1)})
		g.close(c, p)
	})
}

// It may be a suspect, behind which the gateway delivers nothing.
func TestOnlyOpenRedeliveryIsAcknowledgedAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		o.Identity = Agent("demo", "echo", "1")
		c, p := g.connect(o, g.welcomePatiently)
		p.deliver(1, "a", "")
		p.deliver(2, "b", "")
		synctest.Wait()
		w.results <- nil
		p.wantAck(ackDelay, &aetherv1.DeliveryAck{UpTo: 1})
		w.results <- nil
		p.wantAck(ackDelay, &aetherv1.DeliveryAck{UpTo: 2})
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: &aetherv1.IncomingMessage{
			SourceTopic: "ag::demo::other::1", Topic: "ag::demo::echo::1", MessageId: "c", DeliveryId: 3, Redelivered: true,
		}}})
		w.results <- nil
		p.wantAck(0, &aetherv1.DeliveryAck{UpTo: 3})
		g.close(c, p)
	})
}
