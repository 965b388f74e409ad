package fifo

import (
	"slices"
	"testing"
)

func TestFullMapEvictsItsOldestKey(t *testing.T) {
	t.Parallel()
	m := New[int, int](3)
	for i := range 8 {
		m.Put(i, 10*i)
	}
	if got := slices.Collect(m.Values()); !slices.Equal(got, []int{50, 60, 70}) || m.Len() != 3 {
		t.Errorf("got %v", got)
	}
	if _, ok := m.Get(4); ok {
		t.Error("an evicted key is still present")
	}
}

func TestKnownKeyKeepsItsAge(t *testing.T) {
	t.Parallel()
	m := New[string, int](2)
	m.Put("a", 1)
	m.Put("b", 2)
	m.Put("a", 3)
	if got, _ := m.Get("a"); got != 3 || m.Len() != 2 {
		t.Fatalf("got %d among %d keys", got, m.Len())
	}
	m.Put("c", 4)
	if got := slices.Collect(m.Values()); !slices.Equal(got, []int{2, 4}) {
		t.Errorf("got %v", got)
	}
}
