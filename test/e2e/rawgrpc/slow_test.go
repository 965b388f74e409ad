//go:build integration

package rawgrpc

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// For each stalled agent with a large backlog, the gateway buffers only the configured amount. The
// rest stays in the log.
func TestUnreadSessions(t *testing.T) {
	t.Parallel()
	const (
		ws   = "row9"
		size = 60_000
		// The memory budget of a stalled session covers its data queue, the same amount in gRPC
		// with one buffer per frame, its goroutines, and uncollected garbage. A full-size buffer
		// for each frame would need 3 MB.
		queue  = 64 << 10
		budget = 512 << 10
	)
	sessions, each := testtier.Size(100, 500), testtier.Size(2<<20, 10<<20) // backlog bytes per session
	f, _ := newHosted(t, fmt.Sprintf("AETHER_SESSION_QUEUE_BYTES=%d", queue), "AETHER_MAX_PAYLOAD=61000", "AETHER_STREAMS_RECENT_BYTES=1MiB", "AETHER_SESSION_WRITE_TIMEOUT=1h", "GOGC=20")
	heap := func() float64 {
		return f.metric(t, "go_memstats_heap_inuse_bytes") + f.metric(t, "go_memstats_stack_inuse_bytes")
	}
	var agents []*peer
	for i := range sessions {
		agents = append(agents, connect(t, f.gateway, agent(ws, "i", fmt.Sprint(i)), client(10_000)))
	}
	sender := connect(t, f.gateway, user(ws, "w", ws))
	before := heap()
	text := strings.Repeat("x", size)
	for round := range each / size {
		for _, a := range agents {
			m := chat(a.name(), fmt.Sprintf("%d %s", round, text))
			m.RequestId = sender.request()
			check(t, sender.send(m))
		}
		for range agents {
			_, err := sender.await(func(m *down) bool {
				if m.GetError() != nil {
					t.Fatalf("a send was refused: %v", m)
				}
				return m.GetReceipt() != nil
			})
			check(t, err)
		}
	}
	// Wait for the garbage collector to release memory.
	var after float64
	if !testwait.Within(patience, func() bool { after = heap(); return after-before < float64(sessions*budget) }) {
		t.Errorf("%d sessions that do not read, with %d MB for each, take %.0f KB each, want less than %d KB",
			sessions, each>>20, (after-before)/float64(sessions)/1024, budget>>10)
	}
	t.Logf("%d sessions that do not read take %.0f KB each", sessions, (after-before)/float64(sessions)/1024)
	// The stalled agents lose no messages.
	for _, a := range agents[:3] {
		for round := range each / size {
			m := a.read()
			if !strings.HasPrefix(string(m.GetPayload()), fmt.Sprint(round, " ")) {
				t.Fatalf("%s got %.20q, want message %d", a.name(), m.GetPayload(), round)
			}
			a.acks(m.GetDeliveryId())
		}
	}
}
