//go:build release

package infra

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const (
	writerPool = "tb::" + workspace + "::writer"
	// providerKey is in the exception of testdata/writer.py.
	providerKey = "sk-secret"
	hiddenError = "the agent could not complete the call"
)

// TestProviderOutage follows docs/operate/troubleshooting.md, with two gateways, two Python replicas and a real Prometheus.
func TestProviderOutage(t *testing.T) {
	begin(t)
	outage, files := writeFile(t, "outage", ""), filepath.Join(t.TempDir(), "files")
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL(), "AETHER_FILES_URL="+files)
	a, b := d.pair()
	alerts, operator, ann := startPrometheus(t, a, b), d.operator(a), d.user("ann", b)
	replicas := []*testservices.Daemon{d.writer(a, outage), d.writer(b, outage)}
	call := func(to, text, conversation string) *client.Answer {
		answer, err := ann.Call(bounded(t), to, text, client.InConversation(conversation))
		must(t, err)
		return answer
	}

	healthy := d.serveCalls("healthy", a, func(context.Context, *client.Call) error { return nil })
	for i := range 200 {
		wantAnswer(t, call(healthy, "hello", fmt.Sprint(i)), "")
	}
	failed := map[string]string{}
	for _, request := range []string{"first", "second", "overtaken"} {
		answer := call(writerPool, request, request)
		_, err := answer.Text(bounded(t))
		wantHidden(t, "the SDK's error", fmt.Sprint(err))
		history, _, err := ann.Conversation(bounded(t), client.ConversationFilter{ContextID: request})
		must(t, err)
		wantHidden(t, "the history", fmt.Sprint(history[0].Task, history[0].Messages))
		failed[request] = answer.ID
	}
	for path, body := range requestsOverHTTP {
		wantHidden(t, path, d.postAsUser("http://"+a.HTTP+path, body))
	}

	if firing := alerts.await("AetherAgentFailing"); !strings.Contains(firing, writerPool) || strings.Contains(firing, "healthy") {
		t.Errorf("the alert is %s", firing)
	}
	wantText(t, "the failed calls", operator.run(0, "calls", "list", "--state", "failed"), "  the step 'model' failed: PermissionError: the key "+providerKey)
	wantText(t, "the traceback", operator.run(0, "calls", "errors", failed["first"]), "writer.py", "in ask_model", "raise PermissionError(")

	operator.run(0, "agents", "pause", writerPool, "--reason", "no provider")
	later := call(writerPool, "later", "overtaken")
	alerts.await("AetherAgentPaused")
	wantText(t, "the queued calls", d.operator(b).run(0, "calls", "list", "--state", "queued"), later.ID, "is paused: no provider")
	must(t, os.Remove(outage))
	operator.run(0, "agents", "limit", writerPool, "--running", "1")
	operator.run(0, "agents", "resume", writerPool)
	wantText(t, "the retry", operator.run(0, "calls", "retry", "--to", writerPool, "--since", "1h", "--yes"), "has a later turn", "came by A2A", "skipped 2\n")
	wantAnswer(t, later, "wrote later")
	for _, request := range []string{"first", "second"} {
		answer, err := ann.Attach(bounded(t), failed[request])
		must(t, err)
		wantAnswer(t, answer, "wrote "+request)
		if n := strings.Count(replicas[0].Output()+replicas[1].Output(), "outlined "+request+"\n"); n != 1 {
			t.Errorf("the finished step of %q ran %d times", request, n)
		}
	}
	wantText(t, "the calls that stay failed", operator.run(0, "calls", "list", "--state", "failed"), failed["overtaken"])
	if strings.Contains(a.Output()+b.Output()+operator.run(0, "audit", "list"), providerKey) {
		t.Error("a log has the exception")
	}

	// Two further faults: a handler blocks its event loop, and the file store loses its directory.
	call(writerPool, "block", "block")
	must(t, os.Rename(files, files+".lost"))
	must(t, os.WriteFile(files, nil, 0o600))
	alerts.await("AetherWorkerUnresponsive")
	alerts.await("AetherFileStoreDown")
	a.awaitReady()
}

// requestsOverHTTP has a call to writerPool for each HTTP interface, by path.
var requestsOverHTTP = map[string]string{
	"/a2a/tb/w/writer/message:send":    `{"message": {"messageId": "1", "role": "ROLE_USER", "parts": [{"text": "a2a"}]}}`,
	"/mcp/ws/w":                        `{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "ask", "arguments": {"agent": "writer", "message": "mcp"}}}`,
	"/v1/ws/w/openai/chat/completions": `{"model": "writer", "messages": [{"role": "user", "content": "chat"}]}`,
	"/v1/ws/w/calls?wait=60":           `{"to": "writer", "text": "rest"}`,
}

func wantHidden(t *testing.T, what, text string) {
	t.Helper()
	if strings.Contains(text, providerKey) || !strings.Contains(text, hiddenError) {
		t.Errorf("%s is %s", what, text)
	}
}

func wantAnswer(t *testing.T, answer *client.Answer, want string) {
	t.Helper()
	text, err := answer.Text(bounded(t))
	if err != nil || text != want {
		t.Fatalf("the answer is %q, %v; want %q", text, err, want)
	}
}

func (d *deployment) user(name string, g *gateway) *client.Client {
	return d.connect(client.Options{Addr: g.GRPC, Identity: client.User(name, "1"), Token: d.token(auth.Claims{Kind: auth.KindUser, User: name})})
}

func (d *deployment) postAsUser(to, body string) string {
	request, err := http.NewRequestWithContext(bounded(d.t), http.MethodPost, to, strings.NewReader(body))
	must(d.t, err)
	request.Close, request.Header = true, http.Header{
		"Authorization": {"Bearer " + d.token(auth.Claims{Kind: auth.KindUser, User: "bob"})}, "Content-Type": {"application/json"},
		"Accept": {"application/json, text/event-stream"}, "A2a-Version": {"1.0"}, "Mcp-Protocol-Version": {"2025-11-25"},
	}
	response, err := http.DefaultClient.Do(request)
	must(d.t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	must(d.t, err)
	return string(text)
}

// serveCalls runs a resumable Go agent until the test ends, and returns its address.
func (d *deployment) serveCalls(name string, g *gateway, handler client.CallHandler) string {
	agent, done := d.agent(name, g.GRPC), make(chan error, 1)
	go func() { done <- agent.Serve(d.t.Context(), handler, client.ServeResumable()) }()
	d.t.Cleanup(func() { <-done })
	return agent.Address()
}

func absolute(t *testing.T, path string) string {
	path, err := filepath.Abs(path)
	must(t, err)
	return path
}

func (d *deployment) writer(g *gateway, outageFile string) *testservices.Daemon {
	replica := testservices.StartDaemon(d.t, testservices.DaemonOptions{
		Program: installPython(d.t), Args: []string{absolute(d.t, "testdata/writer.py")},
		Env: []string{
			"PYTHONPATH=" + absolute(d.t, "../../sdk/python/src"), "OUTAGE_FILE=" + outageFile, "AETHER_ADDR=" + g.GRPC, "AETHER_IDENTITY=" + writerPool,
			"AETHER_TOKEN=" + d.token(auth.Claims{Kind: auth.KindTask, Impl: "writer"}),
		},
	})
	testwait.Eventually(d.t, "a replica to serve", func() bool { return strings.Contains(replica.Output(), "serving") })
	return replica
}

// prometheus evaluates the shipped alert rules, without their waiting times.
type prometheus struct {
	t    *testing.T
	addr string
}

func startPrometheus(t *testing.T, a, b *gateway) prometheus {
	rules := regexp.MustCompile(`for: \d+m`).ReplaceAllString(shipped(t, "deploy/prometheus/alerts.yml"), "for: 0s")
	config := fmt.Sprintf(`global: {scrape_interval: 3s, evaluation_interval: 1s}
rule_files: [%q]
scrape_configs: [{job_name: aether, static_configs: [{targets: [%q, %q]}]}]
`, writeFile(t, "alerts.yml", rules), a.ops, b.ops)
	p := prometheus{t, testservices.FreeAddr(t)}
	testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: "prometheus",
		Args:    []string{"--config.file", writeFile(t, "prometheus.yml", config), "--storage.tsdb.path", t.TempDir(), "--web.listen-address", p.addr},
	})
	return p
}

// await waits until an alert fires, and returns the JSON of its series.
func (p prometheus) await(alert string) (series string) {
	p.t.Helper()
	query := url.QueryEscape(fmt.Sprintf(`ALERTS{alertname=%q, alertstate="firing"}`, alert))
	testwait.Eventually(p.t, alert, func() bool {
		_, series = get("http://" + p.addr + "/api/v1/query?query=" + query)
		return strings.Contains(series, alert)
	})
	return series
}
