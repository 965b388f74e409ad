//go:build integration

package browser

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestPageFaults runs scenarios/faults.mjs: slow links, a suspended browser, and a page's history and
// storage. Below full size, frequent heartbeats let a short silence count as a long one.
func TestPageFaults(t *testing.T) {
	testservices.NeedNode(t)
	testservices.Need(t, "haproxy", cmp.Or(os.Getenv("CHROMIUM"), "/usr/bin/chromium-headless-shell"))
	serve := func(h http.Handler) string {
		s := testservices.HTTPServer(t, h)
		t.Cleanup(s.Close)
		return s.URL
	}
	known := serve(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "<!doctype html><title>Empty</title>")
	}))
	insecure := strings.Replace(known, "127.0.0.1", "foreign.example", 1)
	heartbeat := "AETHER_SESSION_HEARTBEAT_INTERVAL=" + testtier.Size("1s", "15s")
	authority := tlstest.New(t, "browser")
	ca, withTLS := certify(t, authority)
	plain := newGateway(t, "alone", []string{"AETHER_DATA_DIR=" + t.TempDir(), heartbeat, "AETHER_HTTP_CORS_ORIGINS=" + insecure}, "dev")
	secure := newGateway(t, "a", append(withTLS, "AETHER_DATA_DIR="+t.TempDir(), heartbeat), "dev")
	secure.ca = ca
	c := &control{ca: &tls.Config{RootCAs: authority.Pool()}, gateways: map[string]*gateway{}, wanted: make(chan struct{})}
	for _, g := range []*gateway{plain, secure} {
		c.gateways[g.name] = g
		t.Cleanup(g.finish)
		check(t, g.start())
		close(g.begun)
	}
	t.Cleanup(c.stage.clear)
	env := []string{"CONTROL=" + serve(c.handler()), "KNOWN=" + known, "FOREIGN=" + insecure, "HAPROXY=" + startHAProxy(t, plain)}
	ran := false
	for line := range runScenarios(t, "scenarios/faults.mjs", env...) {
		ran = tell(t, line) || ran
	}
	if !ran && os.Getenv(onlyVariable) == "" {
		t.Error("no scenario was run")
	}
}

// startHAProxy runs the shipped configuration in front of one gateway, and returns its origin.
func startHAProxy(t *testing.T, g *gateway) string {
	t.Helper()
	config, err := os.ReadFile("../../deploy/haproxy.cfg")
	check(t, err)
	port := testservices.FreePort(t)
	addr := fmt.Sprint("127.0.0.1:", port)
	_, grpcPort, _ := net.SplitHostPort(g.GRPC)
	_, httpPort, _ := net.SplitHostPort(g.HTTP)
	env := []string{"BALANCER_GRPC=" + testservices.FreeAddr(t), "BALANCER_HTTP=" + addr}
	for _, prefix := range []string{"GATEWAY_1_", "GATEWAY_2_"} {
		env = append(env, prefix+"HOST=127.0.0.1", prefix+"GRPC_PORT="+grpcPort, prefix+"HTTP_PORT="+httpPort)
	}
	testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: "haproxy", Args: []string{"-db", "-f", "haproxy.cfg"}, Env: env, Port: port,
		Files: map[string]string{"haproxy.cfg": string(config)},
	})
	return "http://" + addr
}
