//go:build integration

package files

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"reflect"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	pb "github.com/aether-gateway/gateway/gen/aether/v1"
	a2aserver "github.com/aether-gateway/gateway/internal/api/a2a"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/mcp"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// large exceeds the payload limit of these gateways.
var large = bytes.Repeat([]byte("photo"), 20_000)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func wantText(t *testing.T, got any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if text := fmt.Sprint(got); !strings.Contains(text, part) {
			t.Errorf("got %.600s, want %s", text, part)
		}
	}
}

// start returns a gateway whose agent runs a handler, and the user ann.
func start(t *testing.T, handler client.CallHandler, more ...gatewaytest.Option) (*a2atest.Gateway, *client.Client) {
	t.Helper()
	t.Parallel()
	var options *gateway.Options
	g := a2atest.Start(t, httpapi.Options{PublicURLIsDefault: true}, gatewaytest.WithFiles(t), func(o *gateway.Options) {
		o.MaxPayload, options = 4096, o
		for _, set := range more {
			set(o)
		}
	})
	mux, web := http.NewServeMux(), server.NewWeb(server.WebOptions{})
	web.Use(g.Server)
	mux.HandleFunc(file.Path, web.ServeFiles)
	mux.HandleFunc(httpapi.UploadPath, options.Frontend.ServeUpload)
	mux.Handle("/mcp/", mcp.New(options.Frontend, nil))
	mux.Handle(a2aserver.Path, a2aserver.New(options.Frontend, slog.New(slog.DiscardHandler)))
	routes := testservices.HTTPServer(t, mux)
	t.Cleanup(routes.Close)
	g.URL = routes.URL
	agent := must(g.Connect(client.Options{Card: &client.Card{Name: "Billing"}}))
	go agent.Serve(g.Ctx, handler, client.ServeResumable()) //nolint:errcheck // it ends with the test
	return g, user(g)
}

func user(g *a2atest.Gateway) *client.Client {
	return must(g.Connect(client.Options{Identity: client.User("ann", "1"), Token: g.UserToken("ann", "shop")}))
}

func echo(_ context.Context, call *client.Call) error {
	fmt.Fprintf(call, "%s|%s", call.MediaType, call.Text)
	return call.AttachFile(call.Files[0])
}

func fetch(g *a2atest.Gateway, method, url, byteRange string) string {
	r := must(http.NewRequestWithContext(g.Ctx, method, url, http.NoBody))
	r.Header.Set("Range", byteRange)
	response := must(g.HTTP("").Do(r)) //nolint:bodyclose // the next line does
	defer response.Body.Close()
	return fmt.Sprintf("%s %v body=%s", response.Status, response.Header, must(io.ReadAll(response.Body)))
}

func TestLargeStepIsReplayedAndPrivate(t *testing.T) {
	g, ann := start(t, func(ctx context.Context, call *client.Call) error {
		result := must(client.RunStep(ctx, call, "copy", func(context.Context, *client.Call) ([]byte, error) { return call.Data, nil }))
		if err := call.WriteData("", "image/png", result); err != nil {
			return err
		}
		reply, err := call.Ask(ctx, "More?")
		if err == nil {
			_, err = fmt.Fprint(call, len(result), len(reply.Text))
		}
		return err
	})
	answer := must(ann.Call(g.Ctx, a2atest.Address, string(large)))
	var written []byte
	for e := range answer.Events(g.Ctx) {
		written = append(written, e.Data...)
	}
	if err := answer.Reply(g.Ctx, string(written)); err != nil {
		t.Fatal(err)
	}
	wantText(t, must(answer.Text(g.Ctx)), "100000 100000")
	reads := map[client.Code]int{}
	for _, f := range must(g.Files.List(g.Ctx, store.FileQuery{})) {
		_, err := ann.File(g.Ctx, f.ID, answer.ID)
		reads[client.CodeOf(err)]++
	}
	wantText(t, reads, "map[:3 ERR_NOT_FOUND:1]")
}

func TestSharedDataOutlivesItsFile(t *testing.T) {
	data, shared := []byte(`{"tools":[]}`), make(chan *client.File, 1)
	g, ann := start(t, func(_ context.Context, call *client.Call) error {
		f := <-shared
		wantText(t, call.WriteSharedData("", []byte(`{}`), f), "does not have the bytes")
		return call.WriteSharedData("", data, f)
	})
	for _, hasExpired := range []bool{false, true} {
		f := must(ann.Upload(g.Ctx, client.Upload{MediaType: "application/json", Content: bytes.NewReader(data)}))
		request := must(ann.Call(g.Ctx, a2atest.Address, "", client.WithFiles(f)))
		f.CallID = request.ID // the agent reads the file through this call
		if hasExpired {
			must(g.Files.Erase(g.Ctx, "us::ann::"))
		}
		shared <- f
		var read []string
		for e, err := range request.Events(g.Ctx) {
			if must(e, err).Kind == client.EventData {
				read = append(read, fmt.Sprintf("%s %s, shared: %t", e.MediaType, e.Data, e.DataFile != nil))
			}
		}
		wantText(t, read, fmt.Sprintf("[application/json %s, shared: %t]", data, !hasExpired))
	}
}

func TestLinkServesOnlyAnAttachment(t *testing.T) {
	g, ann := start(t, echo)
	f := must(ann.Upload(g.Ctx, client.Upload{Name: "in/../a\r\nb.js", Content: strings.NewReader("alert(1)")}))
	_, ticket, _ := strings.Cut(must(f.Link(g.Ctx)), file.Path)
	url := g.URL + file.Path + ticket
	wantText(t, fetch(g, "GET", url, ""), "200 OK", "attachment; filename=in_.._a__b.js", "nosniff", "application/octet-stream", "body=alert(1)")
	wantText(t, fetch(g, "GET", url, "bytes=5-"), "206 Partial", "body=(1)")
	wantText(t, fetch(g, "PUT", url, ""), "401 Unauthorized")
	wantText(t, fetch(g, "GET", g.URL+file.Path+f.ID, ""), "401 Unauthorized")
}

func TestErrorWithoutAStoreNamesTheKey(t *testing.T) {
	t.Parallel()
	g := a2atest.Start(t, httpapi.Options{})
	_, err := user(g).Call(g.Ctx, a2atest.Address, strings.Repeat("x", 1_000_001))
	wantText(t, err, "ERR_PAYLOAD_TOO_LARGE", "files.url")
}

func TestWorkerWithoutTheExtension(t *testing.T) {
	g, ann := start(t, echo)
	init := gatewaytest.AgentInit("shop", "old", "1")
	init.Extensions, init.Card = []*pb.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}}, &pb.AgentCard{Name: "Old"}
	old := gatewaytest.MustDial(t, g.Addr, g.AgentToken("shop", "old"), init)
	old.Up(&pb.UpstreamMessage{Payload: &pb.UpstreamMessage_ServeCalls{ServeCalls: &pb.ServeCalls{Concurrency: 1}}})
	f := must(ann.Upload(g.Ctx, client.Upload{Name: "a.pdf", Content: bytes.NewReader(large)}))
	_, err := must(ann.Call(g.Ctx, "ag::shop::old::1", "read", client.WithFiles(f), client.InConversation("c"))).Text(g.Ctx)
	wantText(t, err, "ERR_NOT_IMPLEMENTED", "upgrade")
	wantText(t, old.Error().GetCode(), "ERR_NOT_IMPLEMENTED")

	// A small file part still reaches it in the payload.
	r := a2atest.Ask("look", "")
	r.Message.ContextID, r.Message.Parts = "c", append(r.Message.Parts, &a2a.Part{Content: a2a.Raw("small")})
	r.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
	g.Send(g.Client("JSON-RPC", "/a2a/ag/shop/old/1/", g.UserToken("ann", "shop")), r)
	assigned := old.Until(func(m *pb.DownstreamMessage) bool { return m.GetTaskAssignment() != nil }).GetTaskAssignment()
	wantText(t, string(assigned.GetPayload()), "c21hbGw=")
	old.Up(&pb.UpstreamMessage{Payload: &pb.UpstreamMessage_ConversationQuery{ConversationQuery: &pb.ConversationQuery{TaskId: assigned.GetTaskId()}}})
	history := old.Until(func(m *pb.DownstreamMessage) bool { return m.GetConversation() != nil }).GetConversation()
	wantText(t, string(history.GetEntries()[1].GetRequest().GetData()), "read\n[file \"a.pdf\": application/pdf, 100000 bytes]")
}

func TestA2AFileParts(t *testing.T) {
	g, _ := start(t, echo)
	for want, parts := range map[string]a2a.ContentParts{
		"|look":                 {{Content: a2a.Raw(large)}, a2a.NewTextPart("look")},
		"image/png|":            {{Content: a2a.Raw(large)}},
		"application/a2a+json|": {{Content: a2a.Raw("small")}, a2a.NewTextPart("look")},
	} {
		r := a2atest.Ask("", "")
		r.Message.Parts, parts[0].Filename, parts[0].MediaType = parts, "a.png", "image/png"
		streamed, retried := a2atest.Read(t, g.As("ann").SendStreamingMessage(g.Ctx, r), a2atest.Ended), g.Send(g.As("ann"), r)
		for _, task := range []*a2a.Task{streamed, retried} {
			if got := task.Artifacts[0].Parts; task.ID != streamed.ID || got[0].Text() != want || !reflect.DeepEqual(got[1], parts[0]) {
				t.Errorf("%s: the answer has the text %q and a part of type %T", want, got[0].Text(), got[1].Content)
			}
		}
		if history := retried.History[0].Parts; len(history) != len(parts) {
			t.Errorf("%s: the history has %d parts", want, len(history))
		} else if want == "|look" {
			wantText(t, fetch(g, "GET", string(history[1].Content.(a2a.URL)), ""), "body=photophoto")
		}
	}
	if n := len(must(g.Files.List(g.Ctx, store.FileQuery{}))); n != 3 {
		t.Errorf("%d files are stored", n)
	}
}

func TestMCPContent(t *testing.T) {
	g, ann := start(t, echo)
	transport := &sdk.StreamableClientTransport{Endpoint: g.URL + "/mcp/ws/shop", HTTPClient: g.HTTP(g.UserToken("ann", "shop"))}
	host := must(sdk.NewClient(&sdk.Implementation{Name: "host"}, nil).Connect(g.Ctx, transport, nil))
	defer host.Close()
	tool := func(name string, arguments map[string]any) *sdk.CallToolResult {
		return must(host.CallTool(g.Ctx, &sdk.CallToolParams{Name: name, Arguments: arguments}))
	}
	output := func(id string) sdk.Content {
		must(must(ann.Attach(g.Ctx, id)).Text(g.Ctx))
		return tool("get_task", map[string]any{"task_id": id}).Content[1]
	}
	photo := map[string]any{"media_type": "image/png", "data": base64.StdEncoding.EncodeToString(large)}
	asked := tool("ask", map[string]any{"agent": a2atest.Address, "message": "look", "files": []any{photo}})
	if image := output(asked.StructuredContent.(map[string]any)["task_id"].(string)).(*sdk.ImageContent); !bytes.Equal(image.Data, large) {
		t.Error("the image has changed")
	}

	film := must(ann.Upload(g.Ctx, client.Upload{Content: bytes.NewReader(make([]byte, 13<<20))}))
	id := must(ann.Call(g.Ctx, a2atest.Address, "", client.WithFiles(film))).ID
	wantText(t, fetch(g, "HEAD", output(id).(*sdk.ResourceLink).URI, ""), "13631488")
	task := g.Await(g.As("ann"), a2a.TaskID(id), a2atest.Ended)
	wantText(t, fetch(g, "HEAD", string(task.Artifacts[0].Parts[1].Content.(a2a.URL)), ""), "13631488")
}
