//go:build integration

package typed

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	collector "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// receiver keeps the spans that it gets by OTLP over HTTP.
type receiver struct {
	mu    sync.Mutex
	spans []*tracev1.Span
}

func (r *receiver) ServeHTTP(_ http.ResponseWriter, request *http.Request) {
	var export collector.ExportTraceServiceRequest
	if body, err := io.ReadAll(request.Body); err == nil && proto.Unmarshal(body, &export) == nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.spans = append(r.spans, export.GetResourceSpans()[0].GetScopeSpans()[0].GetSpans()...)
	}
}

// outline describes the spans of a trace below a parent, in the order of their names.
func (r *receiver) outline(trace, parent string) string {
	r.mu.Lock()
	spans := slices.Clone(r.spans)
	r.mu.Unlock()
	var children []string
	for _, s := range spans {
		if hex.EncodeToString(s.GetTraceId()) == trace && hex.EncodeToString(s.GetParentSpanId()) == parent && s.GetName() != "aether.publish" {
			children = append(children, "("+strings.TrimPrefix(s.GetName(), "aether.")+r.outline(trace, hex.EncodeToString(s.GetSpanId()))+")")
		}
	}
	slices.Sort(children)
	return strings.Join(children, "")
}

// A page's message launches a hosted agent, which creates a task and sends through its outbox.
func TestWorkOfAHostedStateIsOneTrace(t *testing.T) {
	const trace, page = "0123456789abcdef0123456789abcdef", "0123456789abcdef"
	spans := &receiver{}
	server := testservices.HTTPServer(t, spans)
	t.Cleanup(server.Close)
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", server.URL)
	t.Setenv("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf")
	t.Setenv("OTEL_BSP_SCHEDULE_DELAY", "50")
	g := start(t)
	g.Command(t, "impl", "register", "--impl", "account", "--hosted", "--timeout", "1m")
	token := strings.TrimSpace(g.Command(t, "token", "create", "--kind", "orchestrator", "--workspace", "demo", "--impl", "account", "--spec", "*"))
	alice, created := g.Connect(t, client.User("alice", "tab")), make(chan struct{}, 1)
	newAccount := func(agent.Address) *agent.Agent {
		a := agent.New()
		agent.OnTx(agent.NewState[int](a), "order", func(ctx context.Context, tx *agent.Tx[int], _ struct{}) (struct{}, error) {
			_, err := agent.CreateTask(ctx, tx.Client(), client.TaskSpec{Pool: "worker", Type: "import", Key: tx.Key(), Attempts: 2, Notify: true}, nil)
			tx.Send("ag::demo::audit::1", "started", nil)
			created <- struct{}{}
			return struct{}{}, err
		})
		agent.OnMessage(a, "task.*", func(context.Context, *client.Message, struct{}) error { return nil })
		return a
	}
	var hosting sync.WaitGroup
	t.Cleanup(hosting.Wait)
	hosting.Go(func() {
		err := agent.Host(t.Context(), "account", agent.HostOptions{Client: client.Options{Addr: g.Addr, Token: token}}, newAccount)
		if err != nil {
			t.Error(err)
		}
	})

	_, err := agent.Send(client.ContextWithTraceparent(t.Context(), "00-"+trace+"-"+page+"-01"), alice, "ag::demo::account::alice", "order", nil)
	must(t, err)
	testwait.Eventually(t, "the task", func() bool { return len(created) > 0 })
	g.Connect(t, client.Task("demo", "worker"), func(o *client.Options) {
		o.TaskHandler = func(ctx context.Context, task *client.TaskRun) error {
			if task.Attempt == 1 {
				return errors.New("not yet")
			}
			_, err := task.Client().Send(ctx, "ag::demo::audit::1", nil)
			return err
		}
	})
	const want = "(send(deliver)(launch account)(send)(task import(attempt(send))(attempt)(deliver)(queue)(queue)))"
	testwait.Succeeds(t, func() error {
		if got := spans.outline(trace, page); got != want {
			return fmt.Errorf("the trace is\n%s, want\n%s", got, want)
		}
		return nil
	})
}
