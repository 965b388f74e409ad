package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// populate writes the state of the fixtures and returns fields of their manifest.
func populate() map[string]any {
	ids := map[string]string{}
	report := map[string]any{"IDs": ids}
	boss := agent("boss", client.Options{})
	writeDeadLetters(boss)
	writeBacklog(boss)
	writeKeys(boss)
	writeGrants(boss, ids)
	writeTasks(boss, ids)
	writeLaunch(boss, ids)

	// A pool whose only worker left before the last job was sent.
	w := worker("idle", client.Options{})
	boss.send(poolAddress("idle"), "done")
	w.expect("done").Ack()
	check(w.Close(ctx))
	time.Sleep(3 * time.Second) // The release records the departure in the background.
	boss.send(poolAddress("idle"), "sent to no worker")

	leaveJobs("render")
	writeCalls(ids, report)
	writeRetries(boss)
	return report
}

func jobs(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprintf("job-%d", i)
	}
	return list
}

// leaveJobs sends ten jobs to a pool and returns the pending ones. Jobs 0 and 2
// are done, jobs 1, 3 and 4 are in flight, and the rest is queued.
func leaveJobs(impl string) (pending []string) {
	all := jobs(10)
	w := worker(impl, client.Options{MaxUnacked: 3})
	agent(impl+"-sender", client.Options{}).send(poolAddress(impl), all...)
	w.expect("job-0").Ack()
	w.expect("job-1")
	w.expect("job-2").Ack()
	w.expect("job-3")
	w.expect("job-4")
	return append([]string{"job-1"}, all[3:]...)
}

func writeDeadLetters(boss *peer) {
	fail := client.Options{Handler: func(context.Context, *client.Message) error { return errors.New("cannot parse") }}
	picky, w := agent("picky", fail), worker("broken", fail)
	boss.send(picky.Address(), "bad message")
	boss.send(poolAddress("broken"), "bad job")
	for range 5 {
		await[client.HandlerFailed](picky)
	}
	for range 3 {
		await[client.HandlerFailed](w)
	}
	check(picky.Close(ctx))
	check(w.Close(ctx))
}

func writeBacklog(boss *peer) {
	// An agent that has never connected.
	must(boss.Send(ctx, agentAddress("newcomer"), []byte("\x00binary\xff"), client.WithMessageID("with-all-fields"),
		client.WithSubject("order.created"), client.WithType(client.ToolCall), client.WithMetadata(map[string]string{"k": "ü"})))
	boss.send(agentAddress("newcomer"), "second")

	// An agent that closed with a part of its backlog acknowledged.
	reader := agent("reader", client.Options{})
	boss.send(reader.Address(), "m0", "m1", "m2")
	reader.expect("m0").Ack()
	reader.expect("m1").Ack()
	reader.expect("m2")
	check(reader.Close(ctx))
	boss.send(reader.Address(), "m3")

	// An agent that is connected when the gateway stops.
	online := agent("online", client.Options{})
	boss.send(online.Address(), "m0", "m1")
	online.expect("m0").Ack()
	online.expect("m1")

	// A user who closed with everything acknowledged.
	alice := user("alice")
	boss.send(alice.Address(), "read")
	alice.expect("read").Ack()
	check(alice.Close(ctx))
	boss.send(alice.Address(), "unread")
}

func writeKeys(boss *peer) {
	kv := boss.Keys(client.KeySpace{})
	check(kv.Put(ctx, "plain", []byte("\x00value\xff"), 0))
	check(kv.Put(ctx, "expiring", []byte("for a day"), 24*time.Hour))
	must(kv.Add(ctx, "counter", 41, 0))
	for _, member := range []string{"a", "b"} {
		_, _, err := kv.AddMember(ctx, "set", []byte(member), 0)
		check(err)
	}
	check(boss.Keys(client.KeySpace{Scope: client.ScopeGlobal}).Put(ctx, "plain", []byte("global"), 0))
	check(boss.Keys(client.KeySpace{Scope: client.ScopeExclusive}).Put(ctx, "plain", []byte("exclusive"), 0))
	check(boss.SaveCheckpoint(ctx, "state", []byte("step 7"), client.DefaultTTL))
}

func writeGrants(boss *peer, ids map[string]string) {
	carol := user("carol")
	terms := client.GrantTerms{Operations: []string{"send"}, Hops: 1, Expires: time.Now().Add(24 * time.Hour), Reason: "errands"}
	ids["grant"] = must(carol.IssueGrant(ctx, boss.Address(), terms)).ID
	ids["derived grant"] = must(boss.DeriveGrant(ctx, ids["grant"], agentAddress("deputy"), client.GrantTerms{})).ID
	ids["revoked grant"] = must(carol.IssueGrant(ctx, boss.Address(), terms)).ID
	must(carol.RevokeGrant(ctx, ids["revoked grant"]))
	check(carol.Close(ctx))
}

// writeTasks leaves a task in each state but "starting". The type of each task
// is the name of its state.
func writeTasks(boss *peer, ids map[string]string) {
	create := func(state string, spec client.TaskSpec) string {
		spec.Type, spec.Key, spec.Payload, spec.Metadata = state, state, []byte("input of "+state), map[string]string{"k": state}
		ids[state] = must(boss.CreateTask(ctx, spec))
		return ids[state]
	}
	clerk := agent("clerk", client.Options{})
	assign := func(state string) string {
		id := create(state, client.TaskSpec{For: clerk.Address()})
		equal("assigned task", await[client.TaskAssigned](clerk).ID, id)
		return id
	}
	run := func(state string) string { return must(clerk.ClaimTask(ctx, assign(state))).ID }
	wait := func(state string, spec *aetherv1.WaitSpec) {
		op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: run(state), WaitSpec: spec}
		check(clerk.SendFrame(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}}))
		// The gateway handles a session's task requests in order.
		equal("status", string(must(clerk.Task(ctx, op.TaskId)).Status), state)
	}

	create("queued", client.TaskSpec{Pool: "batch", Attempts: 3})
	run("running")
	must(clerk.CompleteTask(ctx, run("completed")))
	must(clerk.FailTask(ctx, run("failed"), "out of memory"))
	must(boss.CancelTask(ctx, run("cancelled"), "not needed"))
	must(clerk.RejectTask(ctx, assign("rejected"), "not my job"))
	must(clerk.PauseTask(ctx, run("waiting_input"), "needs approval"))
	wait("waiting_authority", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_AUTHORITY, AuthorityRequestId: "request-1"})
	wait("waiting_dependency", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{ids["running"]}})
	wait("hibernated", &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Hibernation: &aetherv1.HibernationDescriptor{CheckpointKey: "state"},
	})
	assign("assigned")
}

// writeLaunch leaves a launch in the state "starting". The implementation "lazy"
// must be registered with the profile "process".
func writeLaunch(boss *peer, ids map[string]string) {
	o := connect(client.Options{Identity: client.Orchestrator("local", "1", "process")},
		jwt.MapClaims{"kind": "orchestrator", "workspaces": "*", "impl": "local", "spec": "1"})
	boss.send(agentAddress("lazy"), "wake up")
	a := await[client.Assigned](o).Assignment
	ids["starting"], ids["launch token"] = must(o.ClaimTask(ctx, a.TaskID)).ID, a.Token
}
