package storetest

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/aether-gateway/gateway/internal/store"
)

var taskEventTests = []test{
	{"TransitionsStoreStatusEvents", transitionsStoreStatusEvents},
	{"AppendFollowsTheLastEvent", appendFollowsTheLastEvent},
	{"AppendsRaceWithTransitions", appendsRaceWithTransitions},
	{"UpdateWithEventsIsAtomic", updateWithEventsIsAtomic},
	{"SavedOutputAndStepsAreAtomic", savedOutputAndStepsAreAtomic},
	{"RestartRepeatsOutputBetweenItsStatuses", restartRepeatsOutputBetweenItsStatuses},
	{"UpdateNeedsTheEventsOfItsTurn", updateNeedsTheEventsOfItsTurn},
	{"EventPagesAreBounded", eventPagesAreBounded},
	{"EventsExpireWithTheirTask", eventsExpireWithTheirTask},
	{"CallKeysCountPerOwner", callKeysCountPerOwner},
	{"SavedTasksHaveTheirOwnResults", savedTasksHaveTheirOwnResults},
	{"SavedTransitionsStoreTheSameEvents", savedTransitionsStoreTheSameEvents},
	{"ConcurrentSavesKeepTheCounts", concurrentSavesKeepTheCounts},
	{"AwaitedTasks", awaitedTasks},
}

// following returns text events that follow a task's last event.
func (b *fixture) following(id string, texts ...string) (events []store.TaskEvent) {
	b.t.Helper()
	e, ok, err := b.s.LastTaskEvent(context.Background(), id, "")
	if err != nil || !ok {
		b.t.Error(ok, err)
	}
	for _, text := range texts {
		e.Seq, e.Kind, e.Name, e.Data, e.Bytes = e.Seq+1, store.EventText, "", []byte(text), e.Bytes+int64(store.TaskEventOverhead+len(text))
		events = append(events, e)
	}
	return events
}

func (b *fixture) appendEvents(batches ...[]store.TaskEvent) []bool {
	b.t.Helper()
	stored, err := b.s.AppendTaskEvents(context.Background(), batches)
	if err != nil {
		b.t.Error(err)
	}
	return stored
}

// history returns a task's events as "attempt kind name data", and checks their seqs.
func (b *fixture) history(id string) (lines []string) {
	b.t.Helper()
	pages, err := b.s.ReadTaskEvents(context.Background(), []store.TaskCursor{{TaskID: id}}, 1000, 1<<20)
	if err != nil {
		b.t.Fatal(err)
	}
	for i, e := range pages[0].Events {
		if e.Seq != int64(i+1) {
			b.t.Errorf("event %d has seq %d", i+1, e.Seq)
		}
		lines = append(lines, strings.Join(strings.Fields(fmt.Sprintf("%d %s %s %s", e.Attempt, e.Kind, e.Name, e.Data)), " "))
	}
	return lines
}

func (b *fixture) wantHistory(id string, want ...string) {
	b.t.Helper()
	if got := b.history(id); !slices.Equal(got, want) {
		b.t.Errorf("the events of %s are %q, want %q", id, got, want)
	}
}

func transitionsStoreStatusEvents(_ *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	b.change("a", func(t *store.Task) { t.State = store.TaskAssigned })
	b.change("a", func(t *store.Task) { t.State = store.TaskRunning })
	b.change("a", func(t *store.Task) { t.Holder = "another" })
	b.change("a", func(t *store.Task) { t.State, t.Attempt, t.Reason = store.TaskQueued, 2, `bröken\x` })
	b.change("a", func(t *store.Task) { t.State, t.PausedAt, t.Reason = store.TaskWaitingInput, sec(1), "" })
	b.wantHistory("a", "1 status queued", "1 status running", "2 reset", `2 status queued bröken\x`, "2 status paused")
}

func appendFollowsTheLastEvent(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"), task(1, "b"))
	fresh, stale := b.following("a", "x", "\x00"), b.following("b", "1", "2", "3")
	b.change("b", func(t *store.Task) { t.State = store.TaskCancelled })
	if stored := b.appendEvents(stale, fresh); !slices.Equal(stored, []bool{false, true}) {
		t.Errorf("stored: %v", stored)
	}
	if stored := b.appendEvents(fresh); !slices.Equal(stored, []bool{false}) {
		t.Errorf("stored again: %v", stored)
	}
	if stored := b.appendEvents(b.following("a", "lost", "y", "z")[1:]); !slices.Equal(stored, []bool{false}) {
		t.Errorf("stored after a hole: %v", stored)
	}
	b.wantHistory("a", "1 status queued", "1 text x", "1 text \x00")
	b.wantHistory("b", "1 status queued", "1 status cancelled")
}

func appendsRaceWithTransitions(t *testing.T, b *fixture) {
	const rounds = 30
	b.createTask(task(0, "a"))
	appended := 0
	atOnce(func() {
		for range rounds {
			if slices.Contains(b.appendEvents(b.following("a", "x", "y")), true) {
				appended += 2
			}
		}
	}, func() {
		for range rounds {
			b.change("a", func(t *store.Task) { t.Attempt++ })
		}
	})
	if got, want := len(b.history("a")), 1+2*rounds+appended; got != want {
		t.Errorf("%d events, want %d", got, want)
	}
}

func updateWithEventsIsAtomic(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	update := func(x store.Task, events []store.TaskEvent, want bool) {
		t.Helper()
		x.State = store.TaskCompleted
		if _, done, err := UpdateTask(context.Background(), b.s, x, events...); done != want || err != nil {
			t.Errorf("done: %v, %v", done, err)
		}
	}
	old, stale := b.task("a"), b.following("a", "stale", "too")
	b.appendEvents(b.following("a", "first"))
	update(old, stale, false)
	b.change("a", func(t *store.Task) { t.Holder = "another" })
	update(old, b.following("a", "of an old revision"), false)
	update(b.task("a"), b.following("a", "second", "last"), true)
	b.wantHistory("a", "1 status queued", "1 text first", "1 text second", "1 text last", "1 status completed")
}

func restartRepeatsOutputBetweenItsStatuses(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	asking := b.change("a", func(x *store.Task) { x.State = store.TaskWaitingInput })
	r := store.TaskWrite{Task: asking, Restart: &store.TaskRestart{Reason: "lost", Repeated: []store.TaskEvent{{Kind: store.EventText, Data: []byte("kept"), Written: 1}}}}
	r.Task.Attempt, r.Task.Reason = 2, "why?"
	stored, done, err := Save(t.Context(), b.s, r)
	if diff := cmp.Diff(b.task("a"), stored, wholeTasks); !done || err != nil || diff != "" {
		t.Fatal(done, err, diff)
	}
	b.wantHistory("a", "1 status queued", "1 status waiting_input", "2 reset", "2 status queued lost", "2 text kept", "2 status waiting_input why?")
	last, err := b.s.LastTransitions(t.Context(), "a")
	want := []store.TaskEvent{{Seq: 3, Kind: store.EventReset}, {Seq: 4, Kind: store.EventStatus, Name: "queued"}, {Seq: 6, Kind: store.EventStatus, Name: "waiting_input"}}
	if diff := cmp.Diff(want, last, cmpopts.SortSlices(func(a, b store.TaskEvent) bool { return a.Seq < b.Seq })); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

func updateNeedsTheEventsOfItsTurn(t *testing.T, b *fixture) {
	var writes []*store.TaskWrite
	for i, c := range []struct{ turn, written int64 }{{1, 2}, {1, 3}, {2, 1}, {2, 0}} {
		id := fmt.Sprint(i)
		b.createTask(task(i, id))
		output := b.following(id, "the second event of turn 1")
		output[0].Turn, output[0].Written = 1, 2
		b.appendEvents(output)
		writes = append(writes, &store.TaskWrite{Task: b.change(id, func(x *store.Task) { x.Turn = c.turn }), Written: c.written})
	}
	err := b.s.SaveTasks(t.Context(), writes)
	for i, want := range []bool{true, false, false, true} {
		if err != nil || writes[i].Done != want {
			t.Errorf("write %d: done is %t: %v", i, writes[i].Done, err)
		}
	}
}

func eventPagesAreBounded(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	b.appendEvents(b.following("a", "2", "3", "4", strings.Repeat("5", 5000), "6", "7"))
	cursors := []store.TaskCursor{{TaskID: "a"}, {TaskID: "a", After: 3}, {TaskID: "none"}, {TaskID: "a", After: 4}, {TaskID: "a", After: 7}}
	pages, err := b.s.ReadTaskEvents(context.Background(), cursors, 3, 1000)
	var got []string
	for _, page := range pages {
		got = append(got, fmt.Sprint(len(page.Events), page.More))
	}
	if want := []string{"3 true", "1 true", "0 false", "3 false", "0 false"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("the pages are %q, want %q: %v", got, want, err)
	}
}

func eventsExpireWithTheirTask(t *testing.T, b *fixture) {
	ctx := context.Background()
	wantBytes := func(least, most int64) {
		t.Helper()
		if n := b.usage("w")[store.UsageTaskEvents]; n < least || n > most {
			t.Errorf("the workspace has %d bytes, want %d to %d", n, least, most)
		}
	}
	b.createTask(task(0, "a"), task(1, "b"))
	b.change("a", func(t *store.Task) { t.State = store.TaskRunning })
	b.appendEvents(b.following("a", strings.Repeat("x", 5000)))
	wantBytes(5000, 5500)
	b.change("a", func(t *store.Task) { t.State, t.EndedAt = store.TaskCompleted, sec(1) })
	wantBytes(5000, 5500)
	if _, err := b.s.ExpireTasks(ctx, sec(1).Add(time.Hour), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	wantBytes(0, 0)
	if n, err := b.s.PurgeTaskEvents(ctx, 100); n != 4 || err != nil {
		t.Errorf("purged %d events: %v", n, err)
	}
	b.wantHistory("a")
	b.wantHistory("b", "1 status queued")
}

func callKeysCountPerOwner(t *testing.T, b *fixture) {
	for _, c := range [][4]string{{"a", "us::u::1", "us::u::", "a"}, {"b", "us::u::2", "us::u::", "a"}, {"c", "us::u::2", "", "c"}, {"d", "us::v::1", "us::v::", "d"}} {
		x := task(0, c[0])
		x.Creator, x.Owner, x.IdempotencyKey = c[1], c[2], "key"
		if stored, _, err := CreateTask(context.Background(), b.s, x); stored.ID != c[3] || err != nil {
			t.Errorf("creating %s gave %s: %v", c[0], stored.ID, err)
		}
	}
}

// The transitions of one statement differ in the events that they add.
func savedTransitionsStoreTheSameEvents(t *testing.T, b *fixture) {
	ctx := context.Background()
	changes := map[string]func(*store.Task){
		"assigned": func(x *store.Task) { x.State = store.TaskAssigned },
		"running":  func(x *store.Task) { x.State, x.Reason = store.TaskRunning, `bröken\x` },
		"paused":   func(x *store.Task) { x.PausedAt = sec(1) },
		"retried":  func(x *store.Task) { x.Attempt = 2 },
		"charged":  func(x *store.Task) { x.State, x.EndedAt = store.TaskCompleted, sec(1) },
	}
	var writes []*store.TaskWrite
	for name, change := range changes {
		for _, workspace := range []string{"alone", "together"} {
			x := task(0, workspace+name)
			x.Workspace = workspace
			if b.createTask(x); name == "charged" {
				b.appendEvents(b.following(x.ID, strings.Repeat("x", 2000)))
			}
		}
		b.change("alone"+name, change)
		x := b.task("together" + name)
		change(&x)
		writes = append(writes, &store.TaskWrite{Task: x})
	}
	if err := b.s.SaveTasks(ctx, writes); err != nil || slices.ContainsFunc(writes, func(w *store.TaskWrite) bool { return !w.Done }) {
		t.Fatalf("the writes are incomplete: %v", err)
	}
	for name := range changes {
		b.wantHistory("together"+name, b.history("alone"+name)...)
	}
	if alone, together := b.usage("alone"), b.usage("together"); alone[store.UsageTaskEvents] < 2000 || !maps.Equal(alone, together) {
		t.Errorf("the workspaces have %v and %v bytes", alone, together)
	}
	b.wantHistory("togetherassigned", "1 status queued")
	b.wantHistory("togetherpaused", "1 status queued", "1 status paused")
	b.wantHistory("togetherretried", "1 status queued", "2 reset", "2 status queued")
}

func savedTasksHaveTheirOwnResults(t *testing.T, b *fixture) {
	ctx := context.Background()
	keyed := func(id string) store.Task {
		x := task(0, id)
		x.Owner, x.IdempotencyKey, x.Payload = "us::u::", "key", []byte("\x00payload")
		return x
	}
	running := func(id string) store.Task {
		x := b.task(id)
		x.State, x.Reason, x.Holder, x.Turn, x.StartedAt = store.TaskRunning, "why", "holder", 2, sec(3)
		return x
	}
	b.createTask(task(0, "current"), task(0, "stale"), task(0, "writing"))
	stale, invalid := running("stale"), task(0, "invalid")
	invalid.Type = "\x00"
	claimed := task(0, "claimed")
	claimed.Owner, claimed.State = "owner", store.TaskRunning
	b.change("stale", func(t *store.Task) { t.State = store.TaskCancelled })
	b.appendEvents(b.following("writing", "text"))
	writes := []*store.TaskWrite{
		{Task: keyed("new"), Create: true},
		{Task: keyed("repeated"), Create: true},
		{Task: invalid, Create: true},
		{Task: running("current")},
		{Task: stale},
		{Task: b.task("writing")},
		{Task: claimed, Create: true},
	}
	if err := b.s.SaveTasks(ctx, writes); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, w := range writes {
		if !w.Done {
			got = append(got, fmt.Sprint("invalid: ", errors.Is(w.Err, store.ErrText)))
			continue
		}
		var events []string
		for _, e := range w.Events {
			events = append(events, fmt.Sprintf("%d %s %s", e.Seq, e.Name, e.Data))
		}
		got = append(got, strings.Join(events, ", "))
		if w.Create {
			pages, err := b.s.ReadTaskEvents(ctx, []store.TaskCursor{{TaskID: w.Task.ID}}, 10, 1000)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(pages[0].Events, w.Events, cmpopts.EquateEmpty()); diff != "" {
				t.Error(diff)
			}
		}
		w.Task.Payload = nil
		if diff := cmp.Diff(b.task(w.Task.ID), w.Task, wholeTasks); diff != "" {
			t.Error(diff)
		}
	}
	if want := []string{"1 queued ", "invalid: false", "invalid: true", "2 running why", "invalid: false", "", "1 queued , 2 running "}; !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
	if payload, err := b.s.TaskPayload(ctx, "new"); string(payload) != "\x00payload" || err != nil {
		t.Errorf("the payload is %q: %v", payload, err)
	}
	b.wantHistory("stale", "1 status queued", "1 status cancelled")
}

// Each transaction creates tasks and ends those of the round before, in two workspaces.
func concurrentSavesKeepTheCounts(t *testing.T, b *fixture) {
	const size = 6
	ctx := context.Background()
	gateway := func(name string) func() {
		return func() {
			var open []*store.TaskWrite
			for round := range 10 {
				var writes []*store.TaskWrite
				for i := range size {
					x := task(0, fmt.Sprint(name, round, "-", i))
					x.Workspace = []string{"v", "w"}[i%2]
					writes = append(writes, &store.TaskWrite{Task: x, Create: true})
				}
				for _, w := range open {
					w.Task.State, w.Task.EndedAt = store.TaskCompleted, sec(1)
					writes = append(writes, &store.TaskWrite{Task: w.Task})
				}
				if err := b.s.SaveTasks(ctx, writes); err != nil || slices.ContainsFunc(writes, func(w *store.TaskWrite) bool { return !w.Done }) {
					t.Errorf("round %d of %s is incomplete: %v", round, name, err)
				}
				open = writes[:size]
			}
		}
	}
	atOnce(gateway("a"), gateway("b"), gateway("c"))
	if n, err := b.s.OpenTasks(ctx, "w"); n != 3*size/2 || err != nil {
		t.Errorf("%d open tasks, want %d: %v", n, 3*size/2, err)
	}
}

func awaitedTasks(t *testing.T, b *fixture) {
	ctx := context.Background()
	err := errors.Join(b.s.WaitTask(ctx, "first", []string{"a", "c"}), b.s.WaitTask(ctx, "second", []string{"a", "d"}))
	got, _, readErr := b.s.AwaitedTasks(ctx, []string{"a", "b", "c"})
	if slices.Sort(got); !slices.Equal(got, []string{"a", "c"}) || err != nil || readErr != nil {
		t.Errorf("the awaited tasks are %q: %v, %v", got, err, readErr)
	}
}

func savedOutputAndStepsAreAtomic(t *testing.T, b *fixture) {
	var finishes, steps []*store.TaskWrite
	for i, id := range []string{"current", "appended", "changed"} {
		b.createTask(task(i, id))
		w := &store.TaskWrite{Task: b.task(id), Output: b.following(id, "one", "two")}
		steps = append(steps, &store.TaskWrite{Task: w.Task, Step: &store.CallStep{Name: "step"}})
		w.Task.State = store.TaskCompleted
		finishes = append(finishes, w)
	}
	b.appendEvents(b.following("appended", "other"))
	b.change("changed", func(t *store.Task) { t.Holder = "another" })
	if err := errors.Join(b.s.SaveTasks(t.Context(), finishes), b.s.SaveTasks(t.Context(), steps)); err != nil {
		t.Fatal(err)
	}
	b.wantHistory("current", "1 status queued", "1 text one", "1 text two", "1 status completed")
	b.wantHistory("appended", "1 status queued", "1 text other")
	b.wantHistory("changed", "1 status queued")
	for i, w := range finishes {
		stored, err := b.s.CallSteps(t.Context(), store.StepQuery{TaskID: w.Task.ID})
		if err != nil || w.Done != (i == 0) || w.Done != (len(w.Events) == 3) || steps[i].Done != (i == 1) || steps[i].Done != (len(stored) == 1) {
			t.Errorf("%s: output %v with %d events, step %v with %d rows: %v", w.Task.ID, w.Done, len(w.Events), steps[i].Done, len(stored), err)
		}
	}
}
