package client

import (
	"context"
	"io"
	"log/slog"
	"net/url"
	"runtime"
	"testing"
)

func TestHandlersSurviveGoexitAndBrokenErrors(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		o.Logger = slog.New(slog.NewTextHandler(io.Discard, nil)) //nolint:sloglint // it formats the broken error
		failed := make(chan string, 3)
		o.OnNotice = func(n Notice) {
			if h, ok := n.(HandlerFailed); ok {
				if failed <- h.Message.ID; h.Message.ID == "exit" {
					runtime.Goexit()
				}
				panic("a defect")
			}
		}
		o.Handler = func(_ context.Context, m *Message) error {
			if m.ID == "exit" {
				runtime.Goexit()
			}
			return (*url.Error)(nil)
		}
		c, p := g.connect(o, g.welcome)
		for i, id := range []string{"exit", "nil pointer", "last"} {
			p.deliver(uint64(i+1), id, "")
			if n := p.nextAck().GetNack(); len(n) != 1 || !n[0].GetRequeue() {
				t.Errorf("%s: the nacks are %v", id, n)
			}
			if got := expect(t, failed); got != id {
				t.Errorf("the notice is about %q, want %q", got, id)
			}
		}
		g.close(c, p)
	})
}
