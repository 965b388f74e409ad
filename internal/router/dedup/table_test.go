package dedup_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/streams"
)

// state is what a retry learns from a record. The zero value stands for a free id.
type state struct {
	position int64
	seq      uint64
	outcome  streams.Outcome
}

func stateOf(ids *table, key dedup.Key, tailSeq uint64) state {
	r := ids.Find(key, 0, tailSeq)
	if r == nil {
		return state{}
	}
	return state{r.Position, r.Seq, r.Outcome}
}

// Delivery rule P6.
func TestRetryLearnsTheStateOfItsSend(t *testing.T) {
	const seq, position, unread = 5, 70, -1
	type step func(ids *table)
	m := message("a", "id")
	key := dedup.KeyOf(&m)
	settled := func(seq uint64, outcome streams.Outcome) step {
		return func(ids *table) { ids.Settle(key, seq, outcome) }
	}
	rewound := func(to int64) step { return func(ids *table) { ids.Rewind(to) } }
	read := func(ids *table) { ids.Classify(stored(t, numbered(m, seq)), position, true) }
	readTwin := func(ids *table) { ids.Classify(stored(t, m), position, false) }
	sentAgain := func(ids *table) { send(ids, numbered(m, seq+1)) }
	confirmed, rejected, unknown := settled(seq, streams.Stored), settled(seq, streams.NotStored), settled(seq, streams.Unknown)

	for name, c := range map[string]struct {
		steps   []step
		tailSeq uint64
		want    state
	}{
		"unconfirmed":                      {nil, 0, state{unread, seq, 0}},
		"unconfirmed, passed by the tail":  {nil, seq + 1, state{unread, seq, 0}},
		"confirmed":                        {[]step{confirmed}, seq, state{unread, seq, streams.Stored}},
		"confirmed, but not in the log":    {[]step{confirmed}, seq + 1, state{}},
		"confirmed and read":               {[]step{confirmed, read}, seq + 1, state{position, seq, streams.Stored}},
		"read before its confirm":          {[]step{read}, seq + 1, state{position, seq, 0}},
		"rejected":                         {[]step{rejected}, 0, state{}},
		"rejected, but stored by another":  {[]step{readTwin, rejected}, seq + 1, state{position, seq, streams.Stored}},
		"unknown":                          {[]step{unknown}, 0, state{unread, seq, streams.Unknown}},
		"unknown, and not in the log":      {[]step{unknown}, seq + 1, state{}},
		"unknown, and then read":           {[]step{unknown, read}, seq + 1, state{position, seq, streams.Stored}},
		"read, and then unknown":           {[]step{read, unknown}, seq + 1, state{position, seq, streams.Stored}},
		"a late confirm of an older send":  {[]step{sentAgain, confirmed}, 0, state{unread, seq + 1, 0}},
		"a late failure of an older send":  {[]step{sentAgain, rejected}, 0, state{unread, seq + 1, 0}},
		"a second send that fails":         {[]step{confirmed, sentAgain, settled(seq+1, streams.NotStored)}, 0, state{}},
		"the last that the log keeps":      {[]step{confirmed, read, rewound(position)}, 0, state{position, seq, streams.Stored}},
		"lost by the log":                  {[]step{confirmed, read, rewound(position - 1)}, 0, state{}},
		"lost before its confirm":          {[]step{read, rewound(position - 1)}, 0, state{unread, seq, 0}},
		"still unread at a loss of others": {[]step{confirmed, rewound(-1)}, 0, state{unread, seq, streams.Stored}},
	} {
		t.Run(name, func(t *testing.T) {
			ids := newTable(100)
			want(t, "before the send", stateOf(ids, key, 0), state{})
			send(ids, numbered(m, seq))
			for _, step := range c.steps {
				step(ids)
			}
			want(t, "the state", stateOf(ids, key, c.tailSeq), c.want)
		})
	}
}

func TestOutcomeOfAForgottenIDChangesNothing(t *testing.T) {
	ids := newTable(100)
	ids.Settle(keyOf("a", "forgotten"), 1, streams.Stored)
	key := send(ids, numbered(message("a", "id"), 1))
	ids.Settle(keyOf("a", "forgotten"), 1, streams.NotStored)
	want(t, "the other send", stateOf(ids, key, 0), state{-1, 1, 0})
}

func TestIDIsKnownForTheWindow(t *testing.T) {
	ids, key := newTable(100), keyOf("a", "id")
	ids.Add(key, "w", 7, 1000, 1)
	ids.Expire(1000 + windowMS)
	if r := ids.Find(key, 1000+windowMS, 0); r == nil || r.Digest != 7 {
		t.Errorf("at the end of the window, the record is %+v", r)
	}
	want(t, "after the window", ids.Find(key, 1001+windowMS, 0), nil)
	ids.Expire(1001 + windowMS)
	want(t, "the ids after the window", ids.Usage(0).IDs, 0)
}

func wantRetries(t *testing.T, got []int, want ...int) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("the retries %v are answered, want %v", got, want)
	}
}

func TestWaitingRetriesAreAnsweredOnce(t *testing.T) {
	for _, outcome := range []streams.Outcome{streams.Stored, streams.NotStored, streams.Unknown} {
		ids := newTable(100)
		first, second := send(ids, numbered(message("a", 1), 1)), send(ids, numbered(message("a", 2), 2))
		for retry, key := range []dedup.Key{first, second, first} {
			want(t, "the retry waits", ids.Wait(ids.Find(key, 0, 0), retry), true)
		}
		wantRetries(t, ids.Settle(first, 1, outcome), 0, 2)
		wantRetries(t, ids.Settle(first, 1, outcome))
		wantRetries(t, ids.Settle(second, 2, outcome), 1)
	}
}

func TestWaitingRetriesAreBounded(t *testing.T) {
	ids := newTable(100)
	key := send(ids, numbered(message("a", "id"), 1))
	for retry := range 65 {
		want(t, "the retry waits", ids.Wait(ids.Find(key, 0, 0), retry), retry < 64)
	}
	want(t, "the answered retries", len(ids.Settle(key, 1, streams.Stored)), 64)
}

// The table can evict the id of an unconfirmed send, and a second send can then take that id.
func TestRetryGetsOnlyTheOutcomeOfItsOwnSend(t *testing.T) {
	ids := newTable(1)
	key := send(ids, numbered(message("a", "id"), 1))
	ids.Wait(ids.Find(key, 0, 0), 10)
	send(ids, numbered(message("a", "other"), 2))
	send(ids, numbered(message("a", "id"), 3))
	want(t, "a retry of the second send waits", ids.Wait(ids.Find(key, 0, 0), 30), false)
	wantRetries(t, ids.Settle(key, 3, streams.NotStored))
	wantRetries(t, ids.Settle(key, 1, streams.Stored), 10)
}
