package quota

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// UnindexedCalls omits the calls of full workspaces, so that the index does not read them in vain. Its sweep finds
// them when there is room again.
func (g guarded) UnindexedCalls(ctx context.Context, ids []string) ([]store.Task, error) {
	calls, err := g.Store.UnindexedCalls(ctx, ids)
	return slices.DeleteFunc(calls, func(call store.Task) bool { return !g.m.fits(write{call.Workspace, 1, newWork}) }), err
}

// IndexCalls skips the entries of full workspaces. The last entry may exceed the quota: otherwise the workspace
// would not become full, and the index would read that call again and again.
func (g guarded) IndexCalls(ctx context.Context, entries []store.CallWords) (int64, error) {
	admitted := make([]store.CallWords, 0, len(entries))
	for _, e := range entries {
		if g.m.fits(write{e.Call.Workspace, 1, newWork}) {
			done := g.m.count(e.Call.Workspace, e.Size())
			defer done()
			admitted = append(admitted, e)
		}
	}
	if len(admitted) == 0 {
		return 0, nil
	}
	return g.Store.IndexCalls(ctx, admitted)
}

// count admits bytes without a check, and returns the function that reports the end of their write.
func (m *Meter) count(workspace string, bytes int64) (done func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.admit(m.account(workspace), bytes)
}
