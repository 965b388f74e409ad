package broadcast

import (
	"bytes"
	"cmp"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Recoverable reports whether a session can recover the messages of an address.
func Recoverable(address []byte) bool {
	prefix, _, _ := bytes.Cut(address, []byte{':'})
	switch string(prefix) {
	case "uw", "gu", "ga", "metric":
		return true
	}
	return false
}

// Recent indexes the broadcasts in a partition's cached entries by address. When a crowd reconnects,
// it thus parses each entry once, and encodes each message once. The zero value is empty. It is safe for
// concurrent use, and its callers do not hold the partition's lock.
type Recent struct {
	mu        sync.Mutex
	next      int64 // the first position that is not indexed
	byAddress map[string][]*Cached
}

// Cached is a broadcast in a cached entry.
type Cached struct {
	Position int64

	envelope []byte
	encode   sync.Once
	frame    []byte
}

// Between returns the messages of an address from the position first to the position last, inclusive.
// entriesFrom returns the partition's entries from a position on, and extends the index if that ends
// before last. The result is read-only.
func (r *Recent) Between(address string, first, last int64, entriesFrom func(position int64) []streams.Entry) []*Cached {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.next <= last {
		for _, e := range entriesFrom(r.next) {
			history.ScanEntry(e, 0, r.add)
			r.next = history.EndOf(e.Offset) + 1
		}
	}
	all := r.byAddress[address]
	search := func(position int64) int {
		i, _ := slices.BinarySearchFunc(all, position, func(c *Cached, p int64) int { return cmp.Compare(c.Position, p) })
		return i
	}
	return all[search(first):search(last+1)]
}

func (r *Recent) add(v *envelope.View, position int64) bool {
	if v.Kind != envelope.Message || !Recoverable(v.Topic) {
		return true
	}
	if r.byAddress == nil {
		r.byAddress = map[string][]*Cached{}
	}
	r.byAddress[string(v.Topic)] = append(r.byAddress[string(v.Topic)], &Cached{Position: position, envelope: v.Raw()})
	return true
}
