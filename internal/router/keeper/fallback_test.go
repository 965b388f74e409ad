package keeper_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	fallbackLine = "level=WARN msg=\"finished messages count against the storage quota\""
	recoveryLine = "no longer count"
)

func (g *gateway) wantFallback(want keeper.Fallback) {
	g.w.t.Helper()
	g.w.want("the fallback", g.Fallback(), want)
	stored, err := keeper.StoredFallback(g.w.t.Context(), g.options, 2)
	g.w.must(err)
	g.w.want("the fallback that the store shows", stored, want)
}

func TestEachFallbackCountsFinishedMessagesAndIsLoggedOnce(t *testing.T) {
	type cause struct {
		reason keeper.Fallback
		start  func(w *world) *gateway
	}
	with := func(options ...option) func(*world) *gateway {
		return func(w *world) *gateway { return w.start(options...) }
	}
	eachCase(t, map[string]cause{
		"no size limit": {keeper.Unlimited, with(withStream(0))},
		"few segments":  {keeper.FewSegments, with(withSegments(stream/8 + 1))},
		"a small disk":  {keeper.SmallDisk, with(func(o *keeper.Options) { o.SmallDisk = true })},
		"a first round that fails": {keeper.Starting, func(w *world) *gateway {
			g := w.open()
			w.flush()
			w.setFault(storetest.Only("Outstanding", storetest.Unavailable))
			g.background("")
			pass(30*time.Second - 1)
			g.wantLogged(fallbackLine, 0)
			pass(1)
			return g
		}},
		"a late copier": {keeper.CopyingIsLate, func(w *world) *gateway {
			g := w.start()
			w.setFault(storetest.Only("Outstanding", storetest.Unavailable))
			w.grow(stream)
			return g
		}},
	}, func(w *world, c cause) {
		g := c.start(w)
		for range 2 {
			_ = g.run(copyJob)
		}
		g.wantFallback(c.reason)
		g.wantLogged(fallbackLine, 1)
		g.wantLogged(string(c.reason), 1)
		w.want("whether its metric exists", slices.Contains(metrics.FallbackReasons, c.reason.Label()), true)

		w.sendFinished(quota)
		began := time.Now()
		_ = g.tryRecount()
		w.want("the figures", g.AllBytes(), map[string]int64{"w": quota})
		w.want("the wait of a report", time.Since(began), time.Duration(0))
	})
}

func TestConfigurationThatFallsBackMakesNoCount(t *testing.T) {
	eachCase(t, map[string]option{
		"few segments": withSegments(stream/8 + 1),
		"a small disk": func(o *keeper.Options) { o.SmallDisk = true },
	}, func(w *world, configure option) {
		g := w.open(configure)
		w.send(alice)
		w.flush()
		g.do(copyJob)
		w.want("the store's calls for a count", w.callsDuring(func() { g.do(countJob) }), []string{})
	})
}

func TestEightSegmentsAreEnough(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withSegments(stream / 8))
		g.do(copyJob)
		g.wantFallback("")
		g.wantLogged("level=", 0)
		w.want("the label", g.Fallback().Label(), "")
	})
}

func TestCopierIsLateAfterHalfOfItsMargin(t *testing.T) {
	const segment, margin = stream / 8, stream/2 - stream/8
	for _, limit := range []int64{quota, 0} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withSegments(segment), withQuota(limit))
			m := w.send(broadcast)
			g.list(route, broadcast)
			g.recount()
			w.growTo(w.mark().Copied, stream/2+margin/2)
			g.Grew(stream) // the tail notices it even if the copier hangs
			g.wantFallback("")
			w.want("the forwarded bytes", g.ForwardedBytes("w"), m.size)
			w.grow(1)
			g.Grew(stream)
			g.Grew(stream)
			g.wantFallback(keeper.CopyingIsLate)
			w.want("the forwarded bytes", g.ForwardedBytes("w"), 0)
			g.wantLogged(`fallen behind" partition=0`, 1)
			g.wantLogged("caught up", 0)

			g.do(copyJob)
			g.wantFallback("")
			g.do(copyJob)
			g.wantLogged("caught up", 1)
			withQuota := min(int(limit), 1)
			g.wantLogged(fallbackLine, withQuota)
			g.wantLogged(recoveryLine, withQuota)
		})
	}
}

func TestStoreWithoutCopyMarksCountsOnlyAfterEveryPartitionsFirstRound(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		w.sendFinished(100)
		w.grow(2 * stream)
		w.setFault(storetest.Only("Outstanding", storetest.FailNext(1, false)))
		w.wantError(g.run(copyJob), storetest.ErrFault)
		w.want("the figure", g.figure(), 100)
		g.wantFallback(keeper.Starting)
		g.Grew(stream)
		g.wantLogged("fallen behind", 0)
		g.do(copyJob)
		w.want("the figure", g.figure(), 0)
		g.wantFallback("")
	})
}

func TestGatewayThatHasReadNothingYetIsStarting(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		g.Grew(stream)
		w.want("the fallback", g.Fallback(), keeper.Starting)
		w.want("the figures", g.AllBytes(), map[string]int64{})
		w.want("the forwarded bytes", g.ForwardedBytes("w"), 0)
		g.do(countJob, sweepJob)
		w.want("the fallback", g.Fallback(), keeper.Starting)
	})
}

func TestStartingGatewayWaitsForItsCountOnlyIfThatMatters(t *testing.T) {
	type start struct {
		options  []option
		finished int64
		// first reports that no gateway has run before.
		first, hangs bool
		wait         time.Duration
	}
	const poll = 200 * time.Millisecond
	eachCase(t, map[string]start{
		"half of the quota is used":   {finished: quota/2 - 1000},
		"more than half":              {finished: quota/2 - 999, wait: poll},
		"the store hangs":             {finished: quota, hangs: true, wait: 30 * time.Second},
		"no quota":                    {finished: quota, options: []option{withQuota(0)}},
		"it would fall back anyway":   {finished: quota, options: []option{withStream(0)}},
		"the first round is not done": {finished: quota, first: true, hangs: true},
	}, func(w *world, c start) {
		if !c.first {
			w.start()
		}
		g := w.open(c.options...)
		g.beside.Store(1000)
		w.sendFinished(c.finished)
		for _, name := range []string{"a", "b", "c"} {
			w.write(envelope.Envelope{Topic: broadcast, Workspace: name})
		}
		w.flush()
		if c.hangs {
			w.setFault(storetest.Only("Outstanding", storetest.Unavailable))
		}
		g.background("")
		began := time.Now()
		g.AwaitCount(context.Background())
		w.want("the wait", time.Since(began), c.wait)
	})
}
