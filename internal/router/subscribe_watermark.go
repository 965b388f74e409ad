package router

import (
	"encoding/binary"
	"errors"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// watermark is a session's progress, by the key of each committed position. A gateway leaves it to
// the session's successor in the lease (delivery rule L4).
//
// Its encoding is a version, and for each address its length, its bytes and two positions. Each
// position is stored plus one, so 0 means none.
type watermark map[string]addressProgress

// addressProgress is a session's progress in one address.
type addressProgress struct {
	position  int64 // every message up to here is done
	delivered int64 // the last delivery; none if that is done
}

const watermarkVersion = 1

var errWatermark = errors.New("router: a watermark is malformed")

// encode returns nil if the watermark is too large for a lease. The successor then uses the
// committed positions.
func (w watermark) encode() []byte {
	b := []byte{watermarkVersion}
	for key, m := range w {
		b = binary.AppendUvarint(b, uint64(len(key)))
		b = append(b, key...)
		b = binary.AppendUvarint(b, uint64(m.position+1))
		b = binary.AppendUvarint(b, uint64(m.delivered+1))
	}
	if len(b) > presence.MaxWatermark {
		return nil
	}
	return b
}

// parseWatermark decodes a watermark. Empty input has no addresses.
func parseWatermark(b []byte) (watermark, error) {
	if len(b) == 0 {
		return nil, nil
	}
	if b[0] != watermarkVersion || len(b) > presence.MaxWatermark {
		return nil, errWatermark
	}
	w := watermark{}
	for b = b[1:]; len(b) > 0; {
		size, n := binary.Uvarint(b)
		if n <= 0 || size == 0 || size > uint64(len(b)-n) {
			return nil, errWatermark
		}
		key := string(b[n : n+int(size)])
		b = b[n+int(size):]
		if _, twice := w[key]; twice {
			return nil, errWatermark
		}
		var m addressProgress
		var ok bool
		if m.position, b, ok = cutPosition(b); !ok {
			return nil, errWatermark
		}
		if m.delivered, b, ok = cutPosition(b); !ok {
			return nil, errWatermark
		}
		w[key] = m
	}
	return w, nil
}

func cutPosition(b []byte) (position int64, rest []byte, ok bool) {
	v, n := binary.Uvarint(b)
	if n <= 0 || v > 1<<63-1 {
		return none, nil, false
	}
	return int64(v) - 1, b[n:], true
}
