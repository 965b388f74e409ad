package dedup_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

var (
	ordinary  = dedup.Verdict{}
	duplicate = dedup.Verdict{Duplicate: true}
)

// wantVerdict lets the tail read a message, and checks its verdict and that for later readers.
func wantVerdict(t *testing.T, ids *table, e envelope.Envelope, position int64, own bool, verdict dedup.Verdict) {
	t.Helper()
	want(t, "the verdict", ids.Classify(stored(t, e), position, own), verdict)
	want(t, "the verdict for later readers", ids.Verdicts().At(position), verdict)
}

// A message that is mistaken for a duplicate is never delivered (delivery rule P6).
func TestOnlyTheSameMessageIsADuplicate(t *testing.T) {
	type message = envelope.Envelope
	for name, c := range map[string]struct {
		agentScoped bool
		change      func(second *message)
		sameKey     bool
		duplicate   bool
	}{
		"the same":                 {false, func(*message) {}, true, true},
		"at the end of the window": {false, func(e *message) { e.TimestampMS += windowMS }, true, true},
		"by a clock behind":        {false, func(e *message) { e.TimestampMS-- }, true, true},
		"after the window":         {false, func(e *message) { e.TimestampMS += windowMS + 1 }, true, false},
		"another payload":          {false, func(e *message) { e.Payload = []byte("other") }, true, false},
		"another type":             {false, func(e *message) { e.Type = 2 }, true, false},
		"another subject":          {false, func(e *message) { e.Subject = "other" }, true, false},
		"for another principal":    {false, func(e *message) { e.OnBehalf = []byte{10, 1, 'u'} }, true, false},
		"another id":               {false, func(e *message) { e.MessageID = "other" }, false, false},
		"another sender":           {false, func(e *message) { e.Source = "ag::w::i::2" }, false, false},
		"another address":          {false, func(e *message) { e.Topic = "other" }, false, false},
		"a recreated workspace":    {false, func(e *message) { e.Era = 1 }, false, false},
		"an agent's other payload": {true, func(e *message) { e.Payload = []byte("other") }, true, true},
		"an agent's other process": {true, func(e *message) { e.Source = "ag::w::i::2" }, true, true},
		"another agent":            {true, func(e *message) { e.Source = "ag::w::j::1" }, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			first := message{Source: "ag::w::i::1", Topic: "to", MessageID: "id", Payload: []byte("text"), TimestampMS: 1000, AgentScoped: c.agentScoped}
			second := first
			c.change(&second)
			want(t, "the keys are equal", dedup.KeyOf(&first) == dedup.KeyOf(&second), c.sameKey)

			ids := newTable(100)
			wantVerdict(t, ids, first, 10, false, ordinary)
			wantVerdict(t, ids, second, 20, false, dedup.Verdict{Duplicate: c.duplicate})
			wantVerdict(t, ids, second, 30, false, duplicate)
			if r := ids.Find(dedup.KeyOf(&second), 0, 0); r == nil || r.Digest != dedup.DigestOf(&second) {
				t.Errorf("a retry of the second message finds the record %+v", r)
			}

			var scanner dedup.Scanner
			want(t, "the scanner's first", scanner.Duplicate(stored(t, first), 10), false)
			want(t, "the scanner's second", scanner.Duplicate(stored(t, second), 20), c.duplicate)
			want(t, "the scanner's third", scanner.Duplicate(stored(t, second), 30), true)
		})
	}
}

func TestOnlyAnIDOfTheSenderCanBeRetried(t *testing.T) {
	want(t, "a sender's id", dedup.Applies(stored(t, envelope.Envelope{Topic: "to", MessageID: "id"})), true)
	want(t, "a generated id", dedup.Applies(stored(t, envelope.Envelope{Topic: "to", MessageID: "id", Drawn: true})), false)
	want(t, "no id", dedup.Applies(stored(t, envelope.Envelope{Topic: "to"})), false)
}

func TestMessageInTheLogAnswersARetry(t *testing.T) {
	ids := newTable(100)
	wantVerdict(t, ids, numbered(message("a", "foreign"), 3), 10, false, ordinary)
	wantVerdict(t, ids, numbered(message("a", "own"), 4), 20, true, ordinary)
	want(t, "another gateway's message", stateOf(ids, keyOf("a", "foreign"), 9), state{10, 0, streams.Stored})
	want(t, "an own message", stateOf(ids, keyOf("a", "own"), 9), state{20, 4, streams.Stored})
}

func TestMessageThatIsReadAgainIsNoDuplicate(t *testing.T) {
	ids, m := newTable(100), numbered(message("a", "id"), 5)
	key := send(ids, m)
	wantVerdict(t, ids, m, 20, true, ordinary)
	wantVerdict(t, ids, m, 20, true, ordinary)
	wantVerdict(t, ids, m, 10, false, ordinary)
	want(t, "the position", stateOf(ids, key, 0).position, 20)
}

// The send may have been delivered live, so its receiver must recognise the twin (delivery rule P6).
func TestSameMessageBeforeAnOwnSendIsItsTwin(t *testing.T) {
	m := message("a", "id")
	for name, c := range map[string]struct {
		seq uint64
		own bool
	}{"from another gateway with the same sequence number": {5, false}, "from an earlier own send": {4, true}} {
		t.Run(name, func(t *testing.T) {
			ids := newTable(100)
			send(ids, numbered(m, 5))
			wantVerdict(t, ids, numbered(m, c.seq), 10, c.own, dedup.Verdict{Twin: 5})
			wantVerdict(t, ids, numbered(m, 5), 20, true, duplicate)
		})
	}
}

func TestOtherMessageWithTheIDOfAnUnreadSendIsNoTwin(t *testing.T) {
	ids, m := newTable(100), numbered(message("a", "id"), 5)
	other := m
	other.Payload = []byte("other")
	key := send(ids, m)
	wantVerdict(t, ids, other, 10, false, ordinary)
	wantVerdict(t, ids, numbered(other, 4), 20, true, ordinary)
	want(t, "the send", stateOf(ids, key, 0), state{-1, 5, 0})
	wantVerdict(t, ids, m, 30, true, ordinary)
}

// New messages reuse the positions that the log has lost.
func TestRewindForgetsOnlyTheLostMessages(t *testing.T) {
	ids := newTable(100)
	for position, id := range []string{"kept", "kept", "lost", "lost", "kept", "also lost"} {
		ids.Classify(stored(t, message("a", id)), int64(position), false)
	}
	ids.Rewind(1)
	for position, verdict := range []dedup.Verdict{ordinary, duplicate, ordinary, ordinary, ordinary} {
		want(t, "the verdict", ids.Verdicts().At(int64(position)), verdict)
	}
	wantVerdict(t, ids, message("a", "lost"), 10, false, ordinary)
	wantVerdict(t, ids, message("a", "also lost"), 11, false, ordinary)
	wantVerdict(t, ids, message("a", "kept"), 12, false, duplicate)
}

func TestScannerMayReadAPartAgain(t *testing.T) {
	var scanner dedup.Scanner
	v := stored(t, message("a", "id"))
	for _, c := range []struct {
		position  int64
		duplicate bool
	}{{20, false}, {20, false}, {30, true}, {30, true}, {0, false}, {20, true}, {0, false}} {
		want(t, "the message is a duplicate", scanner.Duplicate(v, c.position), c.duplicate)
	}
}

func TestScannerRemembersABoundedNumberOfIDs(t *testing.T) {
	const remembered = 4 * dedup.PerPair
	var scanner dedup.Scanner
	position := int64(0)
	isDuplicate := func(id int) bool {
		position++
		return scanner.Duplicate(stored(t, message("a", id)), position)
	}
	for id := range 2*remembered + 1 {
		want(t, "a new id is a duplicate", isDuplicate(id), false)
	}
	want(t, "the newest id is a duplicate", isDuplicate(2*remembered), true)
	want(t, "the oldest remembered id is a duplicate", isDuplicate(remembered), true)
	want(t, "a forgotten id is a duplicate", isDuplicate(0), false)
}
