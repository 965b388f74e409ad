package app

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

const TaskRetentionKey = "tasks.retention"

// settleRetention stores the retention settings that cfg sets, and gives cfg the remembered values
// of the others. It must run before anything that deletes data.
func settleRetention(ctx context.Context, cfg *config.Config, log *slog.Logger, s store.Store) error {
	remembered, err := FormerRetention(ctx, cfg, s)
	if err != nil {
		return err
	}
	former := *cfg
	for _, change := range former.ApplyRetention(remembered) {
		level := slog.LevelInfo
		if change.KeepsMore {
			level = slog.LevelWarn
		}
		log.Log(ctx, level, "configuration: "+DescribeRetention(cfg, change))
	}
	AdoptRetention(cfg, remembered)
	// A default is stored only where nothing is, so that a later start can say what it changes.
	for key, value := range cfg.RetentionValues() {
		overwrite := cfg.IsSet(key)
		err = s.RememberRetention(ctx, key, value, overwrite)
		if err != nil {
			return err
		}
	}
	return nil
}

// AdoptRetention gives cfg the remembered values of the retention settings that it does not set, as a start does.
func AdoptRetention(cfg *config.Config, remembered map[string]int64) {
	unset := maps.Clone(remembered)
	maps.DeleteFunc(unset, func(key string, _ int64) bool { return cfg.IsSet(key) })
	cfg.ApplyRetention(unset)
}

// FormerRetention returns the remembered retention.
//
// A used store may remember none. If it has kept tasks for over a day longer than cfg would, the
// age that those tasks have reached stands in for the setting.
func FormerRetention(ctx context.Context, cfg *config.Config, s store.Store) (map[string]int64, error) {
	remembered, err := s.RememberedRetention(ctx)
	if _, found := remembered[TaskRetentionKey]; found || err != nil {
		return remembered, err
	}
	const day = 24 * time.Hour
	span, err := s.RetainedTaskSpan(ctx)
	if span > cfg.Tasks.Retention+day {
		remembered[TaskRetentionKey] = int64(span.Truncate(day) + day)
	}
	return remembered, err
}

// DescribeRetention says what a start with cfg does about a remembered value.
func DescribeRetention(cfg *config.Config, c config.RetentionChange) string {
	switch {
	case !cfg.IsSet(c.Key):
		return fmt.Sprintf("%s is not set, so the gateway keeps the earlier value %s; set it to the value that you want, or to %s for the default", c.Key, c.Remembered, c.Configured)
	case c.KeepsMore:
		return fmt.Sprintf("%s falls from %s to %s; the gateways delete the data beyond it", c.Key, c.Remembered, c.Configured)
	}
	return fmt.Sprintf("%s changes from %s to %s", c.Key, c.Remembered, c.Configured)
}
