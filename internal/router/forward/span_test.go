package forward

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
)

// The subjects x and y are sent under each configuration. "x1" is the x of the second configuration.
func TestRollbackForwardsWhatTheTargetLacks(t *testing.T) {
	t.Parallel()
	const source, target = "ag::w::i::in", "ag::w::i::out"
	x, y := path(t, "x", source, "x", target), path(t, "y", source, "y", target)
	all, renamed := path(t, "new", source, "", target), path(t, "new", source, "x", target)
	elsewhere := path(t, "elsewhere", source, "", "ag::w::i::other")
	denied := all
	denied.Workspaces = []string{"other"}
	for name, c := range map[string]struct {
		configurations [][]topology.Route
		want           string
		spans          int
	}{
		"restarted":            {[][]topology.Route{{x}, {x}, {x}}, "x0 x1 x2", 1},
		"merged twice":         {[][]topology.Route{{x, y}, {all}, {x, y}, {all}}, "x0 y0 x1 y1 x2 y2 x3 y3", 3},
		"renamed, then edited": {[][]topology.Route{{x}, {renamed}, {all}, {x}}, "x0 x1 x2 y2 x3", 2},
		"narrowed":             {[][]topology.Route{{all}, {x}, {all}}, "x0 y0 x1 y1 x2 y2", 2},
		"replaced after a gap": {[][]topology.Route{{x}, {elsewhere}, {all}, {x}}, "x0 x2 y2 x1 x3", 3},
		"restored beside one":  {[][]topology.Route{{x, all}, {all}, {x, all}}, "x0 x0 y0 x1 y1 x1 x2 x2 y2", 2},
		"replacement denied":   {[][]topology.Route{{x}, {denied}, {x}}, "x0 x1 x2", 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := setup(t, c.configurations[0]...)
				a, out := w.agent("a"), w.agent("out")
				for i, routes := range c.configurations {
					w.f.Stop(t.Context())
					w = w.second(routes...)
					time.Sleep(2 * commitInterval)
					for _, subject := range []string{"x", "y"} {
						if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: source, Subject: subject, Payload: fmt.Append(nil, subject, i)}); err != nil {
							t.Fatal(err)
						}
					}
					time.Sleep(2 * commitInterval)
				}
				out.wants(strings.Fields(c.want)...)
				out.quiet()
				rows, err := w.store.PositionsUnder(t.Context(), "route::0:: span ")
				must(t, err)
				if len(rows) > c.spans {
					t.Errorf("the spans are %v, want at most %d", rows, c.spans)
				}
			})
		})
	}
}

func TestRollbackSkipsTheCopiesAfterARejectedOne(t *testing.T) {
	t.Parallel()
	const source, target = "ag::w::i::in", "tb::w::i"
	synctest.Test(t, func(t *testing.T) {
		x := path(t, "x", source, "x", target)
		w := setup(t, x)
		configure := func(route topology.Route) {
			w.f.Stop(t.Context())
			o := w.f.o
			o.Routes = []topology.Route{route}
			w.f = Start(o)
			time.Sleep(2 * commitInterval)
		}
		a := w.agent("a")
		send := func(text string) {
			if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: source, Subject: "x", Payload: []byte(text)}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(2 * commitInterval)
		}
		configure(path(t, "merged", source, "", target))
		send("rejected") // the pool has no worker
		w.count(&w.f.stats.Rejected, 1)
		worker := w.worker("1")
		send("accepted")
		worker.wants("accepted")
		configure(x)
		send("new")
		worker.wants("rejected", "new")
	})
}

func TestRejectionsSplitABatchIntoBoundedSpans(t *testing.T) {
	t.Parallel()
	var logged strings.Builder
	o := Options{Routes: []topology.Route{path(t, "x", "ag::w::i::in", "", "tb::w::i")}, Logger: slog.New(slog.NewTextHandler(&logged, nil))}
	r := &reader{f: &Forwarder{o: o}, spans: map[int][]ownSpan{}, spanCount: map[int]int{}}
	list, rejected := []match{}, map[copyKey]bool{}
	for position := int64(1); position < 4*maxSpans; position++ {
		list, rejected[copyKey{0, position}] = append(list, match{position: position}), position%3 != 1
	}
	r.finish(list, nil, rejected)
	commits := r.appendCommits(nil, 0, 4*maxSpans, store.LogRef{})[len(r.keys(0)):]
	for i, c := range commits {
		if s, _ := parseSpan(strings.TrimPrefix(c.Address, "route::0::"), int64(c.Position)); s.after != int64(3*i) || s.upTo != s.after+1 {
			t.Fatalf("span %d is %+v", i, s)
		}
	}
	if len(commits) != maxSpans || strings.Count(logged.String(), "too many rejections") != 1 {
		t.Errorf("%d spans; log:\n%s", len(commits), &logged)
	}
}
