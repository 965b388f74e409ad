package forward

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/topology"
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
