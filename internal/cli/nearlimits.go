package cli

import (
	"cmp"
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/store"
)

// limitWords has what each limit counts, what the gateway rejects when it is reached, and how to make room.
var limitWords = map[string]struct{ items, rejected, fix string }{
	census.StoredBytesKey: {
		"", "new calls and messages, and running calls wait for room, which `gateway calls list` shows",
		census.StoredBytesAdvice,
	},
	census.OpenTasksKey: {"open tasks", "new calls", "raise " + census.OpenTasksKey + ", or end some; `gateway tasks queues` shows which workers are missing"},
	census.AddressesKey: {
		"addresses", "messages to new offline addresses, and new durable pools",
		"raise " + census.AddressesKey + "; an unused address, such as a closed window, expires with streams.retention.max_age",
	},
	store.LimitDelayedTasks: {
		"delayed tasks", "new delayed tasks, and a message that sets an agent's first timer waits",
		"raise " + census.OpenTasksKey + ", of which this limit is half; each agent with timers takes one delayed task",
	},
	store.LimitKeys:            {"stored keys", "new keys and checkpoints", "raise " + store.LimitKeys + ", or delete some"},
	store.LimitKeyBytes:        {"", "new and larger values", "raise " + store.LimitKeyBytes + ", or delete some keys"},
	store.LimitRules:           {"rules", "new rules", "raise " + store.LimitRules + ", or run `gateway rule remove`"},
	store.LimitSubjectGrants:   {"grants", "new grants", "raise " + store.LimitSubjectGrants + ", or revoke some"},
	store.LimitGrants:          {"grants", "new grants", "revoke some, or shorten grants.lifetime"},
	store.LimitAPIKeys:         {"API keys", "new API keys", "revoke unused API keys early, because they count until the gateway deletes them"},
	store.LimitRevocations:     {"revocations", "further revocations", "issue tokens with a short lifetime instead of revoking each"},
	store.LimitImplementations: {"registered implementations", "new ones", "remove the unused ones"},
	store.LimitAgentControls:   {"pauses and limits of agents", "new ones", "remove some with `gateway agents resume` and `gateway agents limit`"},
	store.LimitCards:           {"agent cards", "new cards", "remove some with `gateway agents remove`"},
	store.LimitSchedules:       {"schedules", "new schedules", "raise limits.schedules_per_workspace, or delete some; `gateway schedules list` shows them"},
}

// describeLimit words the warning of status and doctor about a limit that is near.
func describeLimit(n census.NearLimit) (text, fix string) {
	words := limitWords[n.Key] // a later release may report another limit
	use := fmt.Sprintf("%d of %d %s", n.Used, n.Limit, cmp.Or(words.items, n.Key))
	switch n.Key {
	case census.StoredBytesKey:
		use = fmt.Sprintf("%s of its storage quota of %s", byteSize(n.Used), byteSize(n.Limit))
	case store.LimitKeyBytes:
		use = fmt.Sprintf("%s of %s for stored keys", byteSize(n.Used), byteSize(n.Limit))
	}
	holder := printable(cmp.Or(n.Holder, "workspace "+n.Workspace))
	text = fmt.Sprintf("%s uses %s (%d%%); at the limit, the gateway refuses %s", holder, use, n.Percent(), cmp.Or(words.rejected, "more"))
	return text, cmp.Or(words.fix, "raise "+n.Key)
}

// describeRouteWait words the warning of status about a route that waits for room.
func describeRouteWait(w *adminv1.RouteWait) (text, fix string) {
	text = fmt.Sprintf("route %s waits for room in the storage quota of workspace %s; its oldest message was sent at %s",
		w.GetRoute(), w.GetWorkspace(), time.UnixMilli(w.GetOldestMs()).UTC().Format(time.RFC3339))
	return text, "raise " + census.StoredBytesKey + ", or make room, before retention removes the waiting messages"
}
