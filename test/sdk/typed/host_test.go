//go:build integration

package typed

import (
	"context"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The test is not parallel, because it sets the environment and signals its own process.
func TestHostFromItsEnvironmentUntilSIGTERM(t *testing.T) {
	g := start(t)
	t.Setenv("AETHER_ADDR", g.Addr)
	t.Setenv("AETHER_TOKEN", g.Command(t, "token", "create", "--kind", "orchestrator", "--workspace", "demo", "--impl", "cart", "--spec", "*"))
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	newCart := func(self agent.Address) *agent.Agent {
		a := agent.New()
		agent.OnRequest(a, "stop", func(ctx context.Context, m *client.Message, _ struct{}) (string, error) {
			err := syscall.Kill(os.Getpid(), syscall.SIGTERM)
			<-m.Client().Closing()
			return self.Specifier, err
		})
		return a
	}

	err := agent.Host(ctx, "cart", agent.HostOptions{}, newCart)
	_, command, _ := strings.Cut(fmt.Sprint(err), "`gateway ")
	command, _, _ = strings.Cut(command, "`")
	if client.CodeOf(err) != client.CodeNotFound {
		t.Fatalf("before the registration: %v", err)
	}
	if entry := g.Command(t, strings.Fields(command+" --timeout 1m")...); !strings.Contains(entry, "cart (hosted)") {
		t.Errorf("the command printed %s", entry)
	}

	result := make(chan error, 1)
	go func() { result <- agent.Host(ctx, "cart", agent.HostOptions{}, newCart) }()
	alice := g.Connect(t, client.User("alice", "tab"))
	if owner, err := agent.Request[string](ctx, alice, "ag::demo::cart::alice", "stop", nil); owner != "alice" {
		t.Errorf("the handler that ran during the drain replied %q: %v", owner, err)
	}
	if err := <-result; err != nil || ctx.Err() != nil {
		t.Errorf("Host returned %v, and its context has %v", err, ctx.Err())
	}
}

func TestRunServesCalls(t *testing.T) {
	g := start(t)
	a := agent.New()
	agent.OnCall(a, func(_ context.Context, call *client.Call) error {
		_, err := fmt.Fprint(call, "Hello, ", call.Text)
		return err
	})
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	token := strings.TrimSpace(g.Command(t, "token", "create", "--kind", "agent", "--workspace", "demo", "--impl", "office", "--spec", "1"))
	result := make(chan error, 1)
	go func() {
		result <- a.Run(ctx, client.Options{Addr: g.Addr, Token: token, Identity: client.Agent("demo", "office", "1")})
	}()
	defer func() {
		cancel()
		if err := <-result; err != nil {
			t.Error(err)
		}
	}()
	answer, err := g.Connect(t, client.User("alice", "tab")).Call(ctx, office, "Alice")
	if err != nil {
		t.Fatal(err)
	}
	if text, err := answer.Text(ctx); text != "Hello, Alice" {
		t.Errorf("the answer is %q: %v", text, err)
	}
}
