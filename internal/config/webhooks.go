package config

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

const (
	webhookExample = "[{name: backend, url: 'https://app.example.com/hooks', secret_file: hook.secret, workspaces: [demo]}]"
	// maxWebhooks bounds the backlogs that a gateway polls.
	maxWebhooks = 64
)

// Webhook is an endpoint for the events of calls. Package webhook defines what the options mean, and
// checks their values.
type Webhook struct {
	Name, URL, SecretFile string
	Workspaces, Events    []string
}

func (w *Webhook) options() []option {
	return []option{{"name", &w.Name}, {"url", &w.URL}, {"secret_file", &w.SecretFile}, {"workspaces", &w.Workspaces}, {"events", &w.Events}}
}

// parseWebhooks reads the entries of the key webhooks.
func parseWebhooks(raw any) ([]Webhook, error) {
	var webhooks []Webhook
	found := entries(raw, webhookExample, func(f *fields) {
		var w Webhook
		f.read(w.options())
		w.Events = keywords(w.Events)
		for _, required := range []string{"name", "url", "secret_file", "workspaces"} {
			if f.values[required] == nil {
				f.fault(required, topology.Missing, "is not set; expected entries such as %s", webhookExample)
			}
		}
		if w.Name != "" && slices.ContainsFunc(webhooks, func(earlier Webhook) bool { return earlier.Name == w.Name }) {
			f.fault("name", topology.UnknownValue, "is %s, like that of an earlier entry", describe(w.Name))
		}
		webhooks = append(webhooks, w)
	})
	switch {
	case len(found) > 0:
		return nil, found
	case len(webhooks) > maxWebhooks:
		return nil, fmt.Errorf("has %d entries; the limit is %d", len(webhooks), maxWebhooks)
	}
	return webhooks, nil
}

// webhooksText formats the webhooks in YAML's flow form. It omits all of a URL but its host, because many
// receivers have a secret in the path.
func webhooksText(webhooks []Webhook) string {
	if len(webhooks) == 0 {
		return ""
	}
	list := make([]string, len(webhooks))
	for i, w := range webhooks {
		parsed, err := url.Parse(RedactURL(w.URL))
		w.URL, w.SecretFile = redacted, input.SecretPath(w.SecretFile)
		if err == nil && parsed.Host != "" {
			w.URL = parsed.Scheme + "://" + parsed.Host + "/" + redacted
		}
		list[i] = braces(optionsText(w.options()))
	}
	return "[" + strings.Join(list, ", ") + "]"
}
