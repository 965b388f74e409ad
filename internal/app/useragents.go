package app

import (
	"context"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	UserAgentsKey = "auth.user_agents"

	AllAgentsOpenWarning = "a user's token reaches every agent of its workspace, also the internal ones"
	UserAgentsAdvice     = "list the agents for users in " + UserAgentsKey + ", such as [shop::assistant]"
)

// CheckUserAgents rejects the key while a gateway that would not enforce it can use the database.
func CheckUserAgents(ctx context.Context, cfg *config.Config, s store.Store) error {
	if cfg.Auth.UserAgents == nil {
		return nil
	}
	if i := slices.IndexFunc(cfg.Auth.UserAgents, config.IsNarrow); i >= 0 {
		return s.RequireFinal(ctx, store.StableSchema, fmt.Sprintf("the entry %q of %s", cfg.Auth.UserAgents[i], UserAgentsKey))
	}
	return s.RequireFinal(ctx, store.EventsAndPermissionsSchema, UserAgentsKey)
}
