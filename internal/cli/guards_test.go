//go:build integration

package cli

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	reflectionpb "google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/emptypb"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// These tests take the routes and the RPCs from the gateway itself, so they fail for a new one that
// lacks a guard.

// guardedPaths has a path in the workspace shop for each endpoint below a route. A route that is in
// neither table fails the test.
var guardedPaths = map[string][]string{
	"/console/agents/": {"/console/agents/shop"},
	"/files/ws/":       {"/files/ws/shop/a.json"},

	"/a2a/": {"/a2a/ag/shop/a/1/", "/a2a/ag/shop/a/1/message:send", "/a2a/tb/shop/a/message:stream"},
	"/mcp/": {"/mcp/ws/shop", "/mcp/ag/shop/a/1"},
	"/v1/": {
		"/v1/ws/shop/calls", "/v1/ws/shop/calls/1", "/v1/ws/shop/calls/1/events", "/v1/ws/shop/calls/1/cancel", "/v1/ws/shop/calls/1/messages", "/v1/ws/shop/calls/1/questions/1-A",
		"/v1/ws/shop/agents", "/v1/ws/shop/questions", "/v1/ws/shop/conversations", "/v1/ws/shop/conversations/1", "/v1/ws/shop/schedules", "/v1/ws/shop/schedules/1",
	},
	"/v1/ws/{workspace}/openai/": {"/v1/ws/shop/openai/models", "/v1/ws/shop/openai/chat/completions"},
}

// publicRoutes need no credential of a caller, for the given reasons.
var publicRoutes = map[string]string{
	"/":                                      "the console's assets, and the exchange of a sign-in code in a small body",
	"/console/signin":                        "a sign-in at an identity provider, in a small body and with a limit on failures",
	"/.well-known/oauth-protected-resource":  "constant metadata",
	"/.well-known/oauth-protected-resource/": "constant metadata",
	"/files/":                                "a ticket from a session is the credential; test/e2e/files checks it",
	"/aether.peer":                           "other gateways prove themselves in a handshake, and send no body",
}

// guardedGateway has the smallest memory budget, and tokens for it.
type guardedGateway struct {
	*process
	user, stranger, operator, viewer string
}

func launchGuarded(t *testing.T) guardedGateway {
	t.Helper()
	dir := t.TempDir()
	env := []string{"AETHER_LIMITS_REQUEST_BYTES=64MiB", "AETHER_GRPC_REFLECTION=true", "AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_AUTH_FAILURE_RATE=0"}
	g := guardedGateway{process: launch(t, env, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")}
	token := func(args ...string) string {
		return strings.TrimSpace(succeed(t, nil, append([]string{"token", "create", "--data-dir", dir, "--kind"}, args...)...))
	}
	g.user, g.stranger, g.operator = token("user", "--user", "ann", "--workspace", "shop"), token("user", "--user", "eve", "--workspace", "lab"), token("operator")
	g.viewer = token("viewer", "--workspace", "shop")
	return g
}

func (g guardedGateway) post(t *testing.T, path, token, contentType, body string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+g.http+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if r.Header.Set("Content-Type", contentType); token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: testtier.HangGuard}).Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%d %s", response.StatusCode, text)
}

func TestEveryRouteIsGuarded(t *testing.T) {
	t.Parallel()
	g := launchGuarded(t)
	cfg := &config.Config{}
	cfg.Proxy.Direct, cfg.Redis.URL = true, "redis://unused"
	wiring := gateway.NewRoutes(gateway.RoutesOptions{Config: cfg, Logger: slog.New(slog.DiscardHandler), ListenerURL: "http://localhost"})
	for route := range wiring.Handlers {
		if slices.Contains(server.WebPaths, route) { // TestEveryRPCIsGuarded checks their methods
			continue
		}
		if publicRoutes[route] == "" && len(guardedPaths[route]) == 0 {
			t.Errorf("the route %s is new: serve it through Frontend.Serve and add it to guardedPaths", route)
		}
		for _, path := range guardedPaths[route] {
			cases := map[string][3]string{
				"no credential":     {"", "{}", "401 "},
				"another workspace": {g.stranger, "{}", "403 "},
				"a viewer":          {g.viewer, "{}", "403 "},
				"a long batch":      {g.user, "[" + strings.Repeat("{},", 100) + "{}]", "101 operations"},
				"a dense body":      {g.user, `{"params":[` + strings.Repeat(`{"a":1},`, 120_000) + "1]}", "bytes of memory"},
			}
			if strings.HasPrefix(path, "/mcp/ag/") {
				delete(cases, "a dense body") // the gateway passes it on without decoding it
			}
			if route == "/files/ws/" { // the body is a file, which streams
				delete(cases, "a dense body")
				delete(cases, "a long batch")
			}
			for name, c := range cases {
				if got := g.post(t, path, c[0], "application/json", c[1]); !strings.Contains(got, c[2]) {
					t.Errorf("%s with %s: got %.300s, want %s", path, name, got, c[2])
				}
			}
		}
	}
}

// dense returns an encoded message with half a million empty elements, or nil if the type has no list or map.
func dense(d protoreflect.MessageDescriptor, depth int) []byte {
	for i := 0; i < d.Fields().Len() && depth < 4; i++ {
		f := d.Fields().Get(i)
		tag := protowire.AppendTag(nil, f.Number(), protowire.BytesType)
		switch {
		case f.Cardinality() == protoreflect.Repeated && (f.Message() != nil || f.Kind() == protoreflect.StringKind):
			return slices.Repeat(append(tag, 0), 500_000)
		case f.Message() != nil:
			if inner := dense(f.Message(), depth+1); inner != nil {
				return protowire.AppendBytes(tag, inner)
			}
		}
	}
	return nil
}

// methods returns the RPCs that the gateway serves, without gRPC's own.
func methods(ctx context.Context, t *testing.T, conn *grpc.ClientConn) (all []protoreflect.MethodDescriptor) {
	t.Helper()
	stream, err := reflectionpb.NewServerReflectionClient(conn).ServerReflectionInfo(ctx)
	if err != nil {
		t.Fatal(err)
	}
	_ = stream.Send(&reflectionpb.ServerReflectionRequest{MessageRequest: &reflectionpb.ServerReflectionRequest_ListServices{}}) // Recv reports a failure
	list, err := stream.Recv()
	if err != nil || len(list.GetListServicesResponse().GetService()) < 3 {
		t.Fatal(list, err)
	}
	for _, service := range list.GetListServicesResponse().GetService() {
		d, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(service.GetName()))
		if err != nil {
			t.Fatal(err)
		}
		for i, m := 0, d.(protoreflect.ServiceDescriptor).Methods(); i < m.Len() && !strings.HasPrefix(service.GetName(), "grpc."); i++ {
			all = append(all, m.Get(i))
		}
	}
	return all
}

func TestEveryRPCIsGuarded(t *testing.T) {
	t.Parallel()
	g := launchGuarded(t)
	conn, err := grpc.NewClient(g.grpc, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	call := func(method, token string, encoded []byte) *status.Status {
		ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
		defer cancel()
		if token != "" {
			ctx = metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
		}
		request := &emptypb.Empty{}
		request.ProtoReflect().SetUnknown(encoded)
		return status.Convert(conn.Invoke(ctx, method, request, &emptypb.Empty{}))
	}
	// These requests are valid for ann. Any other method must accept only an operator.
	init := &aetherv1.InitConnection{Identity: &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: "ann", WindowId: "1"}}}
	ofAnn := map[string]proto.Message{
		aetherv1.AetherGateway_Connect_FullMethodName:   &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}},
		aetherv1.AetherBrowser_Subscribe_FullMethodName: &aetherv1.BrowserSubscribe{Init: init},
		aetherv1.AetherBrowser_Send_FullMethodName:      &aetherv1.BrowserSend{SessionId: "unknown", Sequence: 1},
	}
	for _, m := range methods(ctx, t, conn) {
		method := fmt.Sprintf("/%s/%s", m.Parent().FullName(), m.Name())
		request, _ := proto.Marshal(ofAnn[method]) // empty for an operator's method
		if got := call(method, "", request); got.Code() != codes.Unauthenticated {
			t.Errorf("%s without a credential: %v", method, got)
		}
		if service := m.Parent().Name(); service == "AetherFiles" || service == "AetherLiveness" { // they take only tickets, and are not served over gRPC-Web
			if got := call(method, g.operator, request); got.Code() != codes.Unauthenticated {
				t.Errorf("%s without a ticket: %v", method, got)
			}
			continue
		}
		web := string(append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(request))), request...))
		if got := g.post(t, method, "", "application/grpc-web", web); !m.IsStreamingClient() && !strings.Contains(got, "grpc-status: 16") {
			t.Errorf("%s over gRPC-Web without a credential: %q", method, got)
		}
		if method == aetherv1.AetherBrowser_Send_FullMethodName {
			continue // it needs a session; the tests of package gateway cover its owner and its frame
		}
		if got := call(method, g.stranger, request); got.Code() != codes.PermissionDenied {
			t.Errorf("%s with another's credential: %v", method, got)
		}
		forViewers := slices.Contains([]protoreflect.Name{"ServerInfo", "ListCalls", "ListCallSteps", "GetTask", "GetTranscript", "ListUsage"}, m.Name())
		if got := call(method, g.viewer, request); (got.Code() == codes.PermissionDenied) == forViewers {
			t.Errorf("%s with a viewer's credential: %v", method, got)
		}
		if got := g.post(t, method, g.viewer, "application/grpc-web", web); !m.IsStreamingClient() && strings.Contains(got, "grpc-status: 7") == forViewers {
			t.Errorf("%s over gRPC-Web with a viewer's credential: %q", method, got)
		}
		if request = dense(m.Input(), 0); request == nil {
			continue
		}
		got := call(method, g.operator, request)
		if ofAnn[method] == nil && !strings.Contains(got.Message(), "too many list elements") || ofAnn[method] != nil && got.Code() != codes.InvalidArgument {
			t.Errorf("%s with a dense request: %v", method, got)
		}
		if got := call(method, "", request); ofAnn[method] == nil && got.Code() != codes.Unauthenticated {
			t.Errorf("%s decodes a request before it authenticates: %v", method, got)
		}
	}
}

func TestTheRoleViewerOfAnOperatorGetsAWarning(t *testing.T) {
	t.Parallel()
	key := testkey.File(t, testkey.New())
	if code, _, stderr := command(nil, "", "token", "create", "--key-file", key, "--kind", "operator", "--role", "viewer"); code != 0 || !strings.Contains(stderr, "--kind viewer") {
		t.Errorf("exit code %d: %s", code, stderr)
	}
}

func TestHelpSaysThatOnlyAUsersRoleCounts(t *testing.T) {
	t.Parallel()
	for _, credential := range []string{"token", "key"} {
		help := strings.Join(strings.Fields(succeed(t, nil, credential, "create", "--help")), " ")
		if !strings.Contains(help, "For other kinds it is only a label") {
			t.Errorf("%s create: %s", credential, help)
		}
	}
}
