package proxy

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	head, encoded, frames := packet{epoch: 1, peerEpoch: 2, position: 3, ack: 4}, make([]byte, packetHeader), []byte("\x05frame")
	head.put(encoded)
	decode := func(b []byte) []any { return testpeer.Results(parsePacket(b)) }
	testpeer.Check(t,
		testpeer.JSON[instancesQuery](instancesKind, "request"),
		testpeer.JSON[[]instance](instancesKind, "response"),
		testpeer.Binary(linkKind, "notice", append(encoded, frames...), decode, head, frames, true),
		testpeer.Constants(linkKind, "cost", cost(0), cost(1), cost(1<<16)),
		testpeer.Constants(linkKind, "headers", needsHeader),
	)
}
