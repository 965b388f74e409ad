package gateway

import (
	"context"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxTargetSessions bounds the sessions of each kind that [Gateway.Targets] reads.
const maxTargetSessions = 200

// Targets returns the agents and pools of a workspace that can be launched or are connected. The result
// may have duplicates. It checks no permission.
func (g *Gateway) Targets(ctx context.Context, workspace string) ([]address.Address, error) {
	var targets []address.Address
	add := func(a address.Address, err error) {
		if err == nil && a.Prefix() == address.PrefixTask {
			a, err = address.TaskBroadcast(a.Workspace(), a.Implementation())
		}
		if err == nil && a.Workspace() == workspace {
			targets = append(targets, a)
		}
	}
	for _, launcher := range g.Orchestration.Launchers("") {
		add(address.Parse(launcher.Address))
	}
	registered, err := g.Registry.List(ctx)
	if err != nil {
		return nil, wireerr.New(wireerr.Unavailable, "cannot read the registered implementations; retry").Because(err)
	}
	for i := range registered {
		if r := &registered[i]; r.Workspace == "" || r.Workspace == workspace {
			add(address.TaskBroadcast(workspace, r.Name))
		}
	}
	for _, kind := range []acl.Kind{acl.Agent, acl.Task} {
		page, err := g.Admin.ListSessions(ctx, &adminv1.ListSessionsRequest{Workspace: workspace, Kind: kind.String(), PageSize: maxTargetSessions})
		if err != nil {
			return nil, wireerr.New(wireerr.Unavailable, "cannot list the connected agents; retry").Because(err)
		}
		for _, s := range page.GetSessions() {
			add(address.Parse(s.GetIdentity()))
		}
	}
	return targets, nil
}
