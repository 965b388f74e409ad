package quota

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newFile(t *testing.T) *sqlitefile.File {
	t.Helper()
	file, err := sqlitefile.Open(filepath.Join(t.TempDir(), "gateway.db"))
	must(t, err)
	t.Cleanup(func() { must(t, file.Close()) })
	must(t, sqlite.Migrate(t.Context(), file))
	return file
}

// newGuarded returns a guarded store, and the log whose messages fill the workspace "w".
func newGuarded(t *testing.T) (store.Store, *fixedLog) {
	t.Helper()
	s, err := sqlite.Open(t.Context(), newFile(t), sqlite.Options{})
	must(t, err)
	log := &fixedLog{}
	return startMeter(t, s, log, 1).Guard(s), log
}

func newTask(id string) store.Task {
	return store.Task{ID: id, Workspace: "w", Creator: "c", Mode: store.TaskPool, State: store.TaskQueued, MaxAttempts: 1, IdempotencyKey: "key of " + id}
}

func wantFull(t *testing.T, what string, err error) {
	t.Helper()
	if !isFull(err) {
		t.Errorf("%s: %v, want ERR_QUOTA_EXCEEDED", what, err)
	}
}

func TestFullWorkspaceGetsNoNewTasks(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	s, log := newGuarded(t)
	_, _, err := storetest.CreateTask(ctx, s, newTask("first"))
	must(t, err)
	log.messages.Store(limit)

	_, _, err = storetest.CreateTask(ctx, s, newTask("second"))
	wantFull(t, "a new task", err)
	retry := newTask("first")
	retry.ID = "retry"
	if got, created, err := storetest.CreateTask(ctx, s, retry); got.ID != "first" || created || err != nil {
		t.Errorf("a retry got %q, created %v: %v", got.ID, created, err)
	}
	launch := newTask("launch")
	launch.Mode = store.TaskStart
	_, _, err = storetest.CreateTask(ctx, s, launch)
	must(t, err)

	full, other := &store.TaskWrite{Task: newTask("third"), Create: true}, &store.TaskWrite{Task: newTask("fourth"), Create: true}
	other.Task.Workspace = "other"
	if err := s.SaveTasks(ctx, []*store.TaskWrite{full, other}); err != nil || full.Done || !other.Done {
		t.Errorf("stored in the full workspace: %v; in the other: %v; %v", full.Done, other.Done, err)
	}
}

func TestConversationOfAFullWorkspaceCannotGrow(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	s, log := newGuarded(t)
	create := func(id, key string) ([]*store.TaskWrite, error) {
		call := newTask(id)
		call.Owner, call.ConversationOwner, call.ContextID, call.IdempotencyKey = "c", "c", "trip", key
		return s.CreateCall(ctx, store.NewCall{Task: call}, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
			return []*store.TaskWrite{{Task: *v.New, Create: true}}, nil
		})
	}
	first, err := create("first", "key")
	must(t, err)
	call, allowed := &first[0].Task, func(*store.Task) error { return nil }
	w := store.StateWrite{StateEntry: store.StateEntry{Key: "notes"}}
	must(t, s.WriteState(ctx, call, w, allowed))
	log.messages.Store(2 * limit)

	for _, key := range []string{"", "another key"} {
		_, err = create("second", key)
		wantFull(t, "a new call", err)
	}
	if retry, err := create("retry", "key"); err != nil || retry[0].Task.ID != "first" {
		t.Errorf("a retry got %v: %v", retry, err)
	}
	wantFull(t, "a write", s.WriteState(ctx, call, w, allowed))
	w.Delete = true
	must(t, s.WriteState(ctx, call, w, allowed))
}

func TestAcceptedTasksCanEnd(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	s, log := newGuarded(t)
	task, _, err := storetest.CreateTask(ctx, s, newTask("a"))
	must(t, err)
	output := func(size int) error {
		e, _, err := s.LastTaskEvent(ctx, "a", "")
		must(t, err)
		e.Seq, e.Kind, e.Name, e.Data = e.Seq+1, store.EventText, "", make([]byte, size)
		e.Bytes += e.Size()
		next, done, err := storetest.UpdateTask(ctx, s, task, e)
		if done {
			task = next
		}
		return err
	}
	log.messages.Store(2 * limit)
	must(t, output(800))
	wantFull(t, "a long answer beyond the headroom", output(800))
	log.messages.Store(limit)
	must(t, output(limit/headroomShare-10_000))
	wantFull(t, "an answer that exceeds the headroom", output(10_000))

	_, _, err = storetest.Save(ctx, s, store.TaskWrite{Task: task, Restart: &store.TaskRestart{Repeated: []store.TaskEvent{{Kind: store.EventText, Data: make([]byte, 10_000)}}}})
	wantFull(t, "a retry that repeats output", err)

	task.State, task.Reason = store.TaskWaitingInput, strings.Repeat("x", 16_000)
	if task, _, err = storetest.UpdateTask(ctx, s, task); err != nil || len(task.Reason) != 16_000 {
		t.Fatalf("the question has %d bytes: %v", len(task.Reason), err)
	}
	task.PausedAt = time.Now()
	if got, _, err := storetest.UpdateTask(ctx, s, task); err != nil || len(got.Reason) > shortReason {
		t.Fatalf("the reason of a pause has %d bytes: %v", len(got.Reason), err)
	}
	task.Rev++
	task.State, task.PausedAt = store.TaskFailed, time.Time{}
	if got, done, err := storetest.UpdateTask(ctx, s, task); !done || err != nil || len(got.Reason) == 0 || len(got.Reason) > shortReason {
		t.Errorf("ended: %v, with a reason of %d bytes: %v", done, len(got.Reason), err)
	}
}

func TestKeysOfAFullWorkspaceCannotGrow(t *testing.T) {
	t.Parallel()
	for _, account := range []store.KVAccount{{Name: store.KVWorkspaceAccount + "w"}, {Name: "implementation i", Writer: "w"}} {
		s, log := newGuarded(t)
		change := func(key string, verb store.KVVerb, size int) error {
			return s.ChangeKV(t.Context(), store.KVSpace{}, key, account, func(time.Time, *store.KVRow) (store.KVChange, error) {
				return store.KVChange{Verb: verb, Value: make([]byte, size)}, nil
			})
		}
		must(t, change("large", store.KVPut, 1_000_000))
		must(t, change("small", store.KVPut, 1))
		log.messages.Store(limit - 1_000_000)
		wantFull(t, "a new key", change("new", store.KVPut, 1))
		wantFull(t, "a larger value", change("small", store.KVPut, 2000))
		must(t, change("small", store.KVPut, 100))
		must(t, change("large", store.KVDelete, 0))
		must(t, change("new", store.KVPut, 900_000))
	}
}

func TestFullWorkspaceGetsNoNewCardsOrGrants(t *testing.T) {
	t.Parallel()
	s, log := newGuarded(t)
	put := func(operator bool, size int) error {
		_, err := s.PutCard(t.Context(), store.Card{CardKey: store.CardKey{Workspace: "w", Implementation: "i", Operator: operator}, Summary: make([]byte, size)})
		return err
	}
	must(t, put(false, 100))
	log.messages.Store(2 * limit)
	wantFull(t, "a larger card", put(false, 101))
	must(t, put(false, 99))
	must(t, put(true, 1000))

	grant := store.Grant{ID: "g", RootID: "g", Workspaces: []string{"w"}, Terms: "{}"}
	wantFull(t, "a grant", s.AddGrants(t.Context(), []store.Grant{grant}, 10))
	grant.Workspaces = []string{"other"}
	must(t, s.AddGrants(t.Context(), []store.Grant{grant}, 10))
}

func TestFullWorkspaceConfirmsAStoredInput(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	s, log := newGuarded(t)
	call, _, err := storetest.CreateTask(ctx, s, newTask("call"))
	must(t, err)
	body := store.CallInput{List: "payment", Digest: []byte("first"), Data: []byte("paid")}
	must(t, s.AddCallInput(ctx, &call, body))
	log.messages.Store(2 * limit)

	must(t, s.AddCallInput(ctx, &call, body))
	body.Digest = []byte("second")
	wantFull(t, "a new body", s.AddCallInput(ctx, &call, body))
}
