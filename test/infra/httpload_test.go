//go:build release

package infra

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// TestHTTPLoadKeepsMemoryBounded combines a workspace's most schedules, all due at once, a webhook endpoint
// that never responds, and readers who have stopped reading long answers.
func TestHTTPLoadKeepsMemoryBounded(t *testing.T) {
	begin(t)
	const (
		memoryCap = 512 << 20
		schedules = 10_000
		readers   = 20
		streams   = 1000
	)
	deadEndpoint, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer deadEndpoint.Close()
	settings := fmt.Sprintf("webhooks: [{name: dead, url: 'http://%s/', secret_file: %q, workspaces: [%s]}]",
		deadEndpoint.Addr(), writeFile(t, "secret", strings.Repeat("c2VjcmV0", 5)), workspace)
	d := deploy(t)
	g := d.start("--config", writeFile(t, "gateway.yaml", settings))
	g.awaitReady()
	api := "http://" + g.HTTP + "/v1/ws/" + workspace

	var fired atomic.Int64
	counter := d.serveCalls("counter", g, func(context.Context, *client.Call) error {
		fired.Add(1)
		return nil
	})
	repeater := d.serveCalls("repeater", g, func(_ context.Context, call *client.Call) error {
		_, err := io.WriteString(call, strings.Repeat(call.Text, 1000))
		return err
	})

	// The calls of the schedules wait until the streams have stalled, however slow the machine is.
	d.operator(g).run(0, "agents", "pause", counter)
	service := d.token(auth.Claims{Kind: auth.KindService, Impl: "web", Spec: "*"})
	due := time.Now().Add(45 * time.Second)
	var puts errgroup.Group
	puts.SetLimit(2)
	for i := range schedules {
		puts.Go(func() error {
			at := time.Now().Add(max(time.Until(due), 10*time.Second)).Format(time.RFC3339)
			body := fmt.Sprintf(`{"at": %q, "call": {"to": %q, "text": %q}}`, at, counter, strings.Repeat("report ", 100))
			return sendJSON(t.Context(), http.MethodPut, fmt.Sprint(api, "/schedules/s", i), service, body)
		})
	}
	must(t, puts.Wait())

	// All streams open before their answers begin. A reader who holds its share of the memory could open no more.
	d.operator(g).run(0, "agents", "pause", repeater)
	var stalling errgroup.Group
	for i := range readers {
		name := fmt.Sprint("reader", i)
		answer, err := d.user(name, g).Call(bounded(t), repeater, strings.Repeat("word ", 400))
		must(t, err)
		token := d.token(auth.Claims{Kind: auth.KindUser, User: name})
		for range streams / readers {
			stalling.Go(func() error {
				time.Sleep(time.Until(due))
				return stallStream(t, api+"/calls/"+answer.ID+"/events", token)
			})
		}
	}
	must(t, stalling.Wait())
	d.operator(g).run(0, "agents", "resume", repeater)
	d.operator(g).run(0, "agents", "resume", counter)

	bob, served := d.token(auth.Claims{Kind: auth.KindUser, User: "bob"}), 0
	for ; served < 20 || fired.Load() < schedules; served++ {
		before := fired.Load()
		must(t, sendJSON(t.Context(), http.MethodPost, api+"/calls?wait=60", bob, fmt.Sprintf(`{"to": %q, "text": "hello"}`, repeater)))
		time.Sleep(500 * time.Millisecond)
		testwait.Eventually(t, "further schedules to fire", func() bool { return before >= schedules || fired.Load() > before })
	}
	peak := g.memory("VmHWM")
	t.Logf("the gateway peaked at %d MiB, and served %d other calls", peak>>20, served)
	if peak > memoryCap || fired.Load() != schedules {
		t.Errorf("the gateway peaked at %d MiB, and %d schedules made %d calls", peak>>20, schedules, fired.Load())
	}
	_, metrics := get("http://" + g.ops + "/metrics")
	if strings.Contains(metrics, "aether_webhooks_oldest_age_seconds 0\n") {
		t.Error("no webhook waits for the dead endpoint")
	}
}

// sendJSON makes a request that must get the status 200.
func sendJSON(ctx context.Context, method, url, token, body string) error {
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s %.300s", method, url, response.Status, text)
	}
	return err
}

// stallStream opens an event stream until the test ends, and reads only its header.
func stallStream(t *testing.T, url, token string) error {
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+token)
	dialer := net.Dialer{Control: shrinkBuffers}
	transport := http.Transport{DialContext: dialer.DialContext}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return err
	}
	t.Cleanup(func() { _ = response.Body.Close() })
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body)
		return fmt.Errorf("a stream got %s %.300s", response.Status, text)
	}
	return nil
}

// shrinkBuffers gives a socket the segments of a real network. On loopback, the kernel would buffer a whole answer.
func shrinkBuffers(_, _ string, socket syscall.RawConn) error {
	var failure error
	err := socket.Control(func(fd uintptr) {
		failure = errors.Join(
			syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_RCVBUF, 16<<10),
			syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_MAXSEG, 1400),
		)
	})
	return errors.Join(err, failure)
}
