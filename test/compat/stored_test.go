//go:build integration

package compat

import (
	"context"
	"fmt"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
)

// storeCalls fills an empty deployment with finished calls.
func storeCalls(t *testing.T, g *gateway, db *pgx.Conn, calls int) {
	answerOneCall(t, g)
	multiplyCalls(t, db, calls)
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
	script := `set local session_replication_role = replica;` // the triggers only count usage, and would take minutes
	for table, changed := range map[string]string{
		"tasks":         `'id', t.id || n, 'root_id', t.id || n, 'tree_id', t.id || n, 'idempotency_key', n, 'context_id', n`,
		"conversations": `'context_id', n, 'last_id', t.last_id || n`,
		"task_events":   ofTask, "packed_events": ofTask, "call_steps": ofTask, "call_journal": ofTask,
	} {
		script += fmt.Sprintf(`insert into %[1]s select copied.* from only %[1]s t, generate_series(2, %[2]d) n,
			jsonb_populate_record(t, jsonb_build_object(%[3]s)) copied;`, table, calls, changed)
	}
	for _, statements := range []string{script, "vacuum analyze"} {
		try(db.Exec(t.Context(), statements)).or(t)
	}
	var stored int
	check(t, db.QueryRow(t.Context(), `select count(*) from tasks where id in (select task_id from call_journal)`).Scan(&stored))
	equal(t, "the stored calls", stored, calls)
}
