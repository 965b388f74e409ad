package cli

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/input"
)

const (
	// probeBytes exceeds nginx's default limit on a request, and is far below what a session sends.
	probeBytes = 2 << 20
	// probeToken is the size of a large token of an identity provider.
	probeToken     = 16 << 10
	probeTimeout   = 10 * time.Second
	grpcHealthPath = "grpc.health.v1.Health/Check"
	proxyAdvice    = "; deploy/nginx.conf and deploy/haproxy.cfg have all settings"
)

// prober sends requests without credentials through a proxy.
type prober struct {
	base      *url.URL
	transport *http.Transport
}

func newProber(text, caFile string, grpc bool) (*prober, error) {
	base, err := url.Parse(text)
	if err != nil || base.Host == "" || base.Scheme != "http" && base.Scheme != "https" {
		return nil, errors.New("the URL must be http://HOST:PORT or https://HOST:PORT")
	}
	t := &http.Transport{TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12}, Protocols: new(http.Protocols)}
	t.Protocols.SetHTTP1(!grpc)
	t.Protocols.SetHTTP2(true) // with TLS only, as in a browser
	t.Protocols.SetUnencryptedHTTP2(grpc)
	if caFile != "" {
		t.TLSClientConfig.RootCAs, err = input.ReadCertPool(caFile)
	}
	return &prober{base, t}, err
}

// post returns a response without its body. header holds names and values in turn.
func (p *prober) post(ctx context.Context, path string, body []byte, header ...string) (*http.Response, error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, p.base.JoinPath("/", path).String(), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	for ; len(header) > 1; header = header[2:] {
		request.Header.Set(header[0], header[1])
	}
	response, err := p.transport.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	return response, response.Body.Close()
}

// answeredByGateway reports whether a response is one of gRPC or gRPC-Web, and not a proxy's error page.
func answeredByGateway(response *http.Response) bool {
	return response.StatusCode == http.StatusOK && strings.HasPrefix(response.Header.Get("Content-Type"), "application/grpc")
}

// emptyMessage is a gRPC frame with a message of no bytes.
var emptyMessage = make([]byte, 5)

// reaches checks that a request arrives at the gateway, also with a large token.
func (p *prober) reaches(ctx context.Context, r *report, path, contentType string) bool {
	response, err := p.post(ctx, path, emptyMessage, "Content-Type", contentType) //nolint:bodyclose // post closes it
	if r.failed(err) {
		return false
	}
	if !answeredByGateway(response) {
		r.add(levelProblem, "the answer is "+response.Status+", and not from a gateway", "check that a gateway runs behind this URL, on the port for this protocol")
		return false
	}
	// Tilde is a character that HTTP/2 cannot compress.
	response, err = p.post(ctx, path, emptyMessage, "Content-Type", contentType, "X-Padding", strings.Repeat("~", probeToken)) //nolint:bodyclose // as above
	if err != nil || !answeredByGateway(response) {
		r.add(levelWarning, "the proxy rejects the largest tokens (16 KiB)", "in nginx, set large_client_header_buffers 4 32k"+proxyAdvice)
	}
	return true
}

func examineGRPCProxy(ctx context.Context, r *report, text, caFile string) {
	const path, contentType = grpcHealthPath, "application/grpc"
	p, err := newProber(text, caFile, true)
	if r.failed(err) {
		return
	}
	defer p.transport.CloseIdleConnections()
	if p.reaches(ctx, r, path, contentType) && p.takesLargeBody(ctx, r, path, contentType, "cuts every session that has sent that much") {
		r.ok("gRPC reaches a gateway, and the proxy accepts a request of %d MiB", probeBytes>>20)
	}
}

// takesLargeBody reports a proxy's limit on the size of a request, with its effect.
func (p *prober) takesLargeBody(ctx context.Context, r *report, path, contentType, effect string) bool {
	response, err := p.post(ctx, path, make([]byte, probeBytes), "Content-Type", contentType) //nolint:bodyclose // post closes it
	if err == nil && response.StatusCode == http.StatusRequestEntityTooLarge {
		r.add(levelProblem, "the proxy limits the size of a request, and so "+effect, "in nginx, set client_max_body_size 0"+proxyAdvice)
		return false
	}
	return true
}

func examineHTTPProxy(ctx context.Context, r *report, text, caFile string) {
	const contentType = "application/grpc-web+proto"
	path := aetherv1.AetherBrowser_Send_FullMethodName
	p, err := newProber(text, caFile, false)
	if r.failed(err) {
		return
	}
	defer p.transport.CloseIdleConnections()
	if !p.reaches(ctx, r, path, contentType) {
		return
	}
	p.takesLargeBody(ctx, r, "files/ws/doctor/probe", "application/octet-stream", "rejects most photos")
	response, err := p.post(ctx, path, emptyMessage, "Content-Type", contentType, "Origin", p.base.Scheme+"://"+p.base.Host) //nolint:bodyclose // post closes it
	if r.failed(err) {
		return
	}
	if response.TLS != nil && response.ProtoMajor < 2 {
		r.add(levelWarning, "the proxy does not offer HTTP/2, so all tabs of a browser freeze when it opens a sixth one",
			"in nginx, write listen 443 ssl http2; in HAProxy, add alpn h2,http/1.1 to the bind line")
	}
	if !answeredByGateway(response) {
		r.add(levelProblem, "the gateway rejects pages of its own origin, because the proxy changes the Host header",
			"in nginx, set proxy_set_header Host $http_host"+proxyAdvice)
		return
	}
	r.ok("pages of this origin reach a gateway")
}
