package catalog

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxToolName is the size limit of a tool's name, in bytes.
const MaxToolName = 128

var errNoToolRequest = errors.New(`this is an MCP server: use call.tool, or send {"name": TOOL, "arguments": {...}} or {"list": true}`)

// ToolRequest is the payload of a call to a joined server. It either asks for the list of tools, or names one to
// run. Released SDKs send it, so its form must not change.
type ToolRequest struct {
	List      bool            `json:"list"`
	Name      string          `json:"name"`
	Arguments json.RawMessage `json:"arguments"`
	// Explicit reports that the payload has exactly the members that the SDKs send, even if their values are invalid.
	// Any other payload, such as {"name": "Alice"}, may be meant for an ordinary worker.
	Explicit bool `json:"-"`
}

// ParseToolRequest validates a request. Missing arguments become an empty object. The caller of the tool reads the error.
func ParseToolRequest(payload []byte) (r ToolRequest, err error) {
	var members object
	if !mayBeToolRequest(payload) || json.Unmarshal(payload, &members) != nil {
		return r, errNoToolRequest
	}
	decoder := json.NewDecoder(bytes.NewReader(payload))
	decoder.DisallowUnknownFields()
	err = decoder.Decode(&r)
	if r.Arguments == nil || string(r.Arguments) == "null" {
		r.Arguments = encode(object{})
	}
	namesTool := r.Name != ""
	r.Explicit = namesTool && members["name"] != nil && members["arguments"] != nil && len(members) == 2 ||
		r.List && members["list"] != nil && len(members) == 1
	switch {
	case err != nil, !utf8.Valid(payload), r.List == namesTool:
		return r, errNoToolRequest
	case len(r.Name) > MaxToolName || strings.ContainsFunc(r.Name, unicode.IsControl):
		return r, fmt.Errorf("a tool's name has at most %d bytes, and no control characters", MaxToolName)
	case r.Arguments[0] != '{':
		return r, errors.New("a tool's arguments must be a JSON object")
	}
	return r, nil
}

// mayBeToolRequest reads only the first key, because the gateway examines the payload of every call.
func mayBeToolRequest(payload []byte) bool {
	rest, isObject := bytes.CutPrefix(bytes.TrimSpace(payload), []byte("{"))
	var key string
	return isObject && json.NewDecoder(bytes.NewReader(rest)).Decode(&key) == nil &&
		(strings.EqualFold(key, "name") || strings.EqualFold(key, "arguments") || strings.EqualFold(key, "list"))
}
