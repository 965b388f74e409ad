package backlog_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
)

// The store has positions under these keys.
func TestKeysKeepTheirFormat(t *testing.T) {
	if events, route := backlog.AllEventsKey(3), backlog.RouteKey(3, "r"); events != "event::*/3" || route != "route::3::r" {
		t.Errorf("the keys are %q and %q", events, route)
	}
}

func TestPositionZeroIsConsumedOnlyBeforeTheFirstReset(t *testing.T) {
	for _, c := range []struct {
		position         uint64
		known            bool
		generation, want int64
	}{{0, false, 1, backlog.None}, {0, true, 1, 0}, {0, true, 2, backlog.None}, {5, true, 2, 5}} {
		if got := backlog.ConsumedUpTo(c.position, c.known, c.generation); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
