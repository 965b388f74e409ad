package config

import (
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const hookExample = "[{name: github, scheme: github, secret_file: github.secret, to: 'event::dev'}]"

// validHookName has no dot, because the name is one segment of a subject.
var validHookName = regexp.MustCompile(`^[\w-]{1,64}$`)

// Hook is an endpoint that turns signed requests into events. Package hook defines the schemes.
type Hook struct {
	Name, Scheme, SecretFile, To string
}

func (h *Hook) options() []option {
	return []option{{"name", &h.Name}, {"scheme", &h.Scheme}, {"secret_file", &h.SecretFile}, {"to", &h.To}}
}

// parseHooks reads the entries of the key hooks.
func parseHooks(raw any) ([]Hook, error) {
	var hooks []Hook
	found := entries(raw, hookExample, func(f *fields) {
		read := func(option, expected string, valid func(string) bool) string {
			value, ok := f.required(option, expected)
			if ok && !valid(value) {
				f.fault(option, topology.UnknownValue, "is %s; expected %s", describe(value), expected)
			}
			return value
		}
		h := Hook{
			Name:       read("name", "1 to 64 letters, digits, hyphens or underscores", validHookName.MatchString),
			Scheme:     Keyword(read("scheme", "github, stripe or standard", isHookScheme)),
			SecretFile: read("secret_file", "the path of a file", func(path string) bool { return path != "" }),
			To:         read("to", "an event address such as event::shop", isHookTarget),
		}
		if h.Name != "" && slices.ContainsFunc(hooks, func(earlier Hook) bool { return earlier.Name == h.Name }) {
			f.fault("name", topology.UnknownValue, "is %s, like that of an earlier entry", describe(h.Name))
		}
		hooks = append(hooks, h)
	})
	if len(found) > 0 {
		return nil, found
	}
	return hooks, nil
}

func isHookScheme(text string) bool {
	return slices.Contains([]string{"github", "stripe", "standard"}, Keyword(text))
}

func isHookTarget(text string) bool {
	to, err := address.Parse(text)
	return err == nil && to.Prefix() == address.PrefixEvent
}

// hooksText formats the hooks in YAML's flow form.
func hooksText(hooks []Hook) string {
	if len(hooks) == 0 {
		return ""
	}
	list := make([]string, len(hooks))
	for i, h := range hooks {
		list[i] = braces(optionsText(h.options()))
	}
	return "[" + strings.Join(list, ", ") + "]"
}
