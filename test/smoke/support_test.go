package smoke

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestSupportExampleServesOnlyItsCustomer(t *testing.T) {
	t.Parallel()
	d := testgateway.New(t)
	g := d.StartDev(t)
	credential := d.Token(t, auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{"shop"}, Impl: "support", Spec: "*"})
	testservices.Background(t, testservices.Command(d.Dir, []string{"AETHER_TOKEN=" + credential}, d.Program,
		"run", "--as", "ag::shop::support::*", "--addr", g.GRPC, "--timeout", "1m", "--", testservices.Program(t, "examples/support")))
	ask := func(user string) (*client.Message, error) {
		c, err := client.Connect(t.Context(), client.Options{
			Addr: g.GRPC, Identity: client.User(user, "tab"), Workspace: "shop",
			Token: d.Token(t, auth.Claims{Kind: auth.KindUser, User: user, Workspaces: []string{"shop"}}),
		})
		must(t, err)
		t.Cleanup(func() { _ = c.Close(t.Context()) })
		return c.Request(t.Context(), "ag::shop::support::alice", []byte("order 7"), client.WithFirst(time.Minute))
	}
	reply, err := ask("alice")
	must(t, err)
	if got := string(reply.Payload); got != "Your agent is looking for order 7." {
		t.Errorf("the customer got %q", got)
	}
	if _, err := ask("alice2"); err == nil || !strings.Contains(err.Error(), "another customer") {
		t.Errorf("another user got %v", err)
	}
}
