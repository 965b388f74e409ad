package compat

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestUpgradeDowntime measures an upgrade from the newest release: from SIGTERM until the new gateway, which
// migrates, has answered a call. Ten times the stored calls may take twice as long.
func TestUpgradeDowntime(t *testing.T) {
	testtier.OnlyLong(t, "the upgrades of the fixtures")
	few := upgradeDowntime(t, 30_000)
	t.Logf("with 30,000 calls: %v", few)
	testtier.Measure(t, "with 300,000 calls", upgradeDowntime(t, 300_000), 2*few)
}

func upgradeDowntime(t *testing.T, calls int) time.Duration {
	s, next := newServers(t), testservices.Gateway(t)
	old := s.serve(t, try(newest().gateway()).or(t))
	answerOneCall(t, old)
	db := try(pgx.Connect(t.Context(), s.postgres)).or(t)
	defer db.Close(t.Context())
	multiplyCalls(t, db, calls)
	files := filesOfCalls(t, db)

	began := time.Now()
	old.terminate(t)
	upgraded := s.serve(t, next)
	answerOneCall(t, upgraded)
	downtime := time.Since(began)

	equal(t, "the files of the tables of calls and of their indexes", filesOfCalls(t, db), files)
	upgraded.terminate(t)
	return downtime
}

// answerOneCall stores a call with a step and an answer.
func answerOneCall(t *testing.T, g *gateway) {
	agent, caller := g.agent(t, "writer"), g.agent(t, "caller")
	ctx, stop := context.WithTimeout(t.Context(), timeout)
	defer stop()
	served := make(chan error, 1)
	go func() {
		served <- agent.Serve(ctx, func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "write", func(_ context.Context, call *client.Call) (int, error) { return call.WriteString("the answer") })
			return err
		}, client.ServeResumable())
	}()
	answer := try(caller.Call(ctx, agent.Address(), "the request", client.InConversation("chat"))).or(t)
	equal(t, "the answer", try(answer.Text(ctx)).or(t), "the answer")
	stop()
	<-served
	check(t, agent.Close(t.Context()))
	check(t, caller.Close(t.Context()))
}

// multiplyCalls copies the rows of the only call under new ids, each in a conversation of its own.
func multiplyCalls(t *testing.T, db *pgx.Conn, calls int) {
	const ofTask = `'task_id', t.task_id || n`
	script := `set session_replication_role = replica;` // the triggers only count usage, and would take minutes
	for table, changed := range map[string]string{
		"tasks":         `'id', t.id || n, 'root_id', t.id || n, 'tree_id', t.id || n, 'idempotency_key', n, 'context_id', n`,
		"conversations": `'context_id', n, 'last_id', t.last_id || n`,
		"task_events":   ofTask, "packed_events": ofTask, "call_steps": ofTask,
	} {
		script += fmt.Sprintf(`insert into %[1]s select copied.* from only %[1]s t, generate_series(2, %[2]d) n,
			jsonb_populate_record(t, jsonb_build_object(%[3]s)) copied;`, table, calls, changed)
	}
	for _, statements := range []string{script, "vacuum analyze", "checkpoint"} {
		try(db.Exec(t.Context(), statements)).or(t)
	}
	var stored int
	check(t, db.QueryRow(t.Context(), `select count(*) from tasks join call_steps on task_id = id`).Scan(&stored))
	equal(t, "the stored calls", stored, calls)
}

// filesOfCalls changes if PostgreSQL rewrites a table of calls, or builds an index on one.
func filesOfCalls(t *testing.T, db *pgx.Conn) (files []string) {
	check(t, db.QueryRow(t.Context(), `select array_agg(relname || ' ' || relfilenode order by relname) from pg_class left join pg_index on indexrelid = oid
		where coalesce(indrelid, oid)::regclass::text in ('tasks', 'task_events', 'packed_events', 'call_steps', 'conversations')`).Scan(&files))
	return files
}
