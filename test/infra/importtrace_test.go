//go:build release

package infra

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A customer of the template "app" starts an import while her agent and all workers are offline. The first worker is
// killed. The agent is on another gateway than the page and the workers.
func TestImportIsOneTrace(t *testing.T) {
	begin(t)
	sink := &spanSink{}
	collector := httptest.NewServer(sink)
	defer collector.Close()
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL(), "AETHER_TRACING_ENDPOINT="+collector.URL+"/v1/traces",
		"OTEL_EXPORTER_OTLP_HEADERS=x-key=k", "AETHER_TRACING_ONE_IN=1")
	a, b := d.pair()
	app, pidFile := testservices.Program(t, "./examples/app"), filepath.Join(t.TempDir(), "pid")
	token := func(implementation string) string {
		return "AETHER_TOKEN=" + d.token(auth.Claims{Kind: auth.KindOrchestrator, Impl: implementation, Spec: "*"})
	}
	page := d.user("ann", a)
	d.operator(a).run(0, "impl", "register", "--impl", "account", "--hosted")
	testservices.StartDaemon(t, testservices.DaemonOptions{Program: app, Args: []string{"agents"}, Env: []string{"AETHER_ADDR=" + b.GRPC, token("account")}})
	testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: testservices.Gateway(t), Env: []string{token("worker")},
		Args: []string{
			"run", "--addr", a.GRPC, "--timeout", "1m", "--replicas", "0..1", "--as", "tb::w::worker", "--",
			"sh", "-c", `echo $$ >"$1" && exec "$0" worker`, app, pidFile,
		},
	})

	_, err := page.Send(bounded(t), "ag::w::account::ann", []byte(`{"title":"confidential","invoices":20}`), client.WithSubject("order.submit"))
	must(t, err)
	testwait.Eventually(t, "the first report", func() bool {
		tasks, _, err := page.Tasks(bounded(t), client.TaskFilter{IncludeViewed: true})
		return err == nil && len(tasks) == 1 && tasks[0].LastReport != nil
	})
	text, err := os.ReadFile(pidFile)
	must(t, err)
	pid, err := strconv.Atoi(strings.TrimSpace(string(text)))
	must(t, err)
	must(t, syscall.Kill(pid, syscall.SIGKILL))
	testwait.Eventually(t, "three deliveries, of which the task's end is the last", func() bool {
		return len(slices.DeleteFunc(sink.received(), func(s *tracev1.Span) bool { return s.GetName() != "aether.deliver" })) >= 3
	})
	a.stop()
	b.stop()

	spans := slices.DeleteFunc(sink.received(), func(s *tracev1.Span) bool { return s.GetName() == "aether.publish" })
	const root, task = "aether.send", "aether.send/task import"
	want := []string{
		root, root + "/aether.deliver", root + "/aether.send", root + "/aether.send/aether.deliver", root + "/launch account",
		task, task + "/aether.deliver", task + "/attempt", task + "/attempt", task + "/launch worker", task + "/launch worker",
	}
	if diff := cmp.Diff(want, pathsOf(t, spans)); diff != "" {
		t.Error(diff)
	}
	var outcomes []string
	for _, s := range spans {
		if s.GetName() == "attempt" || s.GetName() == "queue" {
			outcomes = append(outcomes, s.GetName()+" "+s.GetStatus().GetMessage())
		}
		if strings.Contains(s.String(), "confidential") {
			t.Errorf("the span %q has content", s.GetName())
		}
	}
	if slices.Sort(outcomes); !slices.Equal(outcomes, []string{"attempt ", "attempt worker_lost", "queue ", "queue "}) {
		t.Errorf("the waits and attempts are %q", outcomes)
	}
}
