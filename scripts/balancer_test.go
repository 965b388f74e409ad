//go:build integration

package scripts

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"

	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// One connection through the balancer carries as many streams as a direct one. With HAProxy's
// default limit of 100, further streams would block silently. The balancer also adds
// x-forwarded-for.
func TestBalancerTakesManyStreams(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "haproxy")
	const streams = 200 // a gateway allows 1,024
	port := testservices.FreePortRange(t, 4)
	at := func(i int) string { return fmt.Sprintf("127.0.0.1:%d", port+i) }
	listen := func(addr string) net.Listener {
		l, err := net.Listen("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	var unnamed atomic.Int64
	server := grpc.NewServer(grpc.StreamInterceptor(func(srv any, st grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
		if len(metadata.ValueFromIncomingContext(st.Context(), "x-forwarded-for")) == 0 {
			unnamed.Add(1)
		}
		return next(srv, st)
	}))
	healthpb.RegisterHealthServer(server, health.NewServer())
	ready := &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), ReadHeaderTimeout: time.Minute}
	rpc, web := listen(at(2)), listen(at(3))
	go func() { _ = server.Serve(rpc) }()
	go func() { _ = ready.Serve(web) }()
	t.Cleanup(func() {
		server.Stop()
		_ = ready.Close()
	})
	balancer := exec.Command("haproxy", "-db", "-f", "../deploy/haproxy.cfg")
	balancer.Env = append(os.Environ(), "BALANCER_GRPC="+at(0), "BALANCER_HTTP="+at(1))
	for _, g := range []string{"1", "2"} {
		balancer.Env = append(balancer.Env, "GATEWAY_"+g+"_HOST=127.0.0.1",
			fmt.Sprintf("GATEWAY_%s_GRPC_PORT=%d", g, port+2), fmt.Sprintf("GATEWAY_%s_HTTP_PORT=%d", g, port+3))
	}
	balancer.Stdout, balancer.Stderr = t.Output(), t.Output()
	if err := balancer.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = balancer.Process.Kill()
		_ = balancer.Wait()
	})
	conn, err := grpc.NewClient(at(0), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.WaitForReady(true)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	ctx, cancel := context.WithTimeout(context.Background(), 60*time.Second)
	t.Cleanup(cancel)
	for i := range streams {
		st, err := healthpb.NewHealthClient(conn).Watch(ctx, &healthpb.HealthCheckRequest{})
		if err == nil {
			_, err = st.Recv()
		}
		if err != nil {
			t.Fatalf("stream %d: %v", i+1, err)
		}
	}
	if n := unnamed.Load(); n > 0 {
		t.Errorf("of %d streams the gateway cannot see that a balancer passes them on: without a credential, they would be ones of its own machine", n)
	}
}

// While the log is unavailable, a gateway that is still starting gets no request. If the gateways
// ignore the parameter exclude, as older ones do, requests go to all that are alive.
func TestBalancerAvoidsAGatewayThatStartsDuringAnOutage(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "haproxy")
	port := testservices.FreePortRange(t, 2)
	front := fmt.Sprint("127.0.0.1:", port)
	balancer := exec.Command("haproxy", "-db", "-f", "../deploy/haproxy.cfg")
	balancer.Env = append(os.Environ(), "BALANCER_HTTP="+front, fmt.Sprint("BALANCER_GRPC=127.0.0.1:", port+1))
	var ignoresExclude atomic.Bool
	for _, name := range []string{"1", "2"} {
		checks := &ops.Health{}
		checks.Register("log partition 0", func(context.Context) error { return errors.New("unavailable") })
		if name == "1" {
			checks.Serving()
		}
		public := ops.Public(checks, nil, false, map[string]http.Handler{
			"/name": http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, name) }),
		})
		server := testservices.HTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if ignoresExclude.Load() {
				r.URL.RawQuery = ""
			}
			public.ServeHTTP(w, r)
		}))
		t.Cleanup(server.Close)
		host, own, _ := net.SplitHostPort(server.Listener.Addr().String())
		balancer.Env = append(balancer.Env, "GATEWAY_"+name+"_HOST="+host, "GATEWAY_"+name+"_GRPC_PORT="+own, "GATEWAY_"+name+"_HTTP_PORT="+own)
	}
	child := testservices.Background(t, balancer)
	expectAfter := func(logged string, want int) {
		t.Helper()
		testwait.Eventually(t, logged, func() bool { return strings.Contains(child.Output(), logged) })
		answers := map[string]int{}
		for range 10 {
			response, err := http.Get("http://" + front + "/name")
			if err != nil {
				t.Fatal(err)
			}
			body, _ := io.ReadAll(response.Body)
			response.Body.Close()
			answers[string(body)]++
		}
		if answers["1"] != want || answers["2"] != 10-want {
			t.Fatalf("answers by gateway: %v, want %d of 10 from the first", answers, want)
		}
	}
	testwait.Eventually(t, "no gateway is ready", func() bool { return strings.Contains(child.Output(), "backend http has no server") })
	expectAfter("http_serving/gateway-2 is DOWN", 10)
	ignoresExclude.Store(true)
	expectAfter("backend http_serving has no server", 5)
}
