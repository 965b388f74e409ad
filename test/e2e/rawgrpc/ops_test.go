//go:build integration

package rawgrpc

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// withOps opens the ops port.
const withOps = "AETHER_OPS_ADDR=127.0.0.1:0"

var opsPort = regexp.MustCompile(`"ops":"([^"]+)"`)

// opsGet sends a GET request to the ops port. It needs [withOps].
func (g *gateway) opsGet(tb testing.TB, path string) string {
	tb.Helper()
	addr := opsPort.FindStringSubmatch(g.Log())
	if addr == nil {
		tb.Fatal("the log does not name the operators' port")
	}
	client := http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}
	r, err := client.Get("http://" + addr[1] + path)
	check(tb, err)
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	check(tb, err)
	return string(body)
}

// reasons returns the body of /readyz on the ops port.
func (g *gateway) reasons(tb testing.TB) string {
	tb.Helper()
	return g.opsGet(tb, "/readyz")
}

// awaitReason waits until /readyz on the ops port has a line with the given prefix and text.
func (g *gateway) awaitReason(tb testing.TB, begins, text string) {
	tb.Helper()
	var said string
	if !testwait.Within(patience, func() bool {
		said = g.reasons(tb)
		for line := range strings.Lines(said) {
			if strings.HasPrefix(line, begins) && strings.Contains(line, text) {
				return true
			}
		}
		return false
	}) {
		tb.Fatalf("/readyz does not say %q with %q within %v, but\n%s", begins, text, patience, said)
	}
}

// metric reads one series of /metrics.
func (g *gateway) metric(tb testing.TB, series string) (value float64) {
	tb.Helper()
	for lines := bufio.NewScanner(strings.NewReader(g.opsGet(tb, "/metrics"))); lines.Scan(); {
		if text, ok := strings.CutPrefix(lines.Text(), series+" "); ok {
			_, err := fmt.Sscan(text, &value)
			check(tb, err)
			return value
		}
	}
	tb.Fatalf("there is no metric %s", series)
	return 0
}

// footprint counts the resources that grow if the gateway leaks.
type footprint struct {
	goroutines  goroutines
	connections int
}

// steadyConnections is how many broker connections a gateway with the default
// four partitions opens: a data and a lookup connection for each writer and tail.
const steadyConnections = 4 * 2 * 2

// footprint measures the gateway with its sessions. No message may be in flight.
func (f *faults) footprint(tb testing.TB) footprint {
	tb.Helper()
	return footprint{f.goroutines(tb), f.proxy.Count()}
}

// complete adds the lookup connections that were missing, each with its reader and
// heartbeat goroutines. The stream client drops an idle lookup connection after
// late heartbeats and does not replace it, so a measurement on a busy machine may
// lack some that the next reconnect brings back.
func (p footprint) complete() (goroutines, connections int) {
	missing := max(steadyConnections-p.connections, 0)
	return p.goroutines.lasting() + 2*missing, p.connections + missing
}

// awaitFootprint waits until the footprint has shrunk back to was. slack is the number of extra
// goroutines allowed.
func (f *faults) awaitFootprint(tb testing.TB, was footprint, slack int) {
	tb.Helper()
	goroutinesBefore, connectionsBefore := was.complete()
	var now footprint
	if !testwait.Within(patience, func() bool {
		now = f.footprint(tb)
		goroutines, connections := now.complete()
		return connections <= connectionsBefore && goroutines <= goroutinesBefore+slack
	}) {
		tb.Errorf("afterwards there are %d goroutines and %d connections to the broker, before there were %d and %d; more of\n%s",
			now.goroutines.lasting(), now.connections, was.goroutines.lasting(), was.connections, now.goroutines.since(was.goroutines))
	}
}

// newFaults starts a gateway on a broker of its own, behind a proxy.
func newFaults(t *testing.T, database string, env ...string) *faults {
	t.Helper()
	f := &faults{broker: testservices.NewBroker(t)}
	f.proxy = faultproxy.New(t, fmt.Sprintf("127.0.0.1:%d", f.broker.StreamPort()))
	url := fmt.Sprintf("rabbitmq-stream://guest:guest@%s/%%2f", f.proxy.Addr())
	f.gateway = startServe(t, url, database, append([]string{withOps}, env...)...)
	return f
}

// newHosted starts a gateway on a virtual host of the shared broker, behind a
// proxy. Its test cannot kill or stop the broker.
func newHosted(t *testing.T, env ...string) (*faults, *testservices.VirtualHost) {
	t.Helper()
	host := testservices.NewVirtualHost(t)
	f := &faults{proxy: faultproxy.New(t, host.Addr())}
	f.gateway = startServe(t, host.URLAt(f.proxy.Addr()), testservices.Postgres(t).URL(), append([]string{withOps}, env...)...)
	return f, host
}
