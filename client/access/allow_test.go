package access

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// ruleCounter is a gateway that has had each rule for a long time.
type ruleCounter struct {
	adminv1.UnimplementedAdminServer

	requests atomic.Int32
}

func (r *ruleCounter) AddRule(context.Context, *adminv1.AddRuleRequest) (*adminv1.AddRuleResponse, error) {
	r.requests.Add(1)
	return &adminv1.AddRuleResponse{}, nil
}

// An operator may have removed the rule in the meantime.
func TestAllowAddsARuleAgainAfterAMinute(t *testing.T) {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	gateway, server := &ruleCounter{}, grpc.NewServer()
	adminv1.RegisterAdminServer(server, gateway)
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()

	keyFile := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(keyFile, []byte(strings.Repeat("k", minSecret)), 0o600); err != nil {
		t.Fatal(err)
	}
	issuer, err := New(Options{KeyFile: keyFile, Addr: listener.Addr().String()})
	if err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	for _, step := range []struct {
		after    time.Duration
		requests int32
	}{{0, 1}, {59 * time.Second, 1}, {61 * time.Second, 2}, {62 * time.Second, 2}} {
		issuer.now = func() time.Time { return began.Add(step.after) }
		if err := issuer.Allow(t.Context(), "alice", "ag::demo::project::42"); err != nil {
			t.Fatal(err)
		}
		if got := gateway.requests.Load(); got != step.requests {
			t.Errorf("after %v, the gateway has had %d requests, want %d", step.after, got, step.requests)
		}
	}
}
