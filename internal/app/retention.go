package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	TaskRetentionKey         = "tasks.retention"
	ConversationRetentionKey = "conversations.retention"
	// conversationRetentionSchema is the first schema version that excludes the gateways that would delete kept conversations.
	conversationRetentionSchema = 41
)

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
	if ConversationsAtRisk(ctx, remembered, s) {
		log.Warn("configuration: " + UnprotectedConversationsWarning)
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

// FormerRetention checks that the store permits the configured retention, and returns the remembered one.
//
// Gateways before 0.5.0 have remembered nothing. If they have kept tasks for over a day longer than
// cfg would, the age that those tasks have reached stands in for their setting.
func FormerRetention(ctx context.Context, cfg *config.Config, s store.Store) (map[string]int64, error) {
	if cfg.Conversations.Retention > 0 {
		err := s.RequireFinal(ctx, conversationRetentionSchema, ConversationRetentionKey)
		if err != nil {
			return nil, err
		}
	}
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

// UnprotectedConversationsWarning explains the risk that [ConversationsAtRisk] finds.
const UnprotectedConversationsWarning = "a gateway of 0.4.0 can use this database, and would delete the chats that the remembered " +
	ConversationRetentionKey + " keeps; upgrade all gateways, and run `gateway migrate finalize`"

// ConversationsAtRisk reports that `migrate down` has undone the finalisation that a remembered retention needs.
// A refusal to start would prevent the upgrade that ends the risk.
func ConversationsAtRisk(ctx context.Context, remembered map[string]int64, s store.Store) bool {
	if remembered[ConversationRetentionKey] <= 0 {
		return false
	}
	err := s.RequireFinal(ctx, conversationRetentionSchema, ConversationRetentionKey)
	_, notFinal := errors.AsType[*store.NotFinalError](err)
	return notFinal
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
