//go:build integration

package rawgrpc

import (
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestTheExampleWorkerFinishesItsTaskAtSIGTERM(t *testing.T) {
	t.Parallel()
	program := testservices.Program(t, "examples/worker")
	g := testgateway.New(t).StartDev(t)
	start := func(claims auth.Claims, args ...string) *testservices.Child {
		claims.Workspaces = []string{"demo"}
		env := []string{"AETHER_ADDR=" + g.GRPC, "AETHER_TOKEN=" + g.Token(t, claims)}
		return testservices.Background(t, testservices.Command(t.TempDir(), env, program, args...))
	}
	worker := start(auth.Claims{Kind: auth.KindTask, Impl: "counter"})
	boss := start(auth.Claims{Kind: auth.KindAgent, Impl: "boss", Spec: "1"}, "-ask", "how many words are these")
	check(t, boss.Await("the first report", func() bool { return strings.Contains(boss.Stdout(), "1: how") }))
	check(t, worker.Stop(syscall.SIGTERM))
	check(t, boss.Wait())
	if !strings.HasSuffix(boss.Stdout(), "completed \n5 words\n") {
		t.Errorf("the creator printed:\n%s", boss.Stdout())
	}
}
