package session

import (
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	upload := Upload{SessionID: "session-1", Sequence: 300, Frame: []byte("frame")}
	request := func(b []byte) []any { return testpeer.Results(decodeRelayed(b)) }
	response := func(b []byte) []any {
		reply, err := decodeRelayedResponse(b)
		return testpeer.Results(string(reply), status.Code(err), status.Convert(err).Message())
	}
	testpeer.Check(t,
		testpeer.Text(kindPulse, "ticket-1"),
		testpeer.Binary("relay.ask", "upload", encodeRelayed("us::alice::main", upload), request, "us::alice::main", upload, true),
		testpeer.Binary("relay.answer", "reply", encodeRelayedResponse([]byte("reply"), nil), response, "reply", codes.OK, ""),
		testpeer.Binary("relay.answer", "error", encodeRelayedResponse(nil, status.Error(codes.NotFound, "gone")), response, "", codes.NotFound, "gone"),
	)
}
