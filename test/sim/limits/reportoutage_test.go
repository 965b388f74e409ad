//go:build integration

package limits

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// A page reads the last report from the task, and the next attempt continues from it. Neither needs the log.
func TestTaskKeepsItsLastReportWhileTheLogIsUnavailable(t *testing.T) {
	t.Parallel()
	for name, fault := range brokerFaults {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				r := startRender(t, w, time.Minute, 1)
				fault(w, true)
				defer fault(w, false)
				for i := range 4 {
					summary := fmt.Sprint("frame ", i)
					r.worker.report(client.Progress{TaskID: r.id, Summary: summary})
					time.Sleep(answerLimit)
					task, err := r.creator.Task(t.Context(), r.id)
					check(t, err)
					wantEqual(t, "the last report", task.LastReport.Summary, summary)
				}
			})
		})
	}
}
