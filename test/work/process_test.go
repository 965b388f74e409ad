package work

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// gateway is one gateway of a deployment. Its successive processes use the same ports and data.
type gateway struct {
	*testservices.Child // the latest process; nil before the first
	all                 []*testservices.Child

	grpc, http string
	dir        string
	args, env  []string
}

func newGateway(tb testing.TB, env []string, args ...string) *gateway {
	tb.Helper()
	g := &gateway{grpc: testservices.FreeAddr(tb), http: testservices.FreeAddr(tb), dir: tb.TempDir(), env: env}
	g.args = append(args, "--grpc-addr", g.grpc, "--http-addr", g.http)
	tb.Cleanup(func() {
		for _, c := range g.all {
			c.Finish(tb)
		}
	})
	return g
}

// command prepares a run of the gateway binary with a clean environment.
func command(tb testing.TB, dir string, env []string, args ...string) *exec.Cmd {
	tb.Helper()
	path, err := testservices.BuildGateway()
	must(tb, err)
	return testservices.Command(dir, env, path, args...)
}

// start starts a process and does not wait until it is ready.
func (g *gateway) start(tb testing.TB) {
	tb.Helper()
	c, err := testservices.StartChild(command(tb, g.dir, g.env, g.args...), filepath.Join(g.dir, fmt.Sprint("log.", len(g.all))))
	must(tb, err)
	g.Child, g.all = c, append(g.all, c)
}

func (g *gateway) running() bool { return g.Child != nil && !g.Ended() }

func (g *gateway) awaitReady(tb testing.TB) {
	tb.Helper()
	must(tb, g.Await("the readiness", func() bool { return testservices.Ready(g.http, 5*time.Second) }))
}
