package client

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// welcomeTo accepts the next stream as a gateway whose store has a history.
func (g *gateway) welcomeTo(history string) *peer {
	g.t.Helper()
	return g.welcomeWith(func(ack *aetherv1.ConnectionAck) { ack.HistoryId, ack.HeartbeatIntervalMs = history, rareHeartbeatsMS })
}

func TestOnlyAnotherHistoryRepeatsAFinishedMessage(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		runs, o := make(chan string, 1), g.options()
		o.Logger = slog.New(slog.DiscardHandler)
		o.Handler = func(_ context.Context, m *Message) error {
			runs <- m.Session().History
			return nil
		}
		c, p := g.connect(o, func() *peer { return g.welcomeTo("") })
		p.deliver(1, "m", "")
		expect(t, runs)
		p.nextAck()
		for _, session := range []struct {
			history string
			repeats bool
		}{{"a", false}, {"a", false}, {"", false}, {"a", false}, {"", false}, {"b", true}, {"b", false}, {"a", true}} {
			g.cut()
			p = g.welcomeTo(session.history)
			p.deliver(1, "m", "")
			p.nextAck()
			if !session.repeats {
				noneOf(t, runs)
			} else if got := expect(t, runs); got != session.history {
				t.Errorf("the handler runs in the history %q, want %q", got, session.history)
			}
		}
		g.close(c, p)
	})
}

func TestAResultOfAnEarlierHistoryIsVoid(t *testing.T) {
	for name, result := range map[string]error{"success": nil, "failure": errDatabase, "drop": Drop(errDatabase), "dead letter": DeadLetter(errDatabase)} {
		for _, endsOffline := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				bubble(t, func(t *testing.T, g *gateway) {
					runs, results, o := make(chan *Message, 1), make(chan error), g.options()
					o.Identity, o.Concurrency, o.Unordered, o.Logger = Task("demo", "echo"), 2, true, slog.New(slog.DiscardHandler)
					o.Handler = func(_ context.Context, m *Message) error {
						runs <- m
						return <-results
					}
					c, p := g.connect(o, func() *peer { return g.welcomeTo("a") })
					p.deliver(1, "m", "")
					expect(t, runs)
					g.cut()
					if synctest.Wait(); endsOffline {
						results <- result
						synctest.Wait()
					}
					p = g.welcomeTo("b")
					p.deliver(1, "m", "")
					if !endsOffline {
						pass(100 * time.Millisecond)
						noneOf(t, runs)
						results <- result
					}
					expect(t, runs)
					results <- nil
					for ack := p.nextAck(); ack.GetUpTo() != 1; ack = p.nextAck() {
						if len(ack.GetNack()) > 0 {
							t.Errorf("the client repeats %v", ack)
						}
					}
					g.close(c, p)
				})
			})
		}
	}
}

// The restored store may lack the message, so no redelivery would take its ack.
func TestACloseAwaitsNoUnsentAckOfAnEarlierHistory(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		var logged strings.Builder
		o := g.options()
		o.Logger = slog.New(slog.NewTextHandler(&logged, nil))
		c, p := g.connect(o, func() *peer { return g.welcomeTo("a") })
		p.deliver(1, "m", "")
		m, err := c.Receive(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		g.cut()
		synctest.Wait()
		m.Ack()
		p = g.welcomeTo("b")
		synctest.Wait()
		g.close(c, p)
		if strings.Contains(logged.String(), "unsent acks") {
			t.Errorf("the log is:\n%s", &logged)
		}
	})
}
