package outcome

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	key, vote := Key{Partition: 3, Seq: 300}, report{eligible: 5, acked: 4, state: stateNacked, reason: "busy"}
	result := tracker.Outcome{State: tracker.Nacked, Reason: "busy", Acked: 4, Eligible: 5}
	batch, _, _ := (&Table{self: "gateway-1"}).takeBatch(1, &outbox{reports: map[Key]report{key: vote}, order: []Key{key}})
	readBatch := func(b []byte) []any {
		from, rest, _ := readText(b)
		return append([]any{from}, testpeer.Results(readReport(rest))...)
	}
	testpeer.Check(t,
		testpeer.Binary(kindReports, "request", batch, readBatch, "gateway-1", key, vote, []byte{}, true),
		testpeer.Constants(kindReports, "states", stateOpen, stateAcked, stateNacked, stateGone),
		testpeer.Binary(kindOutcome, "request", appendKey(nil, key), func(b []byte) []any { return testpeer.Results(readKey(b)) }, key, []byte{}, true),
		testpeer.Binary(kindOutcome, "response", appendOutcome(true, result), func(b []byte) []any { return testpeer.Results(readOutcome(b)) }, true, result, true),
		testpeer.Constants(kindOutcome, "states", tracker.Acked, tracker.Nacked, tracker.TimedOut),
	)
}
