package gatewaytest

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// WithFrontend serves a handler behind a frontend, on a free port, until the test ends. It returns the
// option for one gateway, which allows public cards, and the port's URL.
func WithFrontend(tb testing.TB, o httpapi.Options, handler func(*httpapi.Frontend) http.Handler) (option Option, url string) {
	tb.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(tb, err)
	url = "http://" + l.Addr().String()
	o.PublicURL = cmp.Or(o.PublicURL, url)
	f := httpapi.New(o)
	s := ops.Serve(l, handler(f))
	tb.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testtier.HangGuard)
		defer cancel()
		s.Close(ctx)
	})
	return func(o *gateway.Options) { o.Frontend, o.PublicCards = f, true }, url
}
