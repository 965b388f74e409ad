//go:build integration

package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestAddressFilterHoldsIfTheGatewayIgnoresIt(t *testing.T) {
	t.Parallel()
	request, err := (&deadFilter{Address: new("ag::w::a::1")}).request("")
	page := &adminv1.ListDeadLettersResponse{DeadLetters: []*adminv1.DeadLetter{
		{Position: 1, Message: &adminv1.StoredMessage{Topic: "ag::w::a::10"}}, {Position: 2, Message: &adminv1.StoredMessage{Topic: "ag::w::a::1"}},
	}}
	if got := lettersOf(request, page); err != nil || len(got) != 1 || got[0].GetPosition() != 2 {
		t.Errorf("got %v, %v", got, err)
	}
}

// deadCommands runs the dead-letter commands on an empty queue.
func deadCommands(t *testing.T, dir string) {
	t.Helper()
	if rows := rowsOf(t, dir, "dead-letters", "list", "ag::demo::", "--reason", "rejected"); len(rows) != 0 {
		t.Errorf("dead letters: %v", rows)
	}
	failing(t, 2, "reason", "dead-letters", "list", "--reason", "nope", "--data-dir", dir)
	failing(t, 2, "--limit must not be negative", "dead-letters", "list", "--limit=-1", "--data-dir", dir)
	failing(t, 1, "there is no such dead letter", "dead-letters", "replay", "999999", "--data-dir", dir)
	failing(t, 2, "--address is empty", "dead-letters", "replay", "--address", "", "--data-dir", dir)
	failing(t, 2, "--all", "dead-letters", "replay", "--data-dir", dir)
	failing(t, 2, "not both", "dead-letters", "replay", "1", "--all", "--data-dir", dir)
	failing(t, 2, "not both", "dead-letters", "replay", "1", "--reason", "crashed", "--data-dir", dir)
	failing(t, 2, "--since", "dead-letters", "replay", "--all", "--since", "yesterday", "--data-dir", dir)
	if rows := rowsOf(t, dir, "dead-letters", "replay", "--all", "--reason", "crashed"); len(rows) != 0 {
		t.Errorf("replayed: %v", rows)
	}
	failing(t, 1, "there is no such dead letter", "dead-letters", "purge", "999999", "--data-dir", dir)
	failing(t, 2, "exactly one of", "dead-letters", "purge", "--data-dir", dir)
	failing(t, 2, "exactly one of", "dead-letters", "purge", "1", "--all", "--data-dir", dir)
	if rows := rowsOf(t, dir, "dead-letters", "purge", "--all"); len(rows) != 1 || rows[0]["purged"] != 0.0 {
		t.Errorf("purged: %v", rows)
	}
}

func TestAPurgeSparesTheDeadLettersOfOtherWorkspaces(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	listed := func() []map[string]any { return rowsOf(t, dir, "dead-letters", "list", "--limit=0", "--timeout=60s") }
	for i, workspace := range []string{"a", "a", "ab", "a", "c", "d"} {
		token := succeed(t, nil, "token", "create", "--data-dir", dir, "--kind", "agent", "--workspace", workspace, "--impl", "picky", "--spec", "*")
		picky, err := client.Connect(t.Context(), client.Options{
			Addr: g.grpc, Token: strings.TrimSpace(token), Identity: client.Agent(workspace, "picky", fmt.Sprint(i)),
			Handler: func(_ context.Context, m *client.Message) error { m.DeadLetter("no"); return nil },
		})
		noError(t, err)
		_, err = picky.Send(t.Context(), picky.Address(), nil)
		noError(t, err)
		testwait.Eventually(t, "the dead letter", func() bool { return len(listed()) == i+1 })
		noError(t, picky.Close(t.Context()))
	}
	letters := listed()
	upTo := func(i int) string { return fmt.Sprintf("--to=%.0f", letters[i]["position"]) }
	for _, extent := range []string{"--all", upTo(2)} {
		failing(t, 1, "--workspace", "dead-letters", "purge", extent, "--data-dir", dir, "--timeout", "60s")
	}
	for _, step := range []struct {
		flags string
		left  int
	}{{upTo(0), 5}, {upTo(2) + " --workspace=a", 4}, {"--all --workspace=a", 3}, {"--all --workspace=*", 0}} {
		rowsOf(t, dir, strings.Fields("dead-letters purge --timeout 60s "+step.flags)...)
		if left := listed(); len(left) != step.left {
			t.Fatalf("after %s: %v", step.flags, left)
		}
	}
}
