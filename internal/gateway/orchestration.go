package gateway

import "github.com/aether-gateway/gateway/internal/orchestrator"

// startOrchestration needs the router and the task service.
func (g *Gateway) startOrchestration(o Options) {
	g.Registry = orchestrator.NewRegistry(o.Store, o.Store, o.Logger)
	g.Orchestration = orchestrator.New(orchestrator.Options{
		Store: o.Store, Writer: g.Tasks.Writer, Creation: g.Tasks.Creation, Dispatcher: g.Tasks.Dispatcher(), Controls: g.Tasks.Controls(),
		Registry: g.Registry, Presence: o.Presence, Backlog: backlogs{g.Router, o.Store}, Logger: o.Logger, Now: o.Now,
		Maintenance: g.Maintenance, StartDeadline: o.StartDeadline, MaxAttempts: o.StartAttempts, Budgets: o.StartBudgets,
		Messages: poolMessages{g.Router, o.Store, o.Store}, Exists: g.Router.Workspaces().Exists, PublicURL: func() string { return g.Cards.BaseURL },
	})
	g.Router.SetLauncher(g.Orchestration)
	g.Peers.Handle(kindPoolMembers, poolMembers{g}.describe)
	g.Router.SetCallServers(poolMembers{g})
}
