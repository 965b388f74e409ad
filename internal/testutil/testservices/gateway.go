package testservices

import (
	"fmt"
	"net/http"
	"os/exec"
	"testing"
	"time"
)

// RunningGateway is a process of `gateway dev` or `gateway serve`, with its addresses.
type RunningGateway struct {
	*Child
	GRPC, HTTP string
}

// StartGateway runs a command such as `gateway dev` on free ports until the test ends, and waits until
// it is ready:
//
//	g := testservices.StartGateway(t, testservices.Command(t.TempDir(), env, testservices.Gateway(t), "dev"))
func StartGateway(tb testing.TB, cmd *exec.Cmd) *RunningGateway {
	tb.Helper()
	cmd.Args = append(cmd.Args, "--grpc-addr", FreeAddr(tb), "--http-addr", FreeAddr(tb))
	g := &RunningGateway{Child: Background(tb, cmd)}
	var err error
	g.GRPC, g.HTTP, err = g.AwaitGateway()
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	return g
}

// FreeAddr returns the address of a [FreePort].
func FreeAddr(tb testing.TB) string {
	tb.Helper()
	return fmt.Sprint("127.0.0.1:", FreePort(tb))
}

// AwaitGateway waits for the line with which a gateway reports that it is ready, and returns its addresses.
func (c *Child) AwaitGateway() (grpcAddr, httpAddr string, err error) {
	line, err := c.FirstLine()
	if err != nil {
		return "", "", err
	}
	if _, err := fmt.Sscanf(line, "ready grpc=%s http=%s", &grpcAddr, &httpAddr); err != nil {
		return "", "", fmt.Errorf("the first line of %s is %q: %w", c.name, line, err)
	}
	return grpcAddr, httpAddr, nil
}

// Ready reports whether a gateway's /readyz succeeds within a time.
func Ready(httpAddr string, limit time.Duration) bool {
	probe := http.Client{Timeout: limit, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := probe.Get("http://" + httpAddr + "/readyz")
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode == http.StatusOK
}
