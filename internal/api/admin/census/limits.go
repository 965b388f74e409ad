package census

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

// The configuration keys of the [Limits].
const (
	StoredBytesKey = "limits.stored_bytes_per_workspace"
	OpenTasksKey   = "tasks.max_open"
	AddressesKey   = "limits.addresses_per_workspace"
)

// StoredBytesAdvice is the remedy for a workspace that is near its storage quota.
const StoredBytesAdvice = "raise " + StoredBytesKey + ", or make room; `gateway workspace usage` shows what it stores, " +
	"and users' conversations stay unless conversations.retention limits them"

const (
	// nearPercent is the use of a limit from which it is near. The alert rules have the same threshold.
	nearPercent = 80
	// maxNear bounds a list of near limits; it keeps the fullest.
	maxNear = 100
	// A gateway checks the limits every checkEvery. It repeats a warning after remindAfter, or
	// when the use has grown by remindPercent of the limit.
	checkEvery    = 30 * time.Second
	remindAfter   = time.Hour
	remindPercent = 5
)

// Limits are the configured limits on data that accumulates; 0 is no limit.
type Limits struct {
	// At these two, a workspace rejects new calls.
	StoredBytes, OpenTasks                          int64
	Addresses, Keys, KeyBytes, Rules, SubjectGrants int64
	Schedules                                       int64
}

// NearLimit is the use of a limit.
type NearLimit struct {
	Workspace, Key string
	// Holder says what uses the limit, if Workspace is empty.
	Holder      string
	Used, Limit int64
}

// Percent returns the use of the limit, rounded down. It can exceed 100.
func (n NearLimit) Percent() int64 { return 100 * n.Used / max(n.Limit, 1) }

// Near returns the limits that are near, the fullest first. uses is a result of [Limits.Uses], or nil.
func (l Limits) Near(storage map[string]store.WorkspaceUsage, open []store.OpenTaskCount, uses []NearLimit) (near []NearLimit) {
	check := func(n NearLimit) {
		if n.Limit > 0 && n.Percent() >= nearPercent {
			near = append(near, n)
		}
	}
	for workspace, usage := range storage {
		if workspace != "" { // data without a workspace has no quota
			check(NearLimit{Workspace: workspace, Key: StoredBytesKey, Used: usage.Total(), Limit: l.StoredBytes})
		}
	}
	for _, count := range open {
		check(NearLimit{Workspace: count.Workspace, Key: OpenTasksKey, Used: count.Tasks, Limit: l.OpenTasks})
	}
	for _, use := range uses {
		check(use)
	}
	slices.SortFunc(near, func(a, b NearLimit) int {
		return cmp.Or(cmp.Compare(b.Percent(), a.Percent()), cmp.Compare(a.Workspace, b.Workspace), cmp.Compare(a.Key, b.Key), cmp.Compare(a.Holder, b.Holder))
	})
	return near[:min(len(near), maxNear)]
}

// NearLimits is [Limits.Near] for the current counts. It also returns their time.
func (c *Census) NearLimits(ctx context.Context) ([]NearLimit, time.Time, error) {
	var storage map[string]store.WorkspaceUsage
	open, at, err := c.OpenTasks(ctx)
	if err == nil && c.limits.StoredBytes > 0 {
		storage, _, err = c.Storage(ctx)
	}
	if err != nil {
		return nil, at, err
	}
	uses, _, err := c.LimitUses(ctx)
	return c.limits.Near(storage, open, uses), at, err
}

// LogNearLimits returns the job that warns of the near limits that stop new calls. logger may be nil.
func (c *Census) LogNearLimits(logger *slog.Logger) maintenance.Job {
	log := &limitLog{census: c, logger: cmp.Or(logger, slog.New(slog.DiscardHandler))}
	return maintenance.Job{Name: "check the limits of workspaces", Every: checkEvery, Timeout: countTimeout, Run: log.check}
}

// limitLog remembers the last warning about each limit that is still near.
type limitLog struct {
	census *Census
	logger *slog.Logger
	warned map[string]warning // by workspace and key
}

type warning struct {
	percent int64
	at      time.Time
}

// check makes its own counts, because a reused one could be that of its last run.
func (l *limitLog) check(ctx context.Context) error {
	var storage map[string]store.WorkspaceUsage
	open, err := l.census.openTasks.count(ctx)
	if err == nil && l.census.limits.StoredBytes > 0 {
		storage, err = l.census.estimateStorage(ctx)
	}
	if err != nil {
		return err
	}
	near := l.census.limits.Near(storage, open, nil)
	warned := make(map[string]warning, len(near))
	for _, n := range near {
		id := n.Workspace + " " + n.Key
		last, known := l.warned[id]
		if !known || n.Percent() >= last.percent+remindPercent || time.Since(last.at) >= remindAfter {
			details := []any{"workspace", n.Workspace, "setting", n.Key, "percent", n.Percent(), "used", n.Used, "limit", n.Limit}
			if n.Key == StoredBytesKey {
				details = append(details, "fix", StoredBytesAdvice)
			}
			l.logger.Warn("a workspace is near a limit at which the gateway refuses new calls", details...)
			last = warning{percent: n.Percent(), at: time.Now()}
		}
		warned[id] = last
	}
	l.warned = warned
	return nil
}
