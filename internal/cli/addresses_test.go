//go:build integration

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// allMembers makes every user a member of every workspace.
type allMembers struct{}

func (allMembers) InWorkspace(string, string) bool { return true }
func (allMembers) Lapse(_, _ string) acl.Lapse     { return acl.NoLapse }

func (allMembers) LapseInAny(string, acl.WorkspaceSet) acl.Lapse { return acl.NoLapse }

func (allMembers) InAny(string, acl.WorkspaceSet) bool { return true }
func (allMembers) Barred(string, string) bool          { return false }

// example returns an address with a prefix.
func example(t *testing.T, p address.Prefix) address.Address {
	t.Helper()
	a, err := address.Parse(strings.NewReplacer("{", "", "}", "").Replace(p.Format()))
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// The manual's page on addresses matches the gateway's behaviour.
func TestAddressesPage(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../docs/build/addresses.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := map[string][]string{} // the cells of the first row that begins with each text
	for line := range strings.Lines(string(page)) {
		if cells := strings.Split(strings.Trim(line, "| \n"), " | "); len(cells) > 1 && rows[cells[0]] == nil {
			rows[cells[0]] = cells[1:]
		}
	}
	tracked := map[address.Mode]string{
		address.Exclusive: "until it is acknowledged", address.Workers: "until a worker acknowledges it, if the pool has consumers or is durable ([pools.md](pools.md))", address.Shared: "no",
	}
	for _, p := range address.Prefixes() {
		row := rows["`"+p.String()+"`"]
		if len(row) != 3 || row[0] != "`"+p.Format()+"`" || row[2] != tracked[p.Mode()] {
			t.Errorf("%s: the page has %q", p, row)
		}
	}
	names := map[acl.Kind]string{acl.UniqueTask: "unique task", acl.Task: "worker", acl.WorkflowEngine: "workflow engine", acl.MetricsBridge: "metrics bridge"}
	header := rows["sender"]
	for _, kind := range acltest.Kinds() {
		name := first(names[kind], kind.String())
		row := rows[name]
		if len(row) != len(address.Prefixes()) || len(header) != len(row) {
			t.Errorf("%s: the page has %q", name, row)
			continue
		}
		sender := acl.Principal{Kind: kind, Workspaces: acl.All()}
		if kind.WorkspaceScoped() {
			sender.Workspace = "workspace"
		}
		for i, p := range address.Prefixes() {
			want := "–"
			if acl.DecideWith(&sender, example(t, p), allMembers{}, nil).Allowed {
				want = "yes"
			}
			if header[i] != "`"+p.String()+"`" || row[i] != want {
				t.Errorf("%s to %s is %q, the page says %q to %s", name, p, want, row[i], header[i])
			}
		}
	}
}
