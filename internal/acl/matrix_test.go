package acl_test

import (
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// senderIn returns a principal of the named kind that is in, or covers, the workspace. An
// empty ws means no workspace.
func senderIn(t testing.TB, kind, ws string) *acl.Principal {
	t.Helper()
	set := acl.Workspaces()
	if ws != "" {
		set = acl.Workspaces(ws, "third")
	}
	switch kind {
	case "agent":
		return &acl.Principal{Kind: acl.Agent, Address: parse(t, "ag::own::i::s"), Workspace: ws, Workspaces: set}
	case "unique_task":
		return &acl.Principal{Kind: acl.UniqueTask, Address: parse(t, "tu::own::i::s"), Workspace: ws, Workspaces: set}
	case "non_unique_task":
		return &acl.Principal{Kind: acl.Task, Address: parse(t, "ta::own::i::s"), Workspace: ws, Workspaces: set}
	case "user":
		return &acl.Principal{Kind: acl.User, Address: parse(t, "us::me::win"), Workspace: ws, Workspaces: set}
	case "workflow_engine":
		return &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: set}
	case "metrics_bridge":
		return &acl.Principal{Kind: acl.MetricsBridge, Workspaces: set}
	case "orchestrator":
		return &acl.Principal{Kind: acl.Orchestrator, Workspaces: set}
	case "service":
		return &acl.Principal{Kind: acl.Service, Address: parse(t, "sv::i::s"), Workspaces: set}
	case "bridge":
		return &acl.Principal{Kind: acl.Bridge, Address: parse(t, "br::i::s"), Workspaces: set}
	}
	t.Fatalf("no such sender: %s", kind)
	return nil
}

// targets are the addresses of the table's columns; WS is the workspace.
var targets = map[string]string{
	"ag": "ag::WS::i::s", "tu": "tu::WS::i::s", "ta": "ta::WS::i::s", "tb": "tb::WS::i",
	"us": "us::user-of-WS::w", "uw": "uw::u::WS", "ga": "ga::WS", "gu": "gu::WS", "pg": "pg::WS",
	"event": "event::WS", "metric": "metric::WS", "any": "metric::*", "sink": "metric::receiver0",
	"sv": "sv::i::s", "br": "br::i::s",
}

var letters = map[acl.Reason]string{
	acl.ReasonNone: "+", acl.ReasonKind: "k", acl.ReasonStoredForm: "s", acl.ReasonWorkspace: "w", acl.ReasonNotMember: "u", acl.ReasonNoWorkspace: "n",
}

func TestMatrix(t *testing.T) {
	t.Parallel()
	raw, err := os.ReadFile("testdata/matrix.txt")
	if err != nil {
		t.Fatal(err)
	}
	memberships := members{"user-of-own": {"own"}, "user-of-other": {"other"}}
	var (
		relation string
		columns  []string
		cells    int
		tested   = map[string]bool{}
	)
	for _, line := range strings.Split(string(raw), "\n") {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0 || fields[0] == "#":
			continue
		case strings.HasPrefix(fields[0], "["):
			relation = strings.Trim(fields[0], "[]")
			continue
		case fields[0] == "sender":
			columns = fields[1:]
			continue
		}
		if len(fields) != len(columns)+1 {
			t.Fatalf("%d cells in %q", len(fields)-1, line)
		}
		mine, theirs := "own", "own"
		switch relation {
		case "other":
			theirs = "other"
		case "none":
			mine = ""
		}
		p := senderIn(t, fields[0], mine)
		if p.Kind.String() != fields[0] {
			t.Errorf("kind %s is named %s", fields[0], p.Kind)
		}
		for i, want := range fields[1:] {
			a := parse(t, strings.ReplaceAll(targets[columns[i]], "WS", theirs))
			d := acl.DecideWith(p, a, memberships, nil)
			got := letters[d.Reason]
			if d.Allowed != (got == "+") {
				t.Errorf("%s: allowed %v with reason %q", fields[0], d.Allowed, d.Reason)
			}
			if got != want {
				t.Errorf("[%s] %s → %s: %s (%s), want %s", relation, fields[0], a, got, d.Message(p, a), want)
			}
			cells++
			tested[relation+" "+p.Kind.String()+" "+a.Prefix().String()] = true
		}
	}
	if want := 3 * 9 * 15; cells != want {
		t.Errorf("%d cells, want %d", cells, want)
	}
	for _, relation := range []string{"own", "other", "none"} {
		for _, k := range acltest.Kinds() {
			for _, p := range address.Prefixes() {
				if !tested[relation+" "+k.String()+" "+p.String()] {
					t.Errorf("no cell for %s, %s, %s", relation, k, p)
				}
			}
		}
	}
}
