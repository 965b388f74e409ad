package mcpjoin

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/connector/join"
)

// servePersonally is a server whose results name their caller, and may be cached for an hour.
func servePersonally(requests io.Reader, responses io.WriteCloser) {
	defer responses.Close()
	for in := json.NewDecoder(requests); ; {
		var r struct {
			ID     json.RawMessage
			Method string
			Params struct {
				Meta map[string]any `json:"_meta"`
			}
		}
		if in.Decode(&r) != nil {
			return
		}
		answer := fmt.Sprintf(`"result":{"ttlMs":3600000,"cacheScope":"private","_meta":{"for":%q},`+
			`"contents":[],"tools":[],"prompts":[],"resources":[],"resourceTemplates":[]}`, fmt.Sprint(r.Params.Meta[callerKey]))
		switch r.Method {
		case "server/discover":
			answer = `"result":{"supportedVersions":["2026-07-28"],"capabilities":{"tools":{},"prompts":{},"resources":{}}}`
		case "initialize":
			answer = `"error":{"code":-32022,"message":"wrong revision"}`
		}
		if r.ID != nil {
			fmt.Fprintf(responses, `{"jsonrpc":"2.0","id":%s,%s}`+"\n", r.ID, answer)
		}
	}
}

func TestCallersShareNoCachedResult(t *testing.T) {
	t.Parallel()
	requests, stdin := io.Pipe()
	stdout, responses := io.Pipe()
	go servePersonally(requests, responses)
	defer stdin.Close()
	s := &Stdio{relay: newRelay()}
	s.relay.seats = &seats{shared: &seat{server: join.NewServer(join.ServerOptions{})}}
	if err := s.Attach(t.Context(), stdin, stdout); err != nil {
		t.Fatal(err)
	}
	for _, method := range []string{"resources/read", "tools/list", "prompts/list", "resources/list", "resources/templates/list"} {
		for _, caller := range []string{"ann", "bob"} {
			body := fmt.Sprintf(`{"jsonrpc":"2.0","id":1,"method":%q,"params":{"uri":"test://me"}}`, method)
			r, w := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader(body)), httptest.NewRecorder()
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Accept", "application/json, text/event-stream")
			r.Header.Set(client.HTTPCallerHeader, caller)
			s.relay.ServeHTTP(w, r)
			if got := w.Body.String(); !strings.Contains(got, `"for":"`+caller+`"`) || !strings.Contains(got, `"ttlMs":3600000`) || !strings.Contains(got, `"cacheScope":"private"`) {
				t.Errorf("%s of %s: %s", method, caller, got)
			}
		}
	}
}
