package config

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

// Entry is one key and its value, for printing.
type Entry struct {
	Key string `json:"key"`
	// Value is the value as text, with passwords redacted.
	Value  string `json:"value"`
	Source Source `json:"source"`
}

// Entries lists every key of the mode with its value. The result contains no secrets.
func (c *Config) Entries() []Entry {
	entries := make([]Entry, 0, len(table))
	for i := range table {
		k := &table[i]
		if k.Only != "" && k.Only != c.Mode {
			continue
		}
		entries = append(entries, Entry{Key: k.Name, Value: c.text(k), Source: c.sources[k.Name]})
	}
	return entries
}

// text formats the value of a key, with passwords redacted.
func (c *Config) text(k *Key) string {
	switch v := k.field(c).(type) {
	case *string:
		if k.Secret() {
			return RedactURL(*v)
		}
		if k.PasswordOf != "" || strings.HasSuffix(k.Name, ".key_file") {
			return input.SecretPath(*v)
		}
		return *v
	case *[]string:
		shown := make([]string, len(*v))
		for i, s := range *v {
			shown[i] = RedactURL(s)
		}
		return strings.Join(shown, ",")
	case *AgentPatterns:
		return v.text()
	case *Names:
		return strings.Join(*v, ",")
	case *[]Provider:
		return providersText(*v)
	case *[]Webhook:
		return webhooksText(*v)
	case *[]Hook:
		return hooksText(*v)
	case *[]Origin:
		shown := make([]string, len(*v))
		for i, o := range *v {
			shown[i] = string(o)
		}
		return strings.Join(shown, ",")
	case *[]KeyFile:
		shown := make([]string, len(*v))
		for i, f := range *v {
			shown[i] = input.SecretPath(f.Path)
			if f.Alg != "" {
				shown[i] = f.Alg + ":" + shown[i]
			}
		}
		return strings.Join(shown, ",")
	case *[]Placement:
		return placementText(*v)
	case *[]CertificateEntry:
		return certificatesText(*v)
	case *[]topology.Topic:
		return topicsText(*v)
	case *[]topology.Trigger:
		return triggersText(*v)
	case *[]topology.Route:
		return routesText(*v)
	case *bool:
		return strconv.FormatBool(*v)
	case *int:
		return strconv.Itoa(*v)
	case *int64:
		if k.Auto && *v < 0 {
			return auto
		}
		return strconv.FormatInt(*v, 10)
	case *time.Duration:
		if k.Auto && *v < 0 {
			return auto
		}
		if k.Forever && *v == Forever {
			return forever
		}
		return FormatDuration(*v)
	case *Size:
		if k.Auto && *v < 0 {
			return auto
		}
		return v.String()
	}
	return ""
}

// placementText formats the rules in YAML's flow form, which parsePlacement accepts.
func placementText(rules []Placement) string {
	if len(rules) == 0 {
		return ""
	}
	shown := make([]string, len(rules))
	for i, r := range rules {
		switch {
		case r.Address != "":
			shown[i] = fmt.Sprintf("{address: %q}", r.Address)
		case r.Workspace != "":
			shown[i] = fmt.Sprintf("{prefix: %s, workspace: %q}", r.Prefix, r.Workspace)
		default:
			shown[i] = fmt.Sprintf("{prefix: %s}", r.Prefix)
		}
	}
	return "[" + strings.Join(shown, ", ") + "]"
}
