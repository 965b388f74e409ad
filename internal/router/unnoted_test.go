package router

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/presence"
)

// A lease alone once spared the note. If its session then failed to begin, as it
// does without the store, what others had sent meanwhile was found by nobody.
func TestC3LeaseWithoutASession(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a, b := ps.list[0], ps.list[1]
	var lease presence.Lease
	a.eventually(func() (taken bool) {
		var err error
		lease, err = a.presence.Acquire(t.Context(), "stillborn", absent)
		return err == nil
	})
	b.eventually(func() bool { held, certain := b.presence.Held(absent); return held && certain })
	from := b.agent("a", client(0))
	from.send(absent, "meanwhile", "r")
	from.receipts(1)
	b.settled()
	if err := a.presence.Release(t.Context(), lease); err != nil {
		t.Fatal(err)
	}
	b.agent("absent", client(0)).wants("meanwhile")
}

// Delivery rule C3: a session that has begun spares other gateways the note, so
// that they can send to it without the store.
func TestC3SessionElsewhereSparesTheNote(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a, b := ps.list[0], ps.list[1]
	reads := Reads{Exclusive: []string{absent}, Identity: absent}
	a.eventually(func() (taken bool) {
		var err error
		reads.Lease, err = a.presence.Acquire(t.Context(), "begun", absent)
		return err == nil
	})
	sub, err := a.r.Subscribe(t.Context(), delivery.NewMailbox(client(0)), reads)
	if err != nil {
		t.Fatal(err)
	}
	defer sub.Leave(t.Context(), Leaving{})
	from := b.agent("a", client(0))
	b.eventually(func() bool { return b.r.heldElsewhere(absent) })
	b.store.fail(true)
	from.send(absent, "1", "r")
	from.receipts(1)
}

// failingNote is a store that fails when it is first asked for the note of the
// absent agent, after it has called before.
type failingNote struct {
	Store
	before chan func()
}

func (s failingNote) Note(ctx context.Context, address string) (uint64, bool, error) {
	if address == absent && len(s.before) > 0 {
		(<-s.before)()
		return 0, false, errBroken
	}
	return s.Store.Note(ctx, address)
}

// Senders of its own gateway once took a session for present before the store
// knew where it began; if it failed then, the next one began behind their mail.
func TestC3SessionThatFailsToBegin(t *testing.T) {
	t.Parallel()
	before := make(chan func(), 1)
	w := setup(t, func(o *Options) { o.Positions = failingNote{o.Positions, before} })
	a := w.agent("a", client(0))
	before <- func() {
		a.send(absent, "meanwhile", "r")
		a.receipts(1)
		w.settled()
	}
	if _, err := w.r.Subscribe(t.Context(), delivery.NewMailbox(client(0)), Reads{Exclusive: []string{absent}}); err == nil {
		t.Fatal("it has begun: the test shows nothing")
	}
	w.agent("absent", client(0)).wants("meanwhile")
}

// An entry that is sent again after a long outage lies behind much newer ones. A
// receiver that had left clean meanwhile once leapt over it.
func TestC5StoredLate(t *testing.T) {
	t.Parallel()
	noted := func(w *world) { w.eventually(func() bool { _, ok := w.store.noteOf(absent); return ok }) }
	for name, around := range map[string]func(w *world, store func()){
		"it is noted": func(w *world, store func()) {
			store()
			noted(w)
		},
		"its receiver comes before the note": func(w *world, store func()) {
			w.holdNotes()
			store()
		},
		"the store is away at first": func(w *world, store func()) {
			w.store.fail(true)
			store()
			w.eventually(func() bool { return w.r.stats.NoteFailures.Load() > 0 })
			w.store.fail(false)
			noted(w)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clock := newClock()
			w := setup(t, func(o *Options) { o.RingBytes, o.Now = 500, clock.now })
			w.store.now = clock.now
			a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("absent", client(0))
			w.warm(a, c)
			c.ack(1)
			c.leave()
			if m, _ := w.store.Mark(t.Context(), absent, absent); !m.Clean {
				t.Fatal("it did not end clean: the test shows nothing")
			}
			sent := clock.now()
			clock.add(time.Minute)
			w.traffic(a, b, 20)
			around(w, func() {
				w.stamped(absent, "late", sent)
				w.traffic(a, b, 20)
			})
			w.agent("absent", client(0)).wants("late")
		})
	}
}
