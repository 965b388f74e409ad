//go:build integration

package mcp

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// listSize is about the size of the list of tools of a real server, in bytes.
const listSize = 12_000

// startLister starts a worker that answers with the names of the server's tools. For the request "ask", it asks first.
func (s *remote) startLister() *client.Client {
	lister := s.connect(client.Options{Identity: client.Agent("shop", "lister", "1"), Token: s.agentToken("lister")})
	go lister.Serve(s.t.Context(), func(ctx context.Context, call *client.Call) error {
		tools, err := call.Tools(ctx, crm)
		if err == nil && call.Text == "ask" {
			_, err = call.Ask(ctx, "Go on?")
		}
		for _, raw := range tools {
			var tool struct{ Name string }
			must(s.t, json.Unmarshal(raw, &tool))
			fmt.Fprint(call, tool.Name, " ")
		}
		return err
	}, client.ServeResumable())
	return lister
}

// selectOne reads a value from the gateway's database.
func selectOne[T any](s *remote, query string) (value T) {
	s.t.Helper()
	db, err := sql.Open("sqlite", filepath.Join(s.dir, "aether.db")+"?_pragma=busy_timeout(60000)")
	must(s.t, err)
	defer db.Close()
	must(s.t, db.QueryRow(query).Scan(&value))
	return value
}

func TestCallsShareAnUnchangedListOfTools(t *testing.T) {
	t.Parallel()
	s := openRemote(t)
	s.tools.AddTool(&sdk.Tool{Name: "large", Description: strings.Repeat("x", listSize), InputSchema: map[string]any{"type": "object"}}, nil)
	lister := s.startLister()
	ann, bob, eve := s.customer("ann"), s.customer("bob"), s.customer("eve")
	read := func(answer *client.Answer) string {
		t.Helper()
		text, err := answer.Text(ann.ctx)
		must(t, err)
		return text
	}
	const storedBytes = "select sum(bytes) from call_usage"
	var first string
	var open *client.Answer
	var added int
	testwait.Eventually(t, "a file store that responds in time", func() bool {
		first = read(ann.send(lister.Address(), "hello"))
		read(ann.send(lister.Address(), "hello"))
		before := selectOne[int](s, storedBytes)
		open = bob.send(lister.Address(), "ask")
		bob.asked(open)
		added = selectOne[int](s, storedBytes) - before
		wasTooSlow := strings.Contains(s.connector.Output(), "deadline exceeded")
		if wasTooSlow { // on a busy machine; a new connector has no cooldown
			s.connector.stop(syscall.SIGTERM)
			s.startConnector()
		}
		return !wasTooSlow
	})
	if added > listSize/4 {
		t.Errorf("a further call has stored %d bytes", added)
	}

	// A rule and a changed list reach the next call, and the file opens no way around them.
	s.operate("rule", "add", "deny", "--action", "call", "--principal", "us::eve::*", "--address", "tb::shop::crm")
	denied := eve.send(lister.Address(), "hello")
	if text, err := denied.Text(eve.ctx); text != "" || err == nil || !strings.Contains(err.Error(), "ERR_PERMISSION_DENIED") {
		t.Errorf("a denied user gets %q, %v", text, err)
	}
	file := selectOne[string](s, "select id from files where state = 'stored'")
	for _, c := range []*client.Client{eve.Client, lister} {
		if _, err := c.File(eve.ctx, file, denied.ID); client.CodeOf(err) != client.CodeNotFound {
			t.Errorf("%s reads the list through the denied call: %v", c.Address(), err)
		}
	}
	s.tools.RemoveTools("purge")
	if got, want := read(ann.send(lister.Address(), "hello")), strings.Replace(first, "purge ", "", 1); got != want || got == first {
		t.Errorf("the changed list is %q, want %q", got, want)
	}

	// The replay needs neither the call that has stored the file, nor the connector, nor its first worker.
	s.operate("users", "erase", "ann", "--yes")
	s.connector.stop(syscall.SIGKILL)
	must(t, lister.Close(bob.ctx))
	s.startLister()
	must(t, open.Reply(bob.ctx, "yes"))
	if got := read(open); got != first {
		t.Errorf("the replay sees %q, want %q", got, first)
	}
}
