package storetest

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/google/go-cmp/cmp"
)

var sessionTests = []test{
	{"BeginFences", beginFences},
	{"ResumeReturnsTheState", resumeReturnsTheState},
	{"SessionRejections", sessionRejections},
	{"ManySessions", manySessions},
	{"CountSessions", countSessions},
	{"HasAddress", hasAddress},
	{"ExpireSessions", expireSessions},
	{"SessionsCancelled", sessionsCancelled},
	{"RaceOfBegins", raceOfBegins},
	{"RaceOfCommitsAndTouches", raceOfCommitsAndTouches},
}

func session(identity, address string, epoch uint64) store.Session {
	return store.Session{Identity: identity, Address: address, Workspace: "ws", Epoch: epoch}
}

func (b *fixture) begin(identity, address string, epoch uint64) {
	b.t.Helper()
	if err := b.s.BeginSession(context.Background(), session(identity, address, epoch)); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) touch(sessions ...store.Session) {
	b.t.Helper()
	if err := b.s.TouchSessions(context.Background(), sessions); err != nil {
		b.t.Fatal(err)
	}
}

// Concurrent users share their writes. Every third is fenced, which must not affect the others.
func concurrentUsers(t *testing.T, b *fixture) {
	var all sync.WaitGroup
	for i := range uint64(60) {
		all.Go(func() {
			ctx, name, until := t.Context(), fmt.Sprint("u", i), time.Unix(4_000_000_000+int64(i), 0)
			err := errors.Join(
				b.s.LearnMembership(ctx, name, []string{"of-" + name}, until),
				b.s.Commit(ctx, []store.Commit{{Identity: name, Address: name, Position: i, Epoch: 2}}),
			)
			if err != nil {
				t.Error(err)
			}
			from, err := b.s.ResumeSession(ctx, session(name, name, 1+i%3))
			if fenced := i%3 == 0; fenced != errors.Is(err, store.ErrFenced) || !fenced && from.Position != i {
				t.Errorf("%s resumes from %+v, %v", name, from, err)
			}
			if list, err := b.s.PositionsOf(ctx, name); len(list) != 1 || list[0].Epoch != max(2, 1+i%3) {
				t.Errorf("%s has the positions %+v, %v", name, list, err)
			}
			if list, err := b.s.MembershipsOf(ctx, name); len(list) != 1 || list[0].Workspace != "of-"+name || !list[0].Until.Equal(until) {
				t.Errorf("%s has the memberships %+v, %v", name, list, err)
			}
		})
	}
	all.Wait()
}

func resumeReturnsTheState(t *testing.T, b *fixture) {
	resumes := func(epoch uint64, want store.Resumption) {
		t.Helper()
		if got, err := b.s.ResumeSession(t.Context(), session("i", "a", epoch)); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("got %+v, %v; want %+v", got, err, want)
		}
	}
	resumes(1, store.Resumption{})
	b.commit(at("i", "a", 0, 1))
	resumes(2, store.Resumption{Known: true})
	b.commit(at("i", "a", 7, 2))
	resumes(3, store.Resumption{Position: 7, Known: true})
	b.commit(at("i", "a", 9, 2)) // fenced
	retries := []store.Retry{{Position: 3, Nacks: 1}, {Position: 5, Nacks: 2}}
	if err := b.s.ChangeRetries(t.Context(), store.LogRef{}, "a", retries, nil); err != nil {
		t.Fatal(err)
	}
	resumes(4, store.Resumption{Position: 7, Known: true, Retries: retries})
	if _, err := b.s.ResumeSession(t.Context(), session("i", "a", 3)); !errors.Is(err, store.ErrFenced) {
		t.Errorf("%v, want ErrFenced", err)
	}
}

// After a session has begun, the writes of older epochs are ignored.
func beginFences(t *testing.T, b *fixture) {
	fenced := func(epoch uint64) {
		t.Helper()
		if err := b.s.BeginSession(context.Background(), session("i", "a", epoch)); !errors.Is(err, store.ErrFenced) {
			t.Errorf("%v, want ErrFenced", err)
		}
	}
	b.begin("i", "a", 5)
	b.begin("i", "a", 5) // a retry
	b.wantNone("i", "a")
	fenced(4) // by the record alone
	b.commit(at("i", "a", 3, 5))
	b.begin("i", "a", 8)
	b.commit(at("i", "a", 20, 5), at("i", "a", 20, 7))
	b.want("i", "a", 3, 8)
	fenced(7)
	b.commit(at("i", "a", 4, 8))
	b.want("i", "a", 4, 8)
	// A position also fences without a session record, which may have expired.
	b.commit(at("i", "a", 5, 9))
	fenced(8)
	if _, err := b.s.ExpireSessions(context.Background(), time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	fenced(8)
	b.want("i", "a", 5, 9)
	b.begin("i", "a", 9)
}

func sessionRejections(t *testing.T, b *fixture) {
	ctx := context.Background()
	rejected := func(what string, err, want error) {
		t.Helper()
		if !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", what, err, want)
		}
	}
	for _, bad := range []string{"a\x00b", "\xff"} {
		for _, s := range []store.Session{session(bad, "a", 1), session("i", bad, 1), {Identity: "i", Address: "a", Workspace: bad}} {
			rejected("BeginSession", b.s.BeginSession(ctx, s), store.ErrText)
		}
		rejected("TouchSessions", b.s.TouchSessions(ctx, []store.Session{session(bad, "a", 1)}), store.ErrText)
	}
	rejected("BeginSession", b.s.BeginSession(ctx, session("i", "a", math.MaxInt64+1)), store.ErrRange)
	rejected("TouchSessions", b.s.TouchSessions(ctx, []store.Session{session("i", "a", math.MaxUint64)}), store.ErrRange)
}

func manySessions(t *testing.T, b *fixture) {
	const n = 1700
	commits, sessions := make([]store.Commit, n), make([]store.Session, n)
	for i := range commits {
		name := fmt.Sprintf("ag::ws::impl::%d", (i*7919)%n)
		commits[i], sessions[i] = at(name, name, uint64(i), 1), session(name, name, 1)
	}
	b.commit(commits...)
	b.later.Store(int64(2 * time.Hour))
	b.touch()
	b.touch(sessions[1:]...)
	if removed, err := b.s.ExpirePositions(context.Background(), time.Now().Add(time.Hour)); removed != 1 || err != nil {
		t.Errorf("%d positions expired, %v", removed, err)
	}
}

func countSessions(t *testing.T, b *fixture) {
	ctx := context.Background()
	if counts, err := b.s.CountSessions(ctx); err != nil || len(counts) != 0 {
		t.Errorf("%v, %v", counts, err)
	}
	for i, ws := range []string{"w", "w", "v", ""} {
		if err := b.s.BeginSession(ctx, store.Session{Identity: fmt.Sprint("i", i), Address: "a", Workspace: ws}); err != nil {
			t.Fatal(err)
		}
	}
	counts, err := b.s.CountSessions(ctx)
	if diff := cmp.Diff(map[string]int64{"w": 2, "v": 1, "": 1}, counts); err != nil || diff != "" {
		t.Errorf("%v %s", err, diff)
	}
}

func hasAddress(t *testing.T, b *fixture) {
	b.begin("session", "session", 1)
	segments := []store.Segment{{Address: "backlog", Workspace: "ws", First: 1, Last: 1, Messages: 1, Data: []byte{1}}}
	_, err := b.s.AdvanceIndex(t.Context(), store.IndexMark{}, store.IndexMark{Generation: 1, Position: 1}, segments, nil, 1)
	if err != nil {
		t.Fatal(err)
	}
	for address, want := range map[string]bool{"session": true, "backlog": true, "new": false} {
		got, err := b.s.HasAddress(t.Context(), address)
		if got != want || err != nil {
			t.Errorf("%s: %v, %v", address, got, err)
		}
	}
}

func expireSessions(t *testing.T, b *fixture) {
	ctx := context.Background()
	b.begin("i", "a", 5)
	b.begin("j", "a", 1)
	b.commit(at("i", "a", 9, 5))
	if n, err := b.s.ExpireSessions(ctx, time.Now().Add(-time.Hour)); n != 0 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if n, err := b.s.ExpireSessions(ctx, time.Now().Add(time.Hour)); n != 2 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	b.want("i", "a", 9, 5)
}

func sessionsCancelled(t *testing.T, b *fixture) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_, expireErr := b.s.ExpireSessions(ctx, time.Now())
	_, countErr := b.s.CountSessions(ctx)
	for what, err := range map[string]error{
		"BeginSession":   b.s.BeginSession(ctx, session("i", "a", 1)),
		"TouchSessions":  b.s.TouchSessions(ctx, []store.Session{session("i", "a", 1)}),
		"ExpireSessions": expireErr, "CountSessions": countErr,
	} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v, want context.Canceled", what, err)
		}
	}
}

// Of sessions that begin concurrently, the newest epoch wins.
func raceOfBegins(t *testing.T, b *fixture) {
	const epochs = 6
	for r := range rounds {
		identity := fmt.Sprint("i", r)
		b.commit(at(identity, "a", 9, 1))
		fns := make([]func(), epochs)
		for k := range fns {
			fns[k] = func() {
				if err := b.s.BeginSession(context.Background(), session(identity, "a", uint64(k)+2)); err != nil && !errors.Is(err, store.ErrFenced) {
					t.Error(err)
				}
			}
		}
		together(fns...)
		b.want(identity, "a", 9, epochs+1)
	}
}

// Commits and touches of the same sessions, in different orders, do not deadlock.
func raceOfCommitsAndTouches(t *testing.T, b *fixture) {
	const n = 40
	var fns []func()
	for w := range 6 {
		commits, sessions := make([]store.Commit, n), make([]store.Session, n)
		for i := range n {
			name := fmt.Sprint("i", (i*(2*w+1))%n)
			commits[i], sessions[i] = at(name, "a", uint64(w), 1), session(name, "a", 1)
		}
		fns = append(fns, func() {
			for range 5 {
				if err := errors.Join(b.s.Commit(context.Background(), commits), b.s.TouchSessions(context.Background(), sessions)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	together(fns...)
	b.want("i0", "a", 5, 1)
}
