package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func exercise() {
	sender := agent("x-sender", client.Options{})
	messages(sender)
	nacks(sender)
	requests(sender)
	pools(sender)
	tasks(sender)
	keys(sender)
	calls()
	httpCalls(sender)
	durablePool(sender)
	check(sender.Close(ctx))
	fmt.Println("ok")
}

// messages checks the backlog of an offline agent, deduplication and acks.
func messages(sender *peer) {
	to := agentAddress("x-reader")
	options := []client.SendOption{
		client.WithMessageID("first"), client.WithSubject("order.created"), client.WithType(client.Control),
		client.WithMetadata(map[string]string{"k": "v"}),
	}
	equal("duplicate", must(sender.Send(ctx, to, []byte("one"), options...)).Duplicate, false)
	equal("duplicate", must(sender.Send(ctx, to, []byte("one"), options...)).Duplicate, true)
	sender.send(to, "two")

	reader := agent("x-reader", client.Options{})
	m := reader.expect("one")
	equal("fields", []any{m.Source, m.Topic, m.ID, m.Subject, m.Type, m.Metadata, m.Workspace},
		[]any{sender.Address(), to, "first", "order.created", client.Control, map[string]string{"k": "v"}, workspace})
	m.Ack()
	reader.expect("two")
	check(reader.Close(ctx))

	// Only the unacknowledged message is delivered again.
	reader = agent("x-reader", client.Options{})
	reader.expect("two").Ack()
	sender.send("ga::"+workspace, "broadcast")
	reader.expect("broadcast").Ack()
	check(reader.Close(ctx))

	_, err := sender.Send(ctx, "ag::elsewhere::x::1", nil)
	equal("code of a denied send", client.CodeOf(err), client.CodePermissionDenied)
}

// nacks checks that a failed handler is called again, and tracked outcomes.
func nacks(sender *peer) {
	var calls atomic.Int32
	done := make(chan struct{})
	flaky := agent("x-flaky", client.Options{Handler: func(_ context.Context, m *client.Message) error {
		switch string(m.Payload) {
		case "retry":
			if calls.Add(1) < 3 {
				return errors.New("not yet")
			}
			close(done)
		case "drop":
			return client.Drop(errors.New("never"))
		}
		return nil
	}})
	sender.send(flaky.Address(), "retry")
	receive(done)
	outcome := func(payload string) client.Outcome {
		return must(sender.Send(ctx, flaky.Address(), []byte(payload), client.WithFirst(time.Minute))).Outcome
	}
	equal("outcome", outcome("drop"), client.OutcomeNacked)
	equal("outcome", outcome("accept"), client.OutcomeAcked)
	check(flaky.Close(ctx))
	equal("handler calls", calls.Load(), 3)
}

func requests(sender *peer) {
	echo := agent("x-echo", client.Options{Handler: func(ctx context.Context, m *client.Message) error {
		_, err := m.Reply(ctx, append([]byte("re: "), m.Payload...))
		return err
	}})
	bob := user("bob")
	for _, requester := range []*peer{sender, bob} {
		equal("reply", string(must(requester.Request(ctx, echo.Address(), []byte("ping"))).Payload), "re: ping")
	}
	check(bob.Close(ctx))
	check(echo.Close(ctx))
}

// pools checks that a pool hands over the job of a worker that leaves, and
// retries a nacked job.
func pools(sender *peer) {
	to := poolAddress("x-pool")
	leaver := worker("x-pool", client.Options{MaxUnacked: 1})
	sender.send(to, "abandoned")
	leaver.expect("abandoned")

	var failed atomic.Bool
	done := make(chan string, 64)
	handler := func(_ context.Context, m *client.Message) error {
		if string(m.Payload) == "job-3" && !failed.Swap(true) {
			return errors.New("not yet")
		}
		done <- string(m.Payload)
		return nil
	}
	a, b := worker("x-pool", client.Options{Handler: handler}), worker("x-pool", client.Options{Handler: handler})
	check(leaver.Close(ctx))
	sender.send(to, jobs(10)...)

	want := append([]string{"abandoned"}, jobs(10)...)
	var got []string
	for range want {
		got = append(got, receive(done))
	}
	check(a.Close(ctx))
	check(b.Close(ctx))
	slices.Sort(got)
	equal("jobs done", got, want)
	equal("jobs done twice", len(done), 0)
}

// tasks runs a pool task whose first attempt fails, and cancels another task.
func tasks(creator *peer) {
	w := worker("x-tasks", client.Options{})
	spec := client.TaskSpec{Pool: "x-tasks", Type: "render", Payload: []byte("page"), Key: "once", Attempts: 2, Pause: time.Millisecond}
	id := must(creator.CreateTask(ctx, spec))
	equal("task of a repeated key", must(creator.CreateTask(ctx, spec)), id)
	for attempt := 1; attempt <= 2; attempt++ {
		a := await[client.TaskAssigned](w)
		equal("assignment", []string{a.ID, a.Type, string(a.Payload)}, []string{id, "render", "page"})
		info := must(w.ClaimTask(ctx, id))
		equal("claimed task", []any{info.Status, info.Attempt, info.Worker}, []any{client.TaskRunning, attempt, w.Address()})
		if attempt == 1 {
			equal("status after a failed attempt", must(w.FailTask(ctx, id, "model is down")).Status, client.TaskQueued)
		}
	}
	check(w.Report(ctx, client.Progress{TaskID: id, Summary: "half", Completion: 0.5}))
	for await[client.Progressed](creator).Progress.Summary != "half" {
	}
	must(w.CompleteTask(ctx, id))
	equal("status", must(creator.Task(ctx, id)).Status, client.TaskCompleted)
	check(w.Close(ctx))

	id = must(creator.CreateTask(ctx, client.TaskSpec{For: agentAddress("x-offline"), Type: "render"}))
	info := must(creator.CancelTask(ctx, id, "not needed"))
	equal("cancelled task", []any{info.Status, info.Reason}, []any{client.TaskCancelled, "not needed"})
	_, err := creator.Task(ctx, "00000000-0000-7000-8000-000000000000")
	equal("code of an unknown task", client.CodeOf(err), client.CodeNotFound)
}

func keys(p *peer) {
	kv := p.Keys(client.KeySpace{})
	check(kv.Put(ctx, "a", []byte("1"), 0))
	equal("PutNew of an existing key", must(kv.PutNew(ctx, "a", []byte("2"), 0)), false)
	swapped, _, err := kv.Swap(ctx, "a", []byte("1"), []byte("3"), 0)
	check(err)
	equal("swapped", swapped, true)
	equal("value", string(must(kv.Get(ctx, "a"))), "3")
	equal("counter", must(kv.Add(ctx, "n", 5, 0)), 5)
	check(kv.Delete(ctx, "a"))
	var listed []string
	for entry, err := range kv.List(ctx, "") {
		check(err)
		listed = append(listed, entry.Key)
	}
	equal("keys", listed, []string{"n"})
	check(p.SaveCheckpoint(ctx, "state", []byte("step 4"), client.DefaultTTL))
	equal("checkpoint", string(must(p.LoadCheckpoint(ctx, "state")).Data), "step 4")
}

func receive[T any](c <-chan T) T {
	select {
	case v := <-c:
		return v
	case <-ctx.Done():
		panic(ctx.Err())
	}
}
