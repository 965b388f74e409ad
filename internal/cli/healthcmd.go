package cli

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/internal/config"
)

// healthCmd serves the health checks of containers, which contain no other program.
type healthCmd struct {
	configFlag
	HTTPAddr string `name:"http-addr" placeholder:"HOST:PORT" help:"The gateway's HTTP address (default: AETHER_HTTP_ADDR, else 127.0.0.1:8080)."`
	TLS      bool   `name:"tls" help:"Use TLS (the default if AETHER_TLS_CERT_FILE is set)."`
	Live     bool   `help:"Check liveness instead of readiness."`
	Timeout  string `default:"3s" placeholder:"TIME" help:"How long to wait for the response."`
	Output   string `default:"text" enum:"text,json" help:"Output format: text or json."`
}

func (c *healthCmd) Run(p *program) error {
	timeout, err := config.ParseDuration(c.Timeout)
	if err != nil || timeout <= 0 {
		return usagef("--timeout: %q is not a positive duration", c.Timeout)
	}
	addr := first(c.HTTPAddr, p.getenv("AETHER_HTTP_ADDR"), p.config.HTTPAddr, "127.0.0.1:8080")
	host, port, err := net.SplitHostPort(addr)
	if err != nil || port == "0" {
		return usagef("%s is not a gateway's HTTP address; set it with --http-addr", addr)
	}
	if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
		if ip != nil && ip.To4() == nil {
			host = "::1"
		}
	}
	url := net.JoinHostPort(host, port) + "/readyz"
	if c.Live {
		url = net.JoinHostPort(host, port) + "/healthz"
	}
	if c.TLS || first(p.getenv("AETHER_TLS_CERT_FILE"), p.config.TLS.CertFile) != "" {
		url = "https://" + url
	} else {
		url = "http://" + url
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	// The default transport would use the environment's proxy. The request carries no secret, and
	// the certificate is for the gateway's public name.
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12}}
	defer transport.CloseIdleConnections()
	response, err := transport.RoundTrip(request)
	if err != nil {
		if speaksGRPC(ctx, request.URL.Scheme+"://"+request.URL.Host, transport.TLSClientConfig) {
			return fmt.Errorf("%s is the gRPC port; pass the gateway's http_addr, which has port 8080 by default, with --http-addr", request.URL.Host)
		}
		return fmt.Errorf("no gateway responds at %s: %w", net.JoinHostPort(host, port), err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, 1<<16))
	if err != nil {
		return err
	}
	healthy := response.StatusCode == http.StatusOK
	if c.Output == "json" {
		err = writeJSON(p, map[string]any{"ok": healthy, "status": response.StatusCode, "text": strings.TrimSpace(string(body))})
	} else {
		_, err = p.stdout.Write(body)
	}
	if err == nil && !healthy {
		return silentError{}
	}
	return err
}

// speaksGRPC reports whether a gRPC server responds at a URL.
func speaksGRPC(ctx context.Context, url string, certificates *tls.Config) bool {
	p, err := newProber(url, "", true)
	if err != nil {
		return false
	}
	p.transport.TLSClientConfig = certificates.Clone()
	defer p.transport.CloseIdleConnections()
	response, err := p.post(ctx, grpcHealthPath, emptyMessage, "Content-Type", "application/grpc") //nolint:bodyclose // post closes it
	return err == nil && answeredByGateway(response)
}
