//go:build integration

package postgres_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// callMeter stores calls, and counts the blocks that PostgreSQL reads for them.
type callMeter struct {
	t     *testing.T
	s     *postgres.Store // has one connection
	calls int
}

func (m *callMeter) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *callMeter) newCall() store.Task {
	m.calls++
	id := fmt.Sprintf("%036d", m.calls)
	return store.Task{
		ID: id, RootID: id, IdempotencyKey: id, Workspace: "w", Owner: "u", ConversationOwner: "u", ContextID: fmt.Sprint(m.calls / 5), Implementation: "bot",
		Mode: store.TaskPool, State: store.TaskRunning, Gate: store.GateAdmitted, MaxAttempts: 1, CreatedAt: time.UnixMilli(int64(m.calls)),
	}
}

// call stores a call with three steps and an answer. A conversation has five of them.
func (m *callMeter) call() {
	w := &store.TaskWrite{Task: m.newCall(), Create: true, Join: &store.Join{}}
	m.must(store.SaveAlone(m.t.Context(), m.s, w))
	answer := store.TaskEvent{Kind: store.EventText, Data: make([]byte, 1024)}
	answer.Follow(&w.Events[len(w.Events)-1])
	for step := range 3 {
		w = &store.TaskWrite{Task: w.Task, Step: &store.CallStep{Name: fmt.Sprint(step)}}
		m.must(store.SaveAlone(m.t.Context(), m.s, w))
	}
	w = &store.TaskWrite{Task: w.Task, Output: []store.TaskEvent{answer}}
	w.Task.State, w.Task.Gate, w.Task.EndedAt = store.TaskCompleted, store.GateReleased, w.Task.CreatedAt
	m.must(store.SaveAlone(m.t.Context(), m.s, w))
	if !w.Done {
		m.t.Fatal("the call has not completed")
	}
}

// blocks returns the blocks that the store has read so far, of all tables and of the counters.
func (m *callMeter) blocks() (all, counters int) {
	_, err := m.s.Connections().Exec(m.t.Context(), `select pg_stat_force_next_flush()`)
	m.must(err)
	m.must(m.s.Connections().QueryRow(m.t.Context(), `select sum(n), sum(n) filter (where relname in ('task_counts', 'workspace_bytes'))
		from (select relname, heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit as n from pg_statio_user_tables) as t`).Scan(&all, &counters))
	return all, counters
}

// blocksAfter returns the blocks of an average call that follows some others.
func (m *callMeter) blocksAfter(calls int) (all, counters int) {
	const sample = 20
	for m.calls < calls {
		m.call()
	}
	allBefore, countersBefore := m.blocks()
	for range sample {
		m.call()
	}
	all, counters = m.blocks()
	all, counters = (all-allBefore)/sample, (counters-countersBefore)/sample
	m.t.Logf("after %d calls, a call reads %d blocks, of which %d are counters", calls, all, counters)
	return all, counters
}

func TestCallsCostTheSameUnderAnOpenSnapshot(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	m := &callMeter{t: t, s: open(t, url, postgres.Options{MaxConns: 1})}
	backup, err := pgx.Connect(t.Context(), url)
	m.must(err)
	defer backup.Close(context.Background())
	_, err = backup.Exec(t.Context(), `do $$ declare t text; begin for t in select relname from pg_stat_user_tables loop
		execute format('alter table %I set (autovacuum_enabled = false)', t); end loop; end $$`) // its reads would count
	m.must(err)
	_, err = backup.Exec(t.Context(), `begin isolation level repeatable read; select from tasks`)
	m.must(err)

	allEarly, countersEarly := m.blocksAfter(100)
	allLate, countersLate := m.blocksAfter(testtier.Size(500, 4000))
	if countersEarly == 0 || countersLate > countersEarly*3/2 || allLate > allEarly*3/2 { // the indexes gain a level
		t.Error("the cost of a call rises")
	}
	open, err := m.s.OpenTasks(t.Context(), "w")
	if open != 0 || err != nil {
		t.Errorf("%d calls count as open: %v", open, err)
	}
}
