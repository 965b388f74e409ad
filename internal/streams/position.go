package streams

import "strconv"

// The limits of an entry that a [Writer] builds. A reader accepts up to 1024 envelopes, the most
// that a [Position] can address.
const (
	// MaxEnvelopes is the maximum number of envelopes in an entry.
	MaxEnvelopes = 1000
	// MaxEntryBytes is the maximum size of an encoded entry with more than one envelope.
	MaxEntryBytes = 256 << 10
)

// positionsPerEntry is the number of positions that each offset spans.
const positionsPerEntry = 1024

// Position identifies one envelope in a partition: its entry's offset × 1024, plus its index in the
// entry. Positions rise in storage order but have gaps, so compare them and never subtract them.
type Position uint64

// At returns the position of the envelope with this index in the entry at
// this offset. An index outside 0..1023 is clamped.
func At(offset uint64, index int) Position {
	return Position(offset*positionsPerEntry + uint64(min(max(index, 0), positionsPerEntry-1)))
}

// Offset returns the offset of the envelope's entry.
func (p Position) Offset() uint64 { return uint64(p) / positionsPerEntry }

// Index returns the envelope's index in its entry, from 0.
func (p Position) Index() int { return int(p % positionsPerEntry) }

// String returns "offset+index", for logs.
func (p Position) String() string {
	return strconv.FormatUint(p.Offset(), 10) + "+" + strconv.Itoa(p.Index())
}
