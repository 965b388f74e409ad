//go:build integration

package cli

import (
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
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
