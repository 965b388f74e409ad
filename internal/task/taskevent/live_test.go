package taskevent

import (
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// liveSink also keeps the position after its last event.
type liveSink struct {
	sink
	position atomic.Pointer[aetherv1.LivePosition]
}

func (k *liveSink) Send(b *aetherv1.TaskEventBatch) {
	for _, e := range b.GetEvents() {
		k.position.Store(e.GetPosition())
	}
	k.sink.Send(b)
}

// readLive replaces the live subscription to "a" on both gateways with one at s.
func (c *cluster) readLive(s *Service, r *request) *liveSink {
	c.t.Helper()
	c.here.Forget("live")
	c.there.Forget("live")
	k := &liveSink{}
	last, err := s.Last(c.t.Context(), "a")
	wantCode(c.t, err, "")
	r.TaskId, r.SubscriptionId, r.Live = "a", "1", true
	wantCode(c.t, s.Subscribe("live", "", r, last, k, k.allowed), "")
	s.Join("a", "here")
	synctest.Wait()
	return k
}

// show sends a piece of the first turn of "a".
func (c *cluster) show(event, offset, previous uint64, text string) {
	c.here.Show("worker", []*aetherv1.LivePiece{{TaskId: "a", Turn: 1, Event: event, Offset: offset, PreviousBytes: previous, Text: []byte(text)}}, 1<<20)
	synctest.Wait()
}

// runAhead runs a test with a reader on each gateway, which has the stored "one" and the unstored "tw".
func runAhead(t *testing.T, test func(t *testing.T, c *cluster, k *liveSink)) {
	t.Parallel()
	for _, where := range []string{"here", "there"} {
		t.Run(where, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.write(0, "one")
				k := c.readLive(map[string]*Service{"here": c.here, "there": c.there}[where], &request{})
				c.show(2, 0, 3, "tw")
				k.want(t, "QUEUED", "RUNNING", "one", "tw")
				test(t, c, k)
			})
		})
	}
}

func TestLiveReaderGetsEachByteOnceWithoutARead(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		stored := c.subscribe(c.there, &request{AfterSeq: 3})
		stored.want(t)
		reads := c.db.reads.Load()
		c.show(2, 2, 0, "o")
		c.show(3, 0, 3, "thr")
		k.want(t, "o", "thr")
		stored.want(t)
		c.write(1, "two", "three")
		c.show(3, 3, 0, "ee") // its append has overtaken it
		c.move("a", store.TaskCompleted, "")
		k.want(t, "ee", "COMPLETED", "END_TERMINAL")
		stored.want(t, "two", "three", "COMPLETED", "END_TERMINAL")
		if n := c.db.reads.Load() - reads; n != 0 {
			t.Errorf("%d reads", n)
		}
	})
}

func TestStoredEventReplacesALostPiece(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		c.show(3, 0, 3, "three")
		c.input("hurry")
		k.want(t, "hurry")
		c.write(1, "two")
		k.want(t, "o", "three")
	})
}

func TestReaderAheadOfACancelledCallGetsAReset(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		c.move("a", store.TaskCancelled, "")
		c.show(2, 2, 0, "o")
		k.want(t, "RESET", "one", "CANCELLED", "END_TERMINAL")
	})
}

func TestReaderAheadOfOtherStoredTextGetsAReset(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		c.write(1, "ten")
		k.want(t, "RESET", "one", "ten")
	})
}

func TestReaderAheadContinuesWhenItsGatewayDies(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		k = c.readLive(c.there, &request{Position: k.position.Load()})
		c.show(2, 2, 0, "o")
		c.write(1, "two!")
		k.want(t, "o", "!")
	})
}

func TestReaderAheadGetsOneResetWhenTheWorkerDies(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		before := c.task("a")
		next := before
		next.State, next.Attempt = store.TaskQueued, before.Attempt+1
		c.save(&before, next)
		c.move("a", store.TaskRunning, "")
		c.write(0, "again")
		k.want(t, "RESET", "QUEUED", "RUNNING", "again")
	})
}

// The reader changes its gateway after every event, also between the reset and the repeated output.
func TestReaderAheadGetsOneResetWhenWorkerAndGatewayDie(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		position := k.position.Load()
		c.move("a", store.TaskQueued, "")
		c.move("a", store.TaskRunning, "")
		c.write(0, "two")
		for i, want := range []string{"QUEUED", "RUNNING", "RESET", "one", "two"} {
			k = c.readLive([]*Service{c.here, c.there}[i%2], &request{Position: position, MaxBytes: 1})
			k.want(t, want, "END_LIMIT")
			position = k.position.Load()
		}
	})
}

func TestPiecesAreCheckedBeforeDelivery(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		next := []*aetherv1.LivePiece{{TaskId: "a", Turn: 1, Event: 2, Offset: 2, Text: []byte("x")}}
		c.here.Show("stranger", next, 1<<20)
		c.here.Show("worker", next, 2)
		c.show(2, 2, 0, "\xff")
		c.show(2, 2, 0, strings.Repeat("x", maxPiece+1))
		c.quota.Store(1)
		c.show(2, 2, 0, "x")
		c.quota.Store(0)
		c.show(2, 2, 0, "o")
		k.want(t, "o")
	})
}

func TestLiveReaderThatStopsHoldsBoundedMemory(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, k *liveSink) {
		k.full.Store(true)
		c.write(1, "tw")
		text, want := strings.Repeat("x", maxPiece), []string{}
		for i := range uint64(20) {
			c.show(3+i, 0, maxPiece, text)
			c.write(2+i, text)
			time.Sleep(sinkBackoff)
			want = append(want, "16384 bytes")
		}
		synctest.Wait()
		for _, s := range []*Service{c.here, c.there} {
			for _, x := range s.hub.subscribers()["a"] {
				s.hub.mu.Lock()
				held := x.pieces.bytes + x.live.pending.bytes + int(Size(x.fresh))
				s.hub.mu.Unlock()
				if held > 2*maxQueuedBytes {
					t.Errorf("the subscription holds %d bytes", held)
				}
			}
		}
		k.full.Store(false)
		time.Sleep(sinkBackoff)
		k.want(t, want...)
	})
}

func TestAudienceFollowsTheReadersOfBothGateways(t *testing.T) {
	runAhead(t, func(t *testing.T, c *cluster, _ *liveSink) {
		want := func(audience aetherv1.Audience) {
			t.Helper()
			if got := c.here.Audience("a"); got != audience {
				t.Errorf("got %v, want %v", got, audience)
			}
		}
		want(aetherv1.Audience_AUDIENCE_UNSPECIFIED) // a new gateway may lack some watches
		time.Sleep(time.Minute + time.Second)
		want(aetherv1.Audience_AUDIENCE_LIVE)
		c.subscribe(c.there, &request{})
		c.there.Join("a", "here")
		want(aetherv1.Audience_AUDIENCE_UNSPECIFIED)
		c.here.Forget("live")
		c.there.Forget("live")
		c.write(1, "two")
		want(aetherv1.Audience_AUDIENCE_STORED)
	})
}
