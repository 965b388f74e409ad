//go:build integration

package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store/blob"
)

// describe answers with the media type and the bytes of each attachment.
func describe(ctx context.Context, call *client.Call) error {
	for _, f := range call.Files {
		var content strings.Builder
		if err := f.Download(ctx, &content); err != nil {
			return err
		}
		fmt.Fprintf(call, "(%s: %x)", f.MediaType, content.String())
	}
	return nil
}

func post(g *a2atest.Gateway, path, version, body string) string {
	r := must(http.NewRequestWithContext(g.Ctx, http.MethodPost, g.URL+path, strings.NewReader(body)))
	if version != "" {
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("A2A-Version", version)
	}
	response := must(g.HTTP(g.UserToken("ann", "shop")).Do(r)) //nolint:bodyclose // the next line does
	defer response.Body.Close()
	return string(must(io.ReadAll(response.Body)))
}

func TestFilePartIsReadInEachForm(t *testing.T) {
	g, _ := start(t, describe)
	for part, want := range map[string]string{
		`{"raw": "-_8", "mediaType": "image/png"}`:                 "(image/png: fbff)",
		`{"raw": "+/8=", "mediaType": "text/csv; charset=koi8-r"}`: "(text/csv; charset=koi8-r: fbff)",
		`{"url": "data:image/png;base64,+/8="}`:                    "(image/png: fbff)",
		`{"url": "data:image/png;base64,?"}`:                       "data: URL of parts[0] is malformed",
		`{"raw": "-_8"}, {"data": {"raw": "a-b"}}`:                 `{"raw":"a-b"}`,
	} {
		params := `{"message": {"messageId": "1", "role": "ROLE_USER", "parts": [` + part + `]}}`
		wantText(t, post(g, a2atest.Path+"message:send", "1.0", params), want)
		wantText(t, post(g, a2atest.Path, "1.0", `{"jsonrpc": "2.0", "id": 1, "method": "SendMessage", "params": `+params+`}`), want)
	}
	wantText(t, post(g, a2atest.Path, "0.3", `{"jsonrpc": "2.0", "id": 1, "method": "message/send", "params": {"message":
		{"kind": "message", "messageId": "2", "role": "user", "parts": [{"kind": "file", "file": {"bytes": "-_8", "mimeType": "image/png"}}]}}}`), "(image/png: fbff)")
}

func TestCharsetIsNeitherInventedNorDropped(t *testing.T) {
	g, ann := start(t, describe)
	wantText(t, post(g, "/files/ws/shop/a.html", "", "\xfc"), `"media_type":"text/html"`)
	for declared, want := range map[string]string{"": "[text/html]", "text/csv; charset=koi8-r": "[text/csv; charset=koi8-r]"} {
		f := must(ann.Upload(g.Ctx, client.Upload{Name: "a.html", MediaType: declared, Content: strings.NewReader("\xfc")}))
		_, ticket, _ := strings.Cut(must(f.Link(g.Ctx)), "/files/")
		wantText(t, fetch(g, "GET", g.URL+"/files/"+ticket, ""), "Content-Type:"+want)
	}
}

// forbidding is a bucket that reports a missing object as S3 does without the permission to list.
type forbidding struct{ blob.Store }

func (forbidding) Open(context.Context, string, int64) (io.ReadCloser, error) {
	return nil, errors.New("403 Access Denied")
}

func TestCallStaysReadableIfTheStoreRefusesAFile(t *testing.T) {
	g, _ := start(t, echo, func(o *gateway.Options) { o.FileStore = forbidding{o.FileStore} })
	task := g.Send(g.As("ann"), withPart("look", "", a2a.Part{Content: upload(g, large)}))
	wantText(t, task.Artifacts[0].Parts[1].Filename, "a b.png")
}

func TestRetriedChoiceWithANoteAnswersNoLaterQuestion(t *testing.T) {
	g, _ := start(t, func(ctx context.Context, call *client.Call) error {
		for notes := "notes:"; ; {
			reply, err := call.Ask(ctx, notes+".", client.AskChoices("yes"))
			if err != nil {
				return err
			}
			notes += " " + reply.Text + " " + reply.Note
		}
	})
	reply := a2atest.Ask("", g.Send(g.As("ann"), a2atest.Ask("begin", "")).ID)
	reply.Message.Parts = a2a.ContentParts{a2a.NewDataPart(map[string]any{"choice": "yes", "note": "soon"})}
	for range 2 {
		wantText(t, g.Send(g.As("ann"), reply).Status.Message.Parts[0].Text(), "notes: yes soon.")
	}
}
