//go:build integration

package compat

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// manifest describes a fixture.
type manifest struct {
	Written time.Time
	// IDs are the ids of tasks and grants, the API keys and the launch token, by name.
	IDs map[string]string
	// Listings are the rows that the release's operator commands printed.
	Listings map[string][]map[string]any
	// Answers are the events of each call, and Conversation the messages of one
	// conversation, as the release's SDK read them.
	Answers      map[string][]client.AnswerEvent `json:",omitempty"`
	Conversation []client.ChatMessage            `json:",omitempty"`
	// Documents are the cards and tasks that the release served over A2A, by path.
	Documents map[string]any `json:",omitempty"`
}

const revokedTokenID = "revoked-token"

var listings = []string{
	"workspace list", "workspace members acme", "key list", "rule list", "impl list", "grant list --ended",
	"dead-letters list", "tasks list", "audit list --kind rule",
	"backlog peek ag::acme::newcomer::1", "backlog peek ag::acme::reader::1", "backlog peek us::alice::main", "agents list",
}

// populate fills a gateway of the release, and returns its [manifest]. Its clients stay connected
// until the test ends.
func populate(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	for _, line := range []string{
		"workspace create acme",
		"workspace members acme --add dave --remove mallory",
		"rule add deny --principal ag::acme::boss::* --address ag::acme::vault::* --note sealed",
		"rule add allow --principal ag::acme::boss::* --address sv::billing::*",
		"impl register --impl lazy --profile process --param image=lazy:1 --overridable image",
		"impl register --impl dormant --profile vm",
		"token revoke " + revokedTokenID + " --reason leaked",
	} {
		g.operate(t, line)
	}
	m := manifest{IDs: map[string]string{}, Listings: map[string][]map[string]any{}}
	g.registerCard(t)
	m.recordJoined(t, g)
	g.startReleasedClient(t, r, &m, "populate")
	for _, name := range []string{"valid", "revoked"} {
		m.IDs[name+" key"] = strings.TrimSpace(g.operate(t, "key create --kind agent --workspace acme --impl billing --spec * --name "+name))
	}
	g.operate(t, "key revoke revoked")
	time.Sleep(5 * time.Second) // The release commits positions and the audit in the background.
	for _, line := range listings {
		m.Listings[line] = g.list(t, line)
		if len(m.Listings[line]) == 0 {
			t.Fatalf("`gateway %s` lists nothing", line)
		}
	}
	m.recordDocuments(t, g)
	m.Written = time.Now().UTC().Truncate(time.Second)
	return m
}
