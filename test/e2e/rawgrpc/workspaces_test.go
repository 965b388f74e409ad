//go:build integration

package rawgrpc

import (
	"strings"
	"testing"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// TestServeWorkspaces adds and removes workspace members with the command line, on two gateways
// with a real broker, database and Redis. A change on either gateway applies on both within 2 s.
func TestServeWorkspaces(t *testing.T) {
	t.Parallel()
	broker, database := testservices.NewVirtualHost(t).URL(), testservices.Postgres(t).URL()
	redis := "AETHER_REDIS_URL=" + testservices.Redis(t).URL()
	start := func(name string) *gateway {
		return startServe(t, broker, database, redis, "AETHER_INSTANCE_ID="+name, "AETHER_WORKSPACES_AUTO_CREATE=false")
	}
	a, b := start("a"), start("b")
	const ws = "office"
	clerk := agent(ws, "clerk", "1")

	// An unknown workspace admits no client, and the error gives advice.
	_, err := dial(t, b, clerk)
	if s := statusOf(err); s.Code() != codes.FailedPrecondition || !strings.Contains(s.Message(), "gateway workspace create "+ws) {
		t.Errorf("an agent in no workspace: %v", err)
	}
	a.operate("workspace", "create", ws)
	if !testwait.Within(patience, func() bool {
		w, err := dial(t, b, clerk)
		if err == nil {
			check(t, w.leave())
		}
		return err == nil
	}) {
		t.Fatal("the workspace is not known on the other gateway")
	}
	agents := []*peer{reconnect(t, b, clerk), connect(t, a, agent(ws, "clerk", "2"))}

	// A user who never connected can receive messages once an operator has made them a member.
	agents[0].refused("ERR_PERMISSION_DENIED", chat("us::bob::1", "too early"))
	a.operate("workspace", "members", ws, "--add", "bob")
	if !testwait.Within(patience, func() bool {
		receipt, _ := agents[0].ask(chat("us::bob::1", "welcome"))
		return receipt != nil
	}) {
		t.Fatal("the member is not known on the other gateway")
	}
	if m := connect(t, a, user("bob", "1", ws)).read(); string(m.GetPayload()) != "welcome" {
		t.Errorf("bob got %q", m.GetPayload())
	}

	// A removed member is disconnected on both gateways immediately, and stays excluded.
	windows := []*wire{}
	for i, g := range []*gateway{a, b} {
		w, err := dial(t, g, user("alice", string('1'+rune(i)), ws))
		check(t, err)
		windows = append(windows, w)
	}
	a.operate("workspace", "members", ws, "--remove", "alice")
	for i, w := range windows {
		s := w.end()
		if s.Code() != codes.PermissionDenied {
			t.Errorf("a removed member's session ended with %v", s)
		}
		for _, m := range w.kept {
			if m.GetMsg() != nil {
				t.Errorf("window %d got %q", i, m.GetMsg().GetPayload())
			}
		}
	}
	for _, p := range agents {
		p.accepted(chat("gu::"+ws, "canary"))
		p.refused("ERR_PERMISSION_DENIED", chat("us::alice::1", "canary"))
	}
	for _, g := range []*gateway{a, b} {
		if _, err := dial(t, g, user("alice", "1", ws)); statusOf(err).Code() != codes.PermissionDenied {
			t.Errorf("a removed member connects: %v", err)
		}
	}
	if out := b.operate("workspace", "members", ws); !strings.Contains(out, "alice") || !strings.Contains(out, "out") {
		t.Errorf("the members are\n%s", out)
	}

	// A workspace that is deleted on one gateway ends on both. By default, dial signs a new token each time.
	oldToken, err := identityToken(t, clerk.flags)
	check(t, err)
	b.operate("workspace", "delete", ws, "--yes")
	for _, p := range agents {
		if s := p.end(); s.Code() != codes.PermissionDenied {
			t.Errorf("a session in a deleted workspace ended with %v", s)
		}
	}
	for _, g := range []*gateway{a, b} {
		// A gateway learns of the deletion and of the token's end separately.
		if !testwait.Within(patience, func() bool {
			_, err = dial(t, g, clerk, credentials(map[string]string{"bearer_token": oldToken}))
			return statusOf(err).Code() != codes.FailedPrecondition
		}) || statusOf(err).Code() != codes.Unauthenticated {
			t.Errorf("an agent with a token from before the deletion: %v", err)
		}
	}
	if out := a.operate("workspace", "list"); strings.Contains(out, ws) {
		t.Errorf("the workspaces are\n%s", out)
	}
}

// operate runs an operator's command and returns its output.
func (g *gateway) operate(args ...string) string {
	g.tb.Helper()
	token, err := createToken(g.tb, "--kind", "operator")
	check(g.tb, err)
	out, stderr, code, err := command([]string{"AETHER_ADDR=" + g.GRPC, "AETHER_TOKEN=" + token}, append(args, "--timeout", patience.String())...)
	if err != nil || code != 0 {
		g.tb.Fatalf("gateway %q: exit %d, %v\n%s", args, code, err, stderr)
	}
	return out
}
