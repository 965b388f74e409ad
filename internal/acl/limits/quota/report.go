package quota

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The kinds of data in the log.
const (
	Messages    store.UsageKind = "messages"
	DeadLetters store.UsageKind = "dead_letters"
)

// deadLetterTimeout bounds how long a report waits for the log.
const deadLetterTimeout = time.Second

// Report returns the current usage of all workspaces that have bytes, also without a limit. While
// the log is unavailable, it has the last count of the dead letters.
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
	add := func(kind store.UsageKind, counts map[string]int64) {
		for workspace, bytes := range counts {
			if bytes <= 0 {
				continue
			}
			if all[workspace] == nil {
				all[workspace] = store.WorkspaceUsage{}
			}
			all[workspace][kind] = bytes
		}
	}
	add(Messages, m.log.AllMessageBytes())
	ctx, cancel := context.WithTimeout(ctx, deadLetterTimeout)
	defer cancel()
	_ = m.pollDeadLetters(ctx)
	m.mu.RLock()
	defer m.mu.RUnlock()
	add(DeadLetters, m.deadLetters)
	return all, nil
}
