package config

import (
	"fmt"
	"maps"
	"slices"
)

// An empty value leaves a key's default. That easily happens by accident, when the last entry of a list is
// commented out or a script's variable is unset. So the gateway reports it wherever the default restricts nothing.

const userAgentsKey = "auth.user_agents"

// openWhenEmpty says what each such key allows.
var openWhenEmpty = map[string]string{
	userAgentsKey:        "users reach every agent of their workspace",
	"auth.jwks_kinds":    "the issuer behind auth.jwks_url may assert any kind of principal but operator and viewer",
	"tls.cert_file":      "the ports serve without TLS",
	"workspaces.isolate": "all workspaces share the key scopes user and global",
}

// openOptions says the same of the options in the entries of a list, by the list's key.
var openOptions = map[string]map[string]string{
	"auth.providers": {"require": "every token of this provider is accepted", "scopes": "tokens need no scope"},
	"routes":         {"filter": "the route forwards every message"},
	"triggers":       {"filter": "the trigger takes every event"},
}

// checkEmpty reports the empty values that open something. blanks has the keys that some source names without a value.
func (r *reader) checkEmpty(blanks layer) (notes Problems) {
	note := func(key string, source Source, effect string) {
		notes = append(notes, Problem{Key: key, Source: source, Text: "is empty, so " + effect + "; give it a value, or remove it"})
	}
	for _, key := range slices.Sorted(maps.Keys(openWhenEmpty)) {
		setting, isSet := r.settings[key]
		blank, isBlank := blanks[key]
		_, isList := setting.value.([]any)
		switch {
		case key == "auth.jwks_kinds" && isEmpty(r.settings["auth.jwks_url"].value): // it has no issuer to limit
		case isSet && key == userAgentsKey && isList: // here an empty list closes all agents
		case isSet && isEmpty(setting.value):
			note(key, setting.source, openWhenEmpty[key])
		case isSet || !isBlank:
		case key == userAgentsKey && blank.bare:
			r.problems = append(r.problems, Problem{
				Key: key, Source: blank.source,
				Text: "has no entries; write [] to close every agent to users, or remove the key to open all of them",
			})
		default:
			note(key, blank.source, openWhenEmpty[key])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(openOptions)) {
		value, _ := flowValue(r.settings[key].value) // the key's parser reports a malformed one
		list, _ := value.([]any)
		for i, item := range list {
			entry, _ := item.(map[string]any)
			for _, name := range slices.Sorted(maps.Keys(openOptions[key])) {
				if option, named := entry[name]; named && isEmpty(option) {
					note(fmt.Sprintf("%s[%d].%s", key, i, name), r.settings[key].source, openOptions[key][name])
				}
			}
		}
	}
	return notes
}

func isEmpty(value any) bool {
	switch value := value.(type) {
	case string:
		return value == ""
	case []any:
		return len(value) == 0
	case map[string]any:
		return len(value) == 0
	}
	return value == nil
}
