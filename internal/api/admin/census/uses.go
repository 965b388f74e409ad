package census

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
)

// Sizes returns the limits that [Limits.Uses] measures, by name.
func (l Limits) Sizes() map[string]int64 {
	return map[string]int64{
		AddressesKey:               l.Addresses,
		store.LimitKeys:            l.Keys,
		store.LimitKeyBytes:        l.KeyBytes,
		store.LimitRules:           l.Rules,
		store.LimitSubjectGrants:   l.SubjectGrants,
		store.LimitGrants:          store.MaxGrants,
		store.LimitAPIKeys:         store.MaxAPIKeys,
		store.LimitRevocations:     store.MaxRevocations,
		store.LimitImplementations: store.MaxImplementations,
		store.LimitAgentControls:   store.MaxAgentControls,
		store.LimitCards:           store.MaxCards,
		store.LimitDelayedTasks:    int64(create.MaxDelayed(int(l.OpenTasks))),
		store.LimitSchedules:       l.Schedules,
	}
}

// Uses returns the fullest holders of all limits but StoredBytes and OpenTasks, in no order. It omits the limits that
// are off. addresses has the count of each workspace.
func (l Limits) Uses(ctx context.Context, from store.Census, addresses map[string]int64) (uses []NearLimit, err error) {
	counted, err := from.LimitUses(ctx, maxNear)
	if err != nil {
		return nil, err
	}
	for workspace, n := range addresses {
		counted = append(counted, store.LimitUse{Limit: AddressesKey, Holder: store.KVWorkspaceAccount + workspace, Used: n})
	}
	sizes := l.Sizes()
	for _, c := range counted {
		use := NearLimit{Key: c.Limit, Used: c.Used, Limit: sizes[c.Limit]}
		switch workspace, ofWorkspace := strings.CutPrefix(c.Holder, store.KVWorkspaceAccount); {
		case use.Limit <= 0:
			continue
		case !ofWorkspace:
			use.Holder = cmp.Or(c.Holder, "the deployment")
		case workspace == "":
			use.Holder = "the data outside workspaces"
		default:
			use.Workspace = workspace
		}
		uses = append(uses, use)
	}
	return uses, nil
}

// LimitUses is [Limits.Uses] for the current counts. It also returns their time.
func (c *Census) LimitUses(ctx context.Context) ([]NearLimit, time.Time, error) {
	return c.uses.get(ctx)
}
