package client

import (
	"context"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"
)

func TestProxyErrorsAreRetriedAfterAFirstSession(t *testing.T) {
	for _, code := range []int{http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound} {
		t.Run(http.StatusText(code), func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				var away atomic.Bool
				var hits atomic.Int32
				listener := bufconn.Listen(1 << 16)
				proxy := &http.Server{Protocols: new(http.Protocols), ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
					hits.Add(1)
					w.WriteHeader(code)
				})}
				proxy.Protocols.SetUnencryptedHTTP2(true)
				go proxy.Serve(listener) //nolint:errcheck // Close ends it
				defer proxy.Close()
				o := g.options()
				o.DialOptions = []grpc.DialOption{grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) {
					if away.Load() {
						return listener.DialContext(ctx)
					}
					return g.dial(ctx, addr)
				})}
				c, _ := g.connect(o, g.welcome)

				away.Store(true)
				g.cut()
				pass(10 * time.Second)
				if c.Err() != nil || hits.Load() < 2 {
					t.Fatalf("after %d attempts: %v", hits.Load(), c.Err())
				}
				away.Store(false)
				p := g.welcome()
				pass(time.Second)
				g.close(c, p)
				pass(time.Minute) // the proxy's connections linger
			})
		})
	}
}

func TestOnlyAMarkedStatusEndsASessionForGood(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		denied := status.Error(codes.PermissionDenied, "denied")
		c, p := g.connect(g.options(), g.welcome)
		p.unmarked.Store(true)
		p.finish(denied)
		p = g.welcome()
		pass(time.Second)
		p.finish(denied)
		pass(time.Second)
		if CodeOf(c.Err()) != CodePermissionDenied {
			t.Errorf("the client's error is %v", c.Err())
		}
	})
}
