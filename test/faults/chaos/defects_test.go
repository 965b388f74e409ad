//go:build release

package chaos

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/faults/chaos/check"
)

// A gateway that corrupts one message in N is detected, each defect by its own rule. The same build
// without a defect passes. With AETHER_TEST_LONG=1, N is 10,000.
func TestDefects(t *testing.T) {
	every, pace := 150, 10*time.Millisecond
	if testtier.Long() {
		every, pace = 10_000, time.Millisecond
	}
	for _, defect := range []struct {
		kind string
		rule check.Rule
	}{
		{"", ""},
		{"lose", check.Lost},
		{"double", check.Duplicated},
		{"reorder", check.Reordered},
		{"misdeliver", check.Foreign},
	} {
		t.Run(defect.kind, func(t *testing.T) {
			if every < 1000 {
				t.Parallel()
			}
			result := spoiled(t, spoiling{defect.kind, every}, pace, defect.rule)
			got := map[check.Rule]int{}
			for _, v := range result.Violations {
				got[v.Rule]++
			}
			if defect.rule == "" {
				if len(got) > 0 {
					t.Errorf("without a defect there are reports: %v\n%v", got, result.Violations[0])
				}
				return
			}
			if got[defect.rule] == 0 {
				t.Errorf("%d deliveries, and no report of %q: %v", result.Rows["exclusive"].Delivered, defect.rule, got)
			}
			t.Logf("%v", got)
		})
	}
}

// spoiling is a defect that affects one message in N.
type spoiling struct {
	kind  string
	every int
}

// spoiled runs the workload without faults on one gateway with a defect. It stops when enough
// messages were delivered or the expected rule is violated. A loss shows only at the end.
func spoiled(t *testing.T, defect spoiling, pace time.Duration, rule check.Rule) *check.Result {
	t.Helper()
	rec := newRecorder()
	n := embeddedNode(t, rec, t.TempDir())
	n.Program = testservices.Program(t, "cmd/gateway", "chaosdefect")
	n.Env = append(n.Env, fmt.Sprintf("AETHER_CHAOS_DEFECT=%s:%d", defect.kind, defect.every))
	t.Cleanup(n.kill)
	n.start()
	n.awaitReady(waitLimit)
	w := newWorkload(t, rec, []*node{n}, 1, pace)
	t.Cleanup(w.cancel)
	w.start()
	tick := time.NewTicker(time.Duration(defect.every) * time.Millisecond)
	defer tick.Stop()
	limit := waitLimit + time.Duration(defect.every)*30*time.Millisecond
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); <-tick.C {
		h := rec.history()
		if delivered(h) > 14*defect.every || rule != check.Lost && reported(h, rule) {
			break
		}
	}
	settle := 3 * time.Second // a message that the defect withheld never arrives
	if rule == "" {
		settle = waitLimit
	}
	w.finish(settle)
	return check.Judge(rec.history())
}

// delivered counts the deliveries of a history.
func delivered(h check.History) int {
	n := 0
	for _, e := range h.Events {
		if e.Kind == check.Delivered {
			n++
		}
	}
	return n
}

func reported(h check.History, rule check.Rule) bool {
	return slices.ContainsFunc(check.Judge(h).Violations, func(v check.Violation) bool { return v.Rule == rule })
}
