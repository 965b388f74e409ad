package deadletter_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
)

type totals = map[string]int

func (g *gateway) report(ctx context.Context) error { return g.Jobs()[0].Run(ctx) }

// losses runs the gateway's report, and returns the store's totals by workspace.
func (g *gateway) losses() totals {
	g.w.t.Helper()
	g.w.must(g.report(g.w.t.Context()))
	return g.w.totals()
}

func (w *world) totals() totals {
	w.t.Helper()
	losses, err := w.store.Losses(w.t.Context())
	w.must(err)
	byWorkspace := totals{}
	for _, loss := range losses {
		w.want("the kind of the loss", loss.Kind, store.LostDeadLetter)
		byWorkspace[loss.Workspace] = int(loss.Messages)
	}
	return byWorkspace
}

// woken takes a signal that would start the report, and reports whether there was one.
func (g *gateway) woken() bool {
	select {
	case <-g.Jobs()[0].Wake:
		return true
	default:
		return false
	}
}

func TestEachLossIsCountedAndLoggedOnceByAllGateways(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		other := w.start()
		w.write(letter("a"), letter("b", to("ag::other::i::a")), letter("c"))
		at := w.add("d", "e")
		w.want("the losses at first", []totals{g.losses(), other.losses()}, []totals{{}, {}})

		w.trim(at[0])
		for _, reporter := range []*gateway{g, other, g} {
			w.want("the losses", reporter.losses(), totals{"w": 2, "other": 1})
		}
		w.want("the logged errors", strings.Count(w.lines.String(), "level=ERROR"), 2)
		w.want("one names the workspace", strings.Contains(w.lines.String(), "workspace=w messages=2"), true)

		w.trim(at[1])
		for _, reporter := range []*gateway{other, g} {
			w.want("the losses after a further one", reporter.losses(), totals{"w": 3, "other": 1})
		}
		w.want("the count", g.count(), 1)
	})
}

func TestLossCountsOnceWhateverTheGatewaysClocks(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		other := w.start()
		w.write(letter("ahead", failed("at", time.Now().Add(time.Minute).UnixMilli())), letter("on time"))
		g.count()
		other.count()
		g.count() // reads the other gateway's barrier record
		w.trimAll()
		w.want("the first report", g.losses(), totals{"w": 2})
		w.want("the second report", other.losses(), totals{"w": 2})
	})
}

func TestFinishedDeadLettersAreNoLoss(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.write(letter("purged"), letter("replayed"), letter("deleted", to("ag::other::i::a")), letter("lost"))
		g.count()
		// Retention removes the last record that g has read, but not the tombstones behind it.
		kept := w.add("kept")
		other := w.start()
		other.purge(at[0], at[0])
		other.replay(at[1])
		w.deleteWorkspace("other")
		w.trim(kept[0])
		losses := g.losses()
		w.want("the losses in each workspace", []int{losses["w"], losses["other"]}, []int{1, 0})
		w.want("the dead letters", g.listed(), []string{"kept"})
	})
}

func TestExpiredDeadLetterIsNoLoss(t *testing.T) {
	type removal struct {
		maxAge, age time.Duration
		lost        int
	}
	eachCase(t, map[string]removal{
		"before the last hundredth of its retention": {maxAge, 99*time.Hour - time.Millisecond, 1},
		"within it":            {maxAge, 99 * time.Hour, 0},
		"without an age limit": {0, 1000 * time.Hour, 1},
	}, func(w *world, _ *gateway, c removal) {
		now := time.Now()
		g := w.start(func(o *deadletter.Options) {
			o.MaxAge, o.Now = c.maxAge, func() time.Time { return now }
		})
		w.add("m")
		g.count()
		now = now.Add(c.age)
		w.trimAll()
		w.want("the losses", g.losses()["w"], c.lost)
	})
}

func TestRecordsRemovedUnreadCountAsOneLoss(t *testing.T) {
	eachCase(t, map[string]func(*world, *gateway){
		"after an update": func(w *world, g *gateway) {
			w.write(barrier())
			g.listed()
		},
		"after an update of an empty stream": func(_ *world, g *gateway) { g.listed() },
		"after a count of barrier records": func(w *world, g *gateway) {
			w.write(barrier(), barrier())
			g.count()
		},
		"after a count that follows an old update": func(w *world, g *gateway) {
			w.write(barrier())
			g.listed()
			pass(maxAge)
			w.write(barrier())
			g.count()
		},
	}, func(w *world, g *gateway, read func(*world, *gateway)) {
		read(w, g)
		at := w.add("lost", "lost", "kept")
		w.trim(at[2])
		w.want("the dead letters", g.listed(), []string{"kept"})
		w.want("the losses", g.losses(), totals{"": 1})
	})
}

func TestRecordsThatExpireUnreadAreNoLoss(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(barrier())
		g.listed()
		w.add("expired")
		pass(maxAge)
		w.trimAll()
		w.want("the losses", g.losses(), totals{})
	})
}

func TestLossOfDeadLettersBeyondTheIndexIsReported(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g, at := w.start(withSmallIndex), w.add(numbers(22)...) // the index drops three groups of two
		w.want("the losses at first", g.losses(), totals{})
		w.trim(at[2])
		w.want("the losses of the first group", g.losses(), totals{"w": 1})
		g.purge(at[2], at[3])
		w.trim(at[4])
		w.want("the losses after a purged group", g.losses(), totals{"w": 1})
		g.purge(at[6], at[21])
		w.want("the count", g.count(), 0)
		w.trim(at[6])
		w.want("the losses of the last group", g.losses(), totals{"w": 2})
	})
}

func TestLossesInARecreatedStreamCountToo(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for lost := 1; lost <= 2; lost++ {
			at := w.add("lost", "kept")
			g.count()
			w.trim(at[1])
			w.want("the losses", g.losses(), totals{"w": lost})
			w.log = streamstest.NewMemory(stream + 1)
			pass(time.Second)
			g = w.start()
		}
	})
}

func TestLossSurvivesAFailureOfTheStore(t *testing.T) {
	eachCase(t, map[string]bool{"before its commit": false, "after its commit": true}, func(w *world, g *gateway, commits bool) {
		w.add("m")
		g.count()
		w.trimAll()
		w.store.SetFault(storetest.FailNext(1, commits))
		w.wantError(g.report(w.t.Context()), storetest.ErrFault)
		w.want("the losses", g.losses(), totals{"w": 1})

		w.store.SetFault(storetest.Unavailable) // nothing is left to report
		w.must(g.report(w.t.Context()))
	})
}

func TestLossDuringAReportIsLeftForTheNext(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("a", "b", "c")
		g.count()
		w.trim(at[1])
		w.store.SetFault(func(_ string, run func() error) error {
			w.store.SetFault(nil)
			w.trim(at[2])
			w.want("the count while the store works", g.count(), 1)
			return run()
		})
		w.want("the first report", g.losses(), totals{"w": 1})
		w.want("the second report", g.losses(), totals{"w": 2})
	})
}

func TestReportEndsWithItsContextWhileTheQueueIsBusy(t *testing.T) {
	eachCase(t, map[string]func(w *world, g *gateway, occupy func()){
		"before it calls the store": func(_ *world, g *gateway, occupy func()) {
			g.log.beforeRead = func() {
				g.log.beforeRead = nil
				occupy()
			}
		},
		"after it has called the store": func(w *world, _ *gateway, occupy func()) {
			w.store.SetFault(func(_ string, run func() error) error {
				w.store.SetFault(nil)
				occupy()
				return run()
			})
		},
	}, func(w *world, g *gateway, arrange func(*world, *gateway, func())) {
		at := w.add("lost", "slow")
		g.count()
		w.trim(at[1])
		g.afterSend = func() { time.Sleep(time.Hour) }
		arrange(w, g, func() {
			go g.replay(at[1])
			pass(time.Second)
		})
		w.wantError(g.report(w.within(time.Minute)), context.DeadlineExceeded)
		pass(2 * time.Hour)
		w.want("the losses", g.losses(), totals{"w": 1})
	})
}

func TestNewGatewayReportsNothingThatWasRemovedBeforeItsStart(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		w.trim(w.add("a", "b", "c")[2])
		g := w.start(func(o *deadletter.Options) { o.MaxAge = 0 })
		w.want("the losses", g.losses(), totals{})
	})
}

func TestUnreportedLossesAreBoundedByTheIndex(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g := w.start(withSmallIndex)
		for range 2 {
			w.add(numbers(10)...)
			g.count()
			w.trimAll()
			g.count()
		}
		w.want("the losses", g.losses(), totals{"w": 16})
	})
}

func TestLossThatACountFindsWakesTheReport(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		<-g.mustAppend(&message{}, deadletter.Failure{})
		g.count()
		w.want("woken without a size limit", g.woken(), false)
		w.trimAll()
		g.count()
		w.want("woken by the loss", g.woken(), true)
	})
}

// The report updates the index, which must have a dead letter before the size limit removes it.
func TestEachSixteenthOfTheSizeLimitWakesTheReport(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g := w.start(func(o *deadletter.Options) { o.MaxBytes = 16 * 25_000 })
		var woken []bool
		for range 7 {
			<-g.mustAppend(&message{Payload: make([]byte, 10_000)}, deadletter.Failure{})
			woken = append(woken, g.woken())
		}
		w.want("the signals", woken, []bool{true, false, false, true, false, false, true})
	})
}

func TestQueueWithoutAStoreHasNoReport(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		w.want("the jobs", len(w.start(func(o *deadletter.Options) { o.Losses = nil }).Jobs()), 0)
	})
}
