package mcpjoin

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

const versionHeader = "Mcp-Protocol-Version"

// namedBy maps a method to the parameter that the header Mcp-Name repeats.
var namedBy = map[string]string{
	"tools/call": "name", "prompts/get": "name", "resources/read": "uri", "tasks/get": "taskId", "tasks/update": "taskId", "tasks/cancel": "taskId",
}

// removed are the methods that the modern revision does not have.
var removed = []string{"initialize", "ping", "logging/setLevel", "resources/subscribe", "resources/unsubscribe"}

// checkRevision checks the headers and the _meta of a request, and reports whether it is modern.
func checkRevision(h http.Header, m message) (isModern bool, _ *rpcError) {
	header, meta := h.Get(versionHeader), m.Params.child("_meta")
	version := meta.text(metaVersion)
	switch {
	case version == "" && (header == "" || slices.Contains(revisions[1:], header)):
		return false, nil
	case version != "" && version != header:
		return true, errorf(codeHeaderMismatch, "the header %s does not match the revision in _meta", versionHeader)
	case !slices.Contains(revisions, header):
		e := errorf(codeRevision, "unsupported protocol version %.40q", header)
		e.Data = encode(map[string]any{"supported": revisions, "requested": header})
		return true, e
	case header != modern:
		return false, nil
	case m.ID == nil || m.Method == "":
		return true, nil
	case version == "" || meta.child(metaCapabilities) == nil:
		return true, errorf(codeInvalidParams, "_meta needs %s and %s", metaVersion, metaCapabilities)
	case h.Get("Mcp-Method") != m.Method:
		return true, errorf(codeHeaderMismatch, "the header Mcp-Method does not match the method")
	case slices.Contains(removed, m.Method):
		return true, errorf(codeNoMethod, "revision %s has no method %s", modern, m.Method)
	}
	if param := namedBy[m.Method]; param != "" {
		return true, checkHeader(h, "Mcp-Name", m.Params[param])
	}
	return true, nil
}

// checkParams compares the Mcp-Param headers with the arguments that a tool's schema marks.
func checkParams(h http.Header, schema, arguments object) *rpcError {
	for name, value := range markedParams(schema, arguments) {
		if e := checkHeader(h, name, value); e != nil {
			return e
		}
	}
	return nil
}

// markedParams returns the arguments that a tool's schema marks, by the name of their header.
func markedParams(schema, arguments object) object {
	marked, properties := object{}, schema.child("properties")
	for name := range properties {
		property := properties.child(name)
		if header := property.text("x-mcp-header"); header != "" {
			marked["Mcp-Param-"+header] = arguments[name]
		} else {
			maps.Copy(marked, markedParams(property, arguments.child(name)))
		}
	}
	return marked
}

// setHeader sets the header that [checkHeader] accepts for a value.
func setHeader(h http.Header, name string, value json.RawMessage) {
	var decoded any
	_ = json.Unmarshal(value, &decoded) // it stays nil for an absent value
	switch text := decoded.(type) {
	case bool, float64:
		h.Set(name, string(value))
	case string:
		if strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' || r == '=' }) {
			text = "=?base64?" + base64.StdEncoding.EncodeToString([]byte(text)) + "?="
		}
		h.Set(name, text)
	}
}

// checkHeader compares a header with a JSON value. An absent value or null needs an absent header.
func checkHeader(h http.Header, name string, value json.RawMessage) *rpcError {
	mismatch := errorf(codeHeaderMismatch, "the header %s does not match the request's body", name)
	values, text := h.Values(name), h.Get(name)
	if inner, ok := strings.CutPrefix(text, "=?base64?"); ok && strings.HasSuffix(inner, "?=") {
		decoded, err := base64.StdEncoding.Strict().DecodeString(strings.TrimSuffix(inner, "?="))
		if err != nil {
			return mismatch
		}
		text = string(decoded)
	}
	var want any
	_ = json.Unmarshal(value, &want) // it stays nil for an absent value
	matches := len(values) == 1
	switch want := want.(type) {
	case string:
		matches = matches && text == want
	case bool:
		matches = matches && text == strconv.FormatBool(want)
	case float64:
		got, err := strconv.ParseFloat(text, 64)
		matches = matches && err == nil && got == want
	default:
		matches = len(values) == 0
	}
	if !matches {
		return mismatch
	}
	return nil
}
