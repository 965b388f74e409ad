package history

import (
	"hash/maphash"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// bytesPerBit is how many bytes of an entry share one bit of its summary.
const bytesPerBit = 8

var seed = maphash.MakeSeed()

// Hash returns the hash by which a [Summary] knows an address.
func Hash(address string) uint64 { return maphash.String(seed, address) }

// Summary is a Bloom filter of the addresses in an entry, with two bits per address. It lets many
// readers skip an entry that only one of them has parsed. A nil summary lacks no address.
type Summary struct {
	bits []uint64 // its length is a power of two
}

// Summarise returns the summary of an entry. It returns nil for a damaged entry, which every
// reader must read and report.
func Summarise(e streams.Entry) *Summary {
	words := 1
	for words*64*bytesPerBit < len(e.Data) {
		words *= 2
	}
	s := &Summary{make([]uint64, words)}
	it := streams.Open(e.Data)
	var v envelope.View
	for it.Next() {
		if v.Parse(it.Bytes()) != nil {
			return nil
		}
		if v.Kind <= envelope.Progress {
			a, b := s.indexes(maphash.Bytes(seed, v.Topic))
			s.bits[a/64] |= 1 << (a % 64)
			s.bits[b/64] |= 1 << (b % 64)
		}
	}
	if it.Damaged() || it.Skipped() > 0 {
		return nil
	}
	return s
}

func (s *Summary) indexes(address uint64) (a, b uint64) {
	mask := uint64(len(s.bits)*64 - 1)
	return address & mask, address >> 32 & mask
}

// Lacks reports whether the entry certainly has no message for the address with a [Hash].
func (s *Summary) Lacks(address uint64) bool {
	if s == nil {
		return false
	}
	a, b := s.indexes(address)
	return s.bits[a/64]&(1<<(a%64)) == 0 || s.bits[b/64]&(1<<(b%64)) == 0
}

// LazySummary builds the summary of a cached entry on its second read, because most entries have
// only one reader. It is safe for concurrent use.
type LazySummary struct {
	reads   atomic.Int32
	summary atomic.Pointer[Summary]
}

// Read counts a read of the entry. The caller does not hold the partition's lock.
func (l *LazySummary) Read(e streams.Entry) {
	if l.reads.Add(1) == 2 {
		l.summary.Store(Summarise(e))
	}
}
