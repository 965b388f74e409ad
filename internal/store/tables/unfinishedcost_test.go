//go:build integration

package tables_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// addSegments stores a segment for every second position from first to last.
func (e *engine) addSegments(partition int, address string, first, last int) {
	e.exec(fmt.Sprintf(`with recursive n (i) as (select %d union all select i + 2 from n where i + 2 <= %d)
		insert into segments (address, first_position, last_position, part, workspace, messages, written_at, data)
		select '%s', i, i + 1, %d, 'w', 1, 1, cast('data' as %s) from n`,
		first, last, address, partition, map[bool]string{true: "bytea", false: "blob"}[e.postgres]))
}

// In partition 0, the engine for all workspaces has finished most events. In partition 1, only one workspace has an engine.
func TestCostOfFinishedEvents(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		const consumed = 100_000
		for _, key := range []string{"event::*/0", "event::own"} {
			e.must(e.Commit(t.Context(), []store.Commit{{Identity: key, Address: key, Position: consumed}}))
		}
		for partition, key := range []string{"event::all", "event::own"} {
			e.addSegments(partition, key, consumed, consumed+8)
			e.addSegments(partition, fmt.Sprint(bot, partition), consumed+3, consumed+3)
		}
		readPages := func(s *tables.Tables) error {
			for partition := range 2 {
				var found []string
				for after, more := (store.Segment{First: -1}), true; more; {
					rows, err := s.SegmentsIn(t.Context(), partition, store.Range{Last: math.MaxInt64}, after, 2)
					e.must(err)
					for _, after = range rows {
						found = append(found, fmt.Sprint(after.First-consumed))
					}
					more = len(rows) == 2
				}
				if got := strings.Join(found, " "); got != "0 2 3 4 6 8" {
					t.Errorf("partition %d has %d segments: %.40s", partition, len(found), got)
				}
			}
			return nil
		}
		var costs [2]cost
		for i, part := range [][2]int{{2, 1000}, {1002, 10_000}} {
			e.addSegments(0, "event::all", part[0], part[1])
			e.addSegments(1, "event::none", part[0], part[1])
			if e.postgres {
				e.exec("analyze segments, positions")
			}
			costs[i] = e.measure(readPages)
		}
		if e.report("1,000 and 10,000 finished events", costs[0], costs[1]); costs[1].blocks == 0 || costs[1].blocks > 2*costs[0].blocks {
			t.Error("the pages read the finished events")
		}
	})
}
