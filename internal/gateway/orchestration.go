package gateway

import "github.com/aether-gateway/gateway/internal/orchestrator"

// startOrchestration needs the router and the task service.
func (g *Gateway) startOrchestration(o Options) {
	g.Registry = orchestrator.NewRegistry(o.Store, o.Store, o.Logger)
	g.Orchestration = orchestrator.New(orchestrator.Options{
		Store: o.Store, Tasks: g.Tasks, Registry: g.Registry, Presence: o.Presence, Backlog: backlogs{g.Router, o.Store}, Logger: o.Logger, Now: o.Now,
		Maintenance: g.Maintenance, StartDeadline: o.StartDeadline, MaxAttempts: o.StartAttempts, Budgets: o.StartBudgets,
	})
	g.Router.SetLauncher(g.Orchestration)
}
