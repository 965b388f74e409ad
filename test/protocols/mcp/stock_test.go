//go:build integration

package mcp

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// observations are what the steps of stock/host.py must print, directly and through the gateway.
var observations = map[string]string{
	"confirm": "the user", "sample": "the model", "large": "2000000", "header": "süd", "log": "True", "progress": "20.0",
	"cancel": "cancelled", "grow": "True", "silence": "done", "slow_ask": "True", "visit": "page",
	"tools": "['ask', 'cancel_task', 'get_task', 'list_agents']", "prompts": "-32601", "task": "required written",
}

// stock is a Python package, and the interpreter that has it.
type stock struct{ name, python string }

// server returns the command of a new server.
func (s stock) server(t *testing.T, args ...string) []string {
	script, err := filepath.Abs("stock/server.py")
	must(t, err)
	return append([]string{s.python, script, s.name, filepath.Join(t.TempDir(), "state")}, args...)
}

// wantOutput runs a host on a URL or a command. env holds its variables, separated by spaces.
func (s stock) wantOutput(t *testing.T, want, steps, env string, target ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*testtier.HangGuard)
	defer cancel()
	var log bytes.Buffer
	cmd := exec.CommandContext(ctx, s.python, append([]string{"stock/host.py", steps}, target...)...)
	cmd.Env, cmd.Stderr = append(strings.Fields(env), "PYTHONUTF8=1"), &log
	if out, err := cmd.Output(); err != nil || string(out) != want {
		t.Errorf("%s on %s: %v; got\n%swant\n%s%s", s.name, target, err, out, want, log.Bytes()[max(0, log.Len()-2000):])
	}
}

// want is wantOutput with the steps' usual observations.
func (s stock) want(t *testing.T, steps, env string, target ...string) {
	t.Helper()
	var want strings.Builder
	for step := range strings.SplitSeq(steps, ",") {
		fmt.Fprintf(&want, "%s: %s\n", step, observations[step])
	}
	s.wantOutput(t, want.String(), steps, env, target...)
}

func (g *gateway) as(user string) string { return "TOKEN=" + g.user(user, "shop") }

func (g *gateway) joinStdio(name, flags string, command []string) (string, *process) {
	g.t.Helper()
	return g.join(name, slices.Concat(strings.Fields(flags+" --mcp-stdio --"), command)...)
}

func testFeatures(t *testing.T, server stock, hosts []stock) {
	g := startGateway(t)
	shared, _ := g.joinStdio("shared", "--shared", server.server(t))
	own, _ := g.joinStdio("own", "", server.server(t))
	for _, host := range hosts {
		steps := "large,header,log,progress,cancel"
		// In the modern revision, FastMCP itself lacks these in the form that the server uses.
		if server.name != "fastmcp" || host.name == "mcp1" {
			steps = "confirm,sample,grow," + steps
		}
		host.want(t, steps, "", server.server(t)...)
		host.want(t, steps, g.as("ann"), shared)
		host.want(t, steps, g.as(host.name), own)
	}
	const route = `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"route","arguments":{"region":"north"},` +
		`"_meta":{"io.modelcontextprotocol/protocolVersion":"` + modern + `","io.modelcontextprotocol/clientCapabilities":{}}}}`
	request := g.request(shared, route, "Mcp-Protocol-Version", modern, "Mcp-Method", "tools/call", "Mcp-Name", "route", "Mcp-Param-Region", "south")
	if r := g.do(g.user("ann", "shop"), request); !strings.Contains(r.body, "Mcp-Param-Region does not match") {
		t.Errorf("a header that contradicts its argument gets %s", r.body)
	}
}

func testTasks(t *testing.T, s stock) {
	script, err := filepath.Abs("stock/tasks.py")
	must(t, err)
	s.want(t, "task", "", s.python, script)
	g := startGateway(t)
	for name, flags := range map[string]string{"shared": "--shared", "own": ""} {
		url, _ := g.joinStdio(name, flags, []string{s.python, script})
		s.want(t, "task", g.as("ann"), url)
	}
}

func testState(t *testing.T, server, host stock) {
	const again = "visit: page page\n"
	direct := server.server(t)
	host.want(t, "visit", "", direct...)
	host.wantOutput(t, again, "visit", "", direct...)

	g, command := startGateway(t), server.server(t)
	url, connector := g.joinStdio("idle", "--shared --idle 500ms", command)
	connector.await(t, "all callers share one process", 1)
	host.want(t, "visit", g.as("ann"), url)
	testwait.Eventually(t, "the saved state", func() bool {
		state, _ := os.ReadFile(command[len(command)-1]) // it may not exist yet
		return len(state) > 0
	})
	host.wantOutput(t, again, "visit", g.as("bob"), url)

	url, connector = g.joinStdio("own", "", server.server(t))
	connector.await(t, "each caller gets a process", 1)
	host.want(t, "visit", g.as("ann"), url)
	host.want(t, "visit", g.as("bob"), url)
	host.wantOutput(t, again, "visit", g.as("ann"), url)
}

// serverToken returns a file with the token that stock/server.py requires.
func serverToken(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "token")
	must(t, os.WriteFile(file, []byte("stock\n"), 0o600))
	return file
}

func testHTTP(t *testing.T, server stock, hosts []stock, transport, path string) {
	g, port := startGateway(t), fmt.Sprint(testservices.FreePort(t))
	direct := "http://127.0.0.1:" + port + path
	start(t, nil, server.server(t, transport, port)...)
	g.awaitURL(direct)
	joined, _ := g.join("web", "--mcp", direct, "--mcp-token-file", serverToken(t))
	for _, host := range hosts {
		steps := "large,header,log,progress,cancel"
		if server.name != "fastmcp" || host.name == "mcp1" {
			steps = "confirm,sample," + steps
		}
		host.want(t, steps, "TOKEN=stock", direct)
		host.want(t, steps, g.as(host.name), joined)
	}
}

func testSilence(t *testing.T, host stock) {
	g := startGateway(t)
	serveBilling(g, nil)
	url, _ := g.joinStdio("slow", "", host.server(t))
	env := g.as("ann") + " IDLE_LIMIT=20"
	var hosts sync.WaitGroup
	hosts.Go(func() { host.want(t, "silence", "", host.server(t)...) })
	hosts.Go(func() { host.want(t, "silence", env, url) })
	hosts.Go(func() { host.want(t, "slow_ask", env, g.url+"/mcp/ws/shop") })
	hosts.Wait()
}

func testOAuth(t *testing.T, host stock) {
	p := startProvider(t)
	url := startGateway(t, "AETHER_AUTH_PROVIDERS=["+p.entry("scopes: agents")+"]").url + "/mcp/ws/shop"
	host.want(t, "tools,prompts", "", url)
	// The first sign-in grants too little, so the host must ask again.
	p.grantLess.Store(true)
	host.want(t, "tools", "SIGN_IN_FIRST=1", url)
}

func testKilledConnector(t *testing.T, s stock) {
	g, port := startGateway(t), fmt.Sprint(testservices.FreePort(t))
	for _, name := range []string{"first", "second"} {
		url, connector := g.join(name, slices.Concat(
			[]string{"--mcp", "http://127.0.0.1:" + port + "/mcp", "--mcp-token-file", serverToken(t), "--", "sh", "-c", `"$@"; true`, "sh"}, s.server(t, "http", port))...)
		s.want(t, "visit", g.as("ann"), url)
		connector.stop(syscall.SIGKILL)
		testwait.Eventually(t, "the end of the server", func() bool {
			l, err := net.Listen("tcp", "127.0.0.1:"+port)
			return err == nil && l.Close() == nil
		})
	}
}
