//go:build integration

package operations

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// newAccount returns an agent whose state is the sum of its deposits.
func newAccount() *agent.Agent {
	a := agent.New()
	state := agent.NewState[int](a)
	agent.OnTx(state, "deposit", func(_ context.Context, tx *agent.Tx[int], amount int) (int, error) {
		tx.State += amount
		return tx.State, nil
	})
	agent.OnTx(state, "balance", func(_ context.Context, tx *agent.Tx[int], _ struct{}) (int, error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	return a
}

// drillWithRunningAgents restores a site under an agent and a host that have handled the backup's messages.
func drillWithRunningAgents(t *testing.T, s *site, backUp, destroyAndRestore func()) {
	const workspace = "w"
	ctx, stop := context.WithCancel(guarded(t))
	options := func(identity client.Identity, token string) client.Options {
		return client.Options{Addr: s.GRPC, Identity: identity, Token: token, MaxBackoff: 200 * time.Millisecond, Logger: slog.New(slog.DiscardHandler)}
	}
	connect := func(o client.Options) *client.Client {
		c, err := client.Connect(ctx, o)
		check(t, err)
		t.Cleanup(func() { _ = c.Close(ctx) })
		return c
	}
	s.gateway("impl", "register", "--impl", "hosted", "--hosted")
	token := s.agentToken(workspace, "plain")
	sender := connect(options(client.Agent(workspace, "plain", "sender"), token))
	accounts := []string{"ag::" + workspace + "::plain::1", "ag::" + workspace + "::hosted::1"}
	deposit := func(amount int) {
		for _, account := range accounts {
			_, err := agent.Send(ctx, sender, account, "deposit", amount)
			check(t, err)
		}
	}
	wantBalance := func(want int) {
		t.Helper()
		for _, account := range accounts {
			var got int
			testwait.Succeeds(t, func() (err error) {
				got, err = agent.Request[int](ctx, sender, account, "balance", struct{}{})
				return err
			})
			if got != want {
				t.Errorf("%s has %d, want %d", account, got, want)
			}
		}
	}
	deposit(1)
	deposit(10)
	backUp()

	plain := options(client.Agent(workspace, "plain", "1"), token)
	newAccount().Configure(&plain)
	connect(plain)
	var host sync.WaitGroup
	defer host.Wait()
	defer stop()
	hostToken := s.gateway("token", "create", "--kind", "orchestrator", "--workspace", "*", "--impl", "hosted", "--spec", "*")
	host.Go(func() {
		o := agent.HostOptions{Client: options(client.Identity{}, hostToken)}
		if err := agent.Host(ctx, "hosted", o, func(agent.Address) *agent.Agent { return newAccount() }); err != nil {
			t.Errorf("the host has failed: %v", err)
		}
	})
	wantBalance(11)

	check(t, s.Stop(syscall.SIGTERM))
	destroyAndRestore()
	check(t, s.Start())
	wantBalance(11)
}

func TestRestoreOfDevUnderRunningAgents(t *testing.T) {
	t.Parallel()
	s := devSite(t)
	check(t, s.Start())
	drillWithRunningAgents(t, s, func() { s.follow("Back up `dev`") }, func() {
		check(t, os.RemoveAll(filepath.Join(s.Dir, ".aether")))
		s.follow("Restore `dev`")
	})
}

// RabbitMQ and Redis keep what they had.
func TestRestoreOfTheDatabaseUnderRunningAgents(t *testing.T) {
	t.Parallel()
	database := testservices.Postgres(t).URL()
	s := serveSite(t, database, testservices.NewVirtualHost(t).URL())
	check(t, s.Start())
	shell := func(script, url string) { output(t, testservices.Command(s.Dir, s.Env, "sh", "-ec", script, url)) }
	drillWithRunningAgents(t, s, func() { shell(`pg_dump --format=custom --file=postgres.dump "$0"`, database) }, func() {
		empty := testservices.Postgres(t).URL()
		s.Env = append(s.Env, "AETHER_POSTGRES_URL="+empty)
		shell(`pg_restore --no-owner --single-transaction --dbname="$0" postgres.dump`, empty)
	})
}
