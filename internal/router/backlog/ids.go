package backlog

import (
	"cmp"
	"context"
	"encoding/binary"
	"hash/crc32"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// appendIDHash appends the four bytes by which the store knows a message id. They are stored data.
func appendIDHash(hashes, id []byte) []byte {
	return binary.LittleEndian.AppendUint32(hashes, crc32.Checksum(id, castagnoli))
}

// FindID returns the parts of the log that may hold a message with an id, in order. It may omit
// those that were stored before since. The last part is the one above the mark, and has no end.
func (x *Index) FindID(ctx context.Context, id string, since time.Time) ([]store.IDRange, error) {
	if _, err := x.Verify(ctx); err != nil {
		return nil, err
	}
	// The stored ids cover the log up to the stored mark. FindID reads that mark again, because the verified one
	// is too high if the store has lost commits since. It reads x.after first: the indexer raises the stored mark
	// before it drops a batch, so a mark below x.after shows that a part of the log is not indexed.
	x.mu.Lock()
	after := x.after
	x.mu.Unlock()
	mark, err := x.o.Store.IndexMark(ctx, x.o.Partition)
	if err != nil {
		return nil, err
	}
	if known, ok := x.Mark(); !ok || mark.Generation != known.Generation || mark.Resetting {
		return nil, ErrUnverified
	}
	list, err := x.o.Store.FindID(ctx, x.o.Partition, appendIDHash(nil, []byte(id)), since.Add(-clockSkew))
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(r store.IDRange) bool { return r.First > mark.Position })
	for i := range list {
		list[i].Last = min(list[i].Last, mark.Position)
	}
	slices.SortFunc(list, func(a, b store.IDRange) int { return cmp.Compare(a.First, b.First) })
	list = append(list, store.IDRange{First: mark.Position + 1, Last: math.MaxInt64, Unknown: mark.Position < after})
	return joinAdjacent(list), nil
}

// joinAdjacent joins ordered ranges of one kind that touch, so that one read covers them.
func joinAdjacent(list []store.IDRange) []store.IDRange {
	joined := list[:1]
	for _, r := range list[1:] {
		if last := &joined[len(joined)-1]; r.First <= last.Last+1 && r.Unknown == last.Unknown {
			last.Last = max(last.Last, r.Last)
		} else {
			joined = append(joined, r)
		}
	}
	return joined
}
