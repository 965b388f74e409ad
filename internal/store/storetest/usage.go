package storetest

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var usageTests = []test{
	{"tasks count until they expire", tasksCountUntilTheyExpire},
	{"the inputs of a queued call count", inputsOfAQueuedCallCount},
	{"the output that a queued call repeats counts", repeatedOutputCounts},
	{"steps count until they are purged with their call", stepsCountUntilTheyArePurged},
	{"inputs are ordered and bounded, and count until they are purged", inputsAreOrderedAndBounded},
	{"journals are atomic with output and transitions", recordsAreAtomicWithOutputAndTransitions},
	{"journals share a write with state", journalsShareAWriteWithState},
	{"a first read opens the state", firstReadOpensTheState},
	{"an emptied call gets the current state", emptiedCallGetsTheCurrentState},
	{"journals are atomic, and count until they are purged", journalsAreAtomicAndCountUntilTheyArePurged},
	{"held calls are found, with their last report", heldCallsAreFoundWithTheirLastReport},
	{"a reset within a turn is charged once", resetWithinATurnIsChargedOnce},
	{"keys count for their workspace or their last writer", keysCountForTheirWorkspaceOrWriter},
	{"cards and grants count until they are removed", cardsAndGrantsCount},
	{"concurrent writers keep the counts exact", concurrentWritersKeepTheCountsExact},
}

// usage returns a workspace's usage, which both ways of reading must agree on.
func (b *fixture) usage(workspace string) store.WorkspaceUsage {
	b.t.Helper()
	one, err := b.s.UsageOf(b.t.Context(), workspace)
	if err != nil {
		b.t.Fatal(err)
	}
	if all, err := b.s.AllUsage(b.t.Context()); err != nil || !maps.Equal(all[workspace], one) {
		b.t.Errorf("AllUsage has %v for %s, and UsageOf has %v: %v", all[workspace], workspace, one, err)
	}
	return one
}

func (b *fixture) wantUsage(workspace string, kind store.UsageKind, want int64) {
	b.t.Helper()
	if got := b.usage(workspace)[kind]; got != want {
		b.t.Errorf("%s has %d bytes of %s, want %d", workspace, got, kind, want)
	}
}

func tasksCountUntilTheyExpire(t *testing.T, b *fixture) {
	alone, saved, other := task(0, "a"), task(1, "b"), task(2, "c")
	alone.Payload, alone.ContextID, alone.CorrelationID, alone.IdempotencyKey = make([]byte, 100_000), "cöntext", "correlation", "key"
	saved.Payload, saved.Spec, other.Workspace = make([]byte, 3000), store.Spec{Metadata: map[string]string{"k": "vä"}}, "other"
	b.createTask(alone, other)
	if _, created, err := CreateTask(t.Context(), b.s, alone); err != nil {
		t.Fatal(created, err)
	}
	write := &store.TaskWrite{Task: saved, Create: true}
	save := func() {
		t.Helper()
		if err := b.s.SaveTasks(t.Context(), []*store.TaskWrite{write}); err != nil || !write.Done {
			t.Fatal(write.Done, err)
		}
	}
	save()
	b.wantUsage("w", store.UsageTasks, alone.Size()+saved.Size())

	alone.Wait, saved.Reason = &store.Wait{Reason: 1}, strings.Repeat("ö", 300)
	b.change("a", func(x *store.Task) { x.State, x.Wait = store.TaskWaitingInput, alone.Wait })
	write.Create, write.Task.State, write.Task.EndedAt, write.Task.Reason = false, store.TaskFailed, sec(1), saved.Reason
	save()
	b.wantUsage("w", store.UsageTasks, alone.Size()+saved.Size())

	if _, err := b.s.ExpireTasks(t.Context(), sec(2), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	b.wantUsage("w", store.UsageTasks, alone.Size())
	b.wantUsage("other", store.UsageTasks, other.Size())
}

func inputsOfAQueuedCallCount(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	for range 2 {
		events := b.following("a", strings.Repeat("x", 5000))
		events[0].Kind = store.EventInput
		if _, done, err := UpdateTask(t.Context(), b.s, b.task("a"), events...); !done || err != nil {
			t.Fatal(done, err)
		}
		b.wantUsage("w", store.UsageTaskEvents, events[0].Bytes)
	}
	b.change("a", func(x *store.Task) { x.State, x.EndedAt = store.TaskCancelled, sec(1) })
	if _, err := b.s.ExpireTasks(t.Context(), sec(2), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	// A second task shows a count that has become negative.
	b.createTask(task(1, "aa"))
	b.change("aa", func(x *store.Task) { x.State = store.TaskRunning })
	b.wantUsage("w", store.UsageTaskEvents, 2*store.TaskEventOverhead)
}

func repeatedOutputCounts(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	r := store.TaskWrite{Task: b.task("a"), Restart: &store.TaskRestart{Repeated: []store.TaskEvent{{Kind: store.EventText, Data: make([]byte, 5000), At: sec(1), Written: 1}}}}
	r.Task.Attempt++
	if _, done, err := Save(t.Context(), b.s, r); !done || err != nil {
		t.Fatal(done, err)
	}
	b.wantUsage("w", store.UsageTaskEvents, 3*store.TaskEventOverhead+r.Restart.Repeated[0].Size())
}

func stepsCountUntilTheyArePurged(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"), task(1, "b"))
	stale := b.task("a")
	failed := store.CallStep{Name: "ö", Failed: true, Attempt: 1, Data: make([]byte, 9000)}
	result := store.CallStep{Name: "ö", MediaType: "application/json", Attempt: 2, Data: []byte("1")}
	empty := store.CallStep{Name: "z"}
	for _, step := range []store.CallStep{failed, result, empty} {
		if _, done, err := Save(t.Context(), b.s, store.TaskWrite{Task: b.task("a"), Step: &step}); !done || err != nil {
			t.Fatal(done, err)
		}
	}
	if _, done, err := Save(t.Context(), b.s, store.TaskWrite{Task: stale, Step: &failed}); done || err != nil {
		t.Fatal("a stale revision:", done, err)
	}
	b.wantUsage("w", store.UsageTaskEvents, result.Size()+empty.Size())
	result.Bytes = result.Size()
	if got, err := b.s.CallSteps(t.Context(), store.StepQuery{TaskID: "a", First: "zz", WithData: true}); err != nil || !reflect.DeepEqual(got, []store.CallStep{result}) {
		t.Errorf("the steps after zz are %+v: %v", got, err)
	}
	if got, err := b.s.CallSteps(t.Context(), store.StepQuery{TaskID: "a", Last: "z"}); err != nil || len(got) != 1 || got[0].Name != "z" {
		t.Errorf("the steps up to z are %+v: %v", got, err)
	}

	b.change("a", func(x *store.Task) { x.State, x.EndedAt = store.TaskCancelled, sec(1) })
	if _, err := b.s.ExpireTasks(t.Context(), sec(2), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	if _, err := b.s.PurgeTaskEvents(t.Context(), 100); err != nil {
		t.Fatal(err)
	}
	b.wantUsage("w", store.UsageTaskEvents, 0)
}

func resetWithinATurnIsChargedOnce(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"))
	b.change("a", func(x *store.Task) { x.State = store.TaskRunning })
	events := b.following("a", strings.Repeat("x", 5000), "")
	events[1].Kind = store.EventReset
	if _, done, err := UpdateTask(t.Context(), b.s, b.task("a"), events...); !done || err != nil {
		t.Fatal(done, err)
	}
	b.wantUsage("w", store.UsageTaskEvents, events[1].Bytes)
}

func keysCountForTheirWorkspaceOrWriter(t *testing.T, b *fixture) {
	put := func(space store.KVSpace, account, writer string, size int, expires time.Time) {
		t.Helper()
		err := b.s.ChangeKV(t.Context(), space, "k", store.KVAccount{Name: account, Writer: writer}, func(time.Time, *store.KVRow) (store.KVChange, error) {
			return store.KVChange{Verb: store.KVPut, Value: make([]byte, size), ExpiresAt: expires}, nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	own, global := store.KVSpace{Workspace: "w", Scope: 2}, store.KVSpace{Scope: 1, Implementation: "i"}
	put(own, store.KVWorkspaceAccount+"w", "w", 1500, time.Time{})
	put(global, "implementation i", "w", 10, time.Time{})
	b.wantUsage("w", store.UsageKeys, 3*store.KVStep)
	put(global, "implementation i", "w", 4000, time.Time{})
	b.wantUsage("w", store.UsageKeys, 6*store.KVStep)
	put(global, "implementation i", "other", 4000, b.now().Add(-time.Second))
	b.wantUsage("w", store.UsageKeys, 2*store.KVStep)
	b.wantUsage("other", store.UsageKeys, 4*store.KVStep)
	if _, err := b.s.ExpireKV(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.deleteKV(own, "k")
	if all, err := b.s.AllUsage(t.Context()); len(all) > 0 || err != nil {
		t.Errorf("the usage is %v: %v", all, err)
	}
}

func cardsAndGrantsCount(t *testing.T, b *fixture) {
	card := store.Card{CardKey: store.CardKey{Workspace: "w", Implementation: "i"}, Summary: []byte("summary"), Document: []byte("document")}
	b.putCard(card.CardKey, "a longer summary than the next", "")
	b.putCard(card.CardKey, string(card.Summary), string(card.Document))
	b.putCard(store.CardKey{Implementation: "i", Operator: true}, "for all workspaces", "")
	b.wantUsage("w", store.UsageCards, card.Size())

	grant := b.grant("a", func(g *store.Grant) { g.Workspaces, g.Terms = []string{"w", "other"}, `{"reason":"ö"}` })
	b.addGrants(grant, b.grant("b", func(g *store.Grant) { g.Workspaces = nil }))
	b.addGrants(grant)
	b.revokeGrants(1, "a")
	b.wantUsage("w", store.UsageGrants, grant.Size())

	if _, err := b.s.RemoveCards(t.Context(), card.CardKey); err != nil {
		t.Fatal(err)
	}
	if _, err := b.s.ExpireGrants(t.Context(), b.now().Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	if all, err := b.s.AllUsage(t.Context()); len(all) > 0 || err != nil {
		t.Errorf("the usage is %v: %v", all, err)
	}
}

// The writers charge two workspaces in opposite orders, and move one key between them.
func concurrentWritersKeepTheCountsExact(t *testing.T, b *fixture) {
	const writers, rounds = 8, 5
	ctx, spaces := t.Context(), []string{"w", "other"}
	grant, card := b.grant("", nil), store.Card{Summary: []byte("summary")}
	write := func(id, first, second string) error {
		var tasks []*store.TaskWrite
		var grants []store.Grant
		for _, workspace := range []string{first, second} {
			w, g := &store.TaskWrite{Task: task(0, id+workspace), Create: true}, grant
			w.Task.Workspace, g.ID, g.RootID, g.SubjectID, g.Workspaces = workspace, w.Task.ID, w.Task.ID, id, []string{workspace}
			tasks, grants = append(tasks, w), append(grants, g)
		}
		c := card
		c.Workspace, c.Implementation = first, id
		_, err := b.s.PutCard(ctx, c)
		return errors.Join(err, b.s.SaveTasks(ctx, tasks), b.s.AddGrants(ctx, grants, manyGrants),
			b.s.ChangeKV(ctx, store.KVSpace{Scope: 1, Implementation: "i"}, "k", store.KVAccount{Name: "implementation i", Writer: first},
				func(time.Time, *store.KVRow) (store.KVChange, error) {
					return store.KVChange{Verb: store.KVPut, Value: []byte(id)}, nil
				}))
	}
	var wg sync.WaitGroup
	for i := range writers {
		wg.Go(func() {
			for n := range rounds {
				if err := write(fmt.Sprint(i, "-", n), spaces[i%2], spaces[1-i%2]); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
	one := task(0, "")
	for _, workspace := range spaces {
		b.wantUsage(workspace, store.UsageTasks, writers*rounds*one.Size())
		b.wantUsage(workspace, store.UsageGrants, writers*rounds*grant.Size())
		b.wantUsage(workspace, store.UsageCards, writers/2*rounds*card.Size())
	}
	if keys := b.usage("w")[store.UsageKeys] + b.usage("other")[store.UsageKeys]; keys != store.KVStep {
		t.Errorf("one key counts as %d bytes", keys)
	}
}
