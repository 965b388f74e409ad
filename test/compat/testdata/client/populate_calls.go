package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// script answers the calls of the fixtures. A call's request is its name.
func script(ctx context.Context, call *client.Call) error {
	switch call.Text {
	case "completed":
		fmt.Fprint(call, "Grüße, ")
		fmt.Fprint(call.Output("reasoning"), "a greeting")
		check(call.WriteData("chart", "image/png", []byte("\x89PNG\x00\xff")))
		fmt.Fprint(call, "世界\r\n")
	case "failed":
		fmt.Fprint(call, "partial")
		return errors.New("model is down")
	case "rejected":
		return call.Reject("not my job")
	case "retried", "flaky reply":
		if fmt.Fprint(call, "attempt ", call.Attempt); call.Attempt == 1 {
			return errors.New("model is down")
		}
	case "question", "second question", "dialogue", "retried turn", "replied", "stopped at a question":
		fmt.Fprint(call, "plan;")
		return call.NeedsInput("Read the logs?")
	case "approve":
		fmt.Fprint(call, "read;")
		return call.NeedsInput("Drop the database?")
	case "refuse":
		fmt.Fprint(call, "kept")
	default:
		fmt.Fprint(call, "partial")
		<-ctx.Done()
	}
	return nil
}

// writeCalls leaves calls of the user erin in every state. It reports their events and
// one conversation as this SDK reads them.
func writeCalls(ids map[string]string, report map[string]any) {
	oracle := agent("oracle", client.Options{Card: &client.Card{
		Name: "Oracle", Description: "Knows everything.", Version: "7", Public: true, MaxAttempts: 2, InputModes: []string{"text/plain"},
		Skills: []*client.Skill{{Id: "foresee", Name: "Foresee", Tags: []string{"future"}}},
	}}).serve(script)
	erin := user("erin")
	callAt := func(to, name string, options ...client.CallOption) *client.Answer {
		a := must(erin.Call(ctx, to, name, append(options, client.WithCallKey(name), client.WithCallMetadata(map[string]string{"k": name}))...))
		ids["call "+name] = a.ID
		return a
	}
	// converse reads until the call ends or asks, and again after each reply.
	converse := func(a *client.Answer, want client.TaskStatus, replies ...string) *client.Answer {
		_, _ = a.Text(ctx)
		for _, reply := range replies {
			check(a.Reply(ctx, reply))
			_, _ = a.Text(ctx)
		}
		equal("status", a.Status(), want)
		return a
	}
	call := func(name string, options ...client.CallOption) *client.Answer {
		return callAt(oracle.Address(), name, options...)
	}
	run := func(name string, options ...client.CallOption) *client.Answer {
		a := call(name, options...)
		awaitText(a)
		return a
	}
	wait := func(name string, spec *aetherv1.WaitSpec) {
		op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: run(name).ID, WaitSpec: spec}
		check(oracle.SendFrame(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}}))
		equal("status", string(must(oracle.Task(ctx, op.TaskId)).Status), name)
	}
	chat, twice := client.InConversation("chat"), client.WithCallAttempts(2)

	converse(call("completed", chat), client.TaskCompleted)
	converse(call("dialogue", chat), client.TaskCompleted, "approve", "refuse")
	converse(call("retried", chat, twice), client.TaskCompleted)
	converse(call("retried turn", twice), client.TaskCompleted, "flaky reply")
	converse(call("failed"), client.TaskFailed)
	converse(call("rejected"), client.TaskRejected)
	converse(call("question"), client.TaskWaitingInput)
	converse(call("second question"), client.TaskWaitingInput, "approve")
	check(converse(call("stopped at a question"), client.TaskWaitingInput, "approve").Cancel(ctx))
	check(run("cancelled").Cancel(ctx))
	run("running")
	run("running with a further attempt", twice)
	wait("waiting_authority", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_AUTHORITY, AuthorityRequestId: "request-2"})
	wait("waiting_dependency", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{ids["call running with a further attempt"]}})
	wait("hibernated", &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Hibernation: &aetherv1.HibernationDescriptor{CheckpointKey: "state"},
	})

	sleeper := agent("sleeper", client.Options{}).serve(script)
	a := converse(callAt(sleeper.Address(), "replied"), client.TaskWaitingInput)
	check(sleeper.Close(ctx))
	check(a.Reply(ctx, "stored reply"))
	callAt(sleeper.Address(), "queued")
	must(erin.PauseTask(ctx, callAt(sleeper.Address(), "paused").ID, "later"))
	callAt(poolAddress("sleeper"), "queued for a pool")

	// The implementation "dormant" must be registered with the profile "vm".
	o := connect(client.Options{Identity: client.Orchestrator("cloud", "1", "vm")},
		jwt.MapClaims{"kind": "orchestrator", "workspaces": "*", "impl": "cloud", "spec": "1"})
	callAt(agentAddress("dormant"), "launching")
	launch := await[client.Assigned](o).Assignment
	must(o.ClaimTask(ctx, launch.TaskID))
	ids["launch token of a call"] = launch.Token

	report["Answers"], report["Conversation"] = readAnswers(erin, ids), readConversation(erin, "chat")
}

func readAnswers(p *peer, ids map[string]string) map[string][]client.AnswerEvent {
	answers := map[string][]client.AnswerEvent{}
	for key, id := range ids {
		name, isCall := strings.CutPrefix(key, "call ")
		if !isCall {
			continue
		}
		a := must(p.Attach(ctx, id))
		stored, cancel := context.WithTimeout(ctx, time.Second) // An open call has no last event.
		for e, err := range a.Events(stored) {
			if err == nil {
				answers[name] = append(answers[name], e)
			}
		}
		cancel()
		equal("events of "+name, len(answers[name]) > 0, true)
	}
	return answers
}

func readConversation(p *peer, id string) (messages []client.ChatMessage) {
	records, _, err := p.Conversation(ctx, client.ConversationFilter{ContextID: id})
	check(err)
	for _, r := range slices.Backward(records) {
		messages = append(messages, r.Messages...)
	}
	return messages
}
