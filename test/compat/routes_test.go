//go:build integration

package compat

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// A route is "PORT METHOD PATH". Besides those of HTTP, these methods exist:
//
//	RPC      a gRPC-Web method
//	REST     followed by an HTTP method: A2A over HTTP+JSON
//	A2A-V    followed by a JSON-RPC method of A2A version V
//	API      followed by an HTTP method: the HTTP API and Chat Completions
//	TOOL     followed by an MCP tool, or by TOOL.ARGUMENT
var inventedRoutes = []string{
	"http GET /vanished", "ops POST /metrics", "http RPC /aether.admin.v1.Admin/Vanish",
	"http REST " + poolURL + "vanished GET", "http A2A-1.0 " + poolURL + " Vanish", "http A2A-0.3 " + poolURL + " tasks/vanish",
	"http TOOL " + workspaceURL + " ask.vanished",
	"http API " + apiPath + "/vanished GET", "http API " + apiPath + "/calls PUT", "http API " + apiPath + "/openai/vanished GET",
}

const (
	poolURL      = "/a2a/tb/acme/carded/"
	apiPath      = "/v1/ws/acme"
	workspaceURL = "/mcp/ws/acme"
)

// releasedRoutes lists the routes of the newest release.
func releasedRoutes(t *testing.T, g *gateway, v version) []string {
	t.Helper()
	names := []string{
		"http GET /", "http GET /healthz", "http GET /readyz", "http GET /metrics", "http POST /console/exchange",
		"ops GET /healthz", "ops GET /readyz", "ops GET /metrics",
		"ops GET /debug/goroutines", "ops GET /debug/cpu?seconds=1", "ops GET /debug/heap",
		"http GET /.well-known/oauth-protected-resource", "http GET /.well-known/oauth-protected-resource" + workspaceURL,
		"http GET /console/signin", "http POST /console/signin", "http GET /console/agents/acme",
		"http GET /demand/acme/carded", "ops GET /demand/acme/carded",
		"http PUT /files/ws/acme/name", "http POST /files/ws/acme/name", "http GET /v1/openapi.json", "http POST /v1/hooks/shop",
	}
	for _, route := range []string{
		"calls POST", "calls/1 GET", "calls/1/events GET", "calls/1/questions/1 POST", "calls/1/messages POST", "calls/1/cancel POST",
		"agents GET", "questions GET", "conversations GET", "conversations/1 GET", "conversations/1 PATCH", "conversations/1 DELETE",
		"schedules GET", "schedules/1 GET", "schedules/1 PUT", "schedules/1 DELETE", "openai/models GET", "openai/chat/completions POST",
		"schedules/1/run POST", "openai/models/carded GET",
	} {
		names = append(names, "http API "+apiPath+"/"+route)
	}
	for _, url := range []string{poolURL, "/a2a/ag/acme/carded/1/", "/a2a/tu/acme/carded/1/"} {
		names = append(names, "http REST "+url+" GET", "http REST "+url+".well-known/agent-card.json GET", "http A2A-1.0 "+url+" GetTask")
	}
	for _, route := range []string{"message:send POST", "message:stream POST", "tasks GET", "tasks/1 GET", "tasks/1:cancel POST", "tasks/1:subscribe POST"} {
		names = append(names, "http REST "+poolURL+route)
	}
	for version, methods := range map[string][]string{
		"1.0": {"SendMessage", "SendStreamingMessage", "ListTasks", "CancelTask", "SubscribeToTask"},
		"0.3": {"message/send", "message/stream", "tasks/get", "tasks/cancel", "tasks/resubscribe"},
	} {
		for _, method := range methods {
			names = append(names, "http A2A-"+version+" "+poolURL+" "+method)
		}
	}
	for _, url := range []string{workspaceURL, joinedMCP} {
		for _, tool := range g.tools(t, url) {
			names = append(names, "http TOOL "+url+" "+tool)
		}
	}
	var set descriptorpb.FileDescriptorSet
	check(t, proto.Unmarshal(try(os.ReadFile(filepath.Join(try(v.tree()).or(t), "proto/baseline.binpb"))).or(t), &set))
	for _, file := range set.GetFile() {
		for _, service := range file.GetService() {
			if service.GetName() == "AetherFiles" || service.GetName() == "AetherLiveness" {
				continue // Only the gRPC port has these. The HTTP port has /files/.
			}
			for _, method := range service.GetMethod() {
				if !method.GetClientStreaming() {
					names = append(names, fmt.Sprintf("http RPC /%s.%s/%s", file.GetPackage(), service.GetName(), method.GetName()))
				}
			}
		}
	}
	return names
}

// routes returns those of the wanted routes that the gateway serves.
func routes(t *testing.T, v version, wanted []string) []string {
	// The OAuth metadata needs an identity provider, and an A2A URL needs a card.
	issuer := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(issuer.Close)
	hooks := fmt.Sprintf(`AETHER_HOOKS=[{name: shop, scheme: github, secret_file: %q, to: "event::acme"}]`, testkey.File(t, testkey.New()))
	g, ports := startWithOpsPort(t, v, hooks, fmt.Sprintf("AETHER_AUTH_PROVIDERS=[{issuer: %q, audiences: [compat]}]", issuer.URL))
	g.registerCard(t)
	g.joinMCP(t, g.program)
	served := func(name string) bool {
		words := strings.Fields(name)
		switch method, path := words[1], words[2]; method {
		case "RPC":
			return g.implements(t, ports[words[0]]+path)
		case "REST":
			status, body := g.asCaller(t, words[3], path, "1.0", "{}")
			return found(status) || bytes.Contains(body, []byte("TASK_NOT_FOUND"))
		case "A2A-1.0", "A2A-0.3":
			status, body := g.asCaller(t, "POST", path, strings.TrimPrefix(method, "A2A-"), rpcRequest(words[3], `{"id": "1"}`))
			return status == http.StatusOK && !bytes.Contains(body, []byte("-32601")) // method not found
		case "API":
			// A 404 counts if it is about the call, the conversation or the schedule with the id 1.
			status, body := g.asCaller(t, words[3], path, "", "{}")
			return found(status) || status == http.StatusNotFound && strings.Contains(path, "/1") && !bytes.Contains(body, []byte("no such route"))
		case "TOOL":
			return slices.Contains(g.tools(t, path), words[3])
		default:
			return found(request(t, method, ports[words[0]]+path, http.Header{}, nil).StatusCode)
		}
	}
	if wanted != nil {
		return slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return !served(name) })
	}
	wanted = releasedRoutes(t, g, v)
	equal(t, "routes that the release lacks", slices.DeleteFunc(slices.Clone(wanted), served), []string{})
	return wanted
}

func found(status int) bool {
	return status != http.StatusNotFound && status != http.StatusMethodNotAllowed
}

// tools lists the tools of an MCP endpoint, and their arguments as TOOL.ARGUMENT.
func (g *gateway) tools(t *testing.T, path string) (names []string) {
	t.Helper()
	type tool struct {
		Name        string
		InputSchema struct{ Properties map[string]any }
	}
	for _, tool := range rpc[struct{ Tools []tool }](t, g, path, "tools/list", "{}").Tools {
		names = append(names, tool.Name)
		for argument := range tool.InputSchema.Properties {
			names = append(names, tool.Name+"."+argument)
		}
	}
	return distinct(names)
}

var unimplemented = regexp.MustCompile(`(?i)grpc-status: ?12\r`)

// implements calls a gRPC-Web method with an empty request. Any answer but
// UNIMPLEMENTED counts.
func (g *gateway) implements(t *testing.T, url string) bool {
	t.Helper()
	header := http.Header{"Content-Type": {"application/grpc-web+proto"}, "Authorization": {"Bearer " + g.token(t, claims{"kind": "operator"})}}
	response := request(t, "POST", url, header, make([]byte, 5))
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return false
	}
	if status := response.Header.Get("Grpc-Status"); status != "" {
		return status != "12"
	}
	// The first frame is a message or the trailers.
	var head [5]byte
	try(io.ReadFull(response.Body, head[:])).or(t)
	frame := make([]byte, binary.BigEndian.Uint32(head[1:]))
	try(io.ReadFull(response.Body, frame)).or(t)
	return head[0] == 0 || !unimplemented.Match(frame)
}
