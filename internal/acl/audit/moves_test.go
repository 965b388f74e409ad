package audit

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// recordsOf serves records in pages, newest first.
type recordsOf struct {
	store.Audit
	list []store.AuditRecord
}

func (r recordsOf) AuditRecords(_ context.Context, f store.AuditFilter, limit int) (page []store.AuditRecord, err error) {
	for _, x := range r.list {
		if len(page) < limit && (f.Before == nil || x.Seq < f.Before.Seq) && !x.At.Before(f.Since) {
			page = append(page, x)
		}
	}
	return page, nil
}

// A skip is found unless a later replay covers it. Similar records do not match.
func TestMoves(t *testing.T) {
	t.Parallel()
	at := time.UnixMilli(10_000_000)
	r := recordsOf{}
	add := func(action, target, outcome, detail string) {
		seq := uint64(len(r.list) + 1)
		x := store.AuditRecord{AuditKey: store.AuditKey{At: at.Add(time.Duration(seq) * time.Second), Seq: seq}, Kind: string(Operate), Actor: "ops", Action: action, Target: target, Outcome: outcome, Detail: detail}
		r.list = append([]store.AuditRecord{x}, r.list...)
	}
	expectSkipped := func(position uint64, want bool) {
		t.Helper()
		by, when, ok, err := Moves{r}.PassedOver(t.Context(), "ag::w::i::s", position, at)
		if err != nil || ok != want || ok && (by != "ops" || when.IsZero()) {
			t.Errorf("%d: %q, %v, %v, %v; want %v", position, by, when, ok, err, want)
		}
	}
	expectSkipped(5, false)
	add(MailSkip, "ag::w::i::other", OK, PassedOver(0, 100))
	add(MailSkip, "ag::w::i::s", Failed, PassedOver(0, 100))
	add("mail peek", "ag::w::i::s", OK, PassedOver(0, 100))
	add(MailSkip, "ag::w::i::s", OK, "positions were passed over")
	expectSkipped(5, false)
	add(MailSkip, "ag::w::i::s", OK, PassedOver(3, 7))
	for range movesPage + 1 { // push the skip to the second page
		add("sessions kick", "x", OK, "")
	}
	for position, want := range map[uint64]bool{2: false, 3: true, 7: true, 8: false} {
		expectSkipped(position, want)
	}
	add(MailReplay, "ag::w::i::s", OK, ReplayedFrom(5))
	expectSkipped(4, true)
	expectSkipped(5, false)
	add(MailPurge, "ag::w::i::s", OK, PassedOver(5, 1<<60))
	expectSkipped(5, true)
}

// FuzzMoves checks that only exactly formatted details parse.
func FuzzMoves(f *testing.F) {
	for _, s := range []string{"", PassedOver(1, 2), ReplayedFrom(1 << 63), "positions 01 to 2 were passed over", "from position -1 on it comes again", PassedOver(1, 2) + "x"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if first, last, ok := parseSkipped(s); ok && PassedOver(first, last) != s {
			t.Errorf("%q is read as %d to %d", s, first, last)
		}
		if first, ok := parseReplayed(s); ok && ReplayedFrom(first) != s {
			t.Errorf("%q is read as %d", s, first)
		}
	})
}

func TestMoveDetails(t *testing.T) {
	t.Parallel()
	if first, last, ok := parseSkipped(PassedOver(3, 1<<63)); !ok || first != 3 || last != 1<<63 {
		t.Errorf("read as %d to %d, %v", first, last, ok)
	}
	if first, ok := parseReplayed(ReplayedFrom(7)); !ok || first != 7 {
		t.Errorf("read as %d, %v", first, ok)
	}
}
