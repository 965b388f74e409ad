//go:build integration

package mcp

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// A2A and MCP share one budget, so these tests of the built program cover both.

// memoryCap is the resident size at which a test kills a process, as a container would.
const memoryCap = 768 << 20

var peakLine = regexp.MustCompile(`VmHWM:\s*(\d+) kB`)

// peak returns the highest resident size so far, in bytes; 0 after the process has ended.
func (p *process) peak() int {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.PID()))
	m := peakLine.FindSubmatch(status)
	if m == nil {
		return 0
	}
	kB, _ := strconv.Atoi(string(m[1]))
	return kB << 10
}

// limitMemory fails the test and kills the process if that exceeds memoryCap.
func (p *process) limitMemory(t *testing.T) {
	var watcher sync.WaitGroup
	t.Cleanup(watcher.Wait)
	watcher.Go(func() {
		peak := 0
		for ; peak <= memoryCap && t.Context().Err() == nil; peak = p.peak() {
			time.Sleep(20 * time.Millisecond)
		}
		if t.Logf("%s peaked at %d MiB", p.Name(), peak>>20); peak > memoryCap {
			t.Errorf("%s exceeded the memory cap", p.Name())
			p.stop(syscall.SIGKILL)
		}
	})
}

// offlineAgent leaves the card of ag::shop::billing::1, which serves no call.
func (g *gateway) offlineAgent() {
	g.connect(client.Options{Identity: client.Agent("shop", "billing", "1"), Token: g.agentToken("billing"), Card: &client.Card{}})
}

// flood makes n requests of ann at once, and leaves them open. It returns when one is throttled.
func (g *gateway) flood(n int, request func(int) *http.Request) {
	g.t.Helper()
	const throttled = "429 Too Many Requests 1"
	var all sync.WaitGroup
	g.t.Cleanup(all.Wait)
	outcomes, token := make(chan string, n), g.user("ann", "shop")
	for i := range n {
		r := request(i)
		all.Go(func() {
			response, err := g.client(token).Do(r)
			if err != nil {
				outcomes <- err.Error()
				return
			}
			defer response.Body.Close()
			if response.StatusCode != http.StatusOK {
				outcomes <- response.Status + " " + response.Header.Get("Retry-After")
				return
			}
			body, err := io.ReadAll(response.Body)
			// On a slow machine, a keep-alive has sent the status before the connector rejects the request.
			keptAlive := strings.HasPrefix(string(body), ":")
			switch {
			case err != nil:
				outcomes <- err.Error()
			case keptAlive && strings.Contains(string(body), `"code":"ERR_RATE_LIMITED"`):
				outcomes <- throttled
			default:
				outcomes <- "answered"
			}
		})
	}
	for range n {
		if outcome := <-outcomes; outcome == throttled {
			return
		} else if g.t.Failed() {
			g.t.Fatal(outcome)
		}
	}
	g.t.Fatal("no request was throttled")
}

// objects is a JSON array of 960 kB that takes 45 MB once it is decoded.
var objects = "[" + strings.Repeat(`{"a":1},`, 120_000) + "1]"

func TestWaitingA2ARequestsLeaveRoomForAnotherUser(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	g.process.limitMemory(t)
	g.offlineAgent()
	send := func(id int, immediately bool) *http.Request {
		return g.request(g.url+"/a2a/ag/shop/billing/1/", fmt.Sprintf(`{"jsonrpc":"2.0","id":1,"method":"SendMessage","params":{"configuration":`+
			`{"returnImmediately":%t},"message":{"messageId":"%d","role":"ROLE_USER","parts":[{"data":%s}]}}}`, immediately, id, objects), "A2A-Version", "1.0")
	}
	g.flood(30, func(i int) *http.Request { return send(i, false) })
	if r := g.do(g.user("bob", "shop"), send(0, true)); r.status != http.StatusOK || !strings.Contains(r.body, objects) {
		t.Errorf("another user got %d %.300s", r.status, r.body)
	}
}

// batchOf returns a JSON-RPC batch of tool calls.
func batchOf(n int, params string) string {
	calls := make([]string, n)
	for i := range calls {
		calls[i] = fmt.Sprintf(`{"jsonrpc":"2.0","id":%d,"method":"tools/call","params":%s}`, i, params)
	}
	return "[" + strings.Join(calls, ",") + "]"
}

func TestHugeBatchIsRejected(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	g.process.limitMemory(t)
	g.offlineAgent()
	joined, _ := g.join("files", serverKinds["stdio"](t)...)
	huge := batchOf(15_000, `{"name":"ask","arguments":{"agent":"billing","message":"hi"}}`)
	for _, url := range []string{g.url + "/mcp/ws/shop", joined} {
		for _, version := range []string{"", "2025-03-26", legacy} {
			if r := g.do(g.user("ann", "shop"), g.request(url, huge, "Mcp-Protocol-Version", version)); r.status != http.StatusRequestEntityTooLarge || r.cause() != "ERR_PAYLOAD_TOO_LARGE" {
				t.Errorf("%s in the version %q: %d %.300s", url, version, r.status, r.body)
			}
		}
	}
	if r := g.do(g.user("bob", "shop"), g.request(g.url+"/mcp/ws/shop", batchOf(3, `{"name":"list_agents"}`))); strings.Count(r.body, `"result"`) != 3 {
		t.Errorf("another user's small batch: %+v", r)
	}
}

func TestEachOperationOfABatchCountsInTheLimits(t *testing.T) {
	t.Parallel()
	for _, limit := range []string{"AETHER_RATE_MESSAGES=1", "AETHER_LIMITS_SESSIONS_PER_CREDENTIAL=2"} {
		g := startGateway(t, limit)
		for user, c := range map[string][2]int{"ann": {100, http.StatusTooManyRequests}, "bob": {2, http.StatusOK}} {
			if r := g.do(g.user(user, "shop"), g.request(g.url+"/mcp/ws/shop", batchOf(c[0], `{"name":"list_agents"}`))); r.status != c[1] {
				t.Errorf("with %s, a batch of %d got %d %.300s", limit, c[0], r.status, r.body)
			}
		}
	}
}

func TestWaitingToolCallsLeaveRoomInTheConnector(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, connector := g.join("files", serverKinds["stdio"](t)...)
	g.process.limitMemory(t)
	connector.limitMemory(t)
	// The connector decodes _meta, and passes the arguments on as they are.
	slow := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"slow","_meta":{"list":` + objects + `}}}`
	g.flood(20, func(int) *http.Request { return g.request(url, slow) })
	echo := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"echo","arguments":{"list":` + objects + `}}}`
	if r := g.do(g.user("bob", "shop"), g.request(url, echo)); r.status != http.StatusOK || len(r.body) < len(objects) {
		t.Errorf("another user got %d %.300s", r.status, r.body)
	}
}
