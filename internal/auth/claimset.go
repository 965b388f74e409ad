package auth

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// claimSet is the payload of a provider's token. Its values are those of
// encoding/json, with numbers as written.
type claimSet map[string]any

func parseClaimSet(payload []byte) (claimSet, error) {
	decoder := json.NewDecoder(bytes.NewReader(payload))
	decoder.UseNumber()
	var set claimSet
	if decoder.Decode(&set) != nil || set == nil {
		return nil, fmt.Errorf("%w: the payload is not a JSON object", ErrClaims)
	}
	return set, nil
}

// find returns a claim, or nil. Dots in the name lead into objects. A claim's own
// name may contain dots, as in kubernetes.io.namespace; the longest name wins.
// The empty name stands for a claim that is not configured.
func (s claimSet) find(name string) any {
	if v, ok := s[name]; ok && name != "" {
		return v
	}
	for i := strings.LastIndexByte(name, '.'); i > 0; i = strings.LastIndexByte(name[:i], '.') {
		if inner, ok := s[name[:i]].(map[string]any); ok {
			return claimSet(inner).find(name[i+1:])
		}
	}
	return nil
}

// values returns the strings, numbers and booleans of a claim that is one value
// or a list. OAuth's scopes are one string with spaces between them.
func (s claimSet) values(name string) (values []string) {
	claim := s.find(name)
	if text, ok := claim.(string); ok && (name == "scope" || name == "scp") {
		return strings.Fields(text)
	}
	items, isList := claim.([]any)
	if !isList {
		items = []any{claim}
	}
	for _, item := range items {
		switch v := item.(type) {
		case string:
			values = append(values, v)
		case json.Number:
			values = append(values, v.String())
		case bool:
			values = append(values, strconv.FormatBool(v))
		}
	}
	return values
}

// keys returns the sorted keys of a claim that is an object.
func (s claimSet) keys(name string) []string {
	object, _ := s.find(name).(map[string]any)
	return slices.Sorted(maps.Keys(object))
}

// value returns a claim that has exactly one value, or else "".
func (s claimSet) value(name string) string {
	if values := s.values(name); len(values) == 1 {
		return values[0]
	}
	return ""
}

// time returns a claim in Unix seconds, or the zero time if it is absent.
func (s claimSet) time(name string) (t time.Time, err error) {
	if s[name] == nil {
		return t, nil
	}
	if n, _ := s[name].(json.Number); !timeInto(&t)(json.RawMessage(n)) {
		return t, fmt.Errorf("%w: %s is not a time in seconds", ErrClaims, name)
	}
	return t, nil
}

// Conditions maps claims to patterns, in which * matches any text. They hold if
// each claim has a value that matches one of its patterns.
type Conditions map[string][]string

// unmet returns the first claim whose condition does not hold, or "".
func (c Conditions) unmet(s claimSet) string {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		if !slices.ContainsFunc(s.values(name), func(value string) bool {
			return slices.ContainsFunc(c[name], func(pattern string) bool { return matchSpec(pattern, value) })
		}) {
			return name
		}
	}
	return ""
}

func (c Conditions) check() error {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		if name == "" || len(c[name]) == 0 {
			return fmt.Errorf("the claim %q needs a name and a value", name)
		}
	}
	return nil
}
