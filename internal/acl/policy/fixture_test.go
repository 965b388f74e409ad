package policy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

func parse(t testing.TB, s string) address.Address {
	t.Helper()
	a, err := address.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// world implements [acl.Members] and [policy.Removals] for a [policytest.World].
type world struct{ w policytest.World }

func (w world) InWorkspace(user, ws string) bool {
	return slices.Contains(w.w.Members[user], ws) && !w.Barred(user, ws)
}

func (w world) Lapse(_, _ string) acl.Lapse { return acl.NoLapse }

func (w world) LapseInAny(string, acl.WorkspaceSet) acl.Lapse { return acl.NoLapse }

func (w world) InAny(user string, set acl.WorkspaceSet) bool {
	return slices.ContainsFunc(w.w.Members[user], func(ws string) bool { return set.Covers(ws) && w.InWorkspace(user, ws) })
}

func (w world) Barred(user, ws string) bool { return slices.Contains(w.w.Barred[user], ws) }

func (w world) BarredFromUser(user, other string) bool {
	spaces := w.w.Members[other]
	return len(spaces) > 0 && !slices.ContainsFunc(spaces, func(ws string) bool { return !w.Barred(user, ws) })
}

var testWorld = policytest.World{
	Members: map[string][]string{"u-own": {"own"}, "u-other": {"other"}, "u-barred": {"own", "other"}},
	Barred:  map[string][]string{"u-barred": {"own"}},
}

var (
	testUsers      = []string{"u-own", "u-other", "u-barred", "u-unknown"}
	testWorkspaces = []string{"own", "other"}
)

// testSenders covers all kinds, with and without a workspace.
var testSenders = []policytest.Sender{
	{Kind: "agent", Identity: "ag::own::impl::1", Workspace: "own"},
	{Kind: "unique_task", Identity: "tu::own::impl::1", Workspace: "own"},
	{Kind: "non_unique_task", Identity: "ta::own::impl::7", Workspace: "own"},
	{Kind: "user", Identity: "us::u-own::win", Workspace: "own"},
	{Kind: "user", Identity: "us::u-nowhere::win"},
	{Kind: "workflow_engine", Identity: "wfe::1", Covers: []string{"own", "third"}, App: "own"},
	{Kind: "workflow_engine", Identity: "wfe::2"},
	{Kind: "metrics_bridge", Identity: "metrics::1", Covers: []string{"own"}, App: "own"},
	{Kind: "orchestrator", Identity: "orc::impl::1", Covers: []string{"own"}, App: "own"},
	{Kind: "service", Identity: "sv::impl::1", Covers: []string{"own"}, App: "own"},
	{Kind: "bridge", Identity: "br::impl::1", Covers: []string{"own"}, App: "own"},
	{Kind: "bridge", Identity: "br::impl::2", App: "own"},
}

func principalOf(t testing.TB, s policytest.Sender) *acl.Principal {
	t.Helper()
	workspaces := s.Covers
	if s.Workspace != "" {
		workspaces = []string{s.Workspace}
	}
	p, err := policy.PrincipalOf(s.Identity, workspaces...)
	if err != nil {
		t.Fatal(err)
	}
	if p.Kind.String() != s.Kind || p.Name() != s.Identity || p.Workspace != s.Workspace {
		t.Fatalf("%+v became %+v", s, p)
	}
	return p
}

func identities(senders []policytest.Sender) (list []string) {
	for _, s := range senders {
		list = append(list, s.Identity)
	}
	return list
}

func setOf(t testing.TB, rules []policytest.Rule) *policy.Set {
	t.Helper()
	var list []*policy.Rule
	for i, r := range rules {
		list = append(list, compiled(t, int64(i+1), rule(r.Effect, r.Principal, r.Action, r.Address, r.Grammar)))
	}
	return policy.NewSet(list)
}

func rule(effect, principal, action, address, grammar string) store.Rule {
	return store.Rule{Effect: effect, Principal: principal, Action: action, Address: address, Grammar: grammar}
}

func compiled(t testing.TB, id int64, r store.Rule) *policy.Rule {
	t.Helper()
	r.ID = id
	c, err := policy.Compile(r)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// ruleOf reads a rule of the form "EFFECT PRINCIPAL ACTION ADDRESS [GRAMMAR]". The default grammar is strict.
func ruleOf(text string) store.Rule {
	f := append(strings.Fields(text), "strict")
	return rule(f[0], f[1], f[2], f[3], f[4])
}

// storeWith returns a store with rules in the form of ruleOf. Their ids count from 1.
func storeWith(rules ...string) *memory {
	m := &memory{}
	for _, text := range rules {
		m.version++
		r := ruleOf(text)
		r.ID = m.version
		m.rules = append(m.rules, r)
	}
	return m
}

// bookWith returns a loaded book with rules in the form of ruleOf.
func bookWith(t *testing.T, listed policy.UserAgents, rules ...string) *policy.Book {
	t.Helper()
	b := load(t, policy.NewBook(storeWith(rules...), 0, listed))
	if got := len(b.Set().Rules()); got != len(rules) {
		t.Fatalf("only %d of %q are valid", got, rules)
	}
	return b
}

func load(t *testing.T, b *policy.Book) *policy.Book {
	t.Helper()
	if err := b.Refresh(t.Context()); err != nil {
		t.Fatal(err)
	}
	return b
}

// idsOf formats the ids of rules, such as "[1 3]".
func idsOf(rules []*policy.Rule) string {
	var ids []int64
	for _, r := range rules {
		ids = append(ids, r.ID)
	}
	return fmt.Sprint(ids)
}

// replicaID is the last segment in the name of an agent's replica.
const replicaID = address.ReplicaMark + "00000000-0000-8000-8000-000000000000"

// inShop returns a principal of the workspace shop. Its name may end in an end user.
func inShop(t *testing.T, name string) *acl.Principal {
	t.Helper()
	identity, endUser, _ := strings.Cut(name, "#")
	p, err := policy.PrincipalOf(identity, "shop")
	if err != nil {
		t.Fatal(err)
	}
	p.EndUser = endUser
	return p
}

func patternOf(t *testing.T, text string) *subject.Pattern {
	t.Helper()
	p, err := policy.AddressPattern("pattern", text)
	if err != nil {
		t.Fatal(err)
	}
	return p
}
