//go:build release

package browser

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// 195 Go clients and five pages get ten numbered broadcasts a second. The pages' scenario restarts and kills the gateways.
func TestNoBroadcastIsMissedInADeploy(t *testing.T) {
	pages := httptest.NewServer(http.FileServer(http.Dir(bundle(t))))
	t.Cleanup(pages.Close)
	var two []*gateway
	for _, name := range []string{"a", "b"} {
		two = append(two, newGateway(t, name, []string{"AETHER_INSTANCE_ID=" + name, "AETHER_HTTP_CORS_ORIGINS=" + pages.URL}, "serve"))
	}
	startTwo(t, two)
	connect := func(first int, o client.Options, claims map[string]any) *client.Client {
		token, err := mint(time.Hour, claims)
		check(t, err)
		o.Addr, o.Others, o.Token = two[first].GRPC, []string{two[1-first].GRPC}, token
		c, err := client.Connect(t.Context(), o)
		check(t, err)
		t.Cleanup(func() { _ = c.Close(t.Context()) }) // that context has ended, so it does not wait
		return c
	}
	readers := make([]numberReader, 195)
	for i := range readers {
		user := fmt.Sprint("user", i)
		connect(i%2, client.Options{
			Identity: client.User(user, "tab"), DedupeWindow: -1, Handler: readers[i].handle, OnNotice: readers[i].notice,
		}, map[string]any{"kind": "user", "user": user, "workspaces": []string{"news"}})
	}
	id, claims, err := principal("ag::news::sender::1")
	check(t, err)
	stop := broadcastNumbers(t, connect(0, client.Options{Identity: id}, claims))
	defer stop()

	server := httptest.NewServer((&control{gateways: map[string]*gateway{"a": two[0], "b": two[1], "alone": two[0]}}).handler())
	t.Cleanup(server.Close)
	for line := range runScenarios(t, "scenarios/deploy.mjs", "CONTROL="+server.URL, "KNOWN="+pages.URL) {
		tell(t, line)
	}
	sent := stop()
	t.Logf("%d broadcasts", sent)
	for i := range readers {
		r := &readers[i]
		testwait.Eventually(t, "the last broadcast", func() bool { return r.last.Load() == sent || r.faults.Load() > 0 })
		if r.faults.Load() > 0 || r.sessions.Load() < 2 {
			t.Fatalf("user %d had %d gaps or messages out of order, in %d sessions", i, r.faults.Load(), r.sessions.Load())
		}
	}
}

// broadcastNumbers counts from 1 until stop is called, which returns the last number.
func broadcastNumbers(t *testing.T, sender *client.Client) (stop func() int64) {
	ctx, cancel := context.WithCancel(t.Context())
	var sending sync.WaitGroup
	var sent int64
	sending.Go(func() {
		for due := time.Now(); ctx.Err() == nil && delay.Sleep(ctx, time.Until(due)); due = due.Add(100 * time.Millisecond) {
			if _, err := sender.Send(t.Context(), "gu::news", fmt.Append(nil, sent+1)); err != nil {
				t.Error(err)
				return
			}
			sent++
		}
	})
	return func() int64 {
		cancel()
		sending.Wait()
		return sent
	}
}

// numberReader expects consecutive numbers, and no gap notice.
type numberReader struct{ last, faults, sessions atomic.Int64 }

func (r *numberReader) handle(_ context.Context, m *client.Message) error {
	n, err := strconv.ParseInt(string(m.Payload), 10, 64)
	if r.last.Load() != n-1 {
		r.faults.Add(1)
	}
	r.last.Store(n)
	return err
}

func (r *numberReader) notice(n client.Notice) {
	switch n.(type) {
	case client.Connected:
		r.sessions.Add(1)
	case client.Gap:
		r.faults.Add(1)
	}
}
