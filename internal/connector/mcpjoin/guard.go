package mcpjoin

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// plainMethod matches the methods that no lenient server would read as another one.
var plainMethod = regexp.MustCompile(`^[a-z]+(/[A-Za-z_]+)*$`)

// guard applies the policy to the requests of the MCP URL and the HTTP proxy. It passes on its own encoding of a
// request, so that a duplicate or misspelt member cannot mean something else to the server's parser.
func (t *toolbox) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := bodyOf(r)
		if len(body) == 0 && (r.Method == http.MethodGet || r.Method == http.MethodDelete) {
			next.ServeHTTP(w, r)
			return
		}
		m, problem := parseStrictly(r, body)
		// A denial has the status 200, because a host takes 403 for a demand to sign in again.
		deny := func(text string) {
			w.Header().Set(catalog.DeniedHeader, "1")
			catalog.Fail(w, body, http.StatusOK, string(wireerr.PermissionDenied), text)
		}
		reject := func(text string) { catalog.Fail(w, body, http.StatusBadRequest, string(wireerr.InvalidArgument), text) }
		switch tool := m.Params.text("name"); {
		case problem != "":
			reject("the connector restricts this server's tools, and cannot check the request: " + problem)
		case m.Method == methodListTools:
			answered := t.stored.Answer(w, r, m.line(), ownerOf(r))
			if !answered {
				reject("tools/list needs an id, a supported revision and no cursor")
			}
		case m.Method == methodCallTool && t.policy.hides(tool):
			deny(fmt.Sprintf("the server has no tool %.128q", tool))
		case m.Method == methodCallTool && t.policy.gates(tool):
			deny(fmt.Sprintf("the tool %q needs an approval, so only a call can use it, such as call.tool in an agent", tool))
		default:
			m.Params = withApprover(m.Params, "")
			r = withBody(r, m.line())
			r.Header.Set("Content-Type", "application/json") // without a charset
			next.ServeHTTP(w, r)
		}
	})
}

// parseStrictly returns a request's message, or why its meaning is not certain.
func parseStrictly(r *http.Request, body []byte) (m message, problem string) {
	err := json.Unmarshal(body, &m)
	differs := func(header string, value json.RawMessage) bool {
		return r.Header[header] != nil && checkHeader(r.Header, header, value) != nil
	}
	switch {
	case err != nil, !utf8.Valid(body), m.Version != "2.0", r.Method != http.MethodPost, r.Header["Content-Encoding"] != nil:
		return m, "it is not a POST of one uncompressed JSON-RPC message"
	case m.Method == "" && m.Params == nil && m.ID != nil, m.Method == methodListTools: // the first is a response
	case !plainMethod.MatchString(m.Method), strings.HasPrefix(m.Method, "tools") && m.Method != methodCallTool:
		return m, "its method is not valid"
	case differs("Mcp-Method", encode(m.Method)), m.Method == methodCallTool && differs("Mcp-Name", m.Params["name"]):
		return m, "its headers do not match its body"
	case m.Method == methodCallTool && len(m.Params.without("name", "arguments", "_meta", "task", "inputResponses", "requestState")) > 0:
		return m, "it has an unknown parameter"
	}
	return m, ""
}
