//go:build integration

package redis

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	request := yieldFrame("gateway-1", "id", "session", "resume")
	response := yieldedFrame("gateway-2", "id", yielded{watermark: []byte("watermark"), exact: true})
	decode := func(b []byte) []any {
		from, kind, payload, _ := parseFrame(string(b))
		list, err := fields(string(payload), 3)
		return testpeer.Results(from, kind, list, err)
	}
	testpeer.Check(t,
		testpeer.Binary(kindYield, "notice", request, decode, "gateway-1", controlPrefix+kindYield, []string{"id", "session", "resume"}, nil),
		testpeer.Binary(kindYielded, "notice", response, decode, "gateway-2", controlPrefix+kindYielded, []string{"id", "true", "watermark"}, nil),
	)
}
