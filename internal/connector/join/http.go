package join

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// HTTP is the [Connector] of a plain HTTP server.
type HTTP struct{}

// Prepare implements [Connector].
func (HTTP) Prepare(ctx context.Context, server *Server, o *client.Options) error {
	if len(server.o.Command) == 0 && !server.listens(ctx) {
		server.Logger().Warn("nothing listens at the URL, so requests fail; start the server, or give its command after --", "url", Display(server.o.URL))
	}
	o.HTTPHandler = Forward(server)
	return nil
}

// Serve implements [Connector].
func (HTTP) Serve(ctx context.Context, _ *client.Client, ready func()) error {
	ready()
	<-ctx.Done()
	return nil
}

// Forward returns a handler that acquires the server and passes each request on. It appends the
// request's path to the server's URL; the path "/" selects the URL itself. It rejects a path that
// could leave the URL, and follows no redirect.
func Forward(s *Server) http.Handler {
	base := s.URL()
	proxy := &httputil.ReverseProxy{
		Transport:  s.Transport(),
		BufferPool: copyBuffers{},
		ErrorLog:   slog.NewLogLogger(s.Logger().Handler(), slog.LevelDebug),
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.RawQuery = r.In.URL.RawQuery // ReverseProxy drops the parameters that it cannot parse
			r.SetURL(base)
			preventResend(r.Out.Header)
			if r.In.URL.Path == "/" {
				r.Out.URL.Path, r.Out.URL.RawPath = base.Path, base.RawPath
			}
		},
		ModifyResponse: func(r *http.Response) error {
			relocate(r.Header, base)
			return nil
		},
		ErrorHandler: func(w http.ResponseWriter, r *http.Request, err error) {
			if r.Context().Err() == nil {
				s.Logger().Warn("a request to the server failed", "error", err)
			}
			if timeout, ok := errors.AsType[*TimeoutError](err); ok {
				httpcall.Fail(w, httpcall.Errorf(httpcall.Timeout, "the server sent %v; see the connector's --response-timeout", timeout))
				return
			}
			// The caller does not learn the server's address.
			if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "dial" {
				httpcall.Fail(w, httpcall.Errorf(httpcall.DialFailed, "the connector cannot connect to its server"))
				return
			}
			httpcall.Fail(w, httpcall.Errorf(httpcall.Reset, "the server sent no valid response"))
		},
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if climbs(r.URL.Path) {
			http.Error(w, `the path must not contain a ".." segment`, http.StatusBadRequest)
			return
		}
		release, ok := s.AcquireFor(w, r)
		if !ok {
			return
		}
		defer release()
		proxy.ServeHTTP(w, r)
	})
}

// preventResend writes the names of idempotency headers in lower case. With the canonical name,
// [http.Transport] resends even a POST when a reused connection breaks, and the server may ignore the key.
func preventResend(h http.Header) {
	for _, name := range []string{"Idempotency-Key", "X-Idempotency-Key"} {
		if values, ok := h[name]; ok {
			delete(h, name)
			h[strings.ToLower(name)] = values
		}
	}
}

// AcquireFor is [Server.Acquire] for a request, which it fails if the server does not start.
func (s *Server) AcquireFor(w http.ResponseWriter, r *http.Request) (release func(), ok bool) {
	release, err := s.Acquire(r.Context())
	if err != nil {
		httpcall.Fail(w, httpcall.Errorf(httpcall.DialFailed, "the server did not start; the connector's log has the reason"))
	}
	return release, err == nil
}

// climbs reports whether a decoded path has a segment that some server reads as "..".
func climbs(path string) bool {
	for segment := range strings.FieldsFuncSeq(path, func(r rune) bool { return r == '/' || r == '\\' }) {
		if name, _, _ := strings.Cut(segment, ";"); name == ".." {
			return true
		}
	}
	return false
}

// relocate rewrites a redirect below the server's URL as a path that the caller can request.
func relocate(h http.Header, base *url.URL) {
	to, err := url.Parse(h.Get("Location"))
	if err != nil || to.Host != "" && !sameOrigin(base.ResolveReference(to), base) || !strings.HasPrefix(to.Path, "/") {
		return
	}
	rest, below := strings.CutPrefix(to.EscapedPath(), strings.TrimSuffix(base.EscapedPath(), "/"))
	if rest == "" {
		rest = "/"
	}
	if !below || rest[0] != '/' || strings.HasPrefix(rest, "//") {
		return
	}
	h.Set("Location", rest+(&url.URL{RawQuery: to.RawQuery, Fragment: to.Fragment}).String())
}

// copyBuffers is the buffer pool of the reverse proxy.
type copyBuffers struct{}

// Get implements [httputil.BufferPool].
func (copyBuffers) Get() []byte { return *bufpool.Frames.Get(256 << 10) }

// Put implements [httputil.BufferPool].
func (copyBuffers) Put(b []byte) { bufpool.Frames.Put(&b) }
