package dedup

import (
	"math/rand/v2"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

func BenchmarkSend(b *testing.B) {
	t := NewTable[int](1)
	for b.Loop() {
		key := Key{1, rand.Uint64()}
		t.Find(key, 0, 0)
		t.Add(key, 0, 0, 1)
		t.Settle(key, 1, streams.Stored)
	}
}
