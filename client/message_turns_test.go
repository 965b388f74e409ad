package client

import (
	"math"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestSendersTakeTurnsAtTheHandler(t *testing.T) {
	t.Parallel()
	// A word is a message, its letter the sender; + and - switch Fair on and off.
	for name, c := range map[string]struct{ topic, come, want string }{
		"not asked for":          {"ga::w", "a1 a2 a3 b1", "a1 a2 a3 b1"},
		"asked for":              {"ga::w", "+ a1 a2 a3 b1 b2 c1", "a1 b1 c1 a2 b2 a3"},
		"of another kind":        {"gu::w", "+ a1 a2 b1", "a1 a2 b1"},
		"metrics always":         {"metric::receiver0", "a1 a2 b1", "a1 b1 a2"},
		"a flood loses its own":  {"ga::w", "+ b1 b2 a1 a2 a3 a4 a5 a6 a7", "b1 a1 b2 a5 a6 a7"},
		"many senders":           {"ga::w", "+ a1 a2 b1 c1 d1 e1 f1", "b1 c1 d1 e1 a2 f1"},
		"order through a change": {"ga::w", "a1 + a2 a3 - a4", "a1 a2 a3 a4"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cl, err := newClient(Options{Addr: "x:1", Identity: Agent("w", "i", "s"), SharedBuffer: 6})
			if err != nil {
				t.Fatal(err)
			}
			defer cl.cancel()
			r, l := cl.recv, &link{}
			r.attach(l)
			sent := 0
			for word := range strings.FieldsSeq(c.come) {
				if len(word) == 1 {
					cl.filters.set([]Filter{{Kind: "ga", Fair: word == "+"}})
					continue
				}
				sent++
				if err := r.put(l, &aetherv1.IncomingMessage{SourceTopic: word[:1], Topic: c.topic, MessageId: word}); err != nil {
					t.Fatal(err)
				}
			}
			lost := int(r.lost)
			var got []string
			for r.queue.head != nil {
				m, err := r.take(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, m.ID)
			}
			if strings.Join(got, " ") != c.want || len(got)+lost != sent {
				t.Errorf("got %v and lost %d of %d, want %s", got, lost, sent, c.want)
			}
			if r.shared != 0 || r.turns.held != 0 || len(r.turns.lines) != 0 {
				t.Errorf("left behind: %d, %+v", r.shared, r.turns)
			}
		})
	}
}

func TestTheLongestTTLIsPositive(t *testing.T) {
	t.Parallel()
	var m aetherv1.SendMessage
	if WithTTL(math.MaxInt64)(&m); m.GetTtlMs() <= 0 {
		t.Errorf("ttl_ms is %d", m.GetTtlMs())
	}
}

func TestTurnsLeaveOtherAddressesInOrder(t *testing.T) {
	t.Parallel()
	var all turns
	all.hold(&Message{Source: "a", Topic: "gu::w"}, true)
	if all.hold(&Message{Source: "a", Topic: "uw::u::w"}, false) {
		t.Error("it is held back for the turns of another address")
	}
}

func TestWithTrackingAsksWithoutAMode(t *testing.T) {
	t.Parallel()
	var m aetherv1.SendMessage
	if WithTracking(0)(&m); m.GetTracking() == nil || m.GetTracking().GetMode() != aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED {
		t.Errorf("tracking is %v", m.GetTracking())
	}
}
