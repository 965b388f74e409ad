package rpc

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	id, payload := uint64(0x0102030405060708), []byte("payload")
	last, pending := header{id: id, typ: typePart, part: 2, parts: 3}, header{id: id, typ: typePending}
	request := func(b []byte) []any { return testpeer.Results(decodeRequest(b)) }
	response := func(b []byte) []any { return testpeer.Results(decodeResponse(b)) }
	part := func(b []byte) []any { return testpeer.Results(parseHeader(b)) }
	testpeer.Check(t,
		testpeer.Binary(peersProtocol.requestKind, "notice", encodeRequest(id, "kind", payload), request, id, "kind", payload, true),
		testpeer.Binary(peersProtocol.responseKind, "notice", encodeResponse(id, statusTooLarge, payload), response, id, statusTooLarge, payload, true),
		testpeer.Constants(peersProtocol.responseKind, "statuses", statusOK, statusUnsupported, statusTooLarge),
		testpeer.Binary(bulkProtocol.requestKind, "notice", append(last.append(nil), payload...), part, last, payload, true),
		testpeer.Constants(bulkProtocol.requestKind, "size", maxPart),
		testpeer.Binary(bulkProtocol.responseKind, "notice", pending.append(nil), part, pending, []byte(nil), true),
		testpeer.Constants(bulkProtocol.responseKind, "types", typePart, typePending, typeUnknown, typeTooLarge),
	)
}
