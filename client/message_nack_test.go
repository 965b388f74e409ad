package client

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

func nackOf(id uint64, reason string, ms int64) *aetherv1.DeliveryAck {
	return &aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: id, Reason: reason, Requeue: true, RetryAfterMs: ms, Chosen: new(false)}}}
}

func TestHandlerSeesTheAttemptAndNamesTheDelay(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		for i, test := range []struct {
			delay time.Duration
			ms    int64
		}{{3 * time.Second, 3000}, {time.Microsecond, 1}, {-time.Second, 0}, {1<<63 - 1, 3_600_000}} {
			p.assign(uint64(i+1), "a", uint32(i))
			if m := expect(t, w.started); m.Attempt != i+1 {
				t.Errorf("attempt %d, want %d", m.Attempt, i+1)
			}
			w.results <- fmt.Errorf("model: %w", RetryAfter(errors.New("429"), test.delay))
			p.wantAck(0, nackOf(uint64(i+1), "model: 429", test.ms))
		}
		if err := RetryAfter(nil, time.Second); err != nil {
			t.Errorf("RetryAfter(nil) is %v", err)
		}
		g.close(c, p)
	})
}

func TestFailureDuringABreakIsReportedNotRunAgain(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		w, o := newScriptedWorker(g)
		c, p := g.connect(o, g.welcomePatiently)
		p.assign(1, "a", 0)
		expect(t, w.started)
		g.cut()
		g.accept() // the handshake is pending
		w.results <- RetryAfter(errors.New("down"), time.Minute)
		synctest.Wait()
		failedAt := time.Now()
		// The second reconnect loses the repeated nack.
		for range 2 {
			g.cut()
			p = g.welcomePatiently()
			pass(time.Second - time.Since(failedAt)%time.Millisecond)
			p.assign(1, "a", 0)
			p.wantAck(0, nackOf(1, "down", (time.Minute-time.Since(failedAt)).Milliseconds()))
			noneOf(t, w.started)
		}
		g.cut()
		p = g.welcomePatiently()
		p.assign(1, "a", 1) // the gateway has counted it
		expect(t, w.started)
		w.results <- nil
		g.close(c, p)
	})
}

func TestNackLogIsBounded(t *testing.T) {
	t.Parallel()
	l := nackLog{limit: 3}
	message := func(i int) *Message { return &Message{key: newKey("s", "t", fmt.Sprint(i))} }
	for i := range 10 {
		l.add(message(i), settlement{verdict: requeued}, true)
	}
	for i := range 10 {
		if _, lost := l.lost(message(i)); lost != (i >= 7) {
			t.Errorf("nack %d is remembered: %v", i, lost)
		}
	}
}

func TestLongNackReasonsAreTruncatedAndFitFrames(t *testing.T) {
	t.Parallel()
	var a ackLog
	s := failure(requeued, "\xff"+strings.Repeat("é", 1<<20), 0)
	if len(s.reason) > diagnostic.MaxReason || !strings.HasSuffix(s.reason, diagnostic.Mark) {
		t.Fatalf("the reason has %d bytes", len(s.reason))
	}
	for id := uint64(1); id <= 1000; id++ {
		a.received(id, false)
		a.settle(id, s, ackBatch, time.Time{})
	}
	nacks := 0
	for _, f := range a.flush() {
		if e := checkFrame(f); e != nil {
			t.Errorf("a frame of %d bytes: %v", proto.Size(f), e)
		}
		nacks += len(f.GetNack())
	}
	if nacks != 1000 {
		t.Errorf("%d nacks", nacks)
	}
}

func TestSenderIsNotifiedOfADeadLetter(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		notices := make(chan Notice, 10)
		o.OnNotice = func(n Notice) { notices <- n }
		c, p := g.connect(o, g.welcomePatiently)
		expect(t, notices)
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_DeadLetter{DeadLetter: &aetherv1.DeadLetterNotice{
			MessageId: "m", Topic: "tb::demo::pool", Reason: "rejected", Attempts: 20, Error: "down", FailedBy: "ta::demo::pool::1",
		}}})
		want := DeadLettered{MessageID: "m", Topic: "tb::demo::pool", Reason: "rejected", Attempts: 20, LastError: "down", FailedBy: "ta::demo::pool::1"}
		if n := expect(t, notices); n != want {
			t.Errorf("got %+v", n)
		}
		g.close(c, p)
	})
}

func TestDeadLetterKeepsAMessageAndEndsATask(t *testing.T) {
	cause := errors.New("not JSON")
	for _, err := range []error{DeadLetter(cause), RetryAfter(DeadLetter(cause), time.Hour), errors.Join(Drop(cause), DeadLetter(cause))} {
		if n := messageFailureOf(err).nack(1); !n.GetDeadLetter() || !n.GetRequeue() || n.GetReason() != err.Error() {
			t.Errorf("%T: the nack is %v", err, n)
		}
		if failureOf(err).verdict != dropped || !errors.Is(err, cause) {
			t.Errorf("%T: a task would get a further attempt, or the cause is lost", err)
		}
	}
	if DeadLetter(nil) != nil {
		t.Error("DeadLetter(nil) is an error")
	}
}
