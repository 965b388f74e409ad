package limits

import (
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
)

func TestBurstThenRate(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Messages: 1000}})
	f := &flow{a: w.open(0, Party{Identity: "a"}), rate: 50_000}
	w.run(10*time.Millisecond, f)
	if f.ok != 500 {
		t.Fatalf("%d sends of a burst of 500 passed", f.ok)
	}
	w.run(990*time.Millisecond, f)
	within(t, "the burst and the first second", float64(f.ok), 3000, 0.01)
	f.ok = 0
	w.run(5*time.Second, f)
	within(t, "five seconds", float64(f.ok), 5000, 0.01)
	if v := f.last; v.Scope != Identity || v.Unit != Messages || v.Limit != 1000 || v.RetryAfter < time.Millisecond || v.RetryAfter > 2*time.Millisecond {
		t.Errorf("verdict %+v", v)
	}
}

func TestSharesOfAMessageAddUp(t *testing.T) {
	t.Parallel()
	a := setup(t, 1, Options{Identity: Rate{Messages: 10}}).open(0, Party{Identity: "a"})
	passed := 0
	for passed < 1000 && !a.TakeShare("", 0.25, 0).Throttled {
		passed++
	}
	if passed != 80 {
		t.Errorf("%d quarter messages passed in a burst of 20 messages", passed)
	}
}

func TestBytes(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Bytes: 1 << 20}})
	a := w.open(0, Party{Identity: "a"})
	if v := a.Take("", 5<<20); v.Throttled {
		t.Fatal("a send larger than the burst was throttled by a full bucket")
	}
	v := a.Take("", 1)
	if !v.Throttled || v.Unit != Bytes || v.RetryAfter < 3*time.Second {
		t.Fatalf("the oversized send left no debt: %+v", v)
	}
	w.advance(v.RetryAfter)
	if v := a.Take("", 1); v.Throttled {
		t.Errorf("throttled after the advised wait: %+v", v)
	}
}

// Throttled sends take no tokens from the limits that the client shares with others.
func TestOnlyTheNoisyClientIsThrottled(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Messages: 100}, Source: Rate{Messages: 300}, Workspace: Rate{Messages: 500}})
	noisy := &flow{a: w.open(0, Party{Identity: "a", Source: "s", Workspace: "w"}), in: "w", rate: 20_000}
	quiet := &flow{a: w.open(0, Party{Identity: "b", Source: "s", Workspace: "w"}), in: "w", rate: 90}
	other := &flow{a: w.open(0, Party{Identity: "c", Source: "z", Workspace: "w"}), in: "w", rate: 90}
	w.run(10*time.Second, noisy, quiet, other)
	within(t, "the noisy client", float64(noisy.ok), 1200, 0.01)
	for _, f := range []*flow{quiet, other} {
		if f.last.Throttled || f.ok < 890 {
			t.Errorf("a quiet client: %d sends passed, last verdict %+v", f.ok, f.last)
		}
	}
	if got := w.gateways[0].Throttled(); got[Identity] == 0 || got[Source] != 0 || got[Workspace] != 0 {
		t.Errorf("throttled by scope: %v", got)
	}
}

func TestWindowsOfAUserShareOneLimit(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Messages: 1000}, Source: Rate{Messages: 1000}})
	var flows []*flow
	for i := range 1000 {
		flows = append(flows, &flow{a: w.open(0, Party{Identity: fmt.Sprint("us::u::", i), Source: "user u"}), rate: 100})
	}
	w.run(3*time.Second, flows...)
	total := 0
	for _, f := range flows {
		total += f.ok
	}
	within(t, "all windows", float64(total), 5000, 0.01)
	if flows[999].last.Scope != Source && flows[0].last.Scope != Source {
		t.Errorf("verdict %+v", flows[0].last)
	}
}

func TestReconnectingGainsNothing(t *testing.T) {
	t.Parallel()
	for _, gateways := range []int{1, 2} {
		w := setup(t, gateways, Options{Identity: Rate{Messages: 1000}})
		total := 0
		for i := range 50 {
			f := &flow{a: w.open(i%gateways, Party{Identity: "a"}), rate: 50_000}
			w.run(100*time.Millisecond, f)
			total += f.ok
			f.a.Close()
			w.advance(10 * time.Millisecond)
		}
		within(t, fmt.Sprintf("5.5 s over %d gateways", gateways), float64(total), 2000+5500, 0.1)
	}
}

func TestTwoGatewaysHoldOneLimit(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Source: Rate{Messages: 1000, Bytes: 1 << 20}})
	a := &flow{a: w.open(0, Party{Source: "s"}), size: 100}
	b := &flow{a: w.open(1, Party{Source: "s"}), size: 100}
	phase := func(what string, ra, rb, wantA, wantB float64) {
		t.Helper()
		a.rate, b.rate = ra, rb
		w.run(time.Second, a, b) // drain the burst, and let the shares adapt
		a.ok, b.ok = 0, 0
		w.run(4*time.Second, a, b)
		within(t, what+", on the first", float64(a.ok), 4*wantA, 0.1)
		within(t, what+", on the second", float64(b.ok), 4*wantB, 0.1)
		within(t, what+", in total", float64(a.ok+b.ok), 4*(wantA+wantB), 0.02)
	}
	w.run(3*time.Second, &flow{a: a.a, rate: 20_000, size: 100})
	phase("both", 10_000, 10_000, 500, 500)
	phase("unequal", 20_000, 2000, 500, 500)
	phase("one has low demand", 20_000, 200, 800, 200)
	phase("all on one", 20_000, 0, 1000, 0)
	phase("moved", 0, 20_000, 0, 1000)
	phase("moved back", 20_000, 0, 1000, 0)
}

// The limit holds in every two-second window while the load moves between gateways.
func TestMovingLoad(t *testing.T) {
	t.Parallel()
	w := setup(t, 3, Options{Workspace: Rate{Messages: 2000}})
	var flows []*flow
	for i := range 3 {
		flows = append(flows, &flow{a: w.open(i, Party{Workspace: "w"}), in: "w"})
	}
	flows[0].rate = 50_000
	w.run(4*time.Second, flows...)
	for i := range 10 {
		before := 0
		for j, f := range flows {
			f.rate = 0
			if j == i%3 {
				f.rate = 30_000
			}
			before += f.ok
		}
		w.run(2*time.Second, flows...)
		after := 0
		for _, f := range flows {
			after += f.ok
		}
		within(t, fmt.Sprint("two seconds, step ", i), float64(after-before), 4000, 0.1)
	}
}

// Each gateway keeps its share, so the limit holds. Usage during the outage does not become a debt
// afterwards.
func TestLimitHoldsWhileCountersAreUnavailable(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Source: Rate{Messages: 1000}})
	a := &flow{a: w.open(0, Party{Source: "s"}), rate: 5000}
	b := &flow{a: w.open(1, Party{Source: "s"}), rate: 5000}
	w.run(4*time.Second, a, b)
	w.unavailable.Store(true)
	a.ok, b.ok = 0, 0
	w.run(10*time.Second, a, b)
	within(t, "without counters", float64(a.ok+b.ok), 10_000, 0.1)
	c := &flow{a: w.open(1, Party{Source: "new"}), rate: 5000}
	w.run(10*time.Second, c)
	within(t, "a new session has an even share", float64(c.ok), 500*(10+burstSeconds), 0.1)
	w.unavailable.Store(false)
	w.run(3*time.Second, a, b)
	a.ok, b.ok = 0, 0
	w.run(4*time.Second, a, b)
	within(t, "with counters again", float64(a.ok+b.ok), 4000, 0.1)
}

func TestInfrequentSenderHasItsWholeBurst(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Identity: Rate{Messages: 100}, Source: Rate{Messages: 100}})
	a := w.open(0, Party{Identity: "a", Source: "s"})
	for i := range 5 {
		for range 200 {
			if v := a.Take("", 1); v.Throttled {
				t.Fatalf("burst %d: %+v", i, v)
			}
		}
		w.advance(5 * time.Second)
	}
}

// Two limiters run their own rounds on the real clock, until Close.
func TestRealTime(t *testing.T) {
	t.Parallel()
	c := presencetest.NewMemoryCounters(nil)
	o := Options{Source: Rate{Messages: 500}, SourceSessions: 2}
	o.Counters = c.Of("a")
	a := New(o)
	defer a.Close()
	o.Counters = c.Of("b")
	b := New(o)
	defer b.Close()
	var accounts []*Account
	for _, l := range []*Limiter{a, b} {
		account, err := l.Open(t.Context(), Party{Source: "s"})
		if err != nil {
			t.Fatal(err)
		}
		accounts = append(accounts, account)
	}
	if _, err := b.Open(t.Context(), Party{Source: "s"}); err == nil {
		t.Error("a third session was admitted")
	}
	var passed atomic.Int64
	began := time.Now()
	var wg sync.WaitGroup
	for _, account := range accounts {
		wg.Go(func() {
			for time.Since(began) < 2*time.Second {
				if !account.Take("", 1).Throttled {
					passed.Add(1)
				} else {
					runtime.Gosched()
				}
			}
		})
	}
	wg.Wait()
	// The first gateway may start with the whole burst, and the second with half of it.
	if n, most := float64(passed.Load()), 500*(time.Since(began).Seconds()+1.1*burstSeconds)+500; n > most {
		t.Errorf("%.0f sends passed, want at most %.0f", n, most)
	}
}

func TestCloseReportsUsage(t *testing.T) {
	t.Parallel()
	stopped := time.Unix(1_800_000_000, 0)
	c := presencetest.NewMemoryCounters(func() time.Time { return stopped })
	o := Options{Identity: Rate{Messages: 1000}, Counters: c.Of("a")}
	a := New(o)
	account, err := a.Open(t.Context(), Party{Identity: "i"})
	if err != nil {
		t.Fatal(err)
	}
	for range 300 { // too few for an early report
		account.Take("", 1)
	}
	account.Close()
	a.Close()
	u := presence.Usage{Key: counterKey(Identity, "i")}
	u.Measures[Messages] = presence.Measure{Rate: 1000, Burst: 2000}
	if err := c.Of("b").Exchange(t.Context(), []*presence.Usage{&u}); err != nil {
		t.Fatal(err)
	}
	if left := u.Measures[Messages].Left; left != 2000-300 || len(u.Others) != 0 {
		t.Errorf("%v tokens are left, others: %+v", left, u.Others)
	}
}

func TestNoLimit(t *testing.T) {
	t.Parallel()
	l := New(Options{})
	if l != nil {
		t.Fatal("New returned a limiter without limits")
	}
	a, err := l.Open(t.Context(), Party{Identity: "a", Source: "s", Workspace: "w"})
	if err != nil || a.Take("w", 1e9).Throttled {
		t.Error("a nil limiter rejected a session or a send")
	}
	a.Close()
	l.Close()
	if l.Throttled() != [scopes]uint64{} {
		t.Error("a nil limiter has counts")
	}
}

func TestTakeDoesNotAllocate(t *testing.T) {
	w := setup(t, 2, Options{Identity: Rate{Messages: 1e9, Bytes: 1e12}, Source: Rate{Messages: 1e9}, Workspace: Rate{Messages: 1e9, Bytes: 1e12}})
	a := w.open(0, Party{Identity: "a", Source: "s", Workspace: "w"})
	a.Take("w", 1)
	if n := testing.AllocsPerRun(1000, func() { a.Take("w", 256) }); n != 0 {
		t.Errorf("%v allocations per message", n)
	}
	r := setup(t, 1, Options{Identity: Rate{Messages: 1}})
	b := r.open(0, Party{Identity: "a", Source: "s", Workspace: "w"})
	for !b.Take("w", 1).Throttled {
	}
	if n := testing.AllocsPerRun(1000, func() { b.Take("w", 256) }); n != 0 {
		t.Errorf("%v allocations per throttled send", n)
	}
}

func BenchmarkTake(b *testing.B) {
	for _, c := range []struct {
		name string
		rate Rate
	}{{"passes", Rate{1e12, 1e15}}, {"throttled", Rate{Messages: 1}}} {
		b.Run(c.name, func(b *testing.B) {
			l := New(Options{Identity: c.rate, Source: Rate{1e12, 1e15}, Workspace: Rate{1e12, 1e15}})
			defer l.Close()
			a, err := l.Open(b.Context(), Party{Identity: "a", Source: "s", Workspace: "w"})
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			for b.Loop() {
				a.Take("w", 256)
			}
		})
	}
}

func TestUsersAndFleetsHaveSeparateRates(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Messages: 100}, Source: Rate{Messages: 2000}, User: &Rate{Messages: 100}})
	var windows, fleet []*flow
	for i := range 4 {
		windows = append(windows, &flow{a: w.open(0, Party{Identity: fmt.Sprint("us", i), Source: "user u", User: true}), rate: 1000})
		fleet = append(fleet, &flow{a: w.open(0, Party{Identity: fmt.Sprint("ag", i), Source: "key k"}), rate: 1000})
	}
	w.run(10*time.Second, append(windows, fleet...)...)
	user := 0.0
	for i := range 4 {
		user += float64(windows[i].ok)
		within(t, "an agent of the fleet", float64(fleet[i].ok), 1200, 0.01)
	}
	within(t, "all windows of the user", user, 1200, 0.01)
}
