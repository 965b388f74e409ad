package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
)

// examineWideEntries warns of each placeholder in auth.user_agents that opens both addresses of a hosted agent.
func examineWideEntries(ctx context.Context, r *report, cfg *config.Config, s store.Store) {
	if len(cfg.Auth.UserAgents) == 0 {
		return
	}
	registered, _, err := s.Implementations(ctx)
	if r.failed(err) {
		return
	}
	fits := func(pattern, name string) bool { return pattern == "*" || name == "" || pattern == name }
	for _, entry := range cfg.Auth.UserAgents {
		parts := strings.Split(entry, "::")
		opensHosted := func(i store.Implementation) bool {
			return i.Hosted && fits(parts[0], i.Workspace) && fits(parts[1], i.Name)
		}
		if len(parts) == 3 && slices.ContainsFunc(registered, opensHosted) {
			r.add(levelWarning, fmt.Sprintf("the entry %q of %s also opens a tu address, at which a host runs a second agent with a state of its own", entry, app.UserAgentsKey),
				fmt.Sprintf("write %q, unless users need both addresses", "ag::"+entry))
		}
	}
}
