//go:build integration || race

package a2a_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

var ask, text = a2atest.Ask, a2atest.Text

func want(t *testing.T, task *a2a.Task, state a2a.TaskState, output, message string) {
	t.Helper()
	if got := transcript.Text(task.Status.Message); task.Status.State != state || text(task) != output || got != message {
		t.Errorf("the task is %s with the output %q and the message %q; want %s, %q, %q", task.Status.State, text(task), got, state, output, message)
	}
}

func wantError(t *testing.T, err, kind error) {
	t.Helper()
	if !errors.Is(err, kind) {
		t.Errorf("got the error %v; want %v", err, kind)
	}
}

func begun(task *a2a.Task) bool { return text(task) != "" }

func TestEveryBinding(t *testing.T) {
	t.Parallel()
	for binding := range a2atest.Bindings {
		t.Run(binding, func(t *testing.T) {
			t.Parallel()
			s := openShop(t)
			c := s.Client(binding, a2atest.Path, s.UserToken("alice", "shop"))
			want(t, s.Send(c, ask("hi", "")), a2a.TaskStateCompleted, "<hi>", "")
			failed := s.Send(c, ask("fail", ""))
			want(t, failed, a2a.TaskStateFailed, "", "the agent could not complete the call "+string(failed.ID))
			want(t, a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("reject", "")), nil), a2a.TaskStateRejected, "", "not my job")

			// A cut stream cancels nothing, and a subscription continues without a gap.
			cut := a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("slow", "")), begun)
			want(t, cut, a2a.TaskStateWorking, "one ", "")
			whole := a2atest.Read(t, c.SubscribeToTask(s.Ctx, &a2a.SubscribeToTaskRequest{ID: cut.ID}), func(task *a2a.Task) bool {
				if text(task) == "one " {
					s.proceed <- struct{}{}
				}
				return false
			})
			want(t, whole, a2a.TaskStateCompleted, "one two", "")
			if got := s.Await(c, cut.ID, a2atest.Ended); len(got.Artifacts[0].Parts) != 1 {
				t.Errorf("the text has %d parts; want them joined", len(got.Artifacts[0].Parts))
			}
			for _, err := range c.SubscribeToTask(s.Ctx, &a2a.SubscribeToTaskRequest{ID: cut.ID}) {
				wantError(t, err, a2a.ErrUnsupportedOperation)
			}
			_, err := c.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: cut.ID})
			wantError(t, err, a2a.ErrTaskNotCancelable)
			_, err = c.SendMessage(s.Ctx, ask("more", cut.ID))
			wantError(t, err, a2a.ErrUnsupportedOperation)

			running := s.Await(c, s.Submit(c, "slow").ID, begun)
			want(t, a2atest.Must(c.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: running.ID}))(t), a2a.TaskStateCanceled, "one ", "")
			<-s.stopped

			asking := a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("ask", "")), nil)
			want(t, asking, a2a.TaskStateInputRequired, "", "Which account?")
			want(t, a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("Savings", asking.ID)), nil), a2a.TaskStateCompleted, "Savings owes nothing.", "")
			var history []string
			for _, m := range s.Await(c, asking.ID, a2atest.Ended).History {
				history = append(history, string(m.Role)+" "+transcript.Text(m))
			}
			if !slices.Equal(history, []string{"ROLE_USER ask", "ROLE_AGENT Which account?", "ROLE_USER Savings"}) {
				t.Errorf("the history is %q", history)
			}
			if got := a2atest.Must(c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: asking.ID, HistoryLength: new(1)}))(t); len(got.History) != 1 {
				t.Errorf("historyLength 1 gives %d messages", len(got.History))
			}

			_, err = c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: "unknown"})
			wantError(t, err, a2a.ErrTaskNotFound)
			_, err = c.CreateTaskPushConfig(s.Ctx, &a2a.PushConfig{TaskID: cut.ID, URL: s.URL})
			wantError(t, err, a2a.ErrPushNotificationNotSupported)
		})
	}
}

func TestEventsCarryRisingSeqs(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	var seqs []float64
	for event, err := range s.As("alice").SendStreamingMessage(s.Ctx, ask("hi", "")) {
		seqs = append(seqs, a2atest.Must(event, err)(t).Meta()["seq"].(float64))
	}
	// The submitted task, then running, the text and completed.
	if !slices.Equal(seqs, []float64{0, 2, 3, 4}) {
		t.Errorf("the seqs are %v", seqs)
	}
}

func TestTaskWaitsForAnOfflineAgent(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	if err := s.agent.Close(s.Ctx); err != nil {
		t.Fatal(err)
	}
	c := s.As("alice")
	id := s.Submit(c, "hi").ID
	want(t, s.Await(c, id, func(task *a2a.Task) bool { return task.Status.Message != nil }), a2a.TaskStateSubmitted, "", "The agent is offline. The task waits for it.")

	// A paused task is working, because its agent has asked nothing.
	user := a2atest.Must(s.Connect(client.Options{Identity: client.User("alice", "cli"), Token: s.UserToken("alice", "shop")}))(t)
	a2atest.Must(user.PauseTask(s.Ctx, string(id), ""))(t)
	want(t, a2atest.Must(c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: id}))(t), a2a.TaskStateWorking, "", "")
	a2atest.Must(user.ResumeTask(s.Ctx, string(id)))(t)

	s.agent = a2atest.Must(s.Connect(client.Options{}))(t)
	want(t, s.serve().Await(c, id, a2atest.Ended), a2a.TaskStateCompleted, "<hi>", "")
}

func TestHangingUpCancelsNothing(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c, request := s.As("alice"), ask("slow", "")
	ctx, hangUp := context.WithCancel(s.Ctx)
	go func() {
		defer hangUp()
		for ctx.Err() == nil {
			if page, err := c.ListTasks(ctx, &a2a.ListTasksRequest{Status: a2a.TaskStateWorking}); err != nil || len(page.Tasks) > 0 {
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
	}()
	_, err := c.SendMessage(ctx, request)
	wantError(t, err, context.Canceled)
	s.proceed <- struct{}{}
	want(t, s.Send(c, request), a2a.TaskStateCompleted, "one two", "")
	if page := a2atest.Must(c.ListTasks(s.Ctx, &a2a.ListTasksRequest{}))(t); page.TotalSize != 1 {
		t.Errorf("the repeated message made %d tasks", page.TotalSize)
	}
	request.Message.Parts[0] = a2a.NewTextPart("other")
	want(t, s.Send(c, request), a2a.TaskStateCompleted, "<other>", "")
}

func TestMessageToARunningTaskIsStored(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c := s.As("alice")
	more := ask("hurry", s.Await(c, s.Submit(c, "slow").ID, begun).ID)
	more.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
	s.Send(c, more)
	task := s.Send(c, more)
	if want(t, task, a2a.TaskStateWorking, "one ", ""); len(task.History) != 2 || task.History[1].ID != more.Message.ID {
		t.Errorf("the history is %+v; want the request and the message, once", task.History)
	}
	more.Message.ContextID = "another"
	_, err := c.SendMessage(s.Ctx, more)
	wantError(t, err, a2a.ErrInvalidParams)
}

func TestPartsInBothDirections(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c := s.Client("JSON-RPC", "/a2a/tb/shop/billing/", s.UserToken("alice", "shop"))
	for prefix, parts := range map[string][]*a2a.Part{
		"<a\nb>":                    {a2a.NewTextPart("a"), a2a.NewTextPart("b")},
		`application/json<{"n":1}>`: {a2a.NewDataPart(map[string]any{"n": 1})},
		"image/png<PNG>":            {{Content: a2a.Raw("PNG"), MediaType: "image/png"}},
		"text/uri-list<urn:a>":      {a2a.NewFileURLPart("urn:a", "")},
		`application/a2a+json<{"me`: {a2a.NewTextPart("a"), a2a.NewDataPart(true)},
	} {
		if got := text(s.Send(c, &a2a.SendMessageRequest{Message: a2a.NewMessage(a2a.MessageRoleUser, parts...)})); !strings.HasPrefix(got, prefix) {
			t.Errorf("the agent got %q; want %q", got, prefix)
		}
	}
	artifacts := s.Send(c, ask("outputs", "")).Artifacts
	if len(artifacts) != 2 || artifacts[0].Name != "reasoning" || artifacts[1].Parts[0].Data().(map[string]any)["due"] != 0.0 ||
		artifacts[1].Parts[1].MediaType != "image/png" || string(artifacts[1].Parts[1].Raw()) != "\x00\xff" {
		t.Errorf("the artifacts are %+v", artifacts)
	}
}

func TestNewAttemptReplacesTheArtifacts(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{MaxAttempts: 2}, httpapi.Options{}).serve()
	want(t, a2atest.Read(t, s.As("alice").SendStreamingMessage(s.Ctx, ask("flaky", "")), nil), a2a.TaskStateCompleted, "<flaky>", "")
	// Without the card's request there is one attempt.
	s = openShop(t)
	failed := s.Send(s.As("alice"), ask("flaky", ""))
	want(t, failed, a2a.TaskStateFailed, "void", "the agent could not complete the call "+string(failed.ID))
}

func TestRetryMakesANewTask(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c := s.As("alice")
	first := s.Await(c, s.Submit(c, "slow").ID, begun)
	a2atest.Must(c.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: first.ID}))(t)
	<-s.stopped
	s.proceed <- struct{}{}
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	next := a2atest.Must(operator.MoveTask(s.Ctx, &adminv1.MoveTaskRequest{TaskId: string(first.ID), Action: "retry"}))(t).GetTask().GetTaskId()
	want(t, s.Await(c, a2a.TaskID(next), a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
	want(t, s.Await(c, first.ID, a2atest.Ended), a2a.TaskStateCanceled, "one ", "")
	user := a2atest.Must(s.Connect(client.Options{Identity: client.User("alice", "cli"), Token: s.UserToken("alice", "shop")}))(t)
	if again := a2atest.Must(user.RetryTask(s.Ctx, string(first.ID)))(t); again.ID != next {
		t.Errorf("a second retry gives the task %s; want %s", again.ID, next)
	}
}

func TestListByLastChange(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c := s.As("alice")
	send := func(r *a2a.SendMessageRequest) *a2a.Task {
		task := s.Send(c, r)
		time.Sleep(2 * time.Millisecond) // times are kept to the millisecond
		return task
	}
	answered, asking, done := send(ask("ask", "")), send(ask("ask", "")), send(ask("hi", ""))
	send(ask("Savings", answered.ID))
	s.Send(s.As("bob"), ask("hi", ""))
	s.Send(s.Client("JSON-RPC", "/a2a/tb/shop/billing/", s.UserToken("alice", "shop")), ask("hi", ""))
	for _, x := range []struct {
		request a2a.ListTasksRequest
		want    []a2a.TaskID
	}{
		{a2a.ListTasksRequest{PageSize: 2}, []a2a.TaskID{answered.ID, done.ID, asking.ID}},
		{a2a.ListTasksRequest{Status: a2a.TaskStateInputRequired}, []a2a.TaskID{asking.ID}},
		{a2a.ListTasksRequest{ContextID: done.ContextID, IncludeArtifacts: true}, []a2a.TaskID{done.ID}},
		{a2a.ListTasksRequest{StatusTimestampAfter: done.Status.Timestamp}, []a2a.TaskID{answered.ID, done.ID}},
	} {
		var got []a2a.TaskID
		for r, more := x.request, true; more; more = r.PageToken != "" {
			page := a2atest.Must(c.ListTasks(s.Ctx, &r))(t)
			for _, task := range page.Tasks {
				if got = append(got, task.ID); begun(task) != r.IncludeArtifacts || page.TotalSize != len(x.want) {
					t.Errorf("%+v: a task has the output %q, in a total of %d", r, text(task), page.TotalSize)
				}
			}
			r.PageToken = page.NextPageToken
		}
		if !slices.Equal(got, x.want) {
			t.Errorf("%+v: got %v; want %v", x.request, got, x.want)
		}
	}
	for _, bad := range []a2a.ListTasksRequest{{PageSize: 101}, {PageToken: "nonsense"}, {HistoryLength: new(-1)}} {
		_, err := c.ListTasks(s.Ctx, &bad)
		wantError(t, err, a2a.ErrInvalidParams)
	}
}

func TestTasksOfOthersAreNotFound(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	id := s.Send(s.As("alice"), ask("ask", "")).ID
	for _, c := range []struct{ user, path string }{{"bob", a2atest.Path}, {"alice", "/a2a/ag/shop/billing/2/"}} {
		other := s.Client("JSON-RPC", c.path, s.UserToken(c.user, "shop"))
		_, err := other.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: id})
		wantError(t, err, a2a.ErrTaskNotFound)
		_, err = other.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: id})
		wantError(t, err, a2a.ErrTaskNotFound)
		_, err = other.SendMessage(s.Ctx, ask("mine", id))
		wantError(t, err, a2a.ErrTaskNotFound)
		for _, err := range other.SubscribeToTask(s.Ctx, &a2a.SubscribeToTaskRequest{ID: id}) {
			wantError(t, err, a2a.ErrTaskNotFound)
		}
	}
}
