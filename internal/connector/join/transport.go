package join

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// ParseURL parses the URL of a joined server. Its errors do not repeat the text, which may hold a
// secret.
func ParseURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	switch {
	case err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "":
		return nil, errors.New("expected an http or https URL, such as http://127.0.0.1:9000")
	case u.User != nil:
		return nil, errors.New("the URL must not contain a user name or password")
	}
	u.Fragment, u.RawFragment = "", ""
	return u, nil
}

// Display returns a URL for a log or an error. It omits the query, which may hold a secret.
func Display(u *url.URL) string {
	return (&url.URL{Scheme: u.Scheme, Host: u.Host}).String() + "/" + strings.TrimPrefix(u.EscapedPath(), "/")
}

// origin returns the host and port of a URL.
func origin(u *url.URL) string {
	port := "80"
	if u.Scheme == "https" {
		port = "443"
	}
	return net.JoinHostPort(strings.ToLower(u.Hostname()), cmp.Or(u.Port(), port))
}

func sameOrigin(a, b *url.URL) bool { return a.Scheme == b.Scheme && origin(a) == origin(b) }

// newTransport returns a transport that uses no proxy and changes no body.
func newTransport() *http.Transport {
	return &http.Transport{
		DialContext:         (&net.Dialer{Timeout: 10 * time.Second}).DialContext,
		TLSHandshakeTimeout: 10 * time.Second,
		ForceAttemptHTTP2:   true,
		DisableCompression:  true,
		MaxIdleConnsPerHost: 256,
		// Below the keep-alive time of common servers, which would otherwise close a connection just
		// as a request begins.
		IdleConnTimeout:        time.Second,
		MaxResponseHeaderBytes: httpcall.MaxHead,
	}
}

// Transport returns a transport that refuses every request outside the origin of the server's URL,
// including redirects. Once the connector has prepared, a server that hangs causes a [*TimeoutError].
func (s *Server) Transport() http.RoundTripper { return originOnly{s} }

type originOnly struct{ s *Server }

// RoundTrip implements [http.RoundTripper].
func (t originOnly) RoundTrip(req *http.Request) (*http.Response, error) {
	if t.s.o.Token != nil {
		if token := t.s.o.Token(); token != "" {
			req = req.Clone(req.Context())
			req.Header.Set("Authorization", "Bearer "+token)
		}
	}
	for n := 0; ; n++ {
		response, err := t.send(req)
		if err != nil || !t.s.o.FollowRedirects || n == maxRedirects {
			return response, err
		}
		next := redirected(req, response)
		if next == nil {
			return response, nil
		}
		response.Body.Close()
		req = next
	}
}

const maxRedirects = 3

// redirected returns the request to repeat, or nil unless the redirect keeps the method and the origin.
func redirected(req *http.Request, response *http.Response) *http.Request {
	if response.StatusCode != http.StatusTemporaryRedirect && response.StatusCode != http.StatusPermanentRedirect {
		return nil
	}
	to, err := req.URL.Parse(response.Header.Get("Location"))
	if err != nil || !sameOrigin(to, req.URL) || req.ContentLength != 0 && req.GetBody == nil {
		return nil
	}
	next := req.Clone(req.Context())
	if next.URL = to; req.ContentLength != 0 {
		if next.Body, err = req.GetBody(); err != nil {
			return nil
		}
	}
	return next
}

func (t originOnly) send(req *http.Request) (*http.Response, error) {
	if t.s.o.URL == nil || !sameOrigin(req.URL, t.s.o.URL) {
		if req.Body != nil {
			req.Body.Close()
		}
		return nil, fmt.Errorf("%s://%s is not the origin of the joined server", req.URL.Scheme, req.URL.Host)
	}
	if t.s.o.ResponseTimeout <= 0 || !t.s.prepared.Load() {
		return t.s.transport.RoundTrip(req)
	}
	w := watchdog{next: t.s.transport, limit: t.s.o.ResponseTimeout}
	if t.s.o.Probe {
		w.probe = t.s.o.URL
	}
	return w.RoundTrip(req)
}
