package gatewaytest

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// Web serves the gateway to browsers and returns the URL. A [Peer] that is opened there uses
// gRPC-Web. config is the TLS configuration; nil serves in plain text. The server stops when the
// test ends.
func (g *Gateway) Web(config *tls.Config, o server.WebOptions) (url string) {
	g.tb.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(g.tb, err)
	url = "http://" + l.Addr().String()
	if config != nil {
		url = "https://" + l.Addr().String()
		l = tls.NewListener(l, config)
	}
	web := server.NewWeb(o)
	web.Use(g.Server)
	mux := http.NewServeMux()
	for _, path := range server.WebPaths {
		mux.Handle(path, web)
	}
	s := ops.Serve(l, mux)
	g.tb.Cleanup(func() {
		g.stop() // its streams end first
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		s.Close(ctx)
	})
	return url
}
