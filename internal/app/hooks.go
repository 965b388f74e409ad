package app

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

// openHooks reads and checks the secrets of the configured hooks. Package config has checked their other options.
func openHooks(cfg *config.Config) (hooks []hook.Hook, problems config.Problems) {
	hooks = make([]hook.Hook, len(cfg.Hooks))
	for i, entry := range cfg.Hooks {
		to, _ := topology.ParseHookTarget(entry.To)
		hooks[i], _ = hook.New(entry.Name, hook.Format(entry.HookFormat), to)
		for j, path := range entry.SecretFiles {
			key := fmt.Sprintf("hooks[%d].secret_file", i)
			if len(entry.SecretFiles) > 1 {
				key += fmt.Sprintf("[%d]", j)
			}
			secret, err := ReadToken(path)
			if err == nil {
				err = hooks[i].AddSecret(secret)
			}
			if err != nil {
				problems = append(problems, config.Problem{Key: key, Source: cfg.Source("hooks"), Text: err.Error()})
			}
		}
	}
	return hooks, problems
}
