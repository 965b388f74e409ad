package tracker_test

import (
	"runtime"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Timeouts are exact from one millisecond to an hour, across all level boundaries.
func TestDeadlinesAreExact(t *testing.T) {
	t.Parallel()
	for _, start := range []int64{0, 1, 63, 64, 4095, 1<<18 - 1, 1<<24 - 5, 1_790_000_000_123} {
		for _, d := range []int64{1, 2, 63, 64, 65, 1000, 4096, 30_000, 1 << 18, 3_600_000} {
			ended := 0
			tr := tracker.New(2, func(int, tracker.Outcome) { ended++ })
			tr.Advance(start)
			tr.Register(1, tracker.First, start+d)
			tr.Advance(start + d - 1)
			if ended != 0 {
				t.Fatalf("%d after %d ended early", d, start)
			}
			if at, ok := tr.Next(); !ok || at > start+d {
				t.Fatalf("the next deadline is %d, not %d", at, start+d)
			}
			tr.Advance(start + d)
			if ended != 1 || tr.Len() != 0 {
				t.Fatalf("%d after %d did not end", d, start)
			}
		}
	}
}

func TestPermits(t *testing.T) {
	t.Parallel()
	p := tracker.NewPermits(1)
	if !p.Take() || p.Take() || p.Available() != 0 {
		t.Fatal("a limit of 1 does not admit exactly one send")
	}
	if p.Return(); p.Available() != 1 || !p.Take() {
		t.Fatal("a permit does not come back")
	}
}

// Registering and deciding in mode FIRST allocates nothing.
func TestFirstAllocatesNothing(t *testing.T) {
	tr := tracker.New(1<<16, func(int, tracker.Outcome) {})
	members := []tracker.Member{tr.Join(), tr.Join()}
	votes := make([]tracker.Vote, 0, 2)
	now := int64(1_790_000_000_000)
	tr.Advance(now)
	step := func() {
		ref, _ := tr.Register(1, tracker.First, now+30_000)
		votes = tr.Elect(ref, members, votes[:0])
		tr.Ack(votes[1])
		open, _ := tr.Register(2, tracker.First, now+30_000)
		tr.Decide(open, tracker.Outcome{State: tracker.Acked})
		now++
		tr.Advance(now)
	}
	for range 100 {
		step()
	}
	if n := testing.AllocsPerRun(1000, step); n != 0 {
		t.Fatalf("%v allocations", n)
	}
}

const benchPending = 100_000

// pending returns n open sends, of which debtor owes one in a hundred. scan finds debtor's
// sends in an unindexed copy, as a baseline.
func pending(n int) (tr *tracker.Tracker[int], debtor tracker.Member, scan func() int) {
	tr = tracker.New(n, func(int, tracker.Outcome) {})
	debtor = tr.Join()
	others := []tracker.Member{tr.Join(), tr.Join()}
	plain := make(map[int]map[tracker.Member]struct{}, n)
	for i := range n {
		set := others
		if i%100 == 0 {
			set = []tracker.Member{debtor, others[0]}
		}
		ref, _ := tr.Register(i, tracker.All, int64(1_000_000+i))
		tr.Elect(ref, set, nil)
		plain[i] = map[tracker.Member]struct{}{set[0]: {}, set[1]: {}}
	}
	return tr, debtor, func() (n int) {
		for i, owing := range plain {
			if _, owes := owing[debtor]; owes {
				delete(plain, i)
				n++
			}
		}
		return n
	}
}

// The cost of Leave depends on the member's own votes. It must be under a twentieth of a scan
// of all 100,000 sends.
func TestLeaveIsIndexed(t *testing.T) {
	best, scanned := time.Hour, time.Hour
	all, rounds := benchPending, 3
	if !testtier.Bounds() {
		all, rounds = benchPending/10, 1
	}
	for range rounds {
		tr, debtor, scan := pending(all)
		began := time.Now()
		if n := scan(); n != all/100 {
			t.Fatalf("the scan finds %d", n)
		}
		scanned = min(scanned, time.Since(began))
		began = time.Now()
		tr.Leave(debtor, "left")
		best = min(best, time.Since(began))
		if tr.Len() != all-all/100 {
			t.Fatalf("%d are left", tr.Len())
		}
	}
	t.Logf("leaving %v, scanning %v: 1/%.0f", best, scanned, float64(scanned)/float64(best))
	if best*20 > scanned && testtier.Bounds() {
		t.Errorf("leaving took %v, scanning %v", best, scanned)
	}
}

// BenchmarkLeave compares Leave of a member that owes 1,000 of 100,000 sends with a scan. Each
// iteration rebuilds the sends, so use -benchtime 10x. It reports the best time.
func BenchmarkLeave(b *testing.B) {
	for name, do := range map[string]func(tr *tracker.Tracker[int], debtor tracker.Member, scan func() int){
		"leave": func(tr *tracker.Tracker[int], debtor tracker.Member, _ func() int) { tr.Leave(debtor, "left") },
		"scan":  func(_ *tracker.Tracker[int], _ tracker.Member, scan func() int) { scan() },
	} {
		b.Run(name, func(b *testing.B) {
			best := time.Hour
			for range b.N {
				b.StopTimer()
				tr, debtor, scan := pending(benchPending)
				runtime.GC()
				b.StartTimer()
				began := time.Now()
				do(tr, debtor, scan)
				best = min(best, time.Since(began))
			}
			b.ReportMetric(float64(best), "best-ns")
		})
	}
}

func BenchmarkFirst(b *testing.B) {
	tr := tracker.New(1<<16, func(int, tracker.Outcome) {})
	members := []tracker.Member{tr.Join()}
	votes := make([]tracker.Vote, 0, 1)
	b.ReportAllocs()
	for b.Loop() {
		ref, _ := tr.Register(1, tracker.First, 30_000)
		votes = tr.Elect(ref, members, votes[:0])
		tr.Ack(votes[0])
	}
}
