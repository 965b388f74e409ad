//go:build integration

package httpproxy

import (
	"context"
	"net"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// withPorts gives each gateway a port for direct connections. prepare receives the link to it.
func withPorts(t *testing.T, prepare func(*faultproxy.Proxy)) gatewaytest.Option {
	return func(o *gateway.Options) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		link := faultproxy.New(t, l.Addr().String())
		prepare(link)
		o.Direct = direct.New(direct.Options{Address: link.Addr})
		server := ops.Serve(l, o.Direct)
		t.Cleanup(func() { server.Close(context.Background()) })
	}
}

// connectedGateways is twoGateways with a direct connection.
func connectedGateways(t *testing.T, options ...gatewaytest.Option) *site {
	s := twoGateways(t, append([]gatewaytest.Option{withPorts(t, func(*faultproxy.Proxy) {})}, options...)...)
	// Their sessions end only some time after the cut, so no test may use these names.
	target, caller := s.serve("warm-up", say("ok")), s.agent("shop", "warm-up")
	s.callUntilConnected(caller, target.Address())
	cutOff(target)
	cutOff(caller)
	s.awaitNoCalls()
	return s
}

func (s *site) callUntilConnected(caller *client.Client, target string) {
	s.t.Helper()
	testwait.Eventually(s.t, "a direct connection", func() bool {
		s.get(caller, target, "/")
		return s.near.Proxy.Connections() == 1
	})
}

func TestABrokenConnectionFailsItsCallsAndRedisTakesOver(t *testing.T) {
	t.Parallel()
	var links []*faultproxy.Proxy
	s := twoGateways(t, withPorts(t, func(link *faultproxy.Proxy) { links = append(links, link) }))
	ended := make(chan struct{}, 2)
	s.serve("hang", hang(ended))
	s.serve("search", say("ok"))
	caller := s.agent("shop", "caller")
	early := s.open(caller, "sv::hang::1", "/")
	s.callUntilConnected(caller, "sv::search::1")
	response := s.open(caller, "sv::hang::1", "/")
	for _, link := range links {
		link.Refuse(true)
		link.Cut()
	}
	_, err := text(response, nil)
	wantError(t, err, client.CodeUnavailable, "SIDECAR_UNAVAILABLE")
	await(s, "the handler to be cancelled", ended)
	if got, err := s.get(caller, "sv::search::1", "/"); got != "ok" || s.near.Proxy.Connections() != 0 {
		t.Errorf("the next call: %q, %v", got, err)
	}
	if calls, _ := s.near.Proxy.Load(); calls != 1 {
		t.Errorf("%d calls are open; want the one that began before the connection", calls)
	}
	early.Body.Close()
	s.awaitNoCalls()
}
