package audit

import (
	"context"
	"fmt"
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

func TestMoves(t *testing.T) {
	t.Parallel()
	testMoves(t,
		func(first, last uint64) string { return Move{First: first, Last: last}.Detail() },
		func(first uint64) string { return Move{First: first}.Detail() })
}

func TestMovesThatAreStoredAsSentences(t *testing.T) {
	t.Parallel()
	testMoves(t,
		func(first, last uint64) string {
			return fmt.Sprintf("positions %d to %d were passed over", first, last)
		},
		func(first uint64) string { return fmt.Sprintf("from position %d on it comes again", first) })
}

// testMoves checks that a skip is found unless a later replay covers it, and that similar records do not match.
func testMoves(t *testing.T, skipped func(first, last uint64) string, replayed func(first uint64) string) {
	at := time.UnixMilli(10_000_000)
	r := recordsOf{}
	add := func(action, target, outcome, detail string) {
		seq := uint64(len(r.list) + 1)
		x := store.AuditRecord{AuditKey: store.AuditKey{At: at.Add(time.Duration(seq) * time.Second), Seq: seq}, Kind: string(Operate), Actor: "ops", Action: action, Target: target, Outcome: outcome, Detail: detail}
		r.list = append([]store.AuditRecord{x}, r.list...)
	}
	expectSkipped := func(position uint64, want bool) {
		t.Helper()
		by, when, ok, err := Moves{r}.Skipped(t.Context(), "ag::w::i::s", position, at)
		if err != nil || ok != want || ok && (by != "ops" || when.IsZero()) {
			t.Errorf("%d: %q, %v, %v, %v; want %v", position, by, when, ok, err, want)
		}
	}
	expectSkipped(5, false)
	add(MailSkip, "ag::w::i::other", OK, skipped(0, 100))
	add(MailSkip, "ag::w::i::s", Failed, skipped(0, 100))
	add("mail peek", "ag::w::i::s", OK, skipped(0, 100))
	add(MailSkip, "ag::w::i::s", OK, "positions were passed over")
	add(MailPurge, "ag::w::i::s", OK, "") // the backlog was empty
	expectSkipped(0, false)
	expectSkipped(5, false)
	add(MailSkip, "ag::w::i::s", OK, skipped(3, 7))
	for range movesPage + 1 { // push the skip to the second page
		add("sessions kick", "x", OK, "")
	}
	for position, want := range map[uint64]bool{2: false, 3: true, 7: true, 8: false} {
		expectSkipped(position, want)
	}
	add(MailReplay, "ag::w::i::s", OK, replayed(5))
	expectSkipped(4, true)
	expectSkipped(5, false)
	add(MailPurge, "ag::w::i::s", OK, skipped(5, 1<<60))
	expectSkipped(5, true)
}

func TestMoveDetail(t *testing.T) {
	t.Parallel()
	for detail, move := range map[string]Move{
		`{"first_position":3,"last_position":9223372036854775809}`: {First: 3, Last: 1<<63 + 1},
		`{"first_position":0}`: {},
	} {
		if got, ok := moveIn(detail); !ok || got != move || move.Detail() != detail {
			t.Errorf("%s is read as %v, %v, and written as %s", detail, got, ok, move.Detail())
		}
	}
}

// FuzzMoves checks that a move that was read is written and read again without a change.
func FuzzMoves(f *testing.F) {
	for _, s := range []string{"", `{"first_position":1,"last_position":2}`, "positions 1 to 2 were passed over", "from position -1 on it comes again"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, detail string) {
		if move, ok := moveIn(detail); ok {
			if again, ok := moveIn(move.Detail()); !ok || again != move {
				t.Errorf("%q is read as %v, and then as %v", detail, move, again)
			}
		}
	})
}
