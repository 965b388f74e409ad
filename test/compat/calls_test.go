//go:build integration

package compat

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The checks of this file use the calls that testdata/client/populate_calls.go wrote.

// outcome is the result of reading an answer until it ends or asks.
type outcome struct {
	Text   string
	Code   client.Code
	Reason string
}

func read(p *peer, a *client.Answer) outcome {
	text, err := a.Text(p.ctx())
	if e, ok := errors.AsType[*client.Error](err); ok {
		return outcome{text, e.Code, e.Message}
	} else if err != nil {
		return outcome{Text: text, Reason: err.Error()}
	}
	return outcome{Text: text}
}

func (o *opened) attach(t *testing.T, p *peer, name string) *client.Answer {
	t.Helper()
	return try(p.Attach(p.ctx(), o.IDs["call "+name])).or(t)
}

// shifted returns events that the release read, with the times that they have after the restore.
func (o *opened) shifted(events []client.AnswerEvent) []client.AnswerEvent {
	events = slices.Clone(events)
	for i, e := range events {
		events[i].Time = time.UnixMilli(o.by.number(e.Time.UnixMilli()))
	}
	return events
}

// serve answers each call with a description of what its handler got.
func (p *peer) serve(t *testing.T) *peer {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = p.Serve(ctx, func(ctx context.Context, call *client.Call) error {
			history, err := call.History(ctx)
			fmt.Fprintf(call, "[%s, attempt %d, resumed %t]", call.Text, call.Attempt, call.Resumed)
			for _, m := range history {
				fmt.Fprintf(call.Output("history"), "%s: %s|", m.Role, m.Text)
			}
			return err
		})
	}()
	t.Cleanup(func() {
		stop()
		<-done
	})
	return p
}

// expectAnswers checks that each call has the events that the release served.
func (o *opened) expectAnswers(t *testing.T) {
	erin := try(o.user(t, caller)).or(t)
	for name, stored := range o.Answers {
		var got []client.AnswerEvent
		for e, err := range o.attach(t, erin, name).Events(erin.ctx()) {
			if got = append(got, e); err != nil || len(got) == len(stored) {
				break
			}
		}
		equal(t, "events of the call "+name, o.known(got), o.shifted(stored))
	}
	for name, want := range map[string]outcome{
		"completed":       {Text: "Grüße, 世界\r\n"},
		"dialogue":        {Text: "plan;read;kept"},
		"retried":         {Text: "attempt 2"},
		"failed":          {"partial", client.CodeCallFailed, "model is down"},
		"rejected":        {"", client.CodeCallFailed, "not my job"},
		"cancelled":       {"partial", client.CodeCallCancelled, "the call was cancelled"},
		"question":        {"plan;", client.CodeNeedsInput, "Read the logs?"},
		"second question": {"plan;read;", client.CodeNeedsInput, "Drop the database?"},
	} {
		equal(t, "outcome of the call "+name, read(erin, o.attach(t, erin, name)), want)
	}
	again := try(erin.Call(erin.ctx(), agentAddress("oracle"), "failed", client.WithCallKey("failed"))).or(t)
	equal(t, "call of a stored key", again.ID, o.IDs["call failed"])

	dave := try(o.user(t, "dave")).or(t)
	_, err := dave.Attach(dave.ctx(), again.ID)
	equal(t, "code for another user", client.CodeOf(err), client.CodeNotFound)
}

// known returns events with only the fields that the release has.
func (o *opened) known(events []client.AnswerEvent) []client.AnswerEvent {
	events = slices.Clone(events)
	for i, e := range events {
		events[i] = client.AnswerEvent{
			Seq: e.Seq, Attempt: e.Attempt, Kind: e.Kind, Text: e.Text, Name: e.Name, MediaType: e.MediaType,
			Data: e.Data, Status: e.Status, Reason: e.Reason, Time: e.Time,
		}
		if o.recorded("Choices") {
			events[i].Question, events[i].OriginSeq, events[i].Choices, events[i].By = e.Question, e.OriginSeq, e.Choices, e.By
		}
		if o.recorded("QuestionToken") {
			events[i].QuestionToken = e.QuestionToken
		}
	}
	return events
}

// expectConversation reads the stored conversation.
func (o *opened) expectConversation(t *testing.T) {
	erin := try(o.user(t, caller)).or(t)
	records, _, err := erin.Conversation(erin.ctx(), client.ConversationFilter{ContextID: "chat"})
	check(t, err)
	var got, want []client.ChatMessage
	for _, r := range slices.Backward(records) {
		for _, m := range r.Messages {
			known := client.ChatMessage{CallID: m.CallID, Role: m.Role, Text: m.Text, Question: m.Question, Parts: o.known(m.Parts)}
			if o.recorded("Choices") {
				known.QuestionID, known.Status = m.QuestionID, m.Status
			}
			if o.recorded("QuestionToken") {
				known.QuestionToken, known.Unread = m.QuestionToken, m.Unread
			}
			got = append(got, known)
		}
	}
	for _, m := range o.Conversation {
		m.Parts = o.shifted(m.Parts)
		want = append(want, m)
	}
	equal(t, "messages", got, want)

	// Its next call goes to an agent that has no other calls.
	o.agent(t, "historian").serve(t)
	next := try(erin.Call(erin.ctx(), agentAddress("historian"), "go on", client.InConversation("chat"))).or(t)
	equal(t, "history of the next call", history(t, erin, next.ID), "caller: completed|agent: Grüße, 世界\r\n|"+
		"caller: dialogue|agent: plan;|agent: Read the logs?|caller: approve|agent: read;|agent: Drop the database?|caller: refuse|agent: kept|"+
		"caller: retried|agent: attempt 2|")
}

// history returns the history that the handler of [peer.serve] got in a call.
func history(t *testing.T, p *peer, id string) (text string) {
	t.Helper()
	for e, err := range try(p.Attach(p.ctx(), id)).or(t).Events(p.ctx()) {
		if check(t, err); e.Name == "history" {
			text += string(e.Data)
		}
	}
	return text
}

// expectOpenCalls brings each call that had not ended to its end, and retries a failed one.
func (o *opened) expectOpenCalls(t *testing.T) {
	erin := try(o.user(t, caller)).or(t)
	o.agent(t, "oracle").serve(t)
	o.agent(t, "sleeper").serve(t)
	try(o.connect(t, client.Options{Identity: client.Agent(workspace, "dormant", "1"), TaskToken: o.IDs["launch token of a call"]})).or(t).serve(t)
	for _, name := range []string{"question", "second question"} {
		a := o.attach(t, erin, name)
		equal(t, "code of "+name, read(erin, a).Code, client.CodeNeedsInput)
		check(t, a.Reply(erin.ctx(), "no"))
	}
	for _, name := range []string{"paused", "waiting_authority", "hibernated"} {
		try(erin.ResumeTask(erin.ctx(), o.IDs["call "+name])).or(t)
	}
	try(erin.RetryTask(erin.ctx(), o.IDs["call failed"])).or(t)

	for name, want := range map[string]string{
		"question":                       "plan;[no, attempt 1, resumed true]",
		"second question":                "plan;read;[no, attempt 1, resumed true]",
		"replied":                        "plan;[stored reply, attempt 1, resumed true]",
		"queued":                         "[queued, attempt 1, resumed false]",
		"queued for a pool":              "[queued for a pool, attempt 1, resumed false]",
		"launching":                      "[launching, attempt 1, resumed false]",
		"running with a further attempt": "[running with a further attempt, attempt 2, resumed false]",
		"failed":                         "[failed, attempt 2, resumed false]",
		"paused":                         "[paused, attempt 1, resumed false]",
		"waiting_authority":              "partial[waiting_authority, attempt 1, resumed false]",
		"waiting_dependency":             "partial[waiting_dependency, attempt 1, resumed false]",
		"hibernated":                     "partial[hibernated, attempt 1, resumed false]",
	} {
		testwait.Eventually(t, "the call "+name+" ends", func() bool { return try(erin.Task(erin.ctx(), o.IDs["call "+name])).or(t).Status.Over() })
		equal(t, "outcome of the call "+name, read(erin, o.attach(t, erin, name)), outcome{Text: want})
	}
	equal(t, "history after the second question", history(t, erin, o.IDs["call second question"]),
		"caller: second question|agent: plan;|agent: Read the logs?|caller: approve|agent: read;|agent: Drop the database?|")

	// A new process has taken over the identity of this call's worker.
	lost := read(erin, o.attach(t, erin, "running"))
	equal(t, "call with one attempt", []any{lost.Text, lost.Code}, []any{"partial", client.CodeCallFailed})
}
