package dispatch

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// listedTools caches the names of the tools by connector, for one pass over a queue.
type listedTools map[string][]string

// candidatesByPayload is [Dispatcher.candidates] for a pool with an MCP server's connector. It narrows q to the
// connectors if the call asks for a tool, and otherwise to the other workers.
//
// A request such as {"name": "two"} suits both. A connector gets it if the pool has no other worker and cannot
// launch one. Once the call has steps, it stays with the kind of worker that has stored them.
func (d *Dispatcher) candidatesByPayload(ctx context.Context, t *store.Task, q *candidateRequest, listed listedTools) (all []candidate, absent bool) {
	payload, err := d.o.Store.TaskPayload(ctx, t.ID)
	if d.o.LogFailure("reading the input of a task failed", err); err != nil {
		return nil, false
	}
	request, invalid := catalog.ParseToolRequest(payload)
	q.OnlyTools = &request.Explicit
	all, absent = d.candidates(ctx, *q)
	if request.Explicit || invalid != nil {
		return all, absent
	}
	if !machine.NeverRan(t) {
		steps, err := d.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID})
		if d.o.LogFailure("reading the steps of a call failed", err); err != nil {
			return nil, false
		}
		if len(steps) > 0 {
			q.OnlyTools = new(slices.ContainsFunc(steps, func(s store.CallStep) bool { return journalid.ToolStepOf(s.Name) == journalid.ToolCheck }))
			return d.candidates(ctx, *q)
		}
	}
	if absent && !d.CanLaunchFor(t) {
		if connectors := d.connectorsFor(ctx, t, request, *q, listed); len(connectors) > 0 {
			q.OnlyTools = new(true)
			return connectors, false
		}
	}
	return all, absent
}

// connectorsFor returns the candidates among a pool's connectors that can answer a request. If none lists the tool,
// it returns all for a new call, which a connector then rejects. A call that has run waits for its worker instead.
func (d *Dispatcher) connectorsFor(ctx context.Context, t *store.Task, request catalog.ToolRequest, q candidateRequest, listed listedTools) []candidate {
	q.OnlyTools = new(true)
	connectors, _ := d.candidates(ctx, q)
	able := slices.DeleteFunc(slices.Clone(connectors), func(c candidate) bool {
		if _, known := listed[c.Identity]; !known {
			listed[c.Identity], _ = card.Tools(ctx, d.o.Store, c.Identity)
		}
		return !request.List && !slices.Contains(listed[c.Identity], request.Name)
	})
	if len(able) == 0 && machine.NeverRan(t) {
		return connectors
	}
	return able
}
