package tables

import (
	"context"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	ofDeployment    = `select cast('' as text) as holder, count(*) as used from `
	ofEachWorkspace = `select '` + store.KVWorkspaceAccount + `' || workspace as holder, count(*) as used from `
	// clientAccounts omits the gateway's own keys, which the configuration does not limit.
	clientAccounts = ` from kv_accounts where account like '` + store.KVWorkspaceAccount + `%' or account like 'implementation %'`
)

// limitUses counts the same rows as the check of each limit.
var limitUses = []struct{ limit, query string }{
	{store.LimitKeys, `select account as holder, keys as used` + clientAccounts},
	{store.LimitKeyBytes, `select account as holder, bytes as used` + clientAccounts},
	{store.LimitRules, ofDeployment + `rules`},
	{store.LimitSubjectGrants, `select subject_type || ' ' || subject_id as holder, count(*) as used from grants group by subject_type, subject_id`},
	{store.LimitGrants, ofDeployment + `grants`},
	{store.LimitAPIKeys, ofDeployment + `api_keys`},
	{store.LimitRevocations, ofDeployment + countedRevocations},
	{store.LimitImplementations, ofDeployment + `implementations`},
	{store.LimitAgentControls, ofDeployment + `agent_controls`},
	{store.LimitCards, ofEachWorkspace + `cards group by workspace`},
	{store.LimitDelayedTasks, ofEachWorkspace + `tasks where delayed_until <> '' group by workspace`},
	{store.LimitSchedules, ofEachWorkspace + `schedules group by workspace`},
}

// LimitUses implements [store.Census].
func (t *Tables) LimitUses(ctx context.Context, each int) ([]store.LimitUse, error) {
	parts := make([]string, len(limitUses))
	for i, u := range limitUses {
		parts[i] = fmt.Sprintf(`select '%s', holder, used from (%s order by used desc limit $1) fullest`, u.limit, u.query)
	}
	return readRows(ctx, t.scans(), "measure the limits", strings.Join(parts, " union all "), []any{each},
		func(u *store.LimitUse) []any { return []any{&u.Limit, &u.Holder, &u.Used} })
}
