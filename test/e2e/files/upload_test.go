//go:build integration

package files

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
)

// upload returns the URI of a new file of ann.
func upload(g *a2atest.Gateway, data []byte) a2a.URL {
	r := must(http.NewRequestWithContext(g.Ctx, http.MethodPut, g.URL+"/files/ws/shop/a%20b.png", bytes.NewReader(data)))
	response := must(g.HTTP(g.UserToken("ann", "shop")).Do(r)) //nolint:bodyclose // the next line does
	defer response.Body.Close()
	return a2a.URL(regexp.MustCompile(httpapi.FileURI + `\w+`).Find(must(io.ReadAll(response.Body))))
}

func withPart(text string, task a2a.TaskID, part a2a.Part) *a2a.SendMessageRequest {
	return &a2a.SendMessageRequest{Message: &a2a.Message{ID: "same", TaskID: task, Role: a2a.MessageRoleUser, Parts: a2a.ContentParts{a2a.NewTextPart(text), &part}}}
}

func TestUploadBecomesAnAttachment(t *testing.T) {
	g, _ := start(t, echo)
	for _, data := range [][]byte{large, []byte("other")} {
		r := withPart("look", "", a2a.Part{Content: upload(g, data)})
		task := g.Send(g.As("ann"), r)
		if got := task.Artifacts[0].Parts; got[0].Text() != "|look" || !bytes.Equal(got[1].Raw(), data) || got[1].Filename != "a b.png" || got[1].MediaType != "image/png" {
			t.Errorf("the answer has %q and the file %q of %d bytes", got[0].Text(), got[1].Filename, len(got[1].Raw()))
		}
		wantText(t, g.Send(g.As("ann"), r).ID, string(task.ID))
		_, err := g.Client("HTTP+JSON", "/a2a/ag/shop/billing/1/", g.UserToken("bob", "shop")).SendMessage(g.Ctx, r)
		wantText(t, err, "ERR_PERMISSION_DENIED")
	}

	transport := &sdk.StreamableClientTransport{Endpoint: g.URL + "/mcp/ws/shop", HTTPClient: g.HTTP(g.UserToken("ann", "shop"))}
	host := must(sdk.NewClient(&sdk.Implementation{Name: "host"}, nil).Connect(g.Ctx, transport, nil))
	defer host.Close()
	for uri, want := range map[a2a.URL]string{upload(g, nil): "a b.png", a2a.URL(g.URL): "fetches no URL", httpapi.FileURI + "../a": "does not exist", "": "either data or uri"} {
		result := must(host.CallTool(g.Ctx, &sdk.CallToolParams{Name: "ask", Arguments: map[string]any{"agent": a2atest.Address, "message": "", "files": []any{map[string]any{"uri": uri}}}}))
		wantText(t, result.Content[len(result.Content)-1], want)
	}
}

func TestFailedUploadLeavesNothing(t *testing.T) {
	var options *gateway.Options
	g, _ := start(t, echo, func(o *gateway.Options) { options = o })
	for rest, want := range map[string]string{
		"Content-Length: 104857601\r\n\r\n":                              "files.max_size",
		"Content-Length: 9\r\n\r\nhalf":                                  "broke off after 4 of 9",
		"Transfer-Encoding: chunked\r\n\r\n":                             "needs the header Content-Length",
		"Content-Length: 1\r\nContent-Type: multipart/form-data\r\n\r\n": "not a form",
		"Content-Length: 1\r\nContent-Encoding: gzip\r\n\r\nx":           "must not be compressed",
		"Content-Length: 1\r\nContent-Range: bytes 0-0/2\r\n\r\nx":       "the whole file",
	} {
		conn := must((&net.Dialer{}).DialContext(g.Ctx, "tcp", strings.TrimPrefix(g.URL, "http://")))
		fmt.Fprintf(conn, "PUT /files/ws/shop/a HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s", g.UserToken("ann", "shop"), rest)
		_ = conn.(*net.TCPConn).CloseWrite()
		wantText(t, string(must(io.ReadAll(conn))), want)
		conn.Close()
	}
	if left := must(options.Store.Files(g.Ctx, store.FileQuery{})); len(left) > 0 {
		t.Errorf("%d files remain", len(left))
	}
}

func TestOnlyTheSameFilesMakeAReplyARetry(t *testing.T) {
	g, _ := start(t, func(ctx context.Context, call *client.Call) error {
		for n := 0; ; n++ {
			if _, err := call.Ask(ctx, fmt.Sprintf("after %d replies", n)); err != nil {
				return err
			}
		}
	})
	id := g.Send(g.As("ann"), a2atest.Ask("begin", "")).ID
	for n, content := range []a2a.PartContent{a2a.Raw(large), a2a.Raw(large[1:]), a2a.Text(large), upload(g, large[2:]), upload(g, large[3:]), a2a.Data{Value: string(large)}} {
		for try := range 2 {
			reply := withPart("yes", id, a2a.Part{Content: content})
			reply.Metadata = map[string]any{"try": try}
			task := g.Send(g.As("ann"), reply)
			wantText(t, task.Status.Message.Parts[0].Text(), fmt.Sprintf("after %d replies", n+1))
		}
	}
}

func TestLongNameOfAFilePartIsShortened(t *testing.T) {
	g, _ := start(t, echo)
	task := g.Send(g.As("ann"), withPart("look", "", a2a.Part{Content: a2a.Raw("a"), Filename: strings.Repeat("写", 400) + ".jpeg"}))
	wantText(t, task.Artifacts[0].Parts[1].Filename, "写.jpeg")
}

func TestCallStaysReadableWithoutTheBytesOfAFile(t *testing.T) {
	var options *gateway.Options
	g, _ := start(t, echo, func(o *gateway.Options) { options = o })
	uri := upload(g, large)
	if err := options.FileStore.Delete(g.Ctx, strings.TrimPrefix(string(uri), httpapi.FileURI)); err != nil {
		t.Fatal(err)
	}
	link := g.Send(g.As("ann"), withPart("look", "", a2a.Part{Content: uri})).Artifacts[0].Parts[1].Content.(a2a.URL)
	wantText(t, fetch(g, "GET", string(link), ""), "404", "files.url")
}

func TestInputModesApplyToTheStoredTypeOfAnUpload(t *testing.T) {
	g, _ := start(t, echo)
	for mode, want := range map[string]string{"image/png": "<nil>", "application/pdf": "not image/png"} {
		_, name, _ := strings.Cut(mode, "/")
		card := &client.Card{Name: name, InputModes: []string{"text/plain", mode}}
		agent := must(g.Connect(client.Options{Identity: client.Agent("shop", "billing", name), Token: g.AgentToken("shop", "billing"), Card: card}))
		go agent.Serve(g.Ctx, echo) //nolint:errcheck // it ends with the test
		r := withPart("look", "", a2a.Part{Content: upload(g, large), MediaType: "application/pdf"})
		for range 2 {
			_, err := g.Client("HTTP+JSON", "/a2a/ag/shop/billing/"+name+"/", g.UserToken("ann", "shop")).SendMessage(g.Ctx, r)
			wantText(t, err, want)
		}
	}
}
