package app

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/task/webhook"
)

// webhookEndpoints reads the secrets of the configured webhooks, and checks their options. It contacts none of them.
func webhookEndpoints(cfg *config.Config) (endpoints []webhook.Endpoint, problems config.Problems) {
	for i, entry := range cfg.Webhooks {
		secret, err := ReadToken(entry.SecretFile)
		endpoint := webhook.Endpoint{Name: entry.Name, URL: entry.URL, Secret: secret, Workspaces: entry.Workspaces, Events: entry.Events}
		if err != nil {
			err = fmt.Errorf("secret_file: %w", err)
		} else {
			err = endpoint.Check()
		}
		if err != nil {
			problems = append(problems, config.Problem{Key: fmt.Sprintf("webhooks[%d]", i), Source: cfg.Source("webhooks"), Text: err.Error()})
		}
		endpoints = append(endpoints, endpoint)
	}
	return endpoints, problems
}
