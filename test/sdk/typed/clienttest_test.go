//go:build integration

package typed

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/clienttest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func start(t *testing.T, flags ...string) *clienttest.Gateway {
	t.Setenv("AETHER_TEST_GATEWAY", testservices.Gateway(t))
	return clienttest.Start(t, flags...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, code client.Code, text string) {
	t.Helper()
	if client.CodeOf(err) != code || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want %s with %q", err, code, text)
	}
}

func TestEveryIdentityConnects(t *testing.T) {
	t.Setenv("AETHER_NO_SUCH_SETTING", "1")
	g := start(t)
	for _, id := range []client.Identity{
		client.Agent("w", "i", "s"), client.UniqueTask("w", "i", "s"), client.Task("w", "i"), client.User("u", "tab"),
		client.Service("i", "s"), client.ServiceReplica("i"), client.Bridge("i", "s"), client.Orchestrator("i", "s", "p"),
		client.WorkflowEngine("1"), client.MetricsBridge("1"),
	} {
		g.Connect(t, id)
	}
	user := g.Connect(t, client.User("u", "other"), func(o *client.Options) { o.Workspace = "w" })
	_, err := user.Send(t.Context(), "ag::w::i::s", nil)
	must(t, err)
}

// failure records why a test would fail.
type failure struct {
	testing.TB
	text string
}

func (f *failure) Fatalf(format string, args ...any) {
	f.text = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestAMissingProgramIsExplained(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("PATH", t.TempDir())
	t.Setenv("AETHER_TEST_GATEWAY", "")
	f := &failure{TB: t}
	var test sync.WaitGroup
	test.Go(func() { clienttest.Start(f) })
	test.Wait()
	if !strings.Contains(f.text, "make build") {
		t.Errorf("the failure is %q", f.text)
	}
}

func TestTheGatewayEndsWithATestThatPanics(t *testing.T) {
	if os.Getenv("CLIENTTEST_PANIC") != "" {
		fmt.Println(clienttest.Start(t).Addr)
		_, _ = io.Copy(io.Discard, os.Stdin)
		go func() { panic("no cleanup runs") }()
		select {}
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), "CLIENTTEST_PANIC=1", "AETHER_TEST_GATEWAY="+testservices.Gateway(t))
	stdin, err := cmd.StdinPipe()
	must(t, err)
	stdout, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	var addr string
	_, err = fmt.Fscanln(stdout, &addr)
	must(t, err)
	listens := func() bool {
		conn, err := net.Dial("tcp", addr)
		if err == nil {
			conn.Close()
		}
		return err == nil
	}
	if !listens() {
		t.Errorf("no gateway listens at %q", addr)
	}
	stdin.Close()
	_ = cmd.Wait() // it has panicked
	testwait.Eventually(t, "the end of the gateway", func() bool { return !listens() })
}
