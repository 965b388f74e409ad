package streams

import (
	"encoding/binary"
	"hash/crc32"
)

// entryVersion is the first byte of every encoded entry.
const entryVersion = 1

const checksumBytes = 4

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Checksum identifies an entry; the result is never 0, and is stored data. An entry begins with the
// checksum of its first envelope, which covers that envelope's origin and sequence number.
func (e Entry) Checksum() int64 {
	return int64(len(e.Data)+1)<<32 | int64(crc32.ChecksumIEEE(e.Data[:min(len(e.Data), 64)]))
}

// BeginEntry appends an entry's header to dst. [AppendEnvelope] adds the envelopes.
//
// The header is one version byte. Each envelope follows as its length (uvarint) and, unless the
// length is 0, its CRC-32C (4 bytes, big endian) and its bytes. All drivers store exactly this
// format.
func BeginEntry(dst []byte) []byte { return append(dst, entryVersion) }

// AppendEnvelope appends one envelope to an entry. An empty envelope takes up an index, but readers
// skip it (delivery rule P5).
func AppendEnvelope(dst, envelope []byte) []byte {
	return appendEnvelope(dst, envelope, checksum(envelope))
}

func checksum(envelope []byte) uint32 { return crc32.Checksum(envelope, castagnoli) }

func appendEnvelope(dst, envelope []byte, sum uint32) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(envelope)))
	if len(envelope) == 0 {
		return dst
	}
	dst = binary.BigEndian.AppendUint32(dst, sum)
	return append(dst, envelope...)
}

// encodedSize returns the maximum size of an envelope of n bytes in an entry.
func encodedSize(n int) int { return binary.MaxVarintLen32 + checksumBytes + n }

// Envelopes iterates over the envelopes of an entry:
//
//	it := streams.Open(entry.Data)
//	for it.Next() {
//		use(it.Index(), it.Bytes())
//	}
//
// It skips empty envelopes and those with a wrong checksum. They still take up an index, so the
// others keep their positions. One goroutine uses it, and it does not allocate.
type Envelopes struct {
	rest    []byte
	current []byte
	next    int
	skipped int
	damaged bool
}

// Open returns an iterator over an encoded entry. It never fails: [Envelopes.Skipped] and
// [Envelopes.Damaged] report corrupt data.
func Open(data []byte) Envelopes {
	if len(data) == 0 || data[0] != entryVersion {
		return Envelopes{damaged: true}
	}
	return Envelopes{rest: data[1:]}
}

// Next advances to the next readable envelope, and reports whether there is one.
func (e *Envelopes) Next() bool {
	for len(e.rest) > 0 {
		length, n := binary.Uvarint(e.rest)
		if n <= 0 || e.next == positionsPerEntry {
			return e.stop(true)
		}
		rest := e.rest[n:]
		e.next++
		if length == 0 {
			e.rest = rest
			continue
		}
		if len(rest) < checksumBytes || length > uint64(len(rest)-checksumBytes) {
			return e.stop(true)
		}
		sum := binary.BigEndian.Uint32(rest)
		end := checksumBytes + int(length)
		envelope := rest[checksumBytes:end:end]
		e.rest = rest[end:]
		if checksum(envelope) != sum {
			e.skipped++
			continue
		}
		e.current = envelope
		return true
	}
	return e.stop(false)
}

func (e *Envelopes) stop(damaged bool) bool {
	e.rest, e.current = nil, nil
	e.damaged = e.damaged || damaged
	return false
}

// Index returns the current envelope's index in the entry.
func (e *Envelopes) Index() int { return e.next - 1 }

// Bytes returns the current envelope. It points into the entry's data and is read-only.
func (e *Envelopes) Bytes() []byte { return e.current }

// Skipped returns the number of envelopes with a wrong checksum so far.
func (e *Envelopes) Skipped() int { return e.skipped }

// Damaged reports whether the iteration ended early, because of broken framing or an unknown
// version. The rest of the entry is then unreadable.
func (e *Envelopes) Damaged() bool { return e.damaged }
