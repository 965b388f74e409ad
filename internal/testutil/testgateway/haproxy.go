package testgateway

import (
	"fmt"
	"net"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Balancer is a load balancer in front of two gateways.
type Balancer struct {
	*testservices.Daemon
	// GRPC and HTTP are its addresses.
	GRPC, HTTP string
}

// StartHAProxy runs HAProxy until the test ends. config is the text of deploy/haproxy.cfg.
func StartHAProxy(tb testing.TB, config string, first, second *Gateway) *Balancer {
	tb.Helper()
	port := testservices.FreePortRange(tb, 2)
	b := &Balancer{GRPC: fmt.Sprintf("127.0.0.1:%d", port), HTTP: fmt.Sprintf("127.0.0.1:%d", port+1)}
	env := []string{"BALANCER_GRPC=" + b.GRPC, "BALANCER_HTTP=" + b.HTTP}
	for prefix, g := range map[string]*Gateway{"GATEWAY_1_": first, "GATEWAY_2_": second} {
		_, grpcPort, _ := net.SplitHostPort(g.GRPC)
		_, httpPort, _ := net.SplitHostPort(g.HTTP)
		env = append(env, prefix+"HOST=127.0.0.1", prefix+"GRPC_PORT="+grpcPort, prefix+"HTTP_PORT="+httpPort)
	}
	b.Daemon = testservices.StartDaemon(tb, testservices.DaemonOptions{
		Program: "haproxy", Args: []string{"-db", "-f", "haproxy.cfg"}, Env: env, Port: port,
		Files: map[string]string{"haproxy.cfg": config},
	})
	return b
}
