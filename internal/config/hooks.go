package config

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

const hookExample = "[{name: github, scheme: github, secret_file: github.secret, to: 'event::dev'}]"

const hookTargets = "the address of events or of an agent, such as event::shop or 'ag::shop::order::{/order/id}'; " +
	"only its workspace and its specifier may have JSON pointers in braces"

var (
	// validHookName has no dot, because the name is one segment of a subject.
	validHookName = regexp.MustCompile(`^[\w-]{1,64}$`)
	validHeader   = regexp.MustCompile(`^[\w-]+$`)
	validPrefix   = regexp.MustCompile(`^[^{}]*(\{[\w-]+\}[^{}]*)+$`)
	timeInPrefix  = regexp.MustCompile(`(?i)\{[\w-]*time[\w-]*\}`)
)

// Hook is an endpoint that turns signed requests into events.
type Hook struct {
	Name, To    string
	SecretFiles []string
	HookFormat
}

// HookFormat has the fields of hook.Format, which defines them.
type HookFormat struct {
	Scheme               string
	Header, Prefix, Time string
	ID, Type             []string
}

// options returns those that an entry may omit.
func (h *HookFormat) options() []option {
	return []option{{"header", &h.Header}, {"prefix", &h.Prefix}, {"time", &h.Time}, {"id", &h.ID}, {"type", &h.Type}}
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
		const paths = "the path of a file, or a list of them"
		h := Hook{
			Name:        read("name", "1 to 64 letters, digits, hyphens or underscores", validHookName.MatchString),
			HookFormat:  parseHookFormat(f, Keyword(read("scheme", "github, stripe, slack, standard or hmac", isHookScheme))),
			SecretFiles: f.list("secret_file", paths),
			To:          read("to", hookTargets, isHookTarget),
		}
		if len(h.SecretFiles) == 0 || slices.Contains(h.SecretFiles, "") {
			f.fault("secret_file", topology.Missing, "is not set; expected %s", paths)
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

func parseHookFormat(f *fields, scheme string) HookFormat {
	h := HookFormat{Scheme: scheme}
	f.read(h.options())
	check := func(option, value string, valid bool, expected string) {
		if !valid {
			f.fault(option, topology.UnknownValue, "is %s; expected %s", describe(value), expected)
		}
	}
	isPointer := func(place string) bool { return strings.HasPrefix(place, "/") && topology.EventKey(place).Valid() }
	checkPlaces := func(option string, places []string) {
		for _, place := range places {
			check(option, place, isPointer(place) || validHeader.MatchString(place), "the name of a header, or a JSON pointer such as /event/"+option)
		}
	}
	checkPlaces("id", h.ID)
	checkPlaces("type", h.Type)
	if scheme != "hmac" {
		for _, option := range []string{"header", "prefix", "time"} {
			if f.values[option] != nil {
				f.fault(option, topology.UnknownValue, "applies only to the scheme hmac")
			}
		}
		return h
	}
	h.Time = cmp.Or(h.Time, strings.Trim(timeInPrefix.FindString(h.Prefix), "{}"))
	signed := isPointer(h.Time) || strings.Contains(strings.ToLower(h.Prefix), "{"+strings.ToLower(h.Time)+"}")
	check("header", h.Header, validHeader.MatchString(h.Header), "the name of the header that has the signature")
	check("prefix", h.Prefix, h.Prefix == "" || validPrefix.MatchString(h.Prefix), "a quoted text with headers in braces, such as '{X-Timestamp}.'")
	check("time", h.Time, h.Time == "" || signed, "a header that prefix has, or a JSON pointer, because the time must be signed")
	return h
}

func isHookScheme(text string) bool {
	return slices.Contains([]string{"github", "stripe", "slack", "standard", "hmac"}, Keyword(text))
}

func isHookTarget(text string) bool {
	_, valid := topology.ParseHookTarget(text)
	return valid
}

// hooksText formats the hooks in YAML's flow form.
func hooksText(hooks []Hook) string {
	if len(hooks) == 0 {
		return ""
	}
	list := make([]string, len(hooks))
	for i, h := range hooks {
		var files []string
		for _, path := range h.SecretFiles {
			files = append(files, input.SecretPath(path))
		}
		required := []option{{"name", &h.Name}, {"scheme", &h.Scheme}, {"secret_file", &files}, {"to", &h.To}}
		list[i] = braces(optionsText(append(required, h.options()...)))
	}
	return "[" + strings.Join(list, ", ") + "]"
}
