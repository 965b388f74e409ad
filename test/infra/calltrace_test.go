//go:build release

package infra

import (
	"bytes"
	"context"
	"fmt"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// librarian is the TypeScript agent of the tree. Its first attempt fails after a step.
const librarian = `
import { connect, launchOptions } from "@aether-gateway/sdk";

const worker = await connect(launchOptions(process.env));
await worker.serve(async function lookUp(call) {
  const found = await call.step("fetch", () => call.text);
  if (call.attempt === 1) throw new RangeError(found);
  await call.write(found);
}, { resumable: true });
`

func researcher(ctx context.Context, call *client.Call) error {
	_, err := client.RunStep(ctx, call, "search", func(_ context.Context, call *client.Call) (bool, error) { return true, call.Usage("small", 120, 30) })
	if err != nil {
		return err
	}
	child, err := call.Call(ctx, "tb::w::librarian", call.Text, client.WithCallAttempts(2))
	if err != nil {
		return err
	}
	text, err := child.Text(ctx)
	if err != nil {
		return err
	}
	_, err = call.WriteString(text)
	return err
}

// A Python root crashes and asks for an approval. It has a Go child on another gateway, which has a TypeScript child.
func TestTreeIsOneTrace(t *testing.T) {
	begin(t)
	const content = "confidential"
	sink := &spanSink{}
	collector := httptest.NewServer(sink)
	defer collector.Close()
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL(), "AETHER_TRACING_ENDPOINT="+collector.URL+"/v1/traces", "OTEL_EXPORTER_OTLP_HEADERS=x-key=k")
	a, b := d.pair()
	node, err := exec.LookPath("node")
	must(t, err)
	d.launch(a, "planner", installPython(t), absolute(t, "testdata/planner.py"))
	d.launch(a, "librarian", node, bundle(t, librarian))
	d.serveCalls("researcher", b, researcher)

	answer, err := d.user("ann", b).Call(bounded(t), "tb::w::planner", content)
	must(t, err)
	if _, err := answer.Text(bounded(t)); client.CodeOf(err) != client.CodeNeedsInput {
		t.Fatal(err)
	}
	must(t, answer.Reply(bounded(t), "yes"))
	wantAnswer(t, answer, content)
	_, metrics := get("http://" + b.ops + "/metrics")
	wantText(t, "the metrics", metrics, `aether_agent_tokens_total{agent="tb::w::researcher",type="input"} 120`)
	_, row, _ := strings.Cut(d.operator(b).run(0, "calls", "list", "--to", "tb::w::librarian"), "\n")
	wantText(t, "the TypeScript traceback", d.operator(b).run(0, "calls", "errors", strings.Fields(row)[0]), "RangeError", "lookUp")
	testwait.Eventually(t, "the root's span", func() bool { return strings.Contains(fmt.Sprint(sink.received()), "invoke_agent planner") })
	a.stop()
	b.stop()

	spans := slices.DeleteFunc(sink.received(), func(s *tracev1.Span) bool {
		return strings.HasPrefix(s.GetName(), "aether.") || strings.HasPrefix(s.GetName(), "launch ") // a replica may start before its call
	})
	const root, child, grandchild = "invoke_agent planner", "invoke_agent planner/invoke_agent researcher", "/invoke_agent librarian"
	want := []string{
		root, child, child + grandchild, child + grandchild + "/step fetch", child + "/step search",
		root + "/step plan", root + "/step publish", root + "/wait for input",
	}
	if diff := cmp.Diff(want, pathsOf(t, spans)); diff != "" {
		t.Error(diff)
	}
	all := fmt.Sprint(spans)
	wantText(t, "the trace", all, `"queue"`, "worker_lost", "gen_ai.usage.input_tokens")
	if strings.Contains(all, content) {
		t.Error("a span has content")
	}
}

// pathsOf checks that spans form one trace, and returns their sorted paths from the root. It leaves out queues
// and turns, whose number depends on timing.
func pathsOf(t *testing.T, spans []*tracev1.Span) (paths []string) {
	byID := map[string]*tracev1.Span{}
	for _, s := range spans {
		if byID[string(s.GetSpanId())] != nil || !bytes.Equal(s.GetTraceId(), spans[0].GetTraceId()) {
			t.Errorf("the span %q is repeated, or in another trace", s.GetName())
		}
		byID[string(s.GetSpanId())] = s
	}
	for _, s := range spans {
		path := s.GetName()
		for above := s; len(above.GetParentSpanId()) > 0; {
			above = byID[string(above.GetParentSpanId())]
			if above == nil {
				t.Errorf("%s lacks its parent", path)
			} else if above.GetName() != "turn" {
				path = above.GetName() + "/" + path
			}
		}
		if s.GetName() != "turn" && s.GetName() != "queue" {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// launch runs a pool's command under `gateway run`.
func (d *deployment) launch(g *gateway, implementation string, command ...string) {
	testservices.StartDaemon(d.t, testservices.DaemonOptions{
		Program: testservices.Gateway(d.t),
		Args:    append([]string{"run", "--addr", g.GRPC, "--timeout", "1m", "--as", "tb::" + workspace + "::" + implementation, "--"}, command...),
		Env: []string{
			"AETHER_TOKEN=" + d.token(auth.Claims{Kind: auth.KindOrchestrator, Impl: implementation, Spec: "*"}), "PYTHONPATH=" + absolute(d.t, "../../sdk/python/src"),
		},
	})
}

// bundle returns a file for Node with a program and the TypeScript SDK.
func bundle(t *testing.T, program string) string {
	file := filepath.Join(t.TempDir(), "agent.mjs")
	build := exec.CommandContext(t.Context(), "sh", "-c",
		`scripts/npm.sh </dev/null && node_modules/.bin/esbuild --bundle --format=esm --platform=node --conditions=source --log-level=warning --outfile="$0"`, file)
	build.Dir, build.Stdin, build.Stderr = "../..", strings.NewReader(program), t.Output()
	must(t, build.Run())
	return file
}
