package gateway

import (
	"time"

	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/card"
)

// startCards builds the registry of cards and the services of the HTTP frontend. o.Verifier does not
// accept task tokens yet: only a session notices the end of their task.
func (g *Gateway) startCards(o Options) {
	g.Cards = &card.Registry{Store: o.Store, AllowPublic: o.PublicCards, Logger: o.Logger}
	g.frontend = o.Frontend
	if g.frontend != nil {
		g.Cards.BaseURL = g.frontend.PublicURL()
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	g.behindFrontend = httpapi.Services{
		Verifier: o.Verifier, Revocations: g.Trust, Failures: o.Failures, Limits: g.Limits, Memory: g.memory, Audit: g.Audit, Refusals: g.refusals,
		Router: g.Router, Tasks: g.Tasks, Events: o.Store, Cards: g.Cards, Files: g.Files, Targets: g.Targets, Now: o.Now,
		Hooks: o.Hooks, HookRejections: hook.NewRejections(o.Hooks, o.Logger),
	}
}
