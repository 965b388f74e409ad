package mcpjoin

import (
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestMalformedToolRequestIsRejected(t *testing.T) {
	t.Parallel()
	for _, request := range []string{
		"", "Hello", "null", "{}", `{"name":"a"}{}`, `{"name":"a","list":true}`, `{"name":"a","args":{}}`, `{"name":"a","arguments":[]}`,
		`{"name":"a\n"}`, "{\"name\":\"\xff\"}",
	} {
		if _, err := parseToolRequest([]byte(request)); err == nil {
			t.Errorf("%q is accepted", request)
		}
	}
}

func TestCallOfAnUncertainPersonIsRejected(t *testing.T) {
	t.Parallel()
	for _, call := range []*client.Call{{EndUser: "ann"}, {RootCaller: "sv::web#ann "}, {RootCaller: "sv::web#a\nb"}} {
		if h, err := hostOf(call); err == nil {
			t.Errorf("%+v is accepted", h)
		}
	}
}
