package bufpool

import "testing"

func TestClassesAreDenseAndWasteAQuarterAtMost(t *testing.T) {
	t.Parallel()
	lastIndex, lastCapacity := 0, MinSize
	for n := range maxSize + 1 {
		index, capacity := class(n)
		if capacity < n || capacity > max(MinSize, n+n/4) {
			t.Fatalf("%d bytes get a capacity of %d", n, capacity)
		}
		if capacity != lastCapacity {
			lastIndex, lastCapacity = lastIndex+1, capacity
		}
		if index != lastIndex {
			t.Fatalf("%d bytes are in class %d, want %d", n, index, lastIndex)
		}
	}
	if lastIndex != classes-1 {
		t.Errorf("the last class is %d of %d", lastIndex, classes)
	}
}

func TestForeignAndOversizedBuffersAreNotRecycled(t *testing.T) {
	t.Parallel()
	var p pool
	for _, capacity := range []int{0, MinSize - 1, 33 << 10, 2 * maxSize} {
		foreign := make([]byte, capacity)
		p.Put(&foreign)
		if b := p.Get(capacity); b == &foreign || len(*b) != capacity {
			t.Errorf("capacity %d: got the foreign buffer, or a length of %d", capacity, len(*b))
		}
	}
}
