package cli

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
)

// segmentPage bounds a read of the backlog index.
const segmentPage = 1024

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
	settings := keeper.Settings{SegmentBytes: gateway.SegmentBytes(cfg)}
	ofLog, ofCopies := describeLogSize(cfg, copies)
	if x.roomForLog != nil {
		ofLog += "; the disk has room for " + byteSize(*x.roomForLog)
		settings.SmallDisk = *x.roomForLog < app.LogSize(cfg)
	}
	hasQuota := cfg.Limits.StoredBytesPerWorkspace > 0
	if settings.SmallDisk && !hasQuota {
		r.add(levelWarning, ofLog, "lower streams.retention.max_bytes, or enlarge the disk")
	} else {
		r.ok("%s", ofLog)
	}
	r.ok("%s", ofCopies)
	reason, err := storedFallback(ctx, cfg, s, settings)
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

// storedFallback is [keeper.Keeper.Fallback], as far as the database shows it.
func storedFallback(ctx context.Context, cfg *config.Config, s store.Store, settings keeper.Settings) (keeper.Fallback, error) {
	maxBytes := int64(cfg.Streams.Retention.MaxBytes)
	if reason := keeper.FallbackOf(maxBytes, settings); reason != "" {
		return reason, nil
	}
	err := s.RequireFinal(ctx, store.CopiesSchema, "copying messages")
	if _, upgrading := errors.AsType[*store.NotFinalError](err); upgrading {
		return keeper.NotFinal, nil
	}
	if err != nil {
		return "", err
	}
	lateAfter := maxBytes/2 + (maxBytes/2-settings.SegmentBytes)/2 // half of the copier's margin
	for partition := range gateway.Placement(cfg).Count() {
		indexed, err := s.IndexMark(ctx, partition)
		if err != nil {
			return "", err
		}
		mark, err := s.CopyMark(ctx, partition)
		switch {
		case err != nil:
			return "", err
		case mark.Copied.Grown < 0:
			return keeper.Starting, nil
		case indexed.Grown-mark.Copied.Grown > lateAfter:
			return keeper.CopyingIsLate, nil
		}
	}
	return "", nil
}

// examineLimits warns of the limits that are near. It reads only the database, which lacks the size of the dead letters.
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
	measure := measureBacklogs
	if fallback != "" {
		measure = measureLog
	}
	for partition := range gateway.Placement(cfg).Count() {
		err := measure(ctx, s, partition, func(workspace string, bytes int64) {
			if storage[workspace] == nil {
				storage[workspace] = store.WorkspaceUsage{}
			}
			storage[workspace][quota.Messages] += bytes
		})
		if err != nil {
			return nil, err
		}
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

// measureLog adds the last saved size of all messages in a partition.
func measureLog(ctx context.Context, s store.Store, partition int, add func(workspace string, bytes int64)) error {
	saved, _, err := s.LoadStored(ctx, partition)
	for _, row := range saved.Rows {
		add(row.Workspace, row.Bytes)
	}
	return err
}

// measureBacklogs adds the unread messages that the index of a partition lists. A gateway also counts retries,
// running jobs, replays and the backlogs of routes and triggers.
func measureBacklogs(ctx context.Context, s store.Store, partition int, add func(workspace string, bytes int64)) error {
	mark, err := s.CopyMark(ctx, partition)
	if err != nil {
		return err
	}
	nowMS := time.Now().UnixMilli()
	for after := (store.Segment{First: backlog.None}); ; {
		rows, err := s.SegmentsIn(ctx, partition, store.Range{Last: math.MaxInt64}, after, segmentPage)
		if err != nil || len(rows) == 0 {
			return err
		}
		addresses := make([]string, len(rows))
		for i, row := range rows {
			addresses[i] = row.Address
		}
		consumed, err := s.Consumed(ctx, partition, addresses)
		if err != nil {
			return err
		}
		for _, row := range rows {
			messages, err := backlog.Decode(row.Data, row.Sizes)
			if err != nil {
				return fmt.Errorf("the backlog of %s: %w", row.Address, err)
			}
			for _, m := range messages {
				gone := !m.Copied && m.Position < mark.RemovedBelow || m.ExpiresMS != 0 && nowMS > m.ExpiresMS
				if !gone && !row.Listing && !m.Duplicate && m.Position > consumed[row.Address] {
					add(m.Workspace, int64(m.Bytes))
				}
			}
		}
		after = rows[len(rows)-1]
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
