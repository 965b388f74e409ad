//go:build integration

package postgres_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

// joinCalls stores calls that each begin a conversation.
func joinCalls(t *testing.T, s store.Store, first, count int) (calls []store.Task) {
	t.Helper()
	var writes []*store.TaskWrite
	for i := first; i < first+count; i++ {
		id := fmt.Sprintf("%036d", i)
		calls = append(calls, store.Task{
			ID: id, Workspace: "w", Creator: "caller", Owner: "caller", ConversationOwner: "caller", ContextID: id, IdempotencyKey: id,
			Implementation: "worker", Mode: store.TaskPool, State: store.TaskRunning, Gate: store.GateAdmitted, MaxAttempts: 1, CreatedAt: time.Now(),
		})
		writes = append(writes, &store.TaskWrite{Task: calls[i-first], Create: true, Join: &store.Join{}})
	}
	if err := s.SaveTasks(t.Context(), writes); err != nil || !writes[0].Done {
		t.Fatal(err, writes[0].Err)
	}
	return calls
}

// A connection keeps the plans that it has made for a small table without statistics.
func TestNewCallsReadNoOtherCallsOfTheirWorkspace(t *testing.T) {
	t.Parallel()
	const group = 50
	ctx, url := t.Context(), withTables(t).URL()
	for first := 0; first < 6*group; first += group {
		s := open(t, url, postgres.Options{})
		if _, _, err := s.ExistingTask(ctx, &store.Task{Owner: "caller", Workspace: "w", IdempotencyKey: "new"}); err != nil {
			t.Fatal(err)
		}
		joinCalls(t, s, first, group)
		_ = s.Close()
	}
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx)
	// A server process reports its counts when it ends.
	var inserted, read int64
	for deadline := time.Now().Add(hangGuard); inserted < 6*group; time.Sleep(10 * time.Millisecond) {
		const query = `select pg_stat_get_tuples_inserted('tasks'::regclass), pg_stat_get_tuples_returned('tasks_by_workspace'::regclass)`
		if err := conn.QueryRow(ctx, query).Scan(&inserted, &read); err != nil || time.Now().After(deadline) {
			t.Fatalf("the server has counted %d calls: %v", inserted, err)
		}
	}
	if read > 0 {
		t.Errorf("%d new calls read %d entries of their workspace's index", inserted, read)
	}
}

func TestConcurrentLookupsGetTheirOwnTasks(t *testing.T) {
	t.Parallel()
	s := open(t, withTables(t).URL(), postgres.Options{})
	var readers sync.WaitGroup
	for _, call := range joinCalls(t, s, 0, 20) {
		for asked, want := range map[*store.Task]string{
			{ID: call.ID}:       call.ID,
			{ID: call.ID + "?"}: "",
			{Owner: call.Owner, Workspace: "w", IdempotencyKey: call.ID}:     call.ID,
			{Creator: call.Owner, Workspace: "w", IdempotencyKey: call.ID}:   call.ID,
			{Owner: "other", Workspace: "w", IdempotencyKey: call.ID}:        "",
			{Owner: call.Owner, Workspace: "other", IdempotencyKey: call.ID}: "",
		} {
			readers.Go(func() {
				if got, ok, err := s.ExistingTask(t.Context(), asked); err != nil || got.ID != want || ok != (want != "") {
					t.Errorf("got %q, %v, %v; want %q", got.ID, ok, err, want)
				}
			})
		}
	}
	readers.Wait()
}
