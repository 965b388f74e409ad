package router

import (
	"encoding/binary"
	"errors"
	"strings"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// watermark is a session's progress, by the key of each committed position. A gateway leaves it to
// the session's successor in the lease (delivery rule L4).
//
// Its encoding is a version, and for each address its length, its bytes, two positions and the
// log's generation, reader, position, checksum and base. Each number is stored plus one, so 0 means
// none. Version 1 lacks the log, and counts only in the first generation.
type watermark map[string]addressProgress

// historyPrefix begins the key that names the store's history at the session's start. It is no address, so release
// 1.0.0 ignores it.
const historyPrefix = "history "

func (w watermark) setHistory(history string) {
	w[historyPrefix+history] = addressProgress{position: none, delivered: none}
}

// isOfAnotherHistory reports whether the watermark names a history, and not this one.
func (w watermark) isOfAnotherHistory(history string) bool {
	for key := range w {
		if named, ok := strings.CutPrefix(key, historyPrefix); ok {
			return named != history
		}
	}
	return false
}

// addressProgress is a session's progress in one address.
type addressProgress struct {
	position  int64        // every message up to here is done
	delivered int64        // the last delivery; none if that is done
	log       store.LogRef // of position, without its partition
}

// numbers returns the fields in the order of their encoding.
func (m *addressProgress) numbers(version byte) []*int64 {
	if version == 1 {
		return []*int64{&m.position, &m.delivered}
	}
	return []*int64{&m.position, &m.delivered, &m.log.Generation, &m.log.Reader, &m.log.Position, &m.log.Checksum, &m.log.Base}
}

const watermarkVersion = 2

var errWatermark = errors.New("router: a watermark is malformed")

// encode returns nil if the watermark is too large for a lease. The successor then uses the
// committed positions.
func (w watermark) encode() []byte {
	b := []byte{watermarkVersion}
	for key, m := range w {
		b = binary.AppendUvarint(b, uint64(len(key)))
		b = append(b, key...)
		for _, n := range m.numbers(watermarkVersion) {
			b = binary.AppendUvarint(b, uint64(*n+1))
		}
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
	version := b[0]
	if version < 1 || version > watermarkVersion || len(b) > presence.MaxWatermark {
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
		m := addressProgress{log: store.LogRef{Generation: 1}}
		for _, n := range m.numbers(version) {
			var ok bool
			*n, b, ok = cutPosition(b)
			if !ok {
				return nil, errWatermark
			}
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
