//go:build integration

package operations

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// follow runs the commands under a heading of docs/operate/backup.md.
func (s *site) follow(heading string, env ...string) {
	s.t.Helper()
	_, section, _ := strings.Cut(read(s.t, "docs/operate/backup.md"), "### "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	_, script, found := strings.Cut(section, "```sh\n")
	if !found {
		s.t.Fatalf("docs/operate/backup.md has no commands under %q", heading)
	}
	script, _, _ = strings.Cut(script, "```")
	cmd := testservices.Command(s.Dir, s.Env, "sh", "-euc", script)
	cmd.Env = append(cmd.Env, env...)
	output(s.t, cmd)
}

// readers are the agents that get every message. The first reads during the traffic.
var readers = []string{"online", "offline"}

// drill backs a site up under traffic, has it destroyed and restored, and then looks for every
// message that had its receipt before the backup began.
func drill(t *testing.T, s *site, backUp, destroyAndRestore func()) {
	ctx, token := guarded(t), s.agentToken("w", "a")
	var mu sync.Mutex
	received := map[string]map[int]bool{"online": {}, "offline": {}}
	connect := func(name string) *client.Client {
		c, err := client.Connect(ctx, client.Options{Addr: s.GRPC, Token: token, Identity: client.Agent("w", "a", name), Handler: func(_ context.Context, m *client.Message) error {
			n, err := strconv.Atoi(string(m.Payload))
			mu.Lock()
			defer mu.Unlock()
			received[name][n] = true
			return err
		}})
		check(t, err)
		t.Cleanup(func() { _ = c.Close(ctx) })
		return c
	}
	sender, online := connect("sender"), connect("online")
	task, err := sender.CreateTask(ctx, client.TaskSpec{Pool: "later", Type: "survivor"})
	check(t, err)
	completed, err := sender.CreateTask(ctx, client.TaskSpec{Type: "sum"})
	check(t, err)
	_, err = sender.CompleteTaskWithResult(ctx, completed, 42)
	check(t, err)

	var confirmed atomic.Int64 // every lower number has its receipts
	sending, stopSending := context.WithCancel(ctx)
	var traffic sync.WaitGroup
	defer traffic.Wait()
	defer stopSending()
	traffic.Go(func() {
		for sending.Err() == nil {
			stored := true
			for _, name := range readers {
				_, err := sender.Send(sending, "ag::w::a::"+name, fmt.Append(nil, confirmed.Load()))
				stored = stored && err == nil
			}
			if stored {
				confirmed.Add(1)
			} else {
				time.Sleep(50 * time.Millisecond)
			}
		}
	})
	more := func(n int64) {
		n += confirmed.Load()
		testwait.Succeeds(t, func() error {
			if confirmed.Load() < n {
				return fmt.Errorf("the traffic stands at %d", confirmed.Load())
			}
			return nil
		})
	}
	more(testtier.Size[int64](200, 5000))
	before := int(confirmed.Load())
	backUp()
	more(20) // the gateway still works
	stopSending()
	traffic.Wait()
	_, _ = sender.Close(ctx), online.Close(ctx)
	check(t, s.Stop(syscall.SIGKILL))

	destroyAndRestore()
	check(t, s.Start())
	for _, name := range readers {
		connect(name) // with the token from before
	}
	const afterwards = -1
	sender = connect("sender")
	for _, name := range readers {
		_, err := sender.Send(ctx, "ag::w::a::"+name, fmt.Append(nil, afterwards))
		check(t, err)
		testwait.Succeeds(t, func() error {
			mu.Lock()
			defer mu.Unlock()
			for n := afterwards; n < before; n++ {
				if !received[name][n] {
					return fmt.Errorf("%s lacks message %d of %d", name, n, before)
				}
			}
			return nil
		})
	}
	if out := s.gateway("tasks", "show", task); !strings.Contains(out, "survivor") {
		t.Errorf("the task after the restore: %s", out)
	}
	restored, err := sender.Task(ctx, completed)
	check(t, err)
	if result, err := restored.Result(); string(result) != "42" {
		t.Errorf("the result after the restore: %q, %v", result, err)
	}
	t.Logf("found all %d messages of each reader", before)
}

func TestBackupOfDev(t *testing.T) {
	t.Parallel()
	s := devSite(t)
	check(t, s.Start())
	data := filepath.Join(s.Dir, ".aether")
	drill(t, s, func() { s.follow("Back up `dev`") }, func() {
		check(t, os.Remove(filepath.Join(data, "aether.db-wal")))
		if out := s.Expect(t, 1, "dev"); !strings.Contains(out, "lacks its write-ahead log") {
			t.Errorf("a database without its log: %s", out)
		}
		check(t, os.RemoveAll(data))
		s.follow("Restore `dev`")
	})
}
