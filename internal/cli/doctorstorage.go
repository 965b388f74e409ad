package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
)

// examineStorage reports the space that messages need, how the quota counts them, and the limits that are near.
func examineStorage(ctx context.Context, r *report, configured *config.Config, s store.Store, x examined) {
	remembered, err := s.RememberedRetention(ctx)
	if r.failed(err) {
		return
	}
	cfg := new(*configured)
	app.AdoptRetention(cfg, remembered)
	copies, err := s.CopyBytes(ctx)
	if r.failed(err) {
		return
	}
	keeping := keeperOptions(cfg, s)
	ofLog, ofCopies := describeLogSize(cfg, copies)
	if x.roomForLog != nil {
		ofLog += "; the disk has room for " + byteSize(*x.roomForLog)
		keeping.SmallDisk = *x.roomForLog < app.LogSize(cfg)
	}
	hasQuota := cfg.Limits.StoredBytesPerWorkspace > 0
	if keeping.SmallDisk && !hasQuota {
		r.add(levelWarning, ofLog, "lower streams.retention.max_bytes, or enlarge the disk")
	} else {
		r.ok("%s", ofLog)
	}
	r.ok("%s", ofCopies)
	reason, err := keeper.StoredFallback(ctx, keeping, gateway.Placement(cfg).Count())
	if r.failed(err) {
		return
	}
	switch text, fix := describeFallback(reason); {
	case reason == "" || !hasQuota:
	case fix == "":
		r.ok("%s", text)
	default:
		r.add(levelWarning, text, fix)
	}
	examineLimits(ctx, r, cfg, s, reason)
}

// examineLimits warns of the limits that are near. It reads only the database, which lacks the sizes of
// retries and running jobs.
func examineLimits(ctx context.Context, r *report, cfg *config.Config, s store.Store, fallback keeper.Fallback) {
	ctx, cancel := context.WithTimeout(ctx, scanTimeout)
	defer cancel()
	near, err := findNearLimits(ctx, cfg, s, fallback)
	if err != nil && ctx.Err() != nil {
		r.add(levelWarning, fmt.Sprintf("doctor could not measure the use of the limits in %s", scanTimeout), "run `gateway status`")
		return
	}
	r.failed(err)
	for _, n := range near {
		text, fix := describeLimit(n)
		r.add(levelWarning, text, fix)
	}
}

func findNearLimits(ctx context.Context, cfg *config.Config, s store.Store, fallback keeper.Fallback) ([]census.NearLimit, error) {
	storage, err := s.AllUsage(ctx)
	if err != nil {
		return nil, err
	}
	measure := measureUnfinished
	if fallback != "" {
		measure = measureLog
	}
	messages, err := measure(ctx, cfg, s)
	if err != nil {
		return nil, err
	}
	for name, bytes := range messages {
		if storage[name] == nil {
			storage[name] = store.WorkspaceUsage{}
		}
		storage[name][quota.Messages] += bytes
	}
	open, err := s.CountOpenTasks(ctx)
	if err != nil {
		return nil, err
	}
	addresses, err := router.CountAddresses(ctx, s)
	if err != nil {
		return nil, err
	}
	limits := gateway.Configured(cfg).AccumulatingLimits()
	uses, err := limits.Uses(ctx, s, addresses)
	return limits.Near(storage, open, uses), err
}

// measureLog returns the last saved size of each workspace's messages in the log.
func measureLog(ctx context.Context, cfg *config.Config, s store.Store) (map[string]int64, error) {
	sizes := map[string]int64{}
	for partition := range gateway.Placement(cfg).Count() {
		saved, _, err := s.LoadStored(ctx, partition)
		if err != nil {
			return nil, err
		}
		for _, row := range saved.Rows {
			sizes[row.Workspace] += row.Bytes
		}
	}
	return sizes, nil
}

// measureUnfinished returns the size of each workspace's unfinished messages. It loads the deleted workspaces, the
// members and the erased users, because the keeper's rule asks for them.
func measureUnfinished(ctx context.Context, cfg *config.Config, s store.Store) (map[string]int64, error) {
	registry := workspace.New(workspace.Options{Workspaces: s, Members: s})
	err := errors.Join(registry.Refresh(ctx), registry.Members().Refresh(ctx))
	if err != nil {
		return nil, err
	}
	credentials := trust.Keep(trust.Options{Store: s})
	defer credentials.Close()
	select {
	case <-credentials.Known():
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	registry.SetErased(credentials.Erased)
	o := keeperOptions(cfg, s)
	o.Workspaces = registry
	return keeper.StoredBytes(ctx, o, gateway.Placement(cfg).Count())
}

func keeperOptions(cfg *config.Config, s store.Store) keeper.Options {
	return keeper.Options{
		Settings: keeper.Settings{Store: s, SegmentBytes: gateway.SegmentBytes(cfg)},
		MaxAge:   cfg.Streams.Retention.MaxAge, MaxBytes: int64(cfg.Streams.Retention.MaxBytes),
		Now: time.Now, Logger: slog.New(slog.DiscardHandler),
	}
}

// examineLostMessages warns of what retention has removed lately.
func examineLostMessages(ctx context.Context, r *report, s store.Losses) {
	all, err := s.Losses(ctx)
	r.failed(err)
	for _, loss := range census.RecentLosses(all, time.Now()) {
		if loss.Kind != store.LostClosedWindow {
			text, fix := describeLostMessages(loss)
			r.add(levelWarning, text, fix)
		}
	}
}
