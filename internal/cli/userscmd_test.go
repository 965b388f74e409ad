//go:build integration

package cli

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestAnErasureNamesHerAgentsFirstAndSparesAKeptOne(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	env := []string{"AETHER_AUTH_USER_AGENTS=demo::account::{user},demo::ledger::{user}"}
	g := launch(t, env, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	for _, impl := range []string{"account", "ledger"} {
		agent := connectTo(t, g, dir, client.Agent("demo", impl, "ann"), "--kind", "agent", "--impl", impl, "--spec", "*")
		noError(t, agent.Keys(client.KeySpace{Scope: client.ScopeExclusive}).Put(t.Context(), "k", []byte("hers"), 0))
	}
	erase := func(flags ...string) []string {
		return append([]string{"users", "erase", "ann", "--data-dir", dir}, flags...)
	}
	const account, ledger = "ag::demo::account::ann", "ag::demo::ledger::ann"

	failing(t, 2, "with the state of "+account+", "+ledger+"; add --yes to confirm, or --keep IMPL", erase()...)
	failing(t, 2, "with the state of "+account+", and keep that of "+ledger, erase("--keep", "ledger")...)
	failing(t, 2, `cannot keep "ledgr"`, erase("--keep", "ledgr", "--yes")...)
	out := succeed(t, nil, erase("--keep", "ledger", "--yes")...)
	if !strings.Contains(out, "keys: 1, memberships: 0) with the state of "+account+"\n") || !strings.Contains(out, "the stored keys of "+ledger) {
		t.Errorf("the erasure prints:\n%s", out)
	}
	failing(t, 2, "with the state of "+ledger+";", erase()...)
}
