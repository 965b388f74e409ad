package quota

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// Messages is the kind of data that is in the log.
const Messages store.UsageKind = "messages"

// Report returns the current usage of all workspaces that have bytes, also without a limit.
func (m *Meter) Report(ctx context.Context) (map[string]store.WorkspaceUsage, error) {
	m.log.RecountMessages(ctx)
	return m.Estimate(ctx)
}

// Estimate is [Meter.Report] without a new count of the messages. It can be too high for a workspace that is far from its quota.
func (m *Meter) Estimate(ctx context.Context) (map[string]store.WorkspaceUsage, error) {
	all, err := m.o.Store.AllUsage(ctx)
	if err != nil {
		return nil, err
	}
	for workspace, bytes := range m.log.AllMessageBytes() {
		if bytes <= 0 {
			continue
		}
		if all[workspace] == nil {
			all[workspace] = store.WorkspaceUsage{}
		}
		all[workspace][Messages] = bytes
	}
	return all, nil
}
