package create_test

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// upgrade is a store whose schema is final only once a test says so.
type upgrade struct {
	allTasks
	final *atomic.Bool
}

type allTasks = store.Tasks

func (u upgrade) RequireFinal(_ context.Context, _ int64, feature string) error {
	if u.final.Load() {
		return nil
	}
	return &store.NotFinalError{Feature: feature}
}

func duringUpgrade(final *atomic.Bool, log *strings.Builder) func(*task.Options) {
	return func(o *task.Options) {
		withAllOptions(o)
		o.Store, o.Logger = upgrade{o.Store, final}, slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn}))
	}
}

// repeat reports whether a request gets the first task. Any other result must be a rejection of its key.
func repeat(t *testing.T, n *tasktest.Node, identity string, r *request, first string) bool {
	t.Helper()
	response, err := n.Tasks.Creation.CreateFor(t.Context(), process(identity), r)
	switch {
	case err == nil && response.GetTaskId() != first:
		t.Errorf("%s: %s gets a second task", r.GetIdempotencyKey(), identity)
	case err != nil && (err.Code != wireerr.KeyReused || !strings.Contains(err.Message, first) && !strings.Contains(err.Message, "on behalf")):
		t.Errorf("%s: %s gets %v", r.GetIdempotencyKey(), identity, err)
	}
	return err == nil
}

func command(t *testing.T, n *tasktest.Node, id string, events ...machine.Event) {
	t.Helper()
	for _, event := range events {
		if _, err := n.Tasks.Writer.Change(t.Context(), id, machine.Command{Event: event}); err != nil {
			t.Fatal(err)
		}
	}
}

// completeAndDelete lets tasks.completed_retention delete a task.
func completeAndDelete(t *testing.T, c *tasktest.Cluster, id string) {
	t.Helper()
	w := &store.TaskWrite{Task: tasktest.Stored(t, c, id)}
	w.Task.State, w.Task.EndedAt, w.Task.NotifiedRev = store.TaskCompleted, time.Now().Add(-time.Minute), w.Task.Rev+1
	if err := store.SaveAlone(t.Context(), c.Store, w); err != nil {
		t.Fatal(err)
	}
	if deleted, err := c.Store.ExpireTasks(t.Context(), time.Now(), store.Retention{Tasks: time.Hour, Completed: time.Second}); deleted != 1 {
		t.Fatal(deleted, err)
	}
}

// change is a difference between two requests, with the kinds of key for which they are still one task.
type change struct {
	apply        func(*request)
	same, ofWork bool
}

var changes = map[string]change{
	"nothing":               {func(*request) {}, true, true},
	"the start time":        {func(r *request) { r.StartAtMs = time.Now().Add(time.Hour).UnixMilli() }, true, true},
	"the trace":             {func(r *request) { r.Traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01" }, true, true},
	"the order of watchers": {func(r *request) { r.Watchers = []string{"role::staff", "bob", "bob"} }, true, true},
	"the grant":             {func(r *request) { r.Authorization = onBehalfOf("ann", "g2") }, true, true},
	"the metadata":          {func(r *request) { r.Metadata["a"] = "2" }, true, true},
	"the payload":           {func(r *request) { r.Payload = []byte("april") }, false, true},
	"the watchers":          {func(r *request) { r.Watchers = r.Watchers[:1] }, false, true},
	"the type":              {apply: func(r *request) { r.TaskType = "export" }},
	"the pool":              {apply: func(r *request) { r.TargetImplementation = "exporter" }},
	"the target":            {apply: func(r *request) { r.AssignmentMode, r.TargetAgentId = targeted, "ag::w::importer::1" }},
	"the viewer":            {apply: func(r *request) { r.Viewer = "cy" }},
	"the context":           {apply: func(r *request) { r.ContextId = "d" }},
	"no completion event":   {apply: func(r *request) { r.CompletionEvent = nil }},
	"the event's name":      {apply: func(r *request) { r.CompletionEvent.EventName = "over" }},
	"the event's statuses": {apply: func(r *request) {
		r.CompletionEvent.OnStatuses = []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_FAILED}
	}},
	"the grant's subject": {apply: func(r *request) { r.Authorization = onBehalfOf("bob", "g1") }},
	"no grant":            {apply: func(r *request) { r.Authorization = nil }},
}

func TestKeyOfAnotherTaskIsRejectedInEveryProcessAndState(t *testing.T) {
	for _, state := range []string{"queued", "failed", "deleted"} {
		t.Run(state, func(t *testing.T) {
			tasktest.WithBoss(t, withAllOptions, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
				for first, second := range map[string]string{"sv::web::1": "sv::web::2", "sv::fixed::1": "sv::fixed::1"} {
					id := createAs(t, boss.Node, first, fullRequest(state))
					switch state {
					case "failed":
						command(t, boss.Node, id, machine.Fail)
					case "deleted":
						completeAndDelete(t, c, id)
					}
					for name, change := range changes {
						for ofWork, want := range map[bool]bool{false: change.same, true: change.ofWork} {
							r := fullRequest(state)
							r.IdempotencyKeyOfWork = ofWork
							change.apply(r)
							if got := repeat(t, boss.Node, second, r, id); got != want {
								t.Errorf("%s task of %s, key of work %v: a change of %s is accepted: %v", state, second, ofWork, name, got)
							}
						}
					}
				}
			})
		})
	}
}

func TestNotifyAndCallsAreOtherTasks(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		notifying, call := keyed("task"), keyed("call")
		notifying.Notify, call.Call = true, &aetherv1.CallRequest{}
		if repeat(t, boss.Node, "us::ann::2", notifying, createAs(t, boss.Node, "us::ann::1", keyed("task"))) {
			t.Error("a request with notify gets a task without it")
		}
		if repeat(t, boss.Node, "ag::w::a::1", keyed("call"), createAs(t, boss.Node, "ag::w::a::1", call)) {
			t.Error("a request for a task gets a call")
		}
	})
}

func TestCancelledReminderRejectsAnotherTime(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		reminder := func(hours time.Duration, ofWork bool) *request {
			r := keyed("k")
			r.StartAtMs, r.IdempotencyKeyOfWork = time.Now().Add(hours*time.Hour).UnixMilli(), ofWork
			return r
		}
		id := createAs(t, boss.Node, "sv::web::1", reminder(1, false))
		command(t, boss.Node, id, machine.Cancel)
		accepts := func(r *request) bool { return repeat(t, boss.Node, "sv::web::2", r, id) }
		if same, moved, computed := accepts(reminder(1, false)), accepts(reminder(2, false)), accepts(reminder(2, true)); !same || moved || !computed {
			t.Errorf("accepted: the same time %v, another time %v, another run's time %v", same, moved, computed)
		}
	})
}

func TestKeysKeepTheirEarlierFormUntilTheUpgradeIsFinal(t *testing.T) {
	var final atomic.Bool
	var log strings.Builder
	tasktest.WithBoss(t, duringUpgrade(&final, &log), func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		n, april := boss.Node, fullRequest("order-7")
		april.Payload = []byte("april")
		first := createAs(t, n, "sv::web::1", fullRequest("order-7"))
		// A gateway that computed another digest would run the tasks of its predecessor again.
		if stored := tasktest.Stored(t, c, first); stored.SharedKey != "88S9DFdgdVBvFht6LRWSNtuT" || stored.Spec.SharedKey != stored.SharedKey {
			t.Errorf("the digest is %s, and the spec %s", stored.SharedKey, stored.Spec.Encode())
		}
		if !repeat(t, n, "sv::web::1", april, first) || !strings.Contains(log.String(), "first_task="+first) {
			t.Errorf("another payload is rejected, or not logged: %s", &log)
		}
		twin := createAs(t, n, "sv::web::2", april)

		final.Store(true)
		if twin == first || !repeat(t, n, "sv::web::3", fullRequest("order-7"), first) || !repeat(t, n, "sv::web::4", april, twin) {
			t.Error("the earlier digests do not find their tasks")
		}
		if repeat(t, n, "sv::web::1", april, first) {
			t.Error("another payload is accepted")
		}
		completeAndDelete(t, c, first)
		if !repeat(t, n, "sv::web::5", fullRequest("order-7"), first) {
			t.Error("the earlier digest has not outlasted its task")
		}
	})
}

// countedLookups is a store that counts the look-ups of single keys.
type countedLookups struct {
	allTasks
	count *atomic.Int64
}

func (c countedLookups) HasSharedKey(ctx context.Context, key string) (bool, error) {
	c.count.Add(1)
	return c.allTasks.HasSharedKey(ctx, key)
}

func TestCreationsLookForTheEarlierFormOnlyWhileSuchAKeyRemains(t *testing.T) {
	var final atomic.Bool
	var lookups atomic.Int64
	options := func(o *task.Options) {
		withAllOptions(o)
		o.Store = countedLookups{upgrade{o.Store, &final}, &lookups}
	}
	tasktest.WithBoss(t, options, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		earlier := createAs(t, boss.Node, "sv::web::1", keyed("earlier"))
		final.Store(true)
		createAs(t, boss.Node, "sv::web::1", keyed("beside it"))
		completeAndDelete(t, c, earlier)
		time.Sleep(time.Second)
		if !repeat(t, boss.Node, "sv::web::2", keyed("earlier"), earlier) || lookups.Load() != 2 {
			t.Errorf("beside a key of the earlier form, two creations have made %d look-ups", lookups.Load())
		}
		if _, err := c.Store.ExpireTasks(t.Context(), time.Now(), store.Retention{Tasks: time.Minute}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		createAs(t, boss.Node, "sv::web::1", keyed("after it"))
		if lookups.Load() != 2 {
			t.Error("a creation still looks for the earlier form")
		}
	})
}

// A gateway that computed another digest or fingerprint would run or reject the tasks of its predecessor.
func TestSharedKeyKeepsItsStoredForm(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		stored := tasktest.Stored(t, c, createAs(t, boss.Node, "sv::web::1", fullRequest("order-7")))
		if got := stored.SharedKey + " " + stored.Spec.Fingerprint; got != "~HA3_aPxtW3FJJjyuWlEqo55y 1wbssPHV.eKUELCqo" {
			t.Errorf("the digest and the fingerprint are %s", got)
		}
	})
}
