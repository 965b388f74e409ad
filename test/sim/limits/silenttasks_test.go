//go:build integration

package limits

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestStatusNamesATaskThatHasNotReportedForAnHour(t *testing.T) {
	inWorldWith(t, world.Options{}, func(t *testing.T, w *world.World) {
		worker := w.Host("app").MustConnect(client.Options{
			Identity: agent("render"), CloseTimeout: time.Second,
			TaskHandler: func(ctx context.Context, task *client.TaskRun) error {
				if task.Type == "reports" {
					time.Sleep(5 * time.Minute)
					_ = task.Report(ctx, client.Progress{State: "working"})
				}
				<-ctx.Done()
				return nil
			},
		})
		hangs, err := worker.CreateTask(t.Context(), client.TaskSpec{Type: "hangs"})
		check(t, err)
		_, err = worker.CreateTask(t.Context(), client.TaskSpec{Type: "reports"})
		check(t, err)
		time.Sleep(59 * time.Minute)
		if silent := statusAt(t, w, w.Gateways[0]).GetFailures().GetSilent(); len(silent) > 0 {
			t.Errorf("before the hour, the status names %v", silent)
		}
		time.Sleep(2 * time.Minute)
		failures := statusAt(t, w, w.Gateways[0]).GetFailures()
		if silent := failures.GetSilent(); failures.GetSilentTasks() != 1 || len(silent) != 1 || silent[0].GetTaskId() != hangs || silent[0].GetWorker() != worker.Address() {
			t.Errorf("the status has %v", failures)
		}
	})
}
