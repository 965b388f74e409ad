//go:build integration

package compat

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The URLs of the joined servers.
const (
	joinedA2A = "/a2a/ag/acme/poet/1/"
	joinedMCP = "/mcp/ag/acme/files/1"
)

// join runs the connector of a gateway program.
func (g *gateway) join(t *testing.T, program, impl string, args ...string) *process {
	t.Helper()
	env := []string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + g.token(t, agentClaims(impl))}
	return start(t, program, env, append([]string{"join", "--as", agentAddress(impl), "--timeout", timeout.String()}, args...)...)
}

// joinMCP joins an MCP server that has the tool greet.
func (g *gateway) joinMCP(t *testing.T, program string) *process {
	t.Helper()
	type greeting struct {
		Name string `json:"name"`
	}
	s := mcp.NewServer(&mcp.Implementation{Name: "files", Version: "1"}, nil)
	mcp.AddTool(s, &mcp.Tool{Name: "greet"}, func(_ context.Context, _ *mcp.CallToolRequest, in greeting) (*mcp.CallToolResult, any, error) {
		return &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: "Hi " + in.Name}}}, nil, nil
	})
	return g.join(t, program, "files", "--mcp", serveMCP(t, s))
}

func serveMCP(t *testing.T, s *mcp.Server) (url string) {
	t.Helper()
	server := httptest.NewServer(mcp.NewStreamableHTTPHandler(func(*http.Request) *mcp.Server { return s }, &mcp.StreamableHTTPOptions{Stateless: true}))
	t.Cleanup(server.Close)
	return server.URL
}

// poet is an A2A server whose tasks follow from their ids, so that a new one knows the tasks
// of a fixture. A task's id is the text of its first message.
type poet struct {
	// finishes lets the task "working" complete.
	finishes bool

	mu sync.Mutex
	// received has "TASK: TEXT" for each message.
	received []string
}

func (g *gateway) joinA2A(t *testing.T, program string, p *poet) *process {
	t.Helper()
	server := httptest.NewServer(p)
	t.Cleanup(server.Close)
	return g.join(t, program, "poet", "--a2a", server.URL, "--public-card")
}

func (p *poet) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	if r.Method != http.MethodPost {
		fmt.Fprintf(w, `{"name": "Poet", "description": "Writes poems.", "version": "1", "capabilities": {},
			"skills": [{"id": "poem", "name": "Poem", "description": "A poem.", "tags": ["poetry"]}],
			"supportedInterfaces": [{"url": "http://%s/", "protocolBinding": "JSONRPC", "protocolVersion": "1.0"}]}`, r.Host)
		return
	}
	var request struct {
		ID     json.RawMessage
		Params struct {
			ID      string
			Message *struct {
				TaskID string
				Parts  []struct{ Text string }
			}
		}
	}
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	id, result := request.Params.ID, "%s"
	if m := request.Params.Message; m != nil {
		if id, result = m.TaskID, `{"task": %s}`; id == "" {
			id = m.Parts[0].Text
		}
		p.received = append(p.received, m.TaskID+": "+m.Parts[0].Text)
	}
	fmt.Fprintf(w, `{"jsonrpc": "2.0", "id": %s, "result": `+result+`}`, request.ID, p.task(id))
}

func (p *poet) task(id string) string {
	status, text := `{"state": "TASK_STATE_COMPLETED"}`, "Roses are red."
	answered := strings.Contains(strings.Join(p.received, "\n"), "asking: ")
	switch {
	case id == "failed":
		status, text = `{"state": "TASK_STATE_FAILED", "message": {"messageId": "f", "role": "ROLE_AGENT", "parts": [{"text": "No rhyme."}]}}`, "Roses"
	case id == "asking" && !answered:
		status, text = `{"state": "TASK_STATE_INPUT_REQUIRED", "message": {"messageId": "q", "role": "ROLE_AGENT", "parts": [{"text": "Which colour?"}]}}`, "Roses"
	case id == "working" && !p.finishes:
		status, text = `{"state": "TASK_STATE_WORKING"}`, "Roses"
	}
	return fmt.Sprintf(`{"id": %q, "contextId": "poems", "status": %s, "metadata": {"style": "plain"}, "artifacts": [
		{"artifactId": "rhyme", "parts": [{"data": {"lines": 1}}]}, {"artifactId": "poem", "name": "Poem", "parts": [{"text": %q}]}]}`, id, status, text)
}

// a2aTask is a task as an A2A client sees it.
type a2aTask struct {
	ID        string
	Status    struct{ State string }
	Artifacts []struct{ Parts []struct{ Text string } }
}

// String returns the state and the text of the artifacts.
func (task a2aTask) String() string {
	text := strings.TrimPrefix(task.Status.State, "TASK_STATE_") + " "
	for _, a := range task.Artifacts {
		for _, p := range a.Parts {
			text += p.Text
		}
	}
	return text
}

// sendToPoet sends a message to the joined A2A server, without waiting. Its id is its text.
func (g *gateway) sendToPoet(t *testing.T, taskID, text string) (id string) {
	t.Helper()
	return rpc[struct{ Task a2aTask }](t, g, joinedA2A, "SendMessage", fmt.Sprintf(`{"configuration": {"returnImmediately": true},
		"message": {"messageId": %[1]q, "taskId": %[2]q, "role": "ROLE_USER", "parts": [{"text": %[1]q}]}}`, text, taskID)).Task.ID
}

func (g *gateway) awaitPoet(t *testing.T, id, want string) {
	t.Helper()
	testwait.Eventually(t, "an A2A task is "+want, func() bool {
		got := rpc[a2aTask](t, g, joinedA2A, "GetTask", fmt.Sprintf(`{"id": %q}`, id)).String()
		if got != want && (strings.HasPrefix(got, "FAILED") || strings.HasPrefix(got, "COMPLETED")) {
			t.Fatalf("an A2A task is %s, want %s", got, want)
		}
		return got == want
	})
}

// registerCard gives the implementation "carded" an operator's card.
func (g *gateway) registerCard(t *testing.T) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "card.json")
	check(t, os.WriteFile(file, []byte(`{"name": "Carded", "description": "Has never connected.", "skills": [{"id": "wait"}]}`), 0o600))
	g.operate(t, "impl register --impl carded --card "+file)
}

// recordJoined leaves the cards of two joined servers, and tasks of the A2A server.
func (m *manifest) recordJoined(t *testing.T, g *gateway) {
	t.Helper()
	g.joinMCP(t, g.program).terminate(t)
	g.joinA2A(t, g.program, &poet{})
	for name, want := range map[string]string{
		"completed": "COMPLETED Roses are red.", "failed": "FAILED Roses", "asking": "INPUT_REQUIRED Roses", "working": "WORKING Roses",
	} {
		m.IDs["A2A "+name] = g.sendToPoet(t, "", name)
		g.awaitPoet(t, m.IDs["A2A "+name], want)
	}
}

// document reads a card or a task over HTTP+JSON.
func (g *gateway) document(t *testing.T, path string) (v any) {
	t.Helper()
	status, body := g.asCaller(t, "GET", path, "1.0", "")
	if status != http.StatusOK {
		t.Fatalf("GET %s returned %d %s", path, status, body)
	}
	check(t, json.Unmarshal(body, &v))
	return v
}

func (m *manifest) recordDocuments(t *testing.T, g *gateway) {
	t.Helper()
	const oracle = "/a2a/ag/acme/oracle/1/"
	m.Documents = map[string]any{}
	for _, path := range []string{
		oracle, poolURL, joinedA2A,
		oracle + "tasks/" + m.IDs["call completed"], oracle + "tasks/" + m.IDs["call dialogue"], oracle + "tasks/" + m.IDs["call second question"],
		joinedA2A + "tasks/" + m.IDs["A2A completed"], joinedA2A + "tasks/" + m.IDs["A2A failed"], joinedA2A + "tasks/" + m.IDs["A2A asking"],
	} {
		m.Documents[path] = g.document(t, path)
	}
}

func (o *opened) expectDocuments(t *testing.T) {
	for path, want := range o.Documents {
		for _, difference := range o.differences("", o.document(t, path), want) {
			t.Errorf("GET %s: %s", path, difference)
		}
	}
}

// expectJoined checks that the current connector continues the A2A server's tasks and sends no
// message twice, and that the offline MCP server's tools are listed from its card.
func (o *opened) expectJoined(t *testing.T) {
	equal(t, "stored tools", o.tools(t, joinedMCP), []string{"greet", "greet.name"})

	p := &poet{finishes: true}
	o.joinA2A(t, o.program, p)
	equal(t, "task of a repeated message", o.sendToPoet(t, "", "completed"), o.IDs["A2A completed"])
	o.sendToPoet(t, o.IDs["A2A asking"], "red")
	o.awaitPoet(t, o.IDs["A2A asking"], "COMPLETED Roses are red.")
	o.awaitPoet(t, o.IDs["A2A working"], "COMPLETED Roses are red.")
	p.mu.Lock()
	defer p.mu.Unlock()
	equal(t, "messages that the server got", p.received, []string{"asking: red"})
}

// expectConnectorWorks joins both kinds of servers with a release's `gateway join`.
func (g *gateway) expectConnectorWorks(t *testing.T, r *release) {
	program := try(r.gateway()).or(t)
	g.joinA2A(t, program, &poet{})
	id := g.sendToPoet(t, "", "asking")
	g.awaitPoet(t, id, "INPUT_REQUIRED Roses")
	g.sendToPoet(t, id, "red")
	g.awaitPoet(t, id, "COMPLETED Roses are red.")

	g.joinMCP(t, program)
	result := rpc[struct{ Content []struct{ Text string } }](t, g, joinedMCP, "tools/call", `{"name": "greet", "arguments": {"name": "Erin"}}`)
	equal(t, "result of the tool", result.Content, []struct{ Text string }{{"Hi Erin"}})
}
