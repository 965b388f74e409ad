package cli

import (
	"context"
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
)

// describeLimit words the warning of status and doctor about a limit that is near.
func describeLimit(n census.NearLimit) (text, fix string) {
	use := fmt.Sprintf("%d of %d", n.Used, n.Limit)
	effect := "at the limit, the gateway refuses new calls"
	fix = "raise " + n.Key
	switch n.Key {
	case census.StoredBytesKey:
		use = fmt.Sprintf("%s of its storage quota of %s", byteSize(n.Used), byteSize(n.Limit))
		effect += " and messages, and running calls wait for room, which `gateway calls list` shows"
		fix += ", or make room; `gateway workspace usage` shows what it stores"
	case census.OpenTasksKey:
		use += " open tasks"
		fix += ", or end some; `gateway tasks queues` shows which workers are missing"
	}
	return fmt.Sprintf("workspace %s uses %s (%d%%); %s", n.Workspace, use, n.Percent(), effect), fix
}

// describeRouteWait words the warning of status about a route that waits for room.
func describeRouteWait(w *adminv1.RouteWait) (text, fix string) {
	text = fmt.Sprintf("route %s waits for room in the storage quota of workspace %s; its oldest message was sent at %s",
		w.GetRoute(), w.GetWorkspace(), time.UnixMilli(w.GetOldestMs()).UTC().Format(time.RFC3339))
	return text, "raise " + census.StoredBytesKey + ", or make room, before retention removes the waiting messages"
}

// examineLimits warns of the configured limits that are near. It reads only the database, which has
// the last saved size of the messages, but not that of the dead letters.
func examineLimits(ctx context.Context, r *report, cfg *config.Config, s store.Store) {
	storage, err := s.AllUsage(ctx)
	if r.failed(err) {
		return
	}
	for partition := range gateway.Placement(cfg).Count() {
		saved, _, err := s.LoadStored(ctx, partition)
		if r.failed(err) {
			return
		}
		for _, row := range saved.Rows {
			if storage[row.Workspace] == nil {
				storage[row.Workspace] = store.WorkspaceUsage{}
			}
			storage[row.Workspace][quota.Messages] += row.Bytes
		}
	}
	open, err := s.CountOpenTasks(ctx)
	if r.failed(err) {
		return
	}
	limits := census.Limits{StoredBytes: int64(cfg.Limits.StoredBytesPerWorkspace), OpenTasks: cfg.Tasks.MaxOpen}
	for _, n := range limits.Near(storage, open) {
		text, fix := describeLimit(n)
		r.add(levelWarning, text, fix)
	}
}
