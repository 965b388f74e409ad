//go:build integration || race

package a2a_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// openResumable is openShop with a resumable handler.
func openResumable(t *testing.T, handler client.CallHandler, options ...client.ServeOption) *shop {
	t.Helper()
	s, done := connectShop(t, &client.Card{}, httpapi.Options{}), make(chan struct{})
	go func() {
		defer close(done)
		_ = s.agent.Serve(s.Ctx, handler, append(options, client.ServeResumable())...)
	}()
	t.Cleanup(func() { <-done })
	return s
}

func wantErrorWith(t *testing.T, err, kind error, says string) {
	t.Helper()
	if !errors.Is(err, kind) || !strings.Contains(err.Error(), says) {
		t.Errorf("got the error %v; want %v with %q", err, kind, says)
	}
}

func TestAQuestionOfAChildHasItsDataChoicesAndApprovers(t *testing.T) {
	t.Parallel()
	s := openResumable(t, func(ctx context.Context, call *client.Call) error {
		if call.ParentID == "" {
			_, err := call.Relay(ctx, a2atest.Address, call.Text)
			return err
		}
		reply, err := call.Ask(ctx, "Pay?", client.AskData(map[string]int{"sum": 5}), client.AskChoices("yes", "no"), client.AskApprovers(call.Text))
		if err == nil {
			_, err = fmt.Fprint(call, reply.By, " said ", reply.Text)
		}
		return err
	})
	for binding := range a2atest.Bindings {
		t.Log(binding)
		c := s.Client(binding, a2atest.Path, s.UserToken("ann", "shop"))
		streamed := a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("ann", "")), nil)
		task := a2atest.Must(c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: streamed.ID}))(t)
		for _, m := range []*a2a.Message{streamed.Status.Message, task.Status.Message} {
			if got := fmt.Sprint(m.Parts[0].Text(), m.Parts[len(m.Parts)-1].Data(), m.Metadata[transcript.ChoicesKey], m.Metadata[transcript.ApproversKey]); got != "Pay?map[sum:5] [yes no] [ann]" {
				t.Errorf("the question is %s", got)
			}
		}
		_, err := c.SendMessage(s.Ctx, ask("maybe", task.ID))
		wantErrorWith(t, err, a2a.ErrInvalidParams, "yes")
		want(t, s.Send(c, replyTo(task, task.Metadata[questionKey], "yes")), a2a.TaskStateCompleted, "ann said yes", "")
	}
	c, boss := s.As("ann"), client.Options{Identity: client.User("boss", "tab"), Token: s.UserToken("boss", "shop")}
	a2atest.Must(s.Connect(boss))(t)
	_, err := c.SendMessage(s.Ctx, ask("yes", s.Send(c, ask("boss", "")).ID))
	if err == nil || !strings.Contains(err.Error(), "403") && !errors.Is(err, a2a.ErrUnauthorized) {
		t.Errorf("the reply of a caller who is no approver: %v", err)
	}
}

func TestAStreamDropsWithdrawnOutputAndOutlastsASleep(t *testing.T) {
	t.Parallel()
	s := openResumable(t, func(ctx context.Context, call *client.Call) error {
		_, _ = call.WriteString("kept ")
		_, _ = client.RunStep(ctx, call, "fails", func(_ context.Context, step *client.Call) (bool, error) {
			_, _ = step.WriteString("void")
			_, _ = fmt.Fprint(step.Output("reasoning"), "void")
			return false, errors.New("the model is down")
		})
		if err := call.Sleep(ctx, time.Millisecond); err != nil {
			return err
		}
		_, err := call.WriteString("and awake")
		return err
	})
	c := s.As("ann")
	task := a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("go", "")), nil)
	want(t, task, a2a.TaskStateCompleted, "kept and awake", "")
	want(t, s.Await(c, task.ID, a2atest.Ended), a2a.TaskStateCompleted, "kept and awake", "")
}

func TestASleepingCallWorksAndAMessageDoesNotWakeIt(t *testing.T) {
	t.Parallel()
	s := openResumable(t, func(ctx context.Context, call *client.Call) error { return call.Sleep(ctx, time.Hour) })
	c := s.As("ann")
	id := s.Submit(c, "nap").ID
	sleeps := func() bool {
		info, _ := s.Tasks.Operator.Find(s.Ctx, string(id))
		return info.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_HIBERNATED
	}
	s.Await(c, id, func(*a2a.Task) bool { return sleeps() })
	if task := a2atest.Must(c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: id}))(t); task.Status.State != a2a.TaskStateWorking {
		t.Errorf("a sleeping call is %s", task.Status.State)
	}
	r := ask("wake up", id)
	r.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
	if _, err := c.SendMessage(s.Ctx, r); err != nil || !sleeps() {
		t.Errorf("a message to a sleeping call: %v", err)
	}
}

func TestABusyContextRejectsAndCancellingEndsTheTree(t *testing.T) {
	t.Parallel()
	started, stopped := make(chan struct{}), make(chan struct{})
	s := openResumable(t, func(ctx context.Context, call *client.Call) error {
		if call.ParentID == "" {
			_, err := call.Relay(ctx, a2atest.Address, call.Text)
			return err
		}
		close(started)
		<-ctx.Done()
		close(stopped)
		return ctx.Err()
	}, client.ServeWhenBusy(client.BusyReject))
	c := s.As("ann")
	first, second := s.Submit(c, "Paris"), ask("no, Rome", "")
	<-started
	second.Message.ContextID = first.ContextID
	_, err := c.SendMessage(s.Ctx, second)
	wantErrorWith(t, err, a2a.ErrUnsupportedOperation, "ERR_CONVERSATION_BUSY")
	a2atest.Must(c.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: first.ID}))(t)
	<-stopped
}
