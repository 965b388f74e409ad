//go:build integration

package typed

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/client/clienttest"
)

func TestASignedTokenHasItsRoles(t *testing.T) {
	g, roles := start(t), []string{"hr"}
	token, err := g.Issuer.Sign(access.Claims{Kind: "user", User: "ann", Workspaces: []string{"demo"}, Roles: roles}, time.Hour)
	must(t, err)
	payroll := g.Connect(t, client.Agent("demo", "payroll", "1"))
	ann := g.Connect(t, client.User("ann", "tab"), func(o *client.Options) { o.Token = token })
	_, err = ann.Send(t.Context(), payroll.Address(), nil)
	must(t, err)
	if got := clienttest.Receive(t, payroll).Roles; !slices.Equal(got, roles) {
		t.Errorf("the message has the roles %q", got)
	}
}
