package storetest

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var deadLetterTests = []test{
	{"dead letters keep their fields", deadLettersKeepTheirFields},
	{"the import of dead letters moves its mark", importMovesItsMark},
	{"an equal dead letter is stored once", equalDeadLetterIsStoredOnce},
	{"dead letters are filtered and paged", deadLettersAreFilteredAndPaged},
	{"a removed dead letter loses its content", removedDeadLetterLosesItsContent},
	{"an erasure covers dead letters", erasureCoversDeadLetters},
	{"dead letters expire", deadLettersExpire},
	{"many dead letters are removed in batches", manyDeadLettersAreRemoved},
	{"concurrent writers keep the counts of dead letters", raceOfDeadLetters},
}

// deadLetterUsageTests need workspaces and their usage, which [Memory] lacks.
var deadLetterUsageTests = []test{{"dead letters count until their workspace is purged", deadLettersCountUntilThePurge}}

type letterFixture struct {
	*fixture
	ctx context.Context
}

// withLetters returns a store whose import is complete, so that the first dead letter gets the position 1.
func withLetters(b *fixture) letterFixture {
	l := letterFixture{b, b.t.Context()}
	l.imports(store.DeadLetterMark{}, store.DeadLetterMark{Complete: true}, true)
	return l
}

// deadLetter returns a small one of the workspace "w".
func deadLetter(id string, changes ...func(*store.DeadLetter)) store.DeadLetter {
	l := store.DeadLetter{MessageID: id, Workspace: "w", Topic: "ag::w::i::b", Source: "ag::w::i::a", LastError: "no", Envelope: []byte(id), SentMS: 5}
	for _, change := range changes {
		change(&l)
	}
	return l
}

func inGeneration(workspace string, era uint32) func(*store.DeadLetter) {
	return func(l *store.DeadLetter) { l.Workspace, l.Era = workspace, era }
}

func (l letterFixture) succeeds(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

// equal compares the printed forms of two values.
func (l letterFixture) equal(what string, got, want any) {
	l.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		l.t.Errorf("%s: got %.300s, want %.300s", what, fmt.Sprint(got), fmt.Sprint(want))
	}
}

func (l letterFixture) imports(from, to store.DeadLetterMark, want bool, list ...store.DeadLetter) {
	l.t.Helper()
	ok, err := l.s.ImportDeadLetters(l.ctx, from, to, list)
	l.succeeds(err)
	l.equal("the import has succeeded", ok, want)
}

func (l letterFixture) add(list ...store.DeadLetter) {
	l.t.Helper()
	l.succeeds(l.s.AddDeadLetters(l.ctx, list))
}

// page reads a page. A query without an end or a limit gets high ones.
func (l letterFixture) page(q store.DeadLetterQuery) store.DeadLetterPage {
	l.t.Helper()
	if q.To == 0 {
		q.To = math.MaxUint64
	}
	if q.Limit == 0 {
		q.Limit = 100
	}
	page, err := l.s.DeadLetters(l.ctx, q)
	l.succeeds(err)
	return page
}

// wants checks the ids of a page, and the position of the next one.
func (l letterFixture) wants(q store.DeadLetterQuery, want string) {
	l.t.Helper()
	page := l.page(q)
	var words []string
	for _, letter := range page.Letters {
		words = append(words, letter.MessageID)
	}
	if page.More {
		words = append(words, fmt.Sprint("next:", page.Next))
	}
	l.equal(fmt.Sprintf("%+v", q), strings.Join(words, " "), want)
}

func (l letterFixture) wantsCounts(want string) {
	l.t.Helper()
	counts, err := l.s.DeadLetterCounts(l.ctx)
	l.succeeds(err)
	l.equal("the counts", counts, want)
}

func deadLettersKeepTheirFields(t *testing.T, b *fixture) {
	l := withLetters(b)
	letter := store.DeadLetter{
		Workspace: "wü", Era: math.MaxUint32, MessageID: "id\x00\xff", Topic: "topic", Source: "source", SentMS: 1, Original: 1 << 40, Reason: "reason",
		FailedBy: "by", LastError: "error", Attempts: 2, DeadMS: 3, Envelope: make([]byte, 2000), Digest: -4, Sender: "s", Receiver: "r",
	}
	l.add(letter, store.DeadLetter{Envelope: []byte("without an id")})
	letter.Position, letter.Digest, letter.Sender, letter.Receiver = 1, 0, "", ""
	if got := l.page(store.DeadLetterQuery{}).Letters; len(got) != 2 || !reflect.DeepEqual(got[0], letter) {
		t.Errorf("got %+v", got)
	}
	l.equal("the brief envelope", len(l.page(store.DeadLetterQuery{Brief: true}).Letters[0].Envelope), 0)
	l.wantsCounts("[{ 0 1 1024} {wü 4294967295 1 2005}]")

	letter.LastError = "\x00"
	_, errFilter := l.s.DeadLetters(l.ctx, store.DeadLetterQuery{DeadLetterFilter: store.DeadLetterFilter{Prefix: "\x00"}, Limit: 1})
	for _, err := range []error{l.s.AddDeadLetters(l.ctx, []store.DeadLetter{letter}), errFilter} {
		l.equal("a zero byte is rejected", errors.Is(err, store.ErrText), true)
	}
}

func importMovesItsMark(_ *testing.T, b *fixture) {
	l := letterFixture{b, b.t.Context()}
	imported := func(id string, position uint64, state store.LetterState) store.DeadLetter {
		return deadLetter(id, func(l *store.DeadLetter) { l.Position, l.State = position, state })
	}
	first, second := store.DeadLetterMark{Below: 10, Checksum: -1, ReadMS: 2}, store.DeadLetterMark{First: 3, Below: 8, Shift: 10, Complete: true}
	l.imports(store.DeadLetterMark{}, first, true, imported("a", 0, ""), imported("purged", 4, store.LetterPurged), imported("b", 7, ""))
	l.imports(store.DeadLetterMark{}, second, false, imported("overtaken", 12, ""))
	mark, err := l.s.DeadLetterMark(l.ctx)
	l.succeeds(err)
	l.equal("the mark", mark, first)
	l.equal("a new dead letter is rejected", errors.Is(l.s.AddDeadLetters(l.ctx, []store.DeadLetter{deadLetter("early")}), store.ErrImporting), true)

	l.imports(first, second, true, imported("a", 13, ""))
	mark, err = l.s.DeadLetterMark(l.ctx)
	l.succeeds(err)
	l.equal("the last mark", mark, second)
	l.add(deadLetter("new"))
	l.wants(store.DeadLetterQuery{Limit: 2}, "b a next:18")
	l.wantsCounts("[{w 0 3 3072}]")
}

func equalDeadLetterIsStoredOnce(_ *testing.T, b *fixture) {
	l := withLetters(b)
	l.add(deadLetter("a"), deadLetter("a"), deadLetter("a", func(l *store.DeadLetter) { l.Digest = 2 }), deadLetter("b"))
	l.add(deadLetter("b"))
	l.wants(store.DeadLetterQuery{}, "a a b")
	l.wantsCounts("[{w 0 3 3072}]")
	for range 2 { // a message that fails again gets a new dead letter
		l.succeeds(l.s.RemoveDeadLetters(l.ctx, 0, math.MaxUint64, store.LetterPurged))
		l.add(deadLetter("b"))
		l.wants(store.DeadLetterQuery{}, "b")
	}
}

func deadLettersAreFilteredAndPaged(_ *testing.T, b *fixture) {
	type letter = store.DeadLetter
	l := withLetters(b)
	l.add(deadLetter("a"), deadLetter("topic", func(l *letter) { l.Topic = "tb::ü%::i" }), deadLetter("source", func(l *letter) { l.Source = "us::u::1" }),
		deadLetter("reason", func(l *letter) { l.Reason = "crashed" }), deadLetter("error", func(l *letter) { l.LastError = "a Timeout of 5%" }),
		deadLetter("late", func(l *letter) { l.DeadMS = 7 }), deadLetter("original", func(l *letter) { l.Original = 9 }))
	for f, want := range map[store.DeadLetterFilter]string{
		{Prefix: "tb::ü%"}: "topic", {Prefix: "%"}: "", {Source: "us::"}: "source", {Reason: "crashed"}: "reason", {ErrorContains: "Timeout"}: "error",
		{ErrorContains: "tIMEOUT OF 5%"}: "error", {ErrorContains: "time*"}: "", {Address: "tb::ü%::i"}: "topic", {Address: "tb::ü%"}: "",
		{Since: time.UnixMilli(7)}: "late", {Original: new(uint64(9))}: "original", {MessageID: "a"}: "a",
		{MessageID: "a", Original: new(uint64(9))}: "",
	} {
		l.wants(store.DeadLetterQuery{DeadLetterFilter: f}, want)
	}
	l.wants(store.DeadLetterQuery{From: 2, To: 5, Limit: 2}, "topic source next:4")
	l.wants(store.DeadLetterQuery{From: 2, To: 5, Limit: 2, Newest: true}, "error reason next:3")
	l.wants(store.DeadLetterQuery{From: 2, To: 3, Limit: 2}, "topic source")
	l.wants(store.DeadLetterQuery{From: math.MaxUint64}, "")

	sized := func(id string, size int) letter {
		return deadLetter(id, func(l *letter) { l.Envelope, l.LastError = make([]byte, size), "" })
	}
	l.add(sized("half", store.DeadLetterPageBytes/2), sized("other half", store.DeadLetterPageBytes/2), sized("huge", store.DeadLetterPageBytes+1))
	l.wants(store.DeadLetterQuery{From: 8}, "half other half next:10")
	l.wants(store.DeadLetterQuery{From: 8, Newest: true}, "huge next:9")
	l.wants(store.DeadLetterQuery{From: 8, Brief: true}, "half other half huge")
}

func removedDeadLetterLosesItsContent(_ *testing.T, b *fixture) {
	l := withLetters(b)
	l.add(deadLetter("a"), deadLetter("b"), deadLetter("c"), deadLetter("d"))
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 2, 2, store.LetterReplayed))
	span, err := l.s.DeadLetterSpan(l.ctx, 2, math.MaxUint64)
	l.succeeds(err)
	l.equal("the span", span, store.DeadLetterSpan{Count: 2, First: 3, Last: 4})
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 2, 3, store.LetterPurged))
	l.wants(store.DeadLetterQuery{}, "a d")
	var rows []string
	for _, r := range l.page(store.DeadLetterQuery{Removed: true}).Letters {
		rows = append(rows, fmt.Sprintf("%s:%s:%s%s", r.MessageID, r.State, r.Envelope, r.LastError))
	}
	l.equal("the rows", rows, "[a::ano b:replayed: c:purged: d::dno]")
	l.wantsCounts("[{w 0 2 2048}]")
}

// erase stores an erasure, and deletes its rows. It returns their number.
func (l letterFixture) erase(id string, at time.Time) (rows int) {
	l.t.Helper()
	l.succeeds(l.s.Revoke(l.ctx, store.Revocation{What: store.RevokedErased, ID: id, Before: at}))
	for {
		positions, err := l.s.EraseDeadLetters(l.ctx)
		l.succeeds(err)
		if len(positions) == 0 {
			return rows
		}
		rows += len(positions)
		l.succeeds(l.s.ForgetDeadLetters(l.ctx, positions))
	}
}

func erasureCoversDeadLetters(_ *testing.T, b *fixture) {
	l := withLetters(b)
	between := func(id, sender, receiver string, sentMS int64) store.DeadLetter {
		return deadLetter(id, func(l *store.DeadLetter) { l.Sender, l.Receiver, l.SentMS = sender, receiver, sentMS })
	}
	l.add(between("purged", "u", "", 5), between("from", "u", "", 5), between("to", "v", "u", 5), between("later", "u", "", 6), between("other", "v", "", 5))
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 1, 1, store.LetterPurged))
	l.equal("the erased rows", l.erase("u", time.UnixMilli(5)), 3)
	l.add(between("from her again", "u", "", 5), between("to her again", "", "u", 5), between("new", "u", "", 6))
	l.wants(store.DeadLetterQuery{Removed: true}, "later other new")
	l.wantsCounts("[{w 0 3 3072}]")
}

func deadLettersExpire(_ *testing.T, b *fixture) {
	l := withLetters(b)
	l.add(deadLetter("old"), deadLetter("old and purged"))
	b.later.Add(int64(time.Hour))
	l.add(deadLetter("a"), deadLetter("b"), deadLetter("c"), deadLetter("d"))
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 2, 2, store.LetterPurged))
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 4, 6, store.LetterPurged))
	l.succeeds(l.s.ExpireDeadLetters(l.ctx, time.Time{}, 4))
	l.wants(store.DeadLetterQuery{Removed: true, Limit: 2}, "old old and purged next:3")
	l.succeeds(l.s.ExpireDeadLetters(l.ctx, b.now().Add(-time.Minute), 2))
	l.wants(store.DeadLetterQuery{Removed: true}, "a c d")
	l.wantsCounts("[{w 0 1 1024}]")
}

func manyDeadLettersAreRemoved(_ *testing.T, b *fixture) {
	const n = 1002 // more than one statement takes
	l := withLetters(b)
	fill := func(workspace string) {
		var list []store.DeadLetter
		for i := range n {
			list = append(list, deadLetter(fmt.Sprint(workspace, i), inGeneration(workspace, 1), func(l *store.DeadLetter) { l.Sender = workspace }))
		}
		l.add(list...)
	}
	fill("purged")
	l.succeeds(l.s.RemoveDeadLetters(l.ctx, 0, math.MaxUint64, store.LetterPurged))
	l.wantsCounts("[{purged 1 0 0}]")
	l.equal("the erased rows", l.erase("purged", b.now()), n)

	fill("w")
	l.add(deadLetter("other", inGeneration("other", 0)))
	for _, want := range []int64{n - 1, 0} {
		trimmed, err := l.s.TrimDeadLetters(l.ctx, "w", 2*store.MinDeadLetterSize-1)
		l.succeeds(err)
		l.equal("the trimmed dead letters", trimmed, want)
	}
	l.wants(store.DeadLetterQuery{}, "w1001 other")
	losses, err := l.s.Losses(l.ctx)
	l.succeeds(err)
	l.equal("the losses", []any{len(losses), losses[0].Kind, losses[0].Workspace, losses[0].Messages}, []any{1, store.LostDeadLetter, "w", n - 1})

	l.add(deadLetter("earlier", inGeneration("w", 0)), deadLetter("later", inGeneration("w", 2)))
	l.succeeds(l.s.DeleteDeadLettersOf(l.ctx, "w", 1))
	l.wants(store.DeadLetterQuery{Removed: true}, "other later")
	l.wantsCounts("[{other 0 1 1024} {purged 1 0 0} {w 2 1 1024}]")
}

func raceOfDeadLetters(t *testing.T, b *fixture) {
	l := withLetters(b)
	var writers []func()
	for writer := range 4 {
		writers = append(writers, func() {
			for round := range rounds {
				id, names := fmt.Sprint(writer, round), []string{"a", "b"}
				list := []store.DeadLetter{deadLetter(id+"x", inGeneration(names[writer%2], 0)), deadLetter(id+"y", inGeneration(names[1-writer%2], 0))}
				err := errors.Join(l.s.AddDeadLetters(l.ctx, list), l.s.RemoveDeadLetters(l.ctx, 0, uint64(2*round+2), store.LetterPurged))
				if err != nil {
					t.Error(err)
				}
			}
		})
	}
	together(writers...)
	l.wantsCounts(fmt.Sprintf("[{a 0 %[1]d %[2]d} {b 0 %[1]d %[2]d}]", 3*rounds, 3*rounds*store.MinDeadLetterSize))
}

func deadLettersCountUntilThePurge(_ *testing.T, b *fixture) {
	l := withLetters(b)
	b.create("w", 0)
	b.create("other", 0)
	l.add(deadLetter("a"), deadLetter("b"), deadLetter("other", inGeneration("other", 0)), deadLetter("outside", inGeneration("", 0)))
	usage, err := l.s.UsageOf(l.ctx, "w")
	l.succeeds(err)
	l.equal("the usage", usage, store.WorkspaceUsage{store.UsageDeadLetters: 2 * store.MinDeadLetterSize})

	b.delete("w", true)
	_, err = l.s.PurgeWorkspaces(l.ctx)
	l.succeeds(err)
	l.wants(store.DeadLetterQuery{Removed: true}, "other outside")
	all, err := l.s.AllUsage(l.ctx)
	l.succeeds(err)
	l.equal("the usage of all", all, "map[other:map[dead_letters:1024]]")
}
