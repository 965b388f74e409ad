package storetest

import (
	"errors"
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func inputsAreOrderedAndBounded(t *testing.T, b *fixture) {
	ctx, open, other, ended := t.Context(), task(0, "a"), task(1, "b"), task(2, "c")
	ended.State, ended.EndedAt = store.TaskCompleted, ended.CreatedAt
	open.Replay.Journal, other.Replay.Journal = true, true
	b.createTask(open, other, ended)
	add := func(call store.Task, list, text string, want error) (size int64) {
		t.Helper()
		in := store.CallInput{List: list, Digest: []byte(text[:1]), Data: []byte(text)}
		if err := b.s.AddCallInput(ctx, &call, in); !errors.Is(err, want) {
			t.Fatalf("adding %.8q: got %v, want %v", text, err, want)
		}
		return in.Size()
	}
	size := add(other, store.MessageList, "x", nil)
	for _, text := range []string{"x", "y", "x", "z"} {
		add(open, store.MessageList, text, nil)
	}
	add(open, "payment", "x", nil)
	add(open, "payment", string(make([]byte, store.MaxInputBytes-2*size)), store.ErrFull)
	add(ended, "payment", "x", store.ErrCallEnded)
	for content, want := range []error{nil, store.ErrInputKey} {
		in := store.CallInput{List: "keyed", Digest: append(make([]byte, store.InputKeyBytes), byte(content)), Data: []byte("x")}
		if err := b.s.AddCallInput(ctx, &open, in); !errors.Is(err, want) {
			t.Errorf("content %d under one key: got %v, want %v", content, err, want)
		}
	}
	b.succeeds(b.s.MarkInputsRead(ctx, "a", store.MessageList, 2))
	b.succeeds(b.s.MarkInputsRead(ctx, "a", "keyed", 1))
	if unread, err := b.s.CountUnreadBodies(ctx, "a"); len(unread) != 1 || unread["payment"] != 1 {
		t.Errorf("the unread bodies are %v: %v", unread, err)
	}
	if _, unread, err := b.s.AwaitedTasks(ctx, []string{"a", "b"}); len(unread) != 1 || unread[0] != "a" {
		t.Errorf("the calls with unread bodies are %v: %v", unread, err)
	}

	for q, want := range map[store.InputQuery]string{
		{TaskID: "a"}:                               "x:1:1 ",
		{TaskID: "a", MaxBytes: 2 * size}:           "x:1:1 y:1:1 ",
		{TaskID: "a", After: 1, MaxBytes: 2 * size}: "y:1:1 z:1:0 ",
		{TaskID: "a", After: 3, MaxBytes: 9 * size}: "",
		{TaskID: "a", List: "payment"}:              "x:1:0 ",
		{TaskID: "b"}:                               "x:1:0 ",
	} {
		inputs, err := b.s.CallInputs(ctx, q)
		var got []byte
		for _, in := range inputs {
			got = fmt.Appendf(got, "%s:%d:%d ", in.Data, in.SentSeq, in.ReadSeq)
		}
		if err != nil || string(got) != want {
			t.Errorf("%+v: got %q, want %q: %v", q, got, want, err)
		}
	}
	counts, err := b.s.CountCallInputs(ctx, "a")
	if bytes := b.task("a").MessageBytes; counts[store.MessageList] != 3 || counts["payment"] != 1 || bytes != 3*size {
		t.Errorf("the lists have %v inputs, and the messages %d bytes: %v", counts, bytes, err)
	}
	if key, err := b.s.CallbackKey(ctx); len(key) < 64 {
		t.Errorf("the key has %d bytes: %v", len(key), err)
	}
	for _, want := range []bool{true, false} {
		pool := store.Pool{Workspace: open.Workspace, Implementation: open.Implementation}
		b.succeeds(b.s.SetCallDefault(ctx, pool, open.Target, store.CallDefault{Gate: store.GateQueue, ReadsMessages: want}))
		if got, err := b.s.ReadsMessages(ctx, &open); got != want || err != nil {
			t.Errorf("the target reads messages: got %t, want %t: %v", got, want, err)
		}
	}

	b.succeeds(b.s.DeleteTasks(ctx, []string{"a"}))
	add(open, "payment", "late", store.ErrNotFound)
	_, err = b.s.PurgeTaskEvents(ctx, 100)
	b.succeeds(err)
	b.wantUsage("w", store.UsageTaskEvents, size)
}
