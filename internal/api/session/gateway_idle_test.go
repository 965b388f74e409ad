//go:build integration

package session_test

import (
	"bytes"
	"fmt"
	"io"
	"runtime"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// pumps counts the pump goroutines of all sessions in the process.
func pumps() int {
	stacks := make([]byte, 8<<20)
	stacks = stacks[:runtime.Stack(stacks, true)]
	return bytes.Count(stacks, []byte("session.(*Session).pump("))
}

func noPumps(t *testing.T, when string) {
	t.Helper()
	for end := time.Now().Add(testtier.HangGuard); pumps() > 0; <-time.After(100 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%s: %d pumps are running", when, pumps())
		}
	}
}

// An idle session has no pump goroutine, which would be a third of its memory. The test is not
// parallel, because it counts the goroutines of the process.
func TestIdleSessionsHaveNoPump(t *testing.T) {
	p := newPair(t)
	var agents []*gatewaytest.Peer
	for i := range 5 {
		agents = append(agents, gatewaytest.MustDial(t, p.g.Addr, p.token, gatewaytest.AgentInit("w", "echo", fmt.Sprint(i))))
	}
	noPumps(t, "idle")
	for i, agent := range agents {
		for n := range 3 {
			p.user.Send(gatewaytest.Chat(fmt.Sprintf("ag::w::echo::%d", i), fmt.Sprint(n), "r"))
			p.user.Receipt()
		}
		for n := range 3 {
			if got := string(agent.Message().GetPayload()); got != fmt.Sprint(n) {
				t.Errorf("got %q, want %d", got, n)
			}
		}
	}
	noPumps(t, "after messages")
	for _, agent := range agents {
		if err := agent.Leave(); err != io.EOF {
			t.Errorf("leave: %v", err)
		}
	}
}
