//go:build integration

package limits

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// passOn deletes the workspace shop, and gives its name to a new customer.
func passOn(t *testing.T, w *world.World) {
	t.Helper()
	_, err := w.Operator(w.Gateways[0]).DeleteWorkspace(t.Context(), &adminv1.DeleteWorkspaceRequest{Name: "shop"})
	check(t, err)
	time.Sleep(11 * time.Second)
	createWorkspaces(t, w, "shop")
}

func createWorkspaces(t *testing.T, w *world.World, names ...string) {
	t.Helper()
	for _, name := range names {
		_, err := w.Operator(w.Gateways[0]).CreateWorkspace(t.Context(), &adminv1.CreateWorkspaceRequest{Name: name})
		check(t, err)
	}
	time.Sleep(changeLimit)
}

func tokenFor(w *world.World, id client.Identity, workspaces ...string) string {
	claims := world.ClaimsOf(id)
	claims.Workspaces = workspaces
	return w.Token(claims)
}

func TestOldCredentialsDoNotEnterTheNextWorkspaceOfTheirName(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		createWorkspaces(t, w, "shop", "lab")
		far, inShop, inLab := w.Gateways[1], client.Agent("shop", "a", "1"), client.Agent("lab", "a", "1")
		key, err := w.Operator(w.Gateways[0]).CreateKey(t.Context(), &adminv1.CreateKeyRequest{
			Key: &adminv1.Key{Name: "both", Kind: auth.KindAgent, Workspaces: []string{"shop", "lab"}, Implementation: "a", Specifier: "*"},
		})
		check(t, err)
		only, both := tokenFor(w, inShop, "shop"), tokenFor(w, inShop, "shop", "lab")
		bridge := w.Token(auth.Claims{Kind: auth.KindBridge, Workspaces: []string{"shop"}, Impl: "b", Spec: "*"})
		viewer := func(workspaces ...string) adminv1.AdminClient {
			return adminv1.NewAdminClient(w.Host("desk").Dial(far, w.Token(auth.Claims{Kind: auth.KindViewer, Workspaces: workspaces})))
		}
		viewerOfShop, viewerOfBoth := viewer("shop"), viewer("shop", "lab")
		passOn(t, w)

		for name, c := range map[string]struct {
			id    client.Identity
			token string
			want  codes.Code
		}{
			"its only workspace":     {inShop, only, codes.Unauthenticated},
			"one of two workspaces":  {inShop, both, codes.PermissionDenied},
			"the other workspace":    {inLab, both, codes.OK},
			"an API key":             {inShop, key.GetApiKey(), codes.PermissionDenied},
			"the key's other one":    {client.Agent("lab", "a", "2"), key.GetApiKey(), codes.OK},
			"the new customer's own": {inShop, tokenFor(w, inShop, "shop"), codes.OK},
		} {
			p, err := dial(t, w, far, c.id, withToken(c.token))
			p.Crash()
			wantEqual(t, name, status.Code(err), c.want)
		}
		_, err = w.Host("bridge").Connect(t.Context(), client.Options{Identity: client.Bridge("b", "1"), Token: bridge}, far)
		if err == nil || !strings.Contains(err.Error(), `workspace "shop" was deleted`) {
			t.Errorf("a bridge that has lost its last workspace: %v", err)
		}
		_, err = viewerOfShop.ListCalls(t.Context(), &adminv1.ListCallsRequest{})
		wantEqual(t, "a viewer that has lost its last workspace", status.Code(err), codes.Unauthenticated)
		for workspace, want := range map[string]codes.Code{"shop": codes.PermissionDenied, "lab": codes.OK} {
			_, err = viewerOfBoth.ListCalls(t.Context(), &adminv1.ListCallsRequest{Filter: &adminv1.CallFilter{Workspace: workspace}})
			wantEqual(t, "a viewer of both, in "+workspace, status.Code(err), want)
		}
	})
}

func TestOpenSessionsLoseADeletedWorkspace(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		createWorkspaces(t, w, "shop", "lab")
		far, ctx := w.Gateways[1], t.Context()
		connectAs := func(id client.Identity, workspace string, covered ...string) *client.Client {
			return w.Host("old").MustConnect(client.Options{Identity: id, Workspace: workspace, Token: tokenFor(w, id, covered...)}, far)
		}
		alice := connectAs(client.User("alice", "tab"), "lab", "shop", "lab")
		ofBoth, ofShop := connectAs(client.Service("both", "1"), "", "shop", "lab"), connectAs(client.Service("shop", "1"), "", "shop")
		ofAll := connectAs(client.Service("all", "1"), "", auth.AllWorkspaces)
		session := ofAll.Session().ID
		passOn(t, w)

		sendCode := func(from *client.Client, to string) string {
			_, err := from.Send(ctx, to, nil)
			return string(client.CodeOf(err))
		}
		wantEqual(t, "a service's send to the new workspace", sendCode(ofBoth, "ag::shop::a::1"), barred)
		wantEqual(t, "its send to its other workspace", sendCode(ofBoth, "ag::lab::a::1"), "")
		wantEqual(t, "a service of only that workspace has ended", ofShop.Err() != nil, true)
		wantEqual(t, "the send of a service of all workspaces", sendCode(ofAll, "ag::shop::a::1"), "")
		wantEqual(t, "its session", ofAll.Session().ID, session)
		wantEqual(t, "a user's switch", string(client.CodeOf(alice.SwitchWorkspace(ctx, "shop"))), barred)
		wantEqual(t, "her send in her other workspace", sendCode(alice, "ag::lab::a::1"), "")
		newcomer := client.Agent("shop", "a", "2")
		wantDenial(t, connectAs(newcomer, "", "shop"), "alice", "is not a member")
	})
}
