//go:build integration

package limits

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The receiver gets the messages of its own gateway live, so they overtake older ones from the other
// gateway. With several handlers, it also acknowledges out of order.
func TestCleanCloseRepeatsNoAcknowledgedMessage(t *testing.T) {
	t.Parallel()
	for _, handlers := range []int{1, 4} {
		t.Run(fmt.Sprint(handlers, " handlers"), func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				const each = 300
				for i, g := range w.Gateways {
					g.SetLatency(time.Duration(1+2*i) * time.Millisecond)
					sender := connect(t, w, g, agent(fmt.Sprint("sender", i)))
					go func() {
						for n := range each {
							time.Sleep(3 * time.Millisecond)
							sender.post(message(agent("moving").Address(), fmt.Sprint(i, " ", n)))
						}
					}()
				}
				var handled inbox[string]
				for move := range 20 {
					o := client.Options{Identity: agent("moving"), Concurrency: handlers, Handler: func(_ context.Context, m *client.Message) error {
						if handlers > 1 && m.Payload[0] == '0' {
							time.Sleep(4 * time.Millisecond)
						}
						handled.add(string(m.Payload))
						return nil
					}}
					c := w.Host("receiver").MustConnect(o, w.Gateways[move%2])
					time.Sleep(time.Duration(70+move) * time.Millisecond)
					check(t, c.Close(t.Context()))
				}
				var next [2]int
				for _, text := range handled.all() {
					i := int(text[0] - '0')
					if want := fmt.Sprint(i, " ", next[i]); text != want {
						t.Fatalf("the handler got %q, want %q; it ran %d times for %d messages", text, want, len(handled.all()), 2*each)
					}
					next[i]++
				}
				if next != [2]int{each, each} {
					t.Errorf("the handler got %v messages", next)
				}
			})
		})
	}
}

func TestAckBeyondAnOpenMessageLastsUntilAReplay(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		began := time.Now()
		connect(t, w, w.Gateways[0], agent("sender")).store(agent("1").Address(), "a", "b", "c")
		session := func(g int, ack []uint64, want ...string) {
			t.Helper()
			p := connect(t, w, w.Gateways[g], agent("1"))
			time.Sleep(time.Second)
			if !p.received(want...)() {
				t.Fatalf("got %q, want %q", p.texts(), want)
			}
			if len(ack) > 0 {
				p.write(&up{Payload: &aetherv1.UpstreamMessage_Ack{Ack: &aetherv1.DeliveryAck{Ids: ack}}})
			}
			check(t, p.stream.CloseSend())
			now(t).within(atOnce, "the session ends", p.end.has(1))
		}
		session(0, []uint64{2}, "a", "b", "c")
		session(1, nil, "a", "c")
		session(0, []uint64{2}, "a", "c")
		session(1, nil, "a")
		_, err := w.Operator(w.Gateways[0]).ReplayMail(t.Context(), &adminv1.ReplayMailRequest{
			Address: agent("1").Address(), Start: &adminv1.ReplayMailRequest_SinceMs{SinceMs: began.UnixMilli()},
		})
		check(t, err)
		session(0, nil, "a", "b", "c")
	})
}
