package router

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	sender, frame := "ag::acme::clerk::1", []byte("frame")
	decode := func(b []byte) []any { return testpeer.Results(decodeDeadLetterNotice(b)) }
	testpeer.Check(t,
		testpeer.Text(kindPool, "tb::acme::render"),
		testpeer.JSON[pool.Bid](kindPoolBid, "notice"),
		testpeer.Binary(kindDeadLetter, "notice", encodeDeadLetterNotice(sender, frame), decode, sender, frame, true),
		testpeer.Proto(kindDeadLetter, "frame", &aetherv1.DeadLetterNotice{}),
	)
}
