package storetest

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var conversationTests = []test{
	{"CreateCall", createCall},
	{"CreateAssignedCall", createAssignedCall},
	{"JoinNeedsAnIdleThread", joinNeedsAnIdleThread},
	{"RaceOfJoins", raceOfJoins},
	{"RaceOfCalls", raceOfCalls},
	{"BlockedThreads", blockedThreads},
	{"CallDefaults", callDefaults},
	{"ListConversations", listConversations},
	{"PinHistory", pinHistory},
	{"CallState", callState},
	{"KeptState", keptState},
	{"JournaledCallGetsANewSnapshotInEachTurn", journaledCallGetsANewSnapshotInEachTurn},
	{"StateOfARetriedCall", stateOfARetriedCall},
	{"DescendantsOfReplacedCalls", descendantsOfReplacedCalls},
	{"CallStateLimit", callStateLimit},
	{"ExpireConversations", expireConversations},
	{"KeepConversations", keepConversations},
	{"KeepOnlyPeoplesConversations", keepOnlyPeoplesConversations},
	{"CompletedRetention", completedRetention},
	{"ExpireConversationsBeforeTasks", expireConversationsBeforeTasks},
	{"RememberRetention", rememberRetention},
}

var trip = store.ConversationKey{Workspace: "w", Owner: "us::u::", ContextID: "trip"}

// tripCall returns a queued call of the conversation trip.
func tripCall(n int, id string) store.Task {
	t := task(n, id)
	t.Owner, t.ConversationOwner, t.ContextID, t.TreeID = trip.Owner, trip.Owner, trip.ContextID, id
	return t
}

func onlyNew(v *store.ThreadView) ([]*store.TaskWrite, error) {
	return []*store.TaskWrite{{Task: *v.New, Create: true}}, nil
}

func (b *fixture) succeeds(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) addCall(t store.Task) *store.Task {
	b.t.Helper()
	writes, err := b.s.CreateCall(b.t.Context(), store.NewCall{Task: t, Title: []byte(t.ID)}, onlyNew)
	b.succeeds(err)
	return &writes[0].Task
}

// endCall ends a call at the creation time of task n.
func (b *fixture) endCall(id string, state store.TaskState, n int) {
	b.t.Helper()
	t := b.task(id)
	t.State, t.EndedAt = state, task(n, "").CreatedAt
	_, _, err := UpdateTask(b.t.Context(), b.s, t)
	b.succeeds(err)
}

func (b *fixture) wantConversations(want ...string) {
	b.t.Helper()
	var got []string
	for after := (store.TaskPage{}); ; {
		page, err := b.s.ListConversations(b.t.Context(), trip.Workspace, trip.Owner, after, 1)
		if b.succeeds(err); len(page) == 0 {
			break
		}
		got, after = append(got, page[0].ContextID+" "+string(page[0].Title)), store.TaskPage{CreatedAt: page[0].UsedAt, ID: page[0].LastID}
	}
	if !slices.Equal(got, want) {
		b.t.Errorf("the conversations are %q, want %q", got, want)
	}
}

func idsIn(calls []store.Task) (ids []string) {
	for i := range calls {
		ids = append(ids, calls[i].ID)
	}
	return ids
}

func createCall(t *testing.T, b *fixture) {
	keyed := tripCall(5, "m")
	keyed.IdempotencyKey = "key"
	first := b.addCall(keyed)
	if late := b.addCall(tripCall(1, "z")); !late.CreatedAt.Equal(first.CreatedAt) {
		t.Errorf("the call of a gateway with a slow clock is created at %v", late.CreatedAt)
	}
	if late := b.addCall(tripCall(1, "a")); !late.CreatedAt.After(first.CreatedAt) {
		t.Errorf("a call with a lower id is created at %v", late.CreatedAt)
	}

	rejected := errors.New("rejected")
	reject := func(*store.ThreadView) ([]*store.TaskWrite, error) { return nil, rejected }
	keyed.ID, keyed.ContextID = "retry", "other"
	if writes, err := b.s.CreateCall(t.Context(), store.NewCall{Task: keyed}, reject); err != nil || writes[0].Done || writes[0].Task.ID != "m" {
		t.Errorf("a known key returns %v, %v", writes, err)
	}
	keyed.IdempotencyKey = ""
	if _, err := b.s.CreateCall(t.Context(), store.NewCall{Task: keyed}, reject); !errors.Is(err, rejected) {
		t.Errorf("the error is %v", err)
	}
	b.wantConversations("trip m")

	edit := store.NewCall{Task: tripCall(6, "edit"), Replaces: "z"}
	edit.Task.Gate = store.GateQueue
	_, err := b.s.CreateCall(t.Context(), edit, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
		if got := fmt.Sprint(idsIn(v.Open), idsIn(v.Replaced)); got != "[m z a] [z a]" {
			t.Errorf("the open and the replaced calls are %s", got)
		}
		v.Open[0].Rev++
		return []*store.TaskWrite{{Task: *v.New, Create: true}, {Task: v.Open[0]}}, nil
	})
	if _, stored, _ := b.s.Task(t.Context(), "edit"); err == nil || stored {
		t.Errorf("a decision with a conflict returns %v, and its call is stored: %v", err, stored)
	}
	_, err = b.s.CreateCall(t.Context(), edit, onlyNew)
	b.succeeds(err)
}

func createAssignedCall(t *testing.T, b *fixture) {
	running := func(n int, id, conversation, key string) store.Task {
		call := tripCall(n, id)
		call.State, call.ContextID, call.IdempotencyKey = store.TaskRunning, conversation, key
		return call
	}
	first := b.addCall(running(5, "m", "trip", "key"))
	if last, _, err := b.s.LastTaskEvent(t.Context(), "m", ""); err != nil || last.Seq != 2 {
		t.Errorf("the last event is %v, %v", last, err)
	}
	if late := b.addCall(running(1, "a", "trip", "")); !late.CreatedAt.After(first.CreatedAt) {
		t.Errorf("the call of a gateway with a slow clock is created at %v", late.CreatedAt)
	}
	if retry := b.addCall(running(6, "retry", "other", "key")); retry.ID != "m" {
		t.Errorf("a known key returns %s", retry.ID)
	}
	b.wantConversations("trip m")
	for round := range rounds {
		var ids [2]string
		create := func(i int) func() {
			return func() { ids[i] = b.addCall(running(10+round, fmt.Sprint(i, "-", round), "trip", fmt.Sprint(round))).ID }
		}
		if together(create(0), create(1)); ids[0] != ids[1] {
			t.Fatalf("one key made the calls %v", ids)
		}
	}

	gated := running(1000, "gated", "new", "")
	b.succeeds(b.s.SetCallDefault(t.Context(), store.Pool{Workspace: gated.Workspace, Implementation: gated.Implementation}, gated.Target, store.CallDefault{Gate: store.GateQueue}))
	var seen store.Gate
	_, err := b.s.CreateCall(t.Context(), store.NewCall{Task: gated}, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
		seen = v.Default
		return onlyNew(v)
	})
	if err != nil || seen != store.GateQueue {
		t.Errorf("the stored decision saw the default %q; error %v", seen, err)
	}

	blocked := tripCall(1001, "blocked")
	blocked.Gate = store.GateQueue
	b.addCall(blocked)
	if ids, _, err := b.s.AwaitedTasks(t.Context(), []string{"gated", "m"}); err != nil || !slices.Equal(ids, []string{"m"}) {
		t.Errorf("the calls that hold up their threads are %v, %v", ids, err)
	}
}

func raceOfCalls(t *testing.T, b *fixture) {
	for round := range rounds {
		var alone atomic.Int32
		create := func(id string) func() {
			return func() {
				call := tripCall(1, fmt.Sprint(id, round))
				call.ContextID, call.Gate = fmt.Sprint(round), store.GateAdmitted
				var first bool
				_, err := b.s.CreateCall(t.Context(), store.NewCall{Task: call}, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
					first = len(v.Open) == 0
					return onlyNew(v)
				})
				if err != nil {
					t.Error(err)
				} else if first {
					alone.Add(1)
				}
			}
		}
		if together(create("a"), create("b"), create("c")); alone.Load() != 1 {
			t.Fatalf("%d calls saw no other", alone.Load())
		}
	}
}

func blockedThreads(t *testing.T, b *fixture) {
	for i, context := range []string{"a", "a", "a", "b", "c"} {
		call := tripCall(i, fmt.Sprint(i))
		if call.ContextID = context; context != "b" {
			call.Gate = store.GateQueue
		}
		b.addCall(call)
	}
	first, more, err := b.s.BlockedThreads(t.Context(), store.Thread{}, 2)
	if err != nil || len(first) != 1 || first[0].ContextID != "a" || !more {
		t.Fatal(first, more, err)
	}
	if rest, more, err := b.s.BlockedThreads(t.Context(), first[0], 2); err != nil || len(rest) != 1 || rest[0].ContextID != "c" || more {
		t.Fatal(rest, more, err)
	}
	admit := func(v *store.ThreadView) ([]*store.TaskWrite, error) {
		v.Open[0].Gate = store.GateAdmitted
		return []*store.TaskWrite{{Task: v.Open[0]}}, nil
	}
	for _, id := range []string{"2", "3"} {
		_, err := b.s.ChangeThread(t.Context(), new(b.task(id)).Thread(), admit)
		b.succeeds(err)
	}
	if oldest, parallel := b.task("0"), b.task("3"); oldest.Gate != store.GateAdmitted || parallel.Gate != "" {
		t.Errorf("the gates are %q and %q", oldest.Gate, parallel.Gate)
	}
}

func callDefaults(t *testing.T, b *fixture) {
	const agent = "ag::w::worker::1"
	pool, n := store.Pool{Workspace: "w", Implementation: "worker"}, 0
	set := func(identity string, gate store.Gate, wantOfPool, wantOfAgent store.Gate) {
		t.Helper()
		b.succeeds(b.s.SetCallDefault(t.Context(), pool, identity, store.CallDefault{Gate: gate}))
		for target, want := range map[string]store.Gate{"": wantOfPool, agent: wantOfAgent} {
			n++
			call := tripCall(n, fmt.Sprint(n))
			if call.Target = target; b.addCall(call).Gate != want {
				t.Errorf("a call to %q does not have the gate %q", target, want)
			}
		}
	}
	set(agent, "", "", "")
	set(agent, store.GateQueue, store.GateQueue, store.GateQueue)
	set("", store.GateReject, store.GateReject, store.GateQueue)
	set(agent, store.GateQueue, store.GateQueue, store.GateQueue)
	set("", "", "", store.GateQueue)
	set(agent, "", "", "")
}

func listConversations(t *testing.T, b *fixture) {
	b.later.Store(int64(time.Until(task(9, "").CreatedAt)))
	other, foreign := tripCall(2, "second"), tripCall(3, "foreign")
	other.ContextID, foreign.ConversationOwner = "other", "us::v::"
	for _, call := range []store.Task{tripCall(1, "first"), other, foreign} {
		b.addCall(call)
	}
	b.wantConversations("other second", "trip first")
	b.succeeds(b.s.TouchConversation(t.Context(), trip))
	b.succeeds(b.s.RenameConversation(t.Context(), trip, "Paris"))
	b.wantConversations("trip Paris", "other second")
	b.succeeds(b.s.DeleteTasks(t.Context(), []string{"first"}))
	b.wantConversations("other second")
	if err := b.s.RenameConversation(t.Context(), trip, "gone"); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("the error is %v", err)
	}
}

func pinHistory(t *testing.T, b *fixture) {
	b.addCall(tripCall(1, "ended"))
	b.addCall(tripCall(2, "open"))
	own := b.addCall(tripCall(3, "own"))
	b.addCall(tripCall(4, "later"))
	b.endCall("ended", store.TaskCompleted, 5)
	for range 2 {
		if seqs, err := b.s.PinHistory(t.Context(), own); err != nil || !maps.Equal(seqs, map[string]int64{"open": 1}) {
			t.Errorf("the pinned seqs are %v (%v)", seqs, err)
		}
		b.endCall("open", store.TaskCompleted, 6)
	}
	b.succeeds(b.s.DeleteTasks(t.Context(), []string{"ended", "open", "own", "later"}))
	if usage, err := b.s.UsageOf(t.Context(), "w"); usage.Total() != 0 || err != nil {
		t.Errorf("the workspace still uses %v (%v)", usage, err)
	}
	if _, err := b.s.PinHistory(t.Context(), own); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("the error for a deleted call is %v", err)
	}
}

func anyCall(*store.Task) error { return nil }

// setState writes "key=value", and deletes "key".
func (b *fixture) setState(call *store.Task, writes ...string) {
	b.t.Helper()
	for _, w := range stateWrites(writes...) {
		b.succeeds(b.s.WriteState(b.t.Context(), call, w, anyCall))
	}
}

func (b *fixture) wantState(call *store.Task, keys store.StateRange, want string) {
	b.t.Helper()
	var got []string
	for more := true; more; {
		var page []store.StateEntry
		var err error
		page, more, err = b.s.ReadState(b.t.Context(), call, keys, 2, 1<<20)
		b.succeeds(err)
		for _, e := range page {
			got, keys.After = append(got, e.Key+"="+string(e.Value)), e.Key
		}
	}
	if strings.Join(got, " ") != want {
		b.t.Errorf("%s sees %q, want %q", call.ID, got, want)
	}
}

func (b *fixture) wantStateBytes(want int64) {
	b.t.Helper()
	if usage, err := b.s.UsageOf(b.t.Context(), "w"); usage[store.UsageKeys] != want || err != nil {
		b.t.Errorf("the state counts for %d bytes (%v), want %d", usage[store.UsageKeys], err, want)
	}
}

func callState(t *testing.T, b *fixture) {
	first, failed, second := b.addCall(tripCall(1, "first")), b.addCall(tripCall(2, "failed")), b.addCall(tripCall(3, "second"))
	b.setState(first, "a=0", "a=1", "b/1=1", "b/2=", "b/3=1", "c=1", "own=1", "own", "absent")
	b.wantStateBytes(5*512 + 15)
	b.setState(failed, "a=2")
	b.endCall("first", store.TaskCompleted, 4)
	b.wantState(failed, store.StateRange{}, "a=2")
	b.endCall("failed", store.TaskFailed, 5)
	b.setState(second, "b/3=3", "c")
	b.wantState(second, store.StateRange{}, "a=1 b/1=1 b/2= b/3=3")
	b.wantState(second, store.StateRange{Prefix: "b/"}, "b/1=1 b/2= b/3=3")
	b.wantState(second, store.StateRange{Prefix: "b/3", Exact: true}, "b/3=3")
	b.wantState(second, store.StateRange{Prefix: "c", Exact: true}, "")
	if page, more, err := b.s.ReadState(t.Context(), second, store.StateRange{}, 10, 1); len(page) != 1 || !more || err != nil {
		t.Errorf("a page without room is %v, %v, %v", page, more, err)
	}
	fenced := errors.New("fenced")
	if err := b.s.WriteState(t.Context(), second, store.StateWrite{StateEntry: store.StateEntry{Key: "a"}}, func(*store.Task) error { return fenced }); !errors.Is(err, fenced) {
		t.Errorf("the error is %v", err)
	}
	b.endCall("second", store.TaskCompleted, 6)

	// The old calls expire, and only the current values remain.
	third := b.addCall(tripCall(7, "third"))
	if n, err := b.s.ExpireTasks(t.Context(), task(7, "").CreatedAt, store.Retention{}); n != 3 || err != nil {
		t.Fatal(n, err)
	}
	b.wantState(third, store.StateRange{}, "a=1 b/1=1 b/2= b/3=3")
	b.wantStateBytes(4*512 + 13)
	b.succeeds(b.s.DeleteTasks(t.Context(), []string{"third"}))
	b.wantStateBytes(0)
}

func keptState(t *testing.T, b *fixture) {
	keeping := func(n int, id string) *store.Task {
		call := tripCall(n, id)
		call.Turn, call.Replay.KeepsState = 1, true
		return b.addCall(call)
	}
	first, second := keeping(1, "first"), keeping(2, "second")
	wantKept := func(want bool) {
		t.Helper()
		if got, err := b.s.HasKeptState(t.Context(), first.Thread()); got != want || err != nil {
			t.Fatalf("HasKeptState = %v, %v; want %v", got, err, want)
		}
	}
	wantKept(false)
	b.setState(first, "a=1", "b=1")
	wantKept(true)
	b.setState(second, "b=2")
	b.endCall("second", store.TaskFailed, 3)
	b.wantState(first, store.StateRange{}, "a=1 b=1")
	first.Turn++
	b.wantState(first, store.StateRange{}, "a=1 b=2")

	known := sha256.Sum256([]byte("a\x00"))
	if page, _, err := b.s.ReadState(t.Context(), first, store.StateRange{After: "a", Known: known[:]}, 10, 1<<20); len(page) != 1 || err != nil {
		t.Errorf("after the known keys: got %v, %v", page, err)
	}
	if _, _, err := b.s.ReadState(t.Context(), first, store.StateRange{After: "b", Known: known[:]}, 10, 1<<20); !errors.Is(err, store.ErrOtherKeys) {
		t.Errorf("after an unknown key: got %v", err)
	}
}

func callStateLimit(t *testing.T, b *fixture) {
	call := b.addCall(tripCall(1, "call"))
	huge := store.StateWrite{StateEntry: store.StateEntry{Key: "huge", Value: make([]byte, store.MaxStateBytes-1000)}}
	b.setState(call, "small=1")
	if err := b.s.WriteState(t.Context(), call, huge, anyCall); !errors.Is(err, store.ErrFull) {
		t.Errorf("the error is %v", err)
	}
	b.wantState(call, store.StateRange{}, "small=1")
}

func expireConversations(t *testing.T, b *fixture) {
	const linger = 20 * time.Second
	expire := func(before int, want ...string) {
		t.Helper()
		_, err := b.s.ExpireTasks(t.Context(), task(before, "").CreatedAt, store.Retention{MaxAge: linger})
		b.succeeds(err)
		left, err := b.s.Tasks(t.Context(), store.TaskFilter{}, store.TaskPage{}, 10)
		if got := idsIn(left); err != nil || !slices.Equal(got, want) {
			t.Fatalf("at %d the calls %q remain (%v), want %q", before, got, err, want)
		}
	}
	replaced := tripCall(2, "replaced")
	replaced.Gate = store.GateReplaced
	for _, call := range []store.Task{tripCall(1, "oldest"), replaced, tripCall(3, "old"), tripCall(4, "last")} {
		b.addCall(call)
	}
	b.endCall("oldest", store.TaskCompleted, 1)
	b.endCall("replaced", store.TaskCompleted, 2)
	b.endCall("old", store.TaskFailed, 12)
	expire(15, "last", "old", "oldest")
	b.endCall("last", store.TaskCompleted, 30)
	expire(21, "last", "old", "oldest")
	expire(22, "last", "old")
	b.wantConversations("trip oldest")
	expire(33)
	b.wantConversations()
}
