package mcpjoin

import (
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestCallOfAnUncertainPersonIsRejected(t *testing.T) {
	t.Parallel()
	for _, call := range []*client.Call{{EndUser: "ann"}, {RootCaller: "sv::web#ann "}, {RootCaller: "sv::web#a\nb"}} {
		if h, err := hostOf(call); err == nil {
			t.Errorf("%+v is accepted", h)
		}
	}
}
