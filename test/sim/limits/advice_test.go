//go:build integration

package limits

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// withLog runs a test on one gateway. count returns the number of the log's lines that contain a text.
func withLog(t *testing.T, test func(t *testing.T, w *world.World, count func(text string) int)) {
	var log logLines
	inWorldWith(t, world.Options{Gateways: 1, Logger: slog.New(slog.NewTextHandler(&log, nil))}, func(t *testing.T, w *world.World) {
		test(t, w, func(text string) int {
			time.Sleep(5 * time.Second)
			return strings.Count(strings.Join(log.all(), ""), text)
		})
	})
}

func TestLogNamesAttemptsWhenATasksOnlyAttemptFails(t *testing.T) {
	withLog(t, func(t *testing.T, w *world.World, count func(string) int) {
		const advice = "TaskSpec.Attempts"
		w.Host("worker").MustConnect(client.Options{
			Identity: client.Task(world.Workspace, "import"), Logger: slog.New(slog.DiscardHandler),
			TaskHandler: func(_ context.Context, task *client.TaskRun) error {
				if task.Type == "dropped" {
					return client.Drop(errors.New("the file is invalid"))
				}
				return errors.New("the disk is full")
			},
		})
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")})
		mustCreate(t, creator, client.TaskSpec{Pool: "import", Type: "dropped"})
		mustCreate(t, creator, client.TaskSpec{Pool: "import", Attempts: 2})
		wantEqual(t, "the warnings where more attempts would not help, or were set", count(advice), 0)

		id := mustCreate(t, creator, client.TaskSpec{Pool: "import"})
		wantEqual(t, "the warnings", count(advice), 1)
		wantEqual(t, "the log's copies of the error", count("the disk is full"), 0)
		task, err := creator.Task(t.Context(), id)
		check(t, err)
		wantEqual(t, "the stored error", task.Reason, "the disk is full")

		for range 30 {
			mustCreate(t, creator, client.TaskSpec{Pool: "import"})
		}
		wantEqual(t, "the warnings after a flood", count(advice), loglimit.ForRequests.Burst)
	})
}

func TestLogNamesDurablePoolsWhenAJobIsDropped(t *testing.T) {
	withLog(t, func(t *testing.T, w *world.World, count func(string) int) {
		const advice, pools = "make the pool durable", "tb::" + world.Workspace + "::"
		w.Host("worker").MustConnect(client.Options{Identity: client.Task(world.Workspace, "staffed")})
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})
		send := func(pool string, options ...client.SendOption) {
			receipt, _ := sender.Send(t.Context(), pools+pool, nil, options...)
			wantEqual(t, "the lack of consumers in "+pool, receipt.NoConsumers, pool != "staffed")
		}
		send("staffed")
		wantEqual(t, "the warnings for a pool with a worker", count(advice), 0)
		send("empty")
		send("empty", client.WithFirst(time.Second))
		wantEqual(t, "the warnings", count("pool="+pools+"empty"), 2)
		for i := range 30 {
			send(strings.Repeat("x", i+1))
		}
		wantEqual(t, "the warnings after a flood", count(advice), loglimit.ForRequests.Burst)
	})
}
