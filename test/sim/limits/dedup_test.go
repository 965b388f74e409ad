//go:build integration

package limits

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// idWarnings takes the log's lines about message ids.
type idWarnings struct{ inbox[string] }

func (w *idWarnings) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "message ids") {
		w.add(string(line))
	}
	return len(line), nil
}

// inPartitionZero returns the address of an offline agent.
func inPartitionZero(w *world.World, workspace string) string {
	for i := 0; ; i++ {
		to := client.Agent(workspace, "offline", fmt.Sprint(i)).Address()
		if gateway.Placement(w.Config).Of(to) == 0 {
			return to
		}
	}
}

// isDuplicate sends the same message each time, from a new session on a gateway.
func isDuplicate(t *testing.T, w *world.World, g *world.Gateway) bool {
	t.Helper()
	sender, m := connect(t, w, g, client.Agent("quiet", "a", "1")), message(inPartitionZero(w, "quiet"), "once")
	m.MessageId = "id"
	answer := sender.ask(m)
	if answer.GetReceipt() == nil {
		t.Fatalf("the answer is %v", answer)
	}
	check(t, sender.stream.CloseSend())
	now(t).within(atOnce, "the session ends", sender.end.has(1))
	return answer.GetReceipt().GetDuplicate()
}

// At full size, 100 senders send 5,000 messages a second to one partition, with the default bound.
func TestBusyWorkspaceEvictsOnlyItsOwnMessageIDs(t *testing.T) {
	senders, burst := testtier.Size(5, 100), testtier.Size(100, 5)
	pause := testtier.Size(15*time.Second, 100*time.Millisecond)
	bound := int64(testtier.Size(16_384, 1_048_576/4)) // of one partition
	var logged idWarnings
	o := world.Options{Gateways: 3, Logger: slog.New(slog.NewTextHandler(&logged, nil))}
	if bound == 16_384 {
		o.Settings = map[string]string{"streams.max_message_ids": "65536"}
	}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		w.Gateways[2].Kill() // it restarts during the flood
		var busy []*peer
		for i := range senders {
			busy = append(busy, connect(t, w, w.Gateways[i%2], client.Agent("busy", "a", fmt.Sprint(i))))
		}
		if isDuplicate(t, w, w.Gateways[0]) {
			t.Fatal("the first send is a duplicate")
		}
		began, to, sent := time.Now(), inPartitionZero(w, "busy"), uint64(0)
		floodUntil := func(age time.Duration) {
			for ; time.Since(began) < age; time.Sleep(pause) {
				for i := range senders * burst {
					sent++
					m := message(to, "flood")
					m.MessageId = fmt.Sprint(sent)
					busy[i/burst].write(&up{Payload: &aetherv1.UpstreamMessage_Send{Send: m}})
				}
			}
		}
		floodUntil(8*time.Minute + 30*time.Second)
		w.Gateways[2].Start()
		floodUntil(9 * time.Minute)

		stored := uint64(0)
		for _, g := range w.Gateways {
			c := g.Core().Counts()
			if !isDuplicate(t, w, g) {
				t.Errorf("%s has stored the retry again", g.Name)
			}
			stored += c.Stored
			t.Logf("%s has %d ids; the oldest is %v old, and the shortest window is %v", g.Name, c.MessageIDs, c.OldestMessageID, c.DedupWindow)
			if c.MessageIDs != bound || c.OldestMessageID < 9*time.Minute || c.DedupWindow >= 9*time.Minute {
				t.Errorf("want %d ids, the oldest from the quiet workspace, and a shorter window for the busy one", bound)
			}
		}
		if stored != sent+1 {
			t.Errorf("%d messages are stored, want %d and the quiet one", stored, sent)
		}
		warned := map[string]int{}
		for _, line := range logged.all() {
			if !strings.Contains(line, "workspace=busy") || !strings.Contains(line, "setting=streams.max_message_ids") {
				t.Errorf("unexpected: %s", line)
			}
			_, rest, _ := strings.Cut(line, "process=")
			warned[strings.Fields(rest)[0]]++
		}
		for _, process := range []string{"gateway-0.1", "gateway-1.1", "gateway-2.2"} {
			if warned[process] != 1 {
				t.Errorf("%s has logged %d warnings, want one", process, warned[process])
			}
		}
	})
}

func TestStartWarnsIfRetentionHasRemovedRecentMessageIDs(t *testing.T) {
	var logged idWarnings
	inWorldWith(t, world.Options{Logger: slog.New(slog.NewTextHandler(&logged, nil))}, func(t *testing.T, w *world.World) {
		g := w.Gateways[0]
		restart := func() (window time.Duration) {
			check(t, g.Stop())
			g.Start()
			time.Sleep(time.Minute)
			return g.Core().Counts().DedupWindow
		}
		isDuplicate(t, w, g)
		entries := w.Log.Entries(0)
		if window := restart(); window != 10*time.Minute || len(logged.all()) > 0 {
			t.Fatalf("with a complete log, the window is %v and the warnings are %q", window, logged.all())
		}
		w.Log.Trim(0, entries[len(entries)-1].Offset+1)
		window := restart().Round(time.Minute)
		if lines := logged.all(); window != 2*time.Minute || len(lines) != 1 || !strings.Contains(lines[0], "setting=streams.retention") {
			t.Errorf("the window is %v and the warnings are %q", window, lines)
		}
	})
}
