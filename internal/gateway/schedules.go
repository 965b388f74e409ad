package gateway

import (
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/task/schedule"
)

// startSchedules follows startCards: a firing passes the checks of a request over HTTP.
func (g *Gateway) startSchedules(o Options) {
	g.Schedules = schedule.New(schedule.Options{
		Store: o.Store, Access: g.Tasks.Access, Creation: g.Tasks.Creation, Queries: g.Tasks.Queries,
		Files: g.Files, Admit: g.behindFrontend.Readmit, Ready: g.accepting, Audit: g.Audit, Refusals: g.refusals, Now: o.Now,
		MaxPerWorkspace: o.MaxSchedules, Writer: g.Tasks.Writer, RenewRoles: auth.RenewRoles,
	})
	g.behindFrontend.Schedules = g.Schedules
	g.Maintenance.Add(g.Schedules.Jobs()...)
}
