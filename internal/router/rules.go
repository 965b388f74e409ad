package router

import (
	"context"

	"github.com/aether-gateway/gateway/internal/policy"
)

// reloadEvery is after how many looks the rules are read anew whatever their
// version: a restored database may have another past.
const reloadEvery = 20

// Rules returns the rules of operators, which this router keeps up to date.
func (r *Router) Rules() *policy.Book { return r.rules }

// refreshRules returns what keeps the copy of the rules up to date. Nobody is
// served before it has been read once; when the store is away later, what is
// known stays in force.
func (r *Router) refreshRules() func(context.Context) error {
	n := 0
	return func(ctx context.Context) error {
		if n++; n%reloadEvery == 0 {
			return r.rules.Reload(ctx)
		}
		return r.rules.Refresh(ctx)
	}
}
