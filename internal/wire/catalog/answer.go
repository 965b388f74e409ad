package catalog

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// JSON-RPC error codes.
const (
	codeParse          = -32700
	codeInvalidRequest = -32600
	// CodeServer is for errors of the gateway and the connector.
	CodeServer = -32000
)

// MaxRequest bounds the body of a request to a joined server.
const MaxRequest = 16 << 20

// Depth is the level to which this package decodes a request.
const Depth = 2

// message is a JSON-RPC message.
type message struct {
	Version string          `json:"jsonrpc"`
	ID      json.RawMessage `json:"id,omitempty"`
	Method  string          `json:"method,omitempty"`
	Params  object          `json:"params,omitempty"`
	Result  json.RawMessage `json:"result,omitempty"`
	Error   *ResponseError  `json:"error,omitempty"`
}

func write(w http.ResponseWriter, status int, response []byte) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(response) // fails only if the caller has hung up
}

// Failure returns a JSON-RPC error in answer to a request body, which may be empty or malformed. cause
// is the gateway's error code. isCall reports that the request has an id.
func Failure(request []byte, cause, text string) (response []byte, isCall bool) {
	var m struct {
		ID     json.RawMessage `json:"id"`
		Method string          `json:"method"`
	}
	if isCall = json.Unmarshal(request, &m) == nil && m.ID != nil && m.Method != ""; !isCall {
		m.ID = encode(nil)
	}
	return encode(message{Version: "2.0", ID: m.ID, Error: &ResponseError{Code: CodeServer, Message: text, Data: encode(map[string]string{"code": cause})}}), isCall
}

// CalledTool returns the tool that a JSON-RPC request calls, or "".
func CalledTool(body []byte) string {
	var request object
	if json.Unmarshal(body, &request) != nil || member[string](request, "method") != "tools/call" {
		return ""
	}
	return member[string](member[object](request, "params"), "name")
}

// DeniedHeader marks the response with which a connector denies a tool, so that the gateway can audit that.
const DeniedHeader = "Aether-Tool-Denied"

// Fail writes a [Failure].
func Fail(w http.ResponseWriter, request []byte, status int, cause, text string) {
	response, _ := Failure(request, cause, text)
	write(w, status, response)
}

// Answer answers a request that needs no running server, and reports whether it did. A session that it
// begins belongs to owner.
func (c *Catalog) Answer(w http.ResponseWriter, r *http.Request, body []byte, owner string) bool {
	switch r.Method {
	case http.MethodPost:
	case http.MethodDelete:
		w.WriteHeader(http.StatusNoContent)
		return true
	default:
		RefuseStream(w)
		return true
	}
	var m message
	if json.Unmarshal(body, &m) != nil || m.Version != "2.0" || m.Method == "" {
		return false
	}
	if m.ID == nil {
		if !strings.HasPrefix(m.Method, "notifications/") {
			return false
		}
		w.WriteHeader(http.StatusAccepted)
		return true
	}
	var result object
	switch version := r.Header.Get(versionHeader); {
	case version < modern:
		result = c.legacyResult(w.Header(), &m, owner)
	case len(c.Discover) == 0:
		// Any error that the new revision does not define makes a client fall back to initialize.
		failure := &ResponseError{Code: codeInvalidRequest, Message: "the server needs initialize, of revision " + legacy + " or older"}
		write(w, http.StatusBadRequest, encode(message{Version: "2.0", ID: m.ID, Error: failure}))
		return true
	case version == modern && r.Header.Get(methodHeader) == m.Method:
		result = c.modernResult(&m)
	}
	if result == nil {
		return false
	}
	write(w, http.StatusOK, encode(message{Version: "2.0", ID: m.ID, Result: encode(result)}))
	return true
}

// NoSession answers a request whose session is unknown or another caller's. A client then begins a new one.
func NoSession(w http.ResponseWriter) {
	Fail(w, nil, http.StatusNotFound, "ERR_NOT_FOUND", "the caller has no such session; send initialize")
}

// RefuseStream tells a client that there is no stream of notifications.
func RefuseStream(w http.ResponseWriter) {
	w.Header().Set("Allow", "POST, DELETE")
	w.WriteHeader(http.StatusMethodNotAllowed)
}

// olderRevisions are those that a server of a later revision is taken to speak too.
var olderRevisions = []string{"2024-11-05", "2025-03-26", "2025-06-18"}

func (c *Catalog) legacyResult(h http.Header, m *message, owner string) object {
	switch {
	case len(c.Initialize) == 0:
		return nil
	case m.Method == "ping":
		return object{}
	case m.Method != "initialize":
		return c.listResult(m)
	}
	result := withoutStreams(c.Initialize)
	if asked := member[string](m.Params, "protocolVersion"); slices.Contains(olderRevisions, asked) && asked < member[string](result, "protocolVersion") {
		result["protocolVersion"] = encode(asked)
	}
	if c.Sessions {
		h.Set(SessionHeader, NewDeferred(m.Params, owner))
	}
	return result
}

func (c *Catalog) modernResult(m *message) object {
	result := c.listResult(m)
	if m.Method == "server/discover" {
		result = withoutStreams(c.Discover)
	}
	if result != nil {
		result["resultType"], result["ttlMs"], result["cacheScope"] = encode("complete"), encode(0), encode("private")
	}
	return result
}

// List returns the stored result for a request, or nil if there is none.
func (c *Catalog) List(method string, params map[string]json.RawMessage) map[string]json.RawMessage {
	return c.listResult(&message{Method: method, Params: params})
}

func (c *Catalog) listResult(m *message) object {
	items, stored := c.Lists[m.Method]
	i := slices.IndexFunc(lists, func(l list) bool { return l.method == m.Method })
	if !stored || i < 0 || member[string](m.Params, "cursor") != "" {
		return nil
	}
	return object{lists[i].field: encode(append([]json.RawMessage{}, items...))}
}

// withoutStreams returns a handshake without the capabilities that need a stream of notifications.
// A client would use them at once, and so start the server.
func withoutStreams(handshake object) object {
	capabilities := member[map[string]object](handshake, "capabilities")
	delete(capabilities, "logging")
	for _, l := range lists {
		delete(capabilities[l.capability], "listChanged")
		delete(capabilities[l.capability], "subscribe")
	}
	result := maps.Clone(handshake)
	if capabilities != nil {
		result["capabilities"] = encode(capabilities)
	}
	return result
}
