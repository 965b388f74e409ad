package delivery_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func TestMessageExpiresInTheQueue(t *testing.T) {
	t.Parallel()
	b := setup(t, delivery.Options{Mode: delivery.Auto})
	b.stored("first", 0)
	for position := range uint64(2) {
		v, _ := message("late", position+1)
		v.ExpiresAtMS, v.ByRetention = 10, true
		b.in.Stored(v, position+1, false)
	}
	b.stored("last", 3)
	b.now = 11
	b.box.Take(&b.batch)
	if len(b.batch.Frames) != 2 || read(t, b.batch.Frames[1]) != "last" || len(b.batch.Gaps) != 1 || b.batch.Gaps[0].Reason != store.GapRetention {
		t.Fatalf("took %q and %v", b.batch.Frames, b.batch.Gaps)
	}
	b.box.Written(&b.batch, 1)
	b.box.Settle(0, math.MaxInt64, false)
	b.watermark(3, 3)
}

// Despite expiry in the queue and interleaved broadcasts, wire ids stay consecutive, each ack
// finishes the right message, and no expired message is sent.
func TestExpiryKeepsIDsInStep(t *testing.T) {
	t.Parallel()
	for seed := range uint64(50) {
		s := &expiring{voting: newVoting(t, delivery.Options{Mode: delivery.Client, MaxUnacked: 4}), ends: map[uint64]int64{}}
		s.in.Now = func() int64 { return s.now }
		random := rand.New(rand.NewPCG(seed, 0))
		for range 500 {
			switch step := random.IntN(8); {
			case step < 3:
				s.queue(random.Int64N(4))
			case step == 3:
				s.broadcast()
			case step == 4:
				s.now++
			case len(s.open) > 0:
				s.acknowledge(random.IntN(len(s.open)), step == 5)
			}
			s.receive()
		}
		for len(s.open) > 0 {
			s.acknowledge(0, false)
			s.receive()
		}
		if at := int64(s.next); len(s.ends) != 0 || s.dropped == 0 || s.in.Watermark(at) != at {
			t.Fatalf("seed %d: %d are left, %d expired, done up to %d of %d", seed, len(s.ends), s.dropped, s.in.Watermark(at), at)
		}
	}
}

// expiring is a client that checks what it receives.
type expiring struct {
	*voting
	now     int64
	ends    map[uint64]int64 // the expiry of each queued message, by seq
	open    [][2]uint64      // the wire id and seq of each unacknowledged delivery
	lastID  uint64
	dropped int
}

func (s *expiring) queue(ttl int64) {
	if len(s.ends)+len(s.open) > 10 {
		return
	}
	v, end := s.view("ag::w::i::s", true), int64(math.MaxInt64)
	if ttl < 3 {
		end = max(1, s.now+ttl)
		v.ExpiresAtMS = end
	}
	if s.in.Stored(v, v.Seq, false) {
		s.ends[v.Seq] = end
	} else {
		s.in.Feed(delivery.FedByTail)
	}
}

func (s *expiring) broadcast() {
	v := s.view("ga::w", true)
	s.ends[v.Seq] = math.MaxInt64
	s.ring.Publish(ring.Message[delivery.Shared]{Size: 1, Item: delivery.Shared{
		Frame: v.AppendFrame(nil, envelope.Delivery{}), Ballots: map[*delivery.Cursor]delivery.Ballot{s.topic: {Box: &s.voteLog, ID: v.Seq}},
	}})
}

func (s *expiring) receive() {
	for s.box.Take(&s.batch) {
		for _, frame := range s.batch.Frames {
			var m aetherv1.DownstreamMessage
			if err := proto.Unmarshal(frame, &m); err != nil {
				s.t.Fatal(err)
			}
			n, _ := strconv.ParseUint(string(m.GetMsg().GetPayload()), 10, 64)
			s.lastID++
			if m.GetMsg().GetDeliveryId() != s.lastID || s.now > s.ends[n] {
				s.t.Fatalf("at %d got %v, which expires at %d; want id %d", s.now, &m, s.ends[n], s.lastID)
			}
			delete(s.ends, n)
			s.open = append(s.open, [2]uint64{s.lastID, n})
		}
	}
	for _, vote := range s.voteLog.votes {
		var n uint64
		if _, err := fmt.Sscanf(vote, "%d nack expired", &n); err != nil || s.now <= s.ends[n] {
			s.t.Fatalf("at %d: %s", s.now, vote)
		}
		delete(s.ends, n)
		s.dropped++
	}
	s.voteLog.votes = nil
}

func (s *expiring) acknowledge(i int, cumulative bool) {
	from, ack, id := i, s.box.AckOne, s.open[i][0]
	if cumulative {
		from, ack = 0, s.box.Ack
	}
	if err := ack(id); err != nil {
		s.t.Fatal(err)
	}
	var want []string
	for _, o := range s.open[from : i+1] {
		want = append(want, fmt.Sprint(o[1], " ack "))
	}
	s.open = slices.Delete(s.open, from, i+1)
	if s.box.AckOne(id) == nil || s.box.AckOne(s.lastID+1) == nil {
		s.t.Fatalf("%d was acked twice, or %d before it was sent", id, s.lastID+1)
	}
	slices.Sort(want)
	slices.Sort(s.voteLog.votes)
	s.voteLog.has(s.t, want...)
}
