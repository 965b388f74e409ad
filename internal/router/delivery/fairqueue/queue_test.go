package fairqueue

import (
	"fmt"
	"testing"
)

func names(n int) [][]byte {
	list := make([][]byte, n)
	for i := range list {
		list[i] = fmt.Appendf(nil, "ag::w::i::%d", i)
	}
	return list
}

// filled returns a full queue with the same number of messages from each principal.
func filled(principals [][]byte, each int) *Queue[int] {
	r := New[int](Options{Budget: len(principals) * each * 1000, Principals: len(principals)}, nil)
	for range each {
		for _, p := range principals {
			r.Push(p, 1000, 0)
		}
	}
	return r
}

// Once a queue has grown, pushes, pops and evictions do not allocate, even as senders come and go.
func TestAllocatesNothing(t *testing.T) {
	many := names(5000)
	for name, r := range map[string]*Queue[int]{"standing": filled(many, 2), "coming and going": filled(many, 1)} {
		i := 0
		if n := testing.AllocsPerRun(20_000, func() { r.Pop(); r.Push(many[i%len(many)], 1000, 0); i += 7 }); n > 0 {
			t.Errorf("%s: %v allocations for a push and a pop", name, n)
		}
		if n := testing.AllocsPerRun(20_000, func() { r.Push(many[i%len(many)], 1000, 0); i += 7 }); n > 0 {
			t.Errorf("%s: %v allocations for a push that evicts", name, n)
		}
	}
}

// A hundred senders get equal bytes, although half send 64 KiB messages and half 1 KiB.
func TestByteFairness(t *testing.T) {
	t.Parallel()
	if jain := fairness(); jain < 0.99 {
		t.Errorf("Jain index %.4f", jain)
	}
}

// fairness returns the Jain index of the bytes that the hundred senders get.
func fairness() float64 {
	principals := names(100)
	r := New[int](Options{Budget: 1 << 30, PerPrincipal: 1 << 20}, nil)
	cost := func(i int) int { return 1 << 10 << (6 * (i % 2)) }
	for i, p := range principals {
		for sent := 0; sent < 4<<20; sent += cost(i) {
			r.Push(p, cost(i), i)
		}
	}
	got := make([]float64, len(principals))
	for range 100_000 {
		i, ok := r.Pop()
		if !ok {
			return 0
		}
		got[i] += float64(cost(i))
	}
	var sum, squares float64
	for _, x := range got {
		sum += x
		squares += x * x
	}
	return sum * sum / (float64(len(got)) * squares)
}

// A queue that starts shut accepts messages only after Open.
func TestGate(t *testing.T) {
	t.Parallel()
	r := New[string](Options{Shut: true}, nil)
	if res := r.Push(nil, 1, "a"); res.Reject != AtGate || res.Woke {
		t.Fatalf("got %+v", res)
	}
	if !r.Open() || r.Open() {
		t.Fatal("the gate does not open exactly once")
	}
	if res := r.Push(nil, 1, "b"); res.Reject != Taken || !res.Woke {
		t.Fatalf("got %+v", res)
	}
	if m, ok := r.Pop(); m != "b" || !ok {
		t.Fatalf("got %q", m)
	}
}

// An emptied queue releases the memory of a burst.
func TestIdleIsSmall(t *testing.T) {
	t.Parallel()
	r := filled(names(1000), 3)
	for ok := true; ok; {
		_, ok = r.Pop()
	}
	if cap(r.nodes) > maxIdleNodes || len(r.table) > maxIdleTable || r.spare != nil {
		t.Errorf("the idle queue keeps %d nodes and %d table slots", cap(r.nodes), len(r.table))
	}
}

func BenchmarkFairness(b *testing.B) {
	for b.Loop() {
		b.ReportMetric(fairness(), "jain")
	}
}

func BenchmarkPushPop(b *testing.B) {
	for _, n := range []int{1, 5000} {
		b.Run(fmt.Sprint("principals=", n), func(b *testing.B) {
			p := names(n)
			r := filled(p, 10_000/n+1)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				r.Pop()
				r.Push(p[i*7%n], 1000, 0)
			}
		})
	}
}

func BenchmarkPush(b *testing.B) {
	for _, n := range []int{1, 5000} {
		p := names(n)
		b.Run(fmt.Sprint("evicting/principals=", n), func(b *testing.B) {
			r := New[int](Options{Budget: 10_000 * 1000, Principals: n}, nil)
			for i := range 20_000 {
				r.Push(p[i%n], 1000, 0)
			}
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				r.Push(p[i*7%n], 1000, 0)
			}
		})
		b.Run(fmt.Sprint("roomy/principals=", n), func(b *testing.B) {
			r := New[int](Options{Budget: 1 << 40, Principals: n, PerPrincipal: 1 << 30}, nil)
			for i := range 20_000 {
				r.Push(p[i%n], 1000, 0)
			}
			for i := 0; b.Loop(); i++ {
				r.Push(p[i*7%n], 1000, 0)
			}
		})
	}
}
