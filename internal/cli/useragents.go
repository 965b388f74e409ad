package cli

import (
	"context"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	userAgentsKey = "auth.user_agents"

	allAgentsOpen  = "a user's token reaches every agent of its workspace, also the internal ones"
	listUserAgents = "list the agents for users in " + userAgentsKey + ", such as [shop::assistant]"
)

// checkUserAgents rejects the key while a gateway that would not enforce it can use the database.
func checkUserAgents(ctx context.Context, cfg *config.Config, s store.Store) error {
	if cfg.Auth.UserAgents == nil {
		return nil
	}
	return s.RequireFinal(ctx, store.EventsAndPermissionsSchema, userAgentsKey)
}

// userAgentsYAML returns the key for the file that init writes, as a comment if it is not set.
func userAgentsYAML(agents config.AgentPatterns) string {
	if agents == nil {
		return "# auth:\n#   user_agents: [shop::assistant]"
	}
	quoted := make([]string, len(agents))
	for i, agent := range agents {
		quoted[i] = strconv.Quote(agent)
	}
	return "auth:\n  user_agents: [" + strings.Join(quoted, ", ") + "]"
}
