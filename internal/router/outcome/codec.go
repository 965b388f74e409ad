package outcome

import (
	"encoding/binary"

	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
)

// The RPC payloads. Numbers are unsigned varints, and a text is its length and its bytes.

const (
	maxReason    = 256 // bytes; longer reasons are cut
	maxPartition = 1 << 20
	maxCount     = 1 << 31
)

func appendNumbers(b []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

func readNumbers(b []byte, numbers ...*uint64) (rest []byte, ok bool) {
	for _, n := range numbers {
		var size int
		*n, size = binary.Uvarint(b)
		if size <= 0 {
			return nil, false
		}
		b = b[size:]
	}
	return b, true
}

func appendText(b []byte, text string) []byte {
	return append(appendNumbers(b, uint64(len(text))), text...)
}

func readText(b []byte) (text string, rest []byte, ok bool) {
	var size uint64
	if b, ok = readNumbers(b, &size); !ok || size > uint64(len(b)) {
		return "", nil, false
	}
	return string(b[:size]), b[size:], true
}

func appendKey(b []byte, key Key) []byte { return appendNumbers(b, uint64(key.Partition), key.Seq) }

func readKey(b []byte) (key Key, rest []byte, ok bool) {
	var partition uint64
	rest, ok = readNumbers(b, &partition, &key.Seq)
	key.Partition = int(partition)
	return key, rest, ok && partition <= maxPartition
}

func appendReport(b []byte, key Key, r report) []byte {
	b = appendNumbers(appendKey(b, key), uint64(r.state), uint64(r.eligible), uint64(r.acked))
	return appendText(b, r.reason[:min(len(r.reason), maxReason)])
}

func readReport(b []byte) (key Key, r report, rest []byte, ok bool) {
	if key, b, ok = readKey(b); !ok {
		return key, r, nil, false
	}
	var state, eligible, acked uint64
	if b, ok = readNumbers(b, &state, &eligible, &acked); !ok || state >= uint64(stateCount) || eligible > maxCount || acked > maxCount {
		return key, r, nil, false
	}
	r = report{state: reportState(state), eligible: uint32(eligible), acked: uint32(acked)}
	r.reason, rest, ok = readText(b)
	return key, r, rest, ok && len(r.reason) <= maxReason
}

// appendOutcome encodes whether the origin knows a send, and its outcome. The state is 0 while
// the send is open.
func appendOutcome(known bool, o tracker.Outcome) []byte {
	b := []byte{0, byte(o.State)}
	if known {
		b[0] = 1
	}
	return appendText(appendNumbers(b, uint64(o.Acked), uint64(o.Eligible)), o.Reason[:min(len(o.Reason), maxReason)])
}

func readOutcome(b []byte) (known bool, o tracker.Outcome, ok bool) {
	if len(b) < 2 || b[0] > 1 || b[1] > byte(tracker.TimedOut) {
		return false, o, false
	}
	known, o.State = b[0] == 1, tracker.State(b[1])
	var acked, eligible uint64
	if b, ok = readNumbers(b[2:], &acked, &eligible); !ok || acked > maxCount || eligible > maxCount {
		return false, o, false
	}
	o.Acked, o.Eligible = uint32(acked), uint32(eligible)
	o.Reason, _, ok = readText(b)
	return known, o, ok && len(o.Reason) <= maxReason
}
