package mcpjoin

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// The revisions of MCP. legacy is the last that begins with initialize.
const (
	legacy = "2025-11-25"
	modern = "2026-07-28"
)

// revisions are those that a relay serves, the latest first.
var revisions = []string{modern, legacy, "2025-06-18", "2025-03-26", "2024-11-05"}

// Members of _meta.
const (
	metaPrefix       = "io.modelcontextprotocol/"
	metaVersion      = metaPrefix + "protocolVersion"
	metaCapabilities = metaPrefix + "clientCapabilities"
	metaClient       = metaPrefix + "clientInfo"
	metaServer       = metaPrefix + "serverInfo"
	metaLevel        = metaPrefix + "logLevel"
	metaSubscription = metaPrefix + "subscriptionId"
	metaTask         = metaPrefix + "related-task"
	// callerKey holds the verified caller, and userKey the person for whom it acts.
	callerKey = "aether/caller"
	userKey   = "aether/user"
	// approverKey holds the person who has approved a tool, in its request and in its result.
	approverKey = "aether/approver"
)

// JSON-RPC error codes.
const (
	codeParse             = -32700
	codeInvalidRequest    = -32600
	codeNoMethod          = -32601
	codeInvalidParams     = -32602
	codeHeaderMismatch    = -32020
	codeMissingCapability = -32021
	codeRevision          = -32022
)

const (
	methodCallTool  = "tools/call"
	methodListTools = "tools/list"
	methodCancelled = "notifications/cancelled"
	methodLog       = "notifications/message"
	methodUpdated   = "notifications/resources/updated"
	methodListen    = "subscriptions/listen"
)

// message is a JSON-RPC message. What the relay does not read stays as it was written.
type message struct {
	Version string          `json:"jsonrpc"`
	ID      json.RawMessage `json:"id,omitempty"`
	Method  string          `json:"method,omitempty"`
	Params  object          `json:"params,omitzero"`
	Result  object          `json:"result,omitzero"`
	Error   *rpcError       `json:"error,omitempty"`

	long *spool // of an oversized response
}

type rpcError struct {
	Code    int             `json:"code"`
	Message string          `json:"message"`
	Data    json.RawMessage `json:"data,omitempty"`
}

func (e *rpcError) Error() string { return e.Message }

func errorf(code int, format string, args ...any) *rpcError {
	return &rpcError{Code: code, Message: fmt.Sprintf(format, args...)}
}

// failure returns a failure of the connector in the form of the gateway's own errors.
func failure(e *httpcall.Error) *rpcError {
	return &rpcError{Code: catalog.CodeServer, Message: e.Message, Data: encode(map[string]string{"code": e.KindName()})}
}

// line returns the message as one line.
func (m message) line() []byte {
	m.Version = "2.0"
	return append(encode(m), '\n')
}

// object is a JSON object. Its methods do not change it.
type object map[string]json.RawMessage

// objectOf decodes an object. It returns nil for any other JSON.
func objectOf(raw json.RawMessage) object { return object{"": raw}.child("") }

// with returns a copy that has one more member.
func (o object) with(name string, value any) object {
	c := object{}
	maps.Copy(c, o)
	c[name] = encode(value)
	return c
}

// without returns a copy that lacks some members.
func (o object) without(names ...string) object {
	c := object{}
	maps.Copy(c, o)
	for _, name := range names {
		delete(c, name)
	}
	return c
}

func (o object) child(name string) object { return member[object](o, name) }
func (o object) text(name string) string  { return member[string](o, name) }

// member decodes one member. It returns the zero value if the member is absent or has another type.
func member[T any](o object, name string) T {
	var value, zero T
	if json.Unmarshal(o[name], &value) != nil {
		return zero
	}
	return value
}

// encode returns the JSON form of a value that consists of strings, numbers and decoded JSON.
func encode(v any) json.RawMessage {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	if e.SetEscapeHTML(false); e.Encode(v) != nil {
		panic("mcpjoin: a value has no JSON form")
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
}

// capabilityFor returns the capability that a host needs for a request of the server.
func capabilityFor(method string) string {
	name, _, _ := strings.Cut(method, "/")
	return name
}
