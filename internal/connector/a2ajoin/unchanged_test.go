//go:build integration || race

package a2ajoin_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/connector/a2ajoin"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

func askIn(context, text string) *a2a.SendMessageRequest {
	r := ask(text, "")
	r.Message.ContextID = context
	return r
}

func TestAServerThatIssuesItsOwnContextIDs(t *testing.T) {
	t.Parallel()
	var issued, refused atomic.Int32
	f := scripted(t, func(_ string, request []byte) []string {
		var r struct{ Params a2a.SendMessageRequest }
		_ = json.Unmarshal(request, &r)
		id := r.Params.Message.ContextID
		if id == "" {
			id = fmt.Sprint("own", issued.Add(1))
		} else if !strings.HasPrefix(id, "own") {
			refused.Add(1)
			return []string{`"error":{"code":-32602,"message":"unknown context"}`}
		}
		return []string{fmt.Sprintf(`{"message":{"messageId":"m","role":"ROLE_AGENT","contextId":%[1]q,"parts":[{"text":%[1]q}]}}`, id)}
	})
	send := func(user, context, served string) string {
		t.Helper()
		task := a2atest.Read(t, f.As(user).SendStreamingMessage(f.Ctx, askIn(context, "hi")), nil)
		want(t, task, a2a.TaskStateCompleted, "", served)
		return task.ContextID
	}
	context := send("alice", "", "own1")
	send("alice", context, "own1")
	if send("alice", context, "own1"); refused.Load() != 1 {
		t.Errorf("the server refused %d context ids; want only that of the first message", refused.Load())
	}
	send("bob", "own1", "own2")
	send("bob", "own1", "own2")
}

func TestAServerThatNamesNoContextGetsOne(t *testing.T) {
	t.Parallel()
	f := scripted(t, func(_ string, request []byte) []string {
		var r struct{ Params a2a.SendMessageRequest }
		_ = json.Unmarshal(request, &r)
		return []string{`{"message":{"messageId":"m","role":"ROLE_AGENT","parts":[{"text":"<` + r.Params.Message.ContextID + `>"}]}}`}
	})
	send := func(context string) *a2a.Task {
		return a2atest.Read(t, f.As("alice").SendStreamingMessage(f.Ctx, askIn(context, "hi")), nil)
	}
	first := send("")
	want(t, send(first.ContextID), a2a.TaskStateCompleted, "", transcript.Text(first.Status.Message))
	if other := transcript.Text(send("").Status.Message); other == transcript.Text(first.Status.Message) {
		t.Errorf("two conversations have the context %s", other)
	}
}

func TestAConversationKeepsOnlyAContextIDThatItsServerConfirmed(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	f.leave()
	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	// Each call stores a link that names its context, whether or not a server has confirmed it.
	for context, c := range map[string]struct{ specifier, task string }{"kept": {"1", "t"}, "refused": {"1", ""}, "foreign": {"2", "t"}} {
		agent := a2atest.Must(f.connect(client.Options{Identity: client.Agent("shop", "billing", c.specifier), Token: f.AgentToken("shop", "billing")}))(t)
		go func() { _ = agent.Serve(f.Ctx, writeNote) }()
		link := fmt.Sprintf(`{"link":{"taskId":%q,"contextId":"0123-%s","sent":1}}`, c.task, context)
		a2atest.Must(a2atest.Must(user.Call(f.Ctx, agent.Address(), link, client.InConversation(context)))(t).Text(f.Ctx))(t)
		_ = agent.Close(f.Ctx)
	}
	f.join()
	for _, context := range []string{"kept", "refused", "foreign"} {
		if got := text(f.Send(f.As("alice"), askIn(context, "ids"))); got == "" || strings.HasPrefix(got, "0123-") != (context == "kept") {
			t.Errorf("in the conversation %s the server got %q", context, got)
		}
	}
}

func writeNote(_ context.Context, call *client.Call) error {
	return call.WriteData("", transcript.NoteType, call.Data)
}

func TestATaskThatNeverChangesFails(t *testing.T) {
	t.Parallel()
	working := `{"task":` + taskJSON("WORKING", "") + `}`
	for name, c := range map[string]struct {
		stream, subscription []string
		stall                time.Duration
		says                 string
	}{
		"crashed":          {[]string{working, "{"}, nil, time.Hour, "stream broke"},
		"ended its stream": {[]string{working}, nil, time.Second, "--a2a-stall-timeout"},
		"subscribed again": {[]string{working, "{"}, []string{working}, shortPatience + time.Second, "--a2a-stall-timeout"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := scripted(t, func(method string, _ []byte) []string {
				return map[string][]string{"SendStreamingMessage": c.stream, "SubscribeToTask": c.subscription, "GetTask": {`"result":` + taskJSON("WORKING", "")}}[method]
			}, func(f *fixture) { f.patience, f.stall = shortPatience, c.stall })
			want(t, f.Send(f.As("alice"), ask("hi", "")), a2a.TaskStateFailed, "", c.says)
		})
	}
}

func TestAWaitingTaskFollowsItsServer(t *testing.T) {
	t.Parallel()
	for _, restart := range []bool{false, true} {
		t.Run(fmt.Sprint("restart ", restart), func(t *testing.T) {
			t.Parallel()
			var step, messages atomic.Int32
			f := scripted(t, func(method string, _ []byte) []string {
				states := []string{"", "AUTH_REQUIRED", "INPUT_REQUIRED", "AUTH_REQUIRED", "COMPLETED"}
				if method == "GetTask" {
					return []string{`"result":` + taskJSON(states[step.Load()], "")}
				}
				messages.Add(1)
				return []string{`{"task":` + taskJSON(states[step.Add(1)], "") + `}`}
			})
			var id a2a.TaskID
			for _, next := range []a2a.TaskState{a2a.TaskStateInputRequired, a2a.TaskStateCompleted} {
				c := f.As("alice")
				id = f.Send(c, ask("go", id)).ID
				if restart {
					f.leave()
					f.join()
				}
				step.Add(1)
				f.Await(c, id, func(task *a2a.Task) bool { return task.Status.State == next })
			}
			if n := messages.Load(); n != 2 {
				t.Errorf("the server got %d messages; want 2", n)
			}
		})
	}
}

func TestOnlyItsWorkerWithdrawsAQuestion(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	other := a2atest.Must(f.Connect(client.Options{Identity: client.Agent("shop", "billing", "2"), Token: f.AgentToken("shop", "billing")}))(t)
	if _, err := other.ResumeTask(f.Ctx, string(f.Send(f.As("alice"), ask("ask", "")).ID)); client.CodeOf(err) != client.CodeNotFound {
		t.Errorf("another agent resumed the call: %v", err)
	}
}

func TestEachMessageHasItsExtensions(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC 0.3", true, time.Minute)
	server, got := *f.handler.Load(), make(chan string, 8)
	f.handler.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Accept") == "text/event-stream" {
			got <- r.Header.Get("X-A2A-Extensions")
		}
		server.ServeHTTP(w, r)
	}))))
	for binding := range a2atest.Bindings {
		var id a2a.TaskID
		for _, text := range []string{"ask", "Savings"} {
			ctx := a2aclient.AttachServiceParams(f.Ctx, a2aclient.ServiceParams{a2a.SvcParamExtensions: {"urn:" + text}})
			id = a2atest.Must(f.Client(binding, a2atest.Path, f.UserToken("alice", "shop")).SendMessage(ctx, ask(text, id)))(t).TaskInfo().TaskID
			if header := <-got; header != "urn:"+text {
				t.Errorf("%s: the message %q came with the extensions %q", binding, text, header)
			}
		}
	}
}

func TestTheCardNamesThePathOfAProxy(t *testing.T) {
	t.Parallel()
	for _, binding := range []string{"JSON-RPC", "HTTP+JSON", "JSON-RPC 0.3"} {
		t.Run(binding, func(t *testing.T) {
			t.Parallel()
			f := start(t, binding, true, time.Minute, func(f *fixture) {
				f.card.SupportedInterfaces[0].URL += "/agents/billing/rpc"
				f.handler.Store(new(http.StripPrefix("/rpc", *f.handler.Load())))
			})
			if want(t, f.Send(f.As("alice"), ask("hi", "")), a2a.TaskStateCompleted, "<hi>", ""); binding == "HTTP+JSON" {
				return
			}
			f.handler.Store(new(http.NotFoundHandler()))
			err := join.Run(f.Ctx, join.Options{
				Connector: &a2ajoin.Connector{Timeout: time.Minute, Patience: testtier.HangGuard},
				Server:    join.ServerOptions{URL: a2atest.Must(join.ParseURL(f.server.URL))(t), Logger: slog.New(slog.DiscardHandler)},
			})
			if err == nil || !strings.Contains(err.Error(), "no A2A endpoint") {
				t.Errorf("joining a server without an endpoint: %v", err)
			}
		})
	}
}
