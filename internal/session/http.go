package session

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/httpcall"
	"github.com/aether-gateway/gateway/internal/proxy"
)

// attachHTTP lets a session make and serve HTTP calls.
func (s *Session) attachHTTP() {
	s.http = s.m.o.Proxy.Attach(proxy.Party{
		Address: s.principal.Address, Workspaces: s.principal.Workspaces,
		Flow: s.negotiated(httpcall.Extension), Serves: s.negotiated(httpcall.ServerExtension),
		Wake: s.box.Nudge, Overflow: s.slow,
	})
}

// relayHTTP passes a frame of an HTTP call to the relay.
func (s *Session) relayHTTP(frame *aetherv1.UpstreamMessage) {
	s.http.Handle(proxy.Caller{Principal: &s.principal, Session: s.id, Account: s.account}, frame)
}
