package mcpjoin

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// guarded returns the body that a server with the open tool "search" gets for a request, or nil.
func guarded(body string, header http.Header) (got []byte) {
	tools := &toolbox{stored: &catalog.Catalog{}, policy: Policy{Tools: []string{"search", "refund"}, Approvers: map[string][]string{"refund": {"maria"}}}}
	r := httptest.NewRequest(http.MethodPost, "/", strings.NewReader(body))
	r.Header = header
	server := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = bodyOf(r) })
	admitting(tools.guard(server), relayCost).ServeHTTP(httptest.NewRecorder(), r)
	return got
}

const (
	rpcHead   = `{"jsonrpc":"2.0","id":1,`
	searching = rpcHead + `"method":"tools/call","params":{"name":"search"}}`
)

// guardCases map a request to what the server gets.
var guardCases = map[string]string{
	searching:                searching,
	rpcHead + `"result":{}}`: rpcHead + `"result":{}}`,
	rpcHead + `"method":"tools/call","params":{"name":"refund","name":"search"}}`:            searching,
	rpcHead + `"method":"tools/call","params":{"name":"refund"},"Params":{"name":"search"}}`: searching,
	rpcHead + `"method":"tools/call","METHOD":"ping"}`:                                       rpcHead + `"method":"ping"}`,
	rpcHead + `"method":"tools/call","params":{"name":"search","Name":"refund"}}`:            "",
	rpcHead + `"method":"tools/call","params":{"name":"r\u0065fund"}}`:                       "",
	rpcHead + `"method":"tools/call","params":{"name":["refund"]}}`:                          "",
	rpcHead + `"method":"tools/call","params":["refund"]}`:                                   "",
	rpcHead + `"method":"tools/Call","params":{"name":"refund"}}`:                            "",
	rpcHead + `"method":" tools/call","params":{"name":"refund"}}`:                           "",
	rpcHead + `"method":"tools/list","params":{"cursor":"2"}}`:                               "",
	`{"jsonrpc":"2.0","method":"tools/call","params":{"name":"purge"}}`:                      "",
	searching + searching: "",
	"[" + searching + "]": "",
}

func TestGuardPassesOnOnlyWhatItHasChecked(t *testing.T) {
	t.Parallel()
	for body, want := range guardCases {
		if got := bytes.TrimSpace(guarded(body, http.Header{})); string(got) != want {
			t.Errorf("for %s the server gets %q, want %q", body, got, want)
		}
	}
	for _, header := range []http.Header{{"Mcp-Name": {"refund"}}, {"Mcp-Method": {"tools/list"}}, {"Content-Encoding": {"br"}}} {
		if guarded(searching, header) != nil {
			t.Errorf("the server gets a request with %v", header)
		}
	}
}

// A struct of encoding/json plays a server that ignores the case of names.
func FuzzGuard(f *testing.F) {
	for body := range guardCases {
		f.Add(body)
	}
	f.Fuzz(func(t *testing.T, body string) {
		var m struct {
			Method string
			Params struct{ Name string }
		}
		json.Unmarshal(guarded(body, http.Header{}), &m)
		if strings.EqualFold(strings.TrimSpace(m.Method), methodCallTool) && m.Params.Name != "search" {
			t.Errorf("the server runs %q", m.Params.Name)
		}
	})
}

func TestMisspeltToolStopsTheConnector(t *testing.T) {
	t.Parallel()
	for _, p := range []Policy{{Tools: []string{"refnd"}}, {Approvers: map[string][]string{"refnd": {"maria"}}}} {
		if _, err := p.bind([]json.RawMessage{[]byte(`{"name":"refund"}`)}); err == nil {
			t.Errorf("%v is accepted", p)
		}
	}
}
