//go:build integration

package httpproxy

import (
	"bytes"
	"io"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// lossy loses the notices that lose selects, as a broken connection to Redis does.
type lossy struct {
	presence.Gateway
	lose func(payload []byte) bool
}

func (l lossy) Send(to, kind string, payload []byte) error {
	if l.lose(payload) {
		return nil
	}
	return l.Gateway.Send(to, kind, payload)
}

func losing(lose func(payload []byte) bool) gatewaytest.Option {
	return func(o *gateway.Options) { o.Presence = lossy{o.Presence, lose} }
}

func TestALostNoticeFailsTheCallAndTheLinkRecovers(t *testing.T) {
	t.Parallel()
	s := twoGateways(t, losing(func(payload []byte) bool { return bytes.Contains(payload, []byte("<lost>")) }))
	parts, ended := make(chan string), make(chan struct{}, 2)
	s.serve("parts", func(w http.ResponseWriter, r *http.Request) {
		for {
			w.(http.Flusher).Flush()
			select {
			case part := <-parts:
				io.WriteString(w, part)
			case <-r.Context().Done():
				ended <- struct{}{}
				return
			}
		}
	})
	s.serve("search", say("ok"))
	caller := s.agent("shop", "caller")
	// The receiver notices a loss by the next notice, or else by a heartbeat.
	for _, sent := range [][]string{{"<lost>", "after the gap"}, {"<lost>"}} {
		response := s.open(caller, "sv::parts::1", "/")
		for _, part := range sent {
			select {
			case parts <- part:
			case <-ended: // a heartbeat came first
				ended <- struct{}{}
			}
		}
		got, err := text(response, nil)
		if wantError(t, err, client.CodeUnavailable, "SIDECAR_UNAVAILABLE"); got != "" {
			t.Errorf("read %q from a stream with a gap", got)
		}
		await(s, "the handler to be cancelled", ended)
		if got, err := s.get(caller, "sv::search::1", "/"); got != "ok" {
			t.Fatalf("the next call: %q, %v", got, err)
		}
	}
	s.awaitNoCalls()
}

func TestCallsEndWithTheOtherGateway(t *testing.T) {
	t.Parallel()
	var mute atomic.Bool // a killed gateway sends no last notice
	s := twoGateways(t, losing(func([]byte) bool { return mute.Load() }))
	s.serve("hang", hang(make(chan struct{}, 1)))
	response := s.open(s.agent("shop", "caller"), "sv::hang::1", "/")
	mute.Store(true)
	s.far.Stop()
	_, err := text(response, nil)
	wantError(t, err, client.CodeUnavailable, "SIDECAR_UNAVAILABLE")
	s.awaitNoCalls()
}
