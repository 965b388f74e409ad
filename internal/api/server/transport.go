package server

import (
	"context"
	"net"
	"net/netip"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"

	"github.com/aether-gateway/gateway/internal/auth"
)

// forwardingHeaders are the headers in which a proxy names its client.
var forwardingHeaders = []string{"x-forwarded-for", "forwarded", "x-real-ip"}

// transportOf describes the connection that carries a call.
func transportOf(ctx context.Context) auth.Transport {
	var t auth.Transport
	p, ok := peer.FromContext(ctx)
	if !ok {
		return t
	}
	addr := p.Addr
	if r, ok := addr.(*remoteAddr); ok {
		addr = r.Addr
	}
	if tcp, ok := addr.(*net.TCPAddr); ok {
		t.Peer = tcp.AddrPort().Addr().Unmap()
	} else if text, err := netip.ParseAddrPort(addr.String()); err == nil { // gRPC-Web
		t.Peer = text.Addr().Unmap()
	}
	if c := webCallOf(ctx); c != nil && !c.localHost {
		// A page that has rebound its DNS name to this machine must not count as local.
		t.Forwarded = true
	}
	for _, key := range forwardingHeaders {
		if len(metadata.ValueFromIncomingContext(ctx, key)) > 0 {
			t.Forwarded = true
		}
	}
	// An unverified certificate proves nothing.
	if tls, ok := p.AuthInfo.(credentials.TLSInfo); ok && len(tls.State.VerifiedChains) > 0 {
		t.Certificates = tls.State.PeerCertificates
	}
	return t
}

// peerOf returns the peer's address, for logs.
func peerOf(ctx context.Context) string {
	if p, ok := peer.FromContext(ctx); ok {
		return p.Addr.String()
	}
	return "unknown"
}
