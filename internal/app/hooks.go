package app

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// openHooks reads and checks the secrets of the configured hooks. Package config has checked their other options.
func openHooks(cfg *config.Config) (hooks []hook.Hook, problems config.Problems) {
	hooks = make([]hook.Hook, len(cfg.Hooks))
	for i, entry := range cfg.Hooks {
		to, _ := address.Parse(entry.To)
		secret, err := ReadToken(entry.SecretFile)
		if err == nil {
			hooks[i], err = hook.New(entry.Name, entry.Scheme, secret, to)
		}
		if err != nil {
			problems = append(problems, config.Problem{Key: fmt.Sprintf("hooks[%d].secret_file", i), Source: cfg.Source("hooks"), Text: err.Error()})
		}
	}
	return hooks, problems
}
