//go:build integration

package restarts

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const converters = "convert"

// runConverter runs the payload of each task in a shell, whose $0 names the launcher.
func runConverter(launcher string) error {
	noteSession := func(context.Context, *client.Client) {
		_ = note(".", event{Kind: connected, Task: launcher}) // the test fails if the diary lacks it
	}
	return client.Run(context.Background(), client.Options{OnSession: noteSession, TaskHandler: func(ctx context.Context, task *client.TaskRun) error {
		cmd := exec.CommandContext(ctx, "/bin/sh", "-c", string(task.Payload), launcher)
		if err := cmd.Start(); err != nil {
			return err
		}
		if err := note(".", event{Kind: began, Task: task.ID, Launcher: launcher}); err != nil {
			return err
		}
		return cmd.Wait()
	}}, nil)
}

func TestReplacedLaunchersFailAndDelayNoTaskWithASubprocess(t *testing.T) {
	t.Parallel()
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL())
	launch := func(generation int) {
		flags := []string{"--as", "tb::" + workspace + "::" + converters, "--replicas", "1"}
		s.launchers[generation%2] = s.launch(generation%2, converters, flags, fmt.Sprint(generation))
	}
	launch(0)
	launch(1)
	boss, convert := s.connect("boss", "1", nil), testtier.Size("sleep 0.5", "sleep 5")
	var ids []string
	// start creates tasks, and returns the launcher of the last one when all tasks have begun.
	start := func(n int, script string) (launcher string) {
		for range n {
			id, err := boss.CreateTask(t.Context(), client.TaskSpec{Pool: converters, Payload: []byte(script)})
			must(t, err)
			ids = append(ids, id)
		}
		d := s.await("the start of all tasks", func(d diary) bool { return len(d[began]) == len(ids) })
		return d[began][ids[len(ids)-1]][0].Launcher
	}
	half := testtier.Size(3, 25)
	for generation := range testtier.Size(2, 6) {
		// One task keeps the old worker closing until all others have begun. If one of those waited on that worker,
		// the close would time out, and this task would fail.
		pin := fmt.Sprintf(`while [ $0 = %d ] && [ ! -e %s ]; do sleep 0.1; done; %s`, generation, releaseFile(generation), convert)
		s.await("a task on the old worker", func(diary) bool { return start(1, pin) == fmt.Sprint(generation) })
		start(half, convert)
		// The close has a time limit, which must not include the start of the other worker.
		s.await("the other worker", func(d diary) bool { return len(d[connected][fmt.Sprint(generation+1)]) > 0 })
		old := s.launchers[generation%2]
		old.Signal(syscall.SIGTERM)
		must(t, old.Await("the drain", func() bool { return strings.Contains(old.Log(), "draining a replica") }))
		launch(generation + 2)
		start(half, convert)
		must(t, os.WriteFile(filepath.Join(s.Dir, releaseFile(generation)), nil, 0o600))
		must(t, old.Wait())
	}
	s.wantOneRunEach(boss, ids)
	t.Logf("%d tasks", len(ids))
}
