//go:build integration || race

package a2ajoin_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"
	"github.com/a2aproject/a2a-go/v2/a2asrv"
	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/connector/a2ajoin"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

func TestMain(m *testing.M) {
	// The library's server cannot be closed, and keeps the goroutines of an unfinished task.
	const library = "github.com/a2aproject/a2a-go/v2/"
	goleak.VerifyTestMain(m,
		goleak.IgnoreAnyFunction(library+"internal/taskexec.(*executionHandler).processEvents"),
		goleak.IgnoreAnyFunction(library+"internal/taskexec.runProducerConsumer"),
		goleak.IgnoreAnyFunction(library+"a2asrv/eventqueue.newInMemoryEventBroker.func1"))
}

var ask, text = a2atest.Ask, a2atest.Text

// shortPatience is for a test that waits until the connector's patience has run out. It also limits each poll of the
// server, so it must outlast a stall of a busy machine.
const shortPatience = 6 * time.Second

// fixture is a gateway, and a server of the A2A library that has joined it.
type fixture struct {
	*a2atest.Gateway
	t       *testing.T
	server  *httptest.Server
	card    a2a.AgentCard
	handler atomic.Pointer[http.Handler] // of everything but the card
	timeout time.Duration
	// patience, stall, query and replica, if set, configure the next connector. patience does not limit its start.
	patience, stall time.Duration
	query, replica  string

	proceed   chan struct{} // lets one slow task continue
	cancelled chan struct{}
	started   atomic.Int32 // tasks
	header    atomic.Pointer[http.Header]
	agent     *client.Client
	leave     func()
}

func (f *fixture) Execute(ctx context.Context, x *a2asrv.ExecutorContext) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		status := func(state a2a.TaskState, text string) {
			var m *a2a.Message
			if text != "" {
				m = a2a.NewMessageForTask(a2a.MessageRoleAgent, x, a2a.NewTextPart(text))
			}
			yield(a2a.NewStatusUpdateEvent(x, state, m), nil)
		}
		output := func(appends bool, parts ...*a2a.Part) {
			e := a2a.NewArtifactUpdateEvent(x, "answer", parts...)
			e.Append, e.Artifact.Name = appends, "The answer"
			yield(e, nil)
		}
		request := transcript.Text(x.Message)
		if request == "bare" {
			yield(a2a.NewMessage(a2a.MessageRoleAgent, a2a.NewTextPart("just this")), nil)
			return
		}
		if x.StoredTask == nil {
			f.started.Add(1)
			yield(a2a.NewSubmittedTask(x, x.Message), nil)
		}
		status(a2a.TaskStateWorking, "")
		switch request {
		case "ask":
			status(a2a.TaskStateInputRequired, "Which account?")
			return
		case "TASK_STATE_FAILED", "TASK_STATE_REJECTED", "TASK_STATE_AUTH_REQUIRED", "TASK_STATE_CANCELED":
			status(a2a.TaskState(request), "no")
			return
		case "slow":
			output(false, a2a.NewTextPart("one "))
			select {
			case <-f.proceed:
			case <-ctx.Done():
				return
			}
			output(true, a2a.NewTextPart("two"))
		case "rewrite":
			output(false, a2a.NewTextPart("draft"))
			output(false, a2a.NewTextPart("final"), &a2a.Part{Content: a2a.Raw("{"), Filename: "a.json", MediaType: "application/json"})
		case "ids":
			output(false, a2a.NewTextPart(fmt.Sprint(x.ContextID, " ", x.TaskID, " ", x.Message.ReferenceTasks, " ", x.Message.Metadata)))
		default:
			output(false, a2a.NewTextPart("<"+request+">"))
		}
		status(a2a.TaskStateCompleted, "")
	}
}

func (f *fixture) Cancel(_ context.Context, x *a2asrv.ExecutorContext) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		f.cancelled <- struct{}{}
		yield(a2a.NewStatusUpdateEvent(x, a2a.TaskStateCanceled, nil), nil)
	}
}

func (f *fixture) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == a2asrv.WellKnownAgentCardPath {
		_ = json.NewEncoder(w).Encode(f.card)
		return
	}
	f.header.Store(&r.Header)
	(*f.handler.Load()).ServeHTTP(w, r)
}

// forget gives the server a new, empty task store.
func (f *fixture) forget(binding string) {
	tasks := a2asrv.NewHandler(f, a2asrv.WithLogger(slog.New(slog.DiscardHandler)))
	f.handler.Store(new(map[string]http.Handler{
		"JSON-RPC": a2asrv.NewJSONRPCHandler(tasks), "HTTP+JSON": a2asrv.NewRESTHandler(tasks), "JSON-RPC 0.3": a2av0.NewJSONRPCHandler(tasks),
	}[binding]))
}

func start(t *testing.T, binding string, streaming bool, timeout time.Duration, options ...func(*fixture)) *fixture {
	t.Helper()
	showErrors := func(o *gateway.Options) { o.HideErrors = false } // the tests read the connector's errors as a user
	f := &fixture{Gateway: a2atest.Start(t, httpapi.Options{}, showErrors), t: t, timeout: timeout, proceed: make(chan struct{}, 1), cancelled: make(chan struct{}, 8)}
	f.forget(binding)
	// The card names a host that does not exist, so the connector works only if it ignores that.
	endpoint := a2atest.Bindings[binding]
	endpoint.URL = "http://server.invalid"
	f.card = a2a.AgentCard{
		Name: "Billing", IconURL: "urn:icon", SupportedInterfaces: []*a2a.AgentInterface{&endpoint}, Capabilities: a2a.AgentCapabilities{Streaming: streaming, PushNotifications: true},
		Signatures: []a2a.AgentCardSignature{{Signature: "signed"}},
	}
	for _, option := range options {
		option(f)
	}
	f.server = testservices.HTTPServer(t, f)
	t.Cleanup(func() {
		close(f.proceed)
		f.server.CloseClientConnections()
		f.server.Close()
	})
	f.join()
	return f
}

// connect waits until the gateway has ended the identity's last session.
func (f *fixture) connect(o client.Options) (*client.Client, error) {
	for {
		if c, err := f.Connect(o); client.CodeOf(err) != client.CodeDuplicateIdentity {
			return c, err
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// join runs a connector until leave is called or the test ends.
func (f *fixture) join() {
	f.t.Helper()
	ctx, cancel := context.WithCancel(f.Ctx)
	ready, done := make(chan *client.Client, 1), make(chan error, 1)
	connector := &a2ajoin.Connector{Timeout: f.timeout, StallTimeout: f.stall, Patience: testtier.HangGuard, Public: true}
	o := join.Options{
		Connector: connector,
		Server:    join.ServerOptions{URL: a2atest.Must(join.ParseURL(f.server.URL + f.query))(f.t), Logger: slog.New(slog.NewTextHandler(f.t.Output(), nil))},
		Connect: func(_ context.Context, o client.Options) (*client.Client, error) {
			connector.Patience = cmp.Or(f.patience, connector.Patience)
			if f.replica != "" {
				o.Identity, o.Token = client.Agent("shop", "billing", f.replica), f.AgentToken("shop", "billing")
			}
			return f.connect(o)
		},
		Ready: func(c *client.Client) { ready <- c },
	}
	o.Server.Token = func() string { return "secret" }
	go func() { done <- join.Run(ctx, o) }()
	select {
	case f.agent = <-ready:
	case err := <-done:
		f.t.Fatal(err)
	}
	agent := f.agent
	f.leave = sync.OnceFunc(func() {
		cancel()
		now, stop := context.WithTimeout(context.Background(), 200*time.Millisecond)
		defer stop()
		_ = agent.Close(now) // cut off the running calls
		<-done
	})
	f.t.Cleanup(f.leave)
}

func want(t *testing.T, task *a2a.Task, state a2a.TaskState, output, message string) {
	t.Helper()
	if got := transcript.Text(task.Status.Message); task.Status.State != state || text(task) != output || !strings.Contains(got, message) {
		t.Errorf("the task is %s with the output %q and the message %q; want %s, %q, %q", task.Status.State, text(task), got, state, output, message)
	}
}

func begun(task *a2a.Task) bool { return text(task) != "" }

func (f *fixture) awaitCancel() {
	f.t.Helper()
	select {
	case <-f.cancelled:
	case <-f.Ctx.Done():
		f.t.Fatal("the server's task was not cancelled")
	}
}

func TestEveryKindOfServer(t *testing.T) {
	t.Parallel()
	for _, kind := range []struct {
		binding   string
		streaming bool
	}{{"JSON-RPC", true}, {"HTTP+JSON", true}, {"JSON-RPC 0.3", true}, {"JSON-RPC", false}} {
		t.Run(fmt.Sprint(kind), func(t *testing.T) {
			t.Parallel()
			f := start(t, kind.binding, kind.streaming, time.Minute)
			c, proceed := f.As("alice"), sync.OnceFunc(func() { f.proceed <- struct{}{} })
			task := a2atest.Read(t, c.SendStreamingMessage(f.Ctx, ask("slow", "")), func(task *a2a.Task) bool {
				if begun(task) {
					proceed()
				}
				return false
			})
			if want(t, task, a2a.TaskStateCompleted, "one two", ""); task.Artifacts[0].ID != "answer" || task.Artifacts[0].Name != "The answer" {
				t.Errorf("the artifact is %+v", task.Artifacts[0])
			}

			task = f.Send(c, ask("ask", ""))
			want(t, task, a2a.TaskStateInputRequired, "", "Which account?")
			want(t, f.Send(c, ask("Savings", task.ID)), a2a.TaskStateCompleted, "<Savings>", "")

			for _, request := range []string{"slow", "ask"} {
				task = f.Await(c, f.Submit(c, request).ID, func(task *a2a.Task) bool { return begun(task) || transcript.Asks(task.Status.State) })
				a2atest.Must(c.CancelTask(f.Ctx, &a2a.CancelTaskRequest{ID: task.ID}))(t)
				f.awaitCancel()
			}
			if n := f.started.Load(); n != 4 {
				t.Errorf("the server ran %d tasks; want 4", n)
			}
		})
	}
}

// The gateway hides the call from the first replica while the second one runs it.
func TestReplicaThatAskedLeavesTheTaskToTheNextOne(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	answer := a2atest.Must(user.Call(f.Ctx, "tb::shop::billing", "ask"))(t)
	if _, err := answer.Text(f.Ctx); client.CodeOf(err) != client.CodeNeedsInput {
		t.Fatalf("got %v; want a question", err)
	}
	c := f.As("bob")
	f.Await(c, f.Submit(c, "slow").ID, begun) // the first replica is now the busier one
	f.replica = "2"
	f.join()
	a2atest.Must(a2atest.Must(user.Call(f.Ctx, f.agent.Address(), "hi"))(t).Text(f.Ctx))(t)

	if err := answer.Reply(f.Ctx, "slow"); err != nil {
		t.Fatal(err)
	}
	time.Sleep(time.Second) // the first replica polls four times
	f.proceed <- struct{}{}
	f.proceed <- struct{}{}
	if got, err := answer.Text(f.Ctx); got != "one two" || err != nil {
		t.Errorf("got %q, %v; want the whole answer", got, err)
	}
}

func TestOutcomesOfTheServer(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	for _, state := range []a2a.TaskState{a2a.TaskStateFailed, a2a.TaskStateRejected, a2a.TaskStateAuthRequired, a2a.TaskStateCanceled} {
		want(t, f.Send(c, ask(string(state), "")), state, "", "no")
	}
	if n := f.started.Load(); n != 4 {
		t.Errorf("the server ran %d tasks; want each once", n)
	}
	task := f.Send(c, ask("rewrite", ""))
	if want(t, task, a2a.TaskStateCompleted, "final", ""); task.Artifacts[0].Parts[1].Filename != "a.json" || string(task.Artifacts[0].Parts[1].Raw()) != "{" {
		t.Errorf("the file is %+v", task.Artifacts[0].Parts[1])
	}
	if m, _ := a2atest.Must(c.SendMessage(f.Ctx, ask("bare", "")))(t).(*a2a.Message); transcript.Text(m) != "just this" {
		t.Errorf("the result of a blocking call is %+v; want the server's message", m)
	}
	want(t, a2atest.Read(t, c.SendStreamingMessage(f.Ctx, ask("bare", "")), nil), a2a.TaskStateCompleted, "", "just this")

	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	for request, answer := range map[string]string{"hi": "<hi>", "bare": "just this"} {
		if got := a2atest.Must(a2atest.Must(user.Call(f.Ctx, a2atest.Address, request))(t).Text(f.Ctx))(t); got != answer {
			t.Errorf("an SDK caller got %q; want %q", got, answer)
		}
	}
}

func TestWhatEachSideSees(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	send := func(user string, references ...a2a.TaskID) (*a2a.Task, []string) {
		r := ask("ids", "")
		r.Message.ContextID, r.Message.ReferenceTasks, r.Message.Metadata = "chat", references, map[string]any{"k": "v"}
		task := f.Send(f.As(user), r)
		return task, strings.Fields(text(task))
	}
	first, alice := send("alice")
	_, again := send("alice", first.ID)
	_, bob := send("bob", first.ID, a2a.TaskID(alice[1]))
	if first.ContextID != "chat" || alice[1] == string(first.ID) || again[0] != alice[0] || bob[0] == alice[0] || len(bob[0]) != 36 ||
		again[2] != "["+alice[1]+"]" || bob[2] != "[]" || bob[3] != "map[k:v]" {
		t.Errorf("the server saw %q, %q and %q for the task %s in %s", alice, again, bob, first.ID, first.ContextID)
	}
	if h := f.header.Load(); h.Get(client.HTTPCallerHeader) != "us::bob::http" || h.Get("Authorization") != "Bearer secret" {
		t.Errorf("the server got the headers %v", *h)
	}
	response := a2atest.Must(f.HTTP("").Get(f.URL + a2atest.Path + "?A2A-Version=1.0"))(t)
	defer response.Body.Close()
	card := string(a2atest.Must(io.ReadAll(response.Body))(t))
	if !strings.Contains(card, "urn:icon") || !strings.Contains(card, `"pushNotifications": false`) || strings.Contains(card, "signed") || strings.Contains(card, ".invalid") {
		t.Errorf("the public card is %s", card)
	}
}

func TestNewConnectorContinuesTheTask(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	running, asking := f.Await(c, f.Submit(c, "slow").ID, begun), f.Send(c, ask("ask", ""))
	f.leave()
	f.join()
	want(t, f.Send(c, ask("Savings", asking.ID)), a2a.TaskStateCompleted, "<Savings>", "")
	f.proceed <- struct{}{}
	want(t, f.Await(c, running.ID, a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
	if n := f.started.Load(); n != 2 || len(f.cancelled) > 0 {
		t.Errorf("the server ran %d tasks and cancelled %d; want 2 and 0", n, len(f.cancelled))
	}
}

func TestCutStreamIsResumed(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	id := f.Await(c, f.Submit(c, "slow").ID, begun).ID
	f.server.CloseClientConnections()
	f.proceed <- struct{}{}
	want(t, f.Await(c, id, a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
}

func TestServerForgetsItsTask(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	id := f.Await(c, f.Submit(c, "slow").ID, begun).ID
	f.forget("JSON-RPC")
	f.server.CloseClientConnections()
	want(t, f.Await(c, id, a2atest.Ended), a2a.TaskStateFailed, "one ", "no longer knows")
}

func TestServerDiesAndReturns(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute, func(f *fixture) { f.patience = 2 * time.Second })
	c := f.As("alice")
	id := f.Await(c, f.Submit(c, "slow").ID, begun).ID
	addr := f.server.Listener.Addr().String()
	f.server.Listener.Close()
	f.server.CloseClientConnections()
	want(t, f.Await(c, id, a2atest.Ended), a2a.TaskStateFailed, "one ", "has not responded")

	waiting := f.Await(c, f.Submit(c, "hi").ID, func(task *a2a.Task) bool { return task.Status.Message != nil })
	want(t, waiting, a2a.TaskStateWorking, "", "The server is offline")
	back := &httptest.Server{Listener: a2atest.Must(net.Listen("tcp", addr))(t), Config: &http.Server{Handler: f}}
	back.Start()
	t.Cleanup(back.Close)
	want(t, f.Await(c, waiting.ID, a2atest.Ended), a2a.TaskStateCompleted, "<hi>", "")
}

func TestServerHangsOrAnswersNonsense(t *testing.T) {
	t.Parallel()
	const event = `data: {"jsonrpc":"2.0","id":"1","result":%s}` + "\n\n"
	const task = `{"task":{"id":"1","contextId":"1","status":{"state":"TASK_STATE_WORKING"},"artifacts":[%s]}}`
	for name, body := range map[string]string{
		"hang": "", "page": "<html>", "broken JSON": "data: {\n\n", "no event": fmt.Sprintf(event, "{}"), "no task id": fmt.Sprintf(event, `{"statusUpdate":{}}`),
		"null artifact": fmt.Sprintf(event, fmt.Sprintf(task, "null")), "null part": fmt.Sprintf(event, fmt.Sprintf(task, `{"parts":[null]}`)),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := start(t, "JSON-RPC", true, 2*time.Second)
			f.handler.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.Copy(io.Discard, r.Body)
				if w.Header().Set("Content-Type", "text/event-stream"); body == "" {
					<-r.Context().Done()
				}
				_, _ = io.WriteString(w, body)
			}))))
			want(t, f.Send(f.As("alice"), ask("hi", "")), a2a.TaskStateFailed, "", "the A2A server")
		})
	}
}

func TestQuestionOfAPoolCallKeepsTheServersTask(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	answer := a2atest.Must(user.Call(f.Ctx, "tb::shop::billing", "ask"))(t)
	if _, err := answer.Text(f.Ctx); client.CodeOf(err) != client.CodeNeedsInput {
		t.Fatalf("got %v; want a question", err)
	}
	// The connector cancels the server's task if it cannot see the call.
	if info := a2atest.Must(f.agent.Task(f.Ctx, answer.ID))(t); info.Status.Over() {
		t.Errorf("the call is %s", info.Status)
	}
	a2atest.Must(0, answer.Reply(f.Ctx, "Savings"))(t)
	if got := a2atest.Must(answer.Text(f.Ctx))(t); got != "<Savings>" {
		t.Errorf("the answer is %q", got)
	}
}
