//go:build integration

package restarts

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const asSubreaper = "as-subreaper"

// The test binary can become a program that inherits orphans, as a container's first process does. Unlike a new
// namespace, that needs no privileges.
func init() {
	if len(os.Args) > 2 && os.Args[1] == asSubreaper {
		if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
			panic(err)
		}
		panic(syscall.Exec(os.Args[2], os.Args[2:], os.Environ()))
	}
}

func TestAContainersFirstProcessReapsOrphansAndPassesSignalsOn(t *testing.T) {
	t.Parallel()
	d := testgateway.New(t)
	g := d.StartDev(t)
	self, err := os.Executable()
	must(t, err)
	start := func(t *testing.T, dir string, claims auth.Claims, args ...string) *testservices.Child {
		claims.Workspaces, claims.Spec = []string{"demo"}, "*"
		env := []string{"AETHER_ADDR=" + g.GRPC, "AETHER_TOKEN=" + d.Token(t, claims)}
		return testservices.Background(t, testservices.Command(dir, env, self, append([]string{asSubreaper, d.Program}, args...)...))
	}
	const script = `sh -c 'sleep 600 & echo $! >orphan'; exec sleep 600`
	for kind, args := range map[string][]string{
		auth.KindOrchestrator: {"run", "--as", "tb::demo::orphans", "--replicas", "1"},
		auth.KindAgent:        {"join", "--as", "ag::demo::orphans::1", "--a2a", "http://127.0.0.1:" + strconv.Itoa(testservices.FreePort(t))},
	} {
		t.Run(args[0], func(t *testing.T) {
			dir := t.TempDir()
			first := start(t, dir, auth.Claims{Kind: kind, Impl: "orphans"}, append(args, "--timeout", "1m", "--", "sh", "-c", script)...)
			orphan := 0
			must(t, first.Await("the orphan", func() bool {
				text, _ := os.ReadFile(filepath.Join(dir, "orphan"))
				orphan, _ = strconv.Atoi(strings.TrimSpace(string(text)))
				return orphan > 0
			}))
			must(t, syscall.Kill(orphan, syscall.SIGKILL))
			must(t, first.Await("the reaping", func() bool { return errors.Is(syscall.Kill(orphan, 0), syscall.ESRCH) }))
			must(t, first.Stop(syscall.SIGTERM))
		})
	}
	failure := start(t, d.Dir, auth.Claims{Kind: auth.KindAgent, Impl: "orphans"}, "run", "--no-such-flag").Wait()
	if failure == nil || !strings.Contains(failure.Error(), "exit status 2") {
		t.Errorf("a usage error ended with %v", failure)
	}
}
