//go:build integration

package typed

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/client/clienttest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const office = "ag::demo::office::1"

func newOffice() *agent.Agent {
	a := agent.New()
	agent.OnRequest(a, "math.root", func(_ context.Context, _ *client.Message, n float64) (float64, error) { return math.Sqrt(n), nil })
	agent.OnRequest(a, "math.#", func(_ context.Context, m *client.Message, _ struct{}) (string, error) {
		return "", client.Drop(errors.New(m.Client().Address() + " cannot do " + m.Subject))
	})
	agent.OnRequest(a, "*.flaky", func(_ context.Context, m *client.Message, _ struct{}) (int, error) {
		if m.Attempt == 1 {
			return 0, errors.New("not yet")
		}
		return m.Attempt, nil
	})
	agent.OnTask(a, "store", func(ctx context.Context, task *client.TaskRun, n int) error {
		return agent.Put(ctx, task.Client().Keys(client.KeySpace{}), "number", n, 0)
	})
	return a
}

func TestAgent(t *testing.T) {
	g := start(t)
	g.Command(t, "rule", "add", "deny", "--principal", office, "--address", "us::deaf::*", "--timeout", "1m")
	served := g.Connect(t, client.Agent("demo", "office", "1"), newOffice().Configure)
	letters := make(chan client.DeadLettered, 16)
	collect := func(o *client.Options) {
		o.OnNotice = func(n client.Notice) {
			if letter, ok := n.(client.DeadLettered); ok {
				letters <- letter
			}
		}
	}
	alice, deaf := g.Connect(t, client.User("alice", "tab"), collect), g.Connect(t, client.User("deaf", "tab"), collect)
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()

	t.Run("requests", func(t *testing.T) {
		if root, err := agent.Request[int](ctx, alice, office, "math.root", 49); root != 7 {
			t.Errorf("the first pattern replied %d: %v", root, err)
		}
		if attempt, err := agent.Request[int](ctx, alice, office, "very.flaky", nil); attempt != 2 {
			t.Errorf("attempt %d replied: %v", attempt, err)
		}
		_, err := agent.Request[int](ctx, alice, office, "math.a.b", nil)
		wantError(t, err, client.CodeNoReply, office+" cannot do math.a.b")
		_, err = alice.Request(ctx, office, nil, client.WithSubject("math.empty"), client.WithFirst(time.Hour))
		wantError(t, err, client.CodeNoReply, "cannot do math.empty")
		_, err = agent.Request[bool](ctx, alice, office, "math.root", 49)
		wantError(t, err, client.CodeInvalidArgument, "cannot be decoded as bool")
	})

	t.Run("dead letters", func(t *testing.T) {
		for _, c := range []struct {
			from                    *client.Client
			subject, payload, cause string
		}{
			{alice, "other", "1", `no handler takes the subject "other"`},
			{alice, "math.root", `"x"`, "cannot be decoded as float64"},
			{alice, "math.root", "", "cannot be decoded as float64"},
			{alice, "math.root", "-1", "the reply cannot be encoded"},
			{deaf, "math.root", "1", "ERR_PERMISSION_DENIED"},
		} {
			_, err := c.from.Send(ctx, office, []byte(c.payload), client.WithSubject(c.subject))
			must(t, err)
			select {
			case letter := <-letters:
				if letter.Attempts != 1 || !strings.Contains(letter.LastError, c.cause) {
					t.Errorf("got %+v, want %q", letter, c.cause)
				}
			case <-ctx.Done():
				t.Fatalf("no dead letter with %q", c.cause)
			}
		}
	})

	t.Run("an unmatched broadcast", func(t *testing.T) {
		if receipt, err := agent.Send(ctx, alice, "ga::demo", "other", 1, client.WithAll(time.Hour)); receipt.Outcome != client.OutcomeAcked {
			t.Errorf("%+v: %v", receipt, err)
		}
	})

	t.Run("tasks", func(t *testing.T) {
		run := func(taskType, key string, value any) *client.TaskInfo {
			id, err := agent.CreateTask(ctx, alice, client.TaskSpec{For: office, Type: taskType, Key: key, Attempts: 2}, value)
			must(t, err)
			return clienttest.AwaitTask(t, alice, id)
		}
		for taskType, cause := range map[string]string{"store": "cannot be decoded as int", "other": `no handler takes the task type "other"`} {
			if task := run(taskType, "", "x"); task.Attempt != 1 || !strings.Contains(task.Reason, cause) {
				t.Errorf("got %+v, want %q", task, cause)
			}
		}
		keys, long := served.Keys(client.KeySpace{}), strings.Repeat("k", 300)
		_, err := agent.Get[int](ctx, keys, "number")
		wantError(t, err, client.CodeNotFound, "number")
		if first := run("store", long, 7).ID; run("store", long, 7).ID != first || run("store", long+"2", 7).ID == first {
			t.Error("a long idempotency key does not identify its task")
		}
		if n, err := agent.Get[int](ctx, keys, "number"); n != 7 {
			t.Errorf("the task has stored %d: %v", n, err)
		}
	})

	t.Run("a request that becomes a dead letter", func(t *testing.T) {
		_, err := agent.Request[int](ctx, alice, office, "other", 1)
		wantError(t, err, client.CodeNoReply, "no handler takes")
	})
}
