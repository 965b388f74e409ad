package cli

import (
	"cmp"
	"context"
	"fmt"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// The sample of each budget has this many root calls and as many below them, and the beginning of their output.
const sampledCalls, sampledEvents, sampledBytes = 20, 10_000, 1 << 20

// examineBudgets warns of the budgets that a caller can avoid, or that miss the tokens of a model.
func examineBudgets(ctx context.Context, r *report, s store.Tasks) {
	controls, err := s.AgentControls(ctx)
	r.failed(err)
	pools := map[store.Pool]*adminv1.AgentControl{}
	for _, c := range controls { // a pool precedes its agents
		if !c.HasBudget() {
			continue
		}
		pool := "tb::" + c.Workspace + "::" + c.Implementation
		budgets := &adminv1.AgentControl{TokensPerCall: c.TokensPerCall, TokensPerCallerDay: c.TokensPerCallerDay}
		if c.Target == "" {
			pools[c.Pool] = budgets
		} else if flags := missingBudgets(budgets, pools[c.Pool]); flags != "" {
			r.add(levelWarning, fmt.Sprintf(openPoolWarning, c.Target, pool), "run `gateway agents limit "+shellWord(pool)+flags+"`")
		}
		if e, err := findUncounted(ctx, s, &c); !r.failed(err) && e != nil {
			r.add(levelWarning, fmt.Sprintf("the budget of %s misses tokens: the model %q gave no token counts in the call %s", cmp.Or(c.Target, pool), e.ReportedModel(), e.TaskID),
				"make the model's server report its usage; the worker's log names the model's setting")
		}
	}
}

// findUncounted returns a report of no tokens among the recent calls under a control, or nil.
func findUncounted(ctx context.Context, s store.Tasks, c *store.AgentControl) (*store.TaskEvent, error) {
	recent := store.TaskFilter{
		Workspaces: []string{c.Workspace}, Implementation: c.Implementation, Target: c.Target, Calls: true, Roots: true, NotStates: []store.TaskState{store.TaskQueued},
	}
	roots, _, err := s.SearchTasks(ctx, recent, store.TaskPage{}, sampledCalls, 1)
	if len(roots) == 0 {
		return nil, err
	}
	var trees store.TaskFilter
	for _, root := range roots {
		trees.RootIDs = append(trees.RootIDs, root.RootID)
	}
	below, err := s.Tasks(ctx, trees, store.TaskPage{}, sampledCalls)
	for _, call := range append(roots, below...) {
		pages, err := s.ReadTaskEvents(ctx, []store.TaskCursor{{TaskID: call.ID}}, sampledEvents, sampledBytes)
		if err != nil {
			return nil, err
		}
		for _, e := range pages[0].Events {
			if e.IsReport() && !e.Detail.Replayed && e.Origin() == 0 && e.ReportedTokens() == (store.Tokens{}) {
				return &e, nil
			}
		}
	}
	return nil, err
}
