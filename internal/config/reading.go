package config

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// set stores the value of a key, with its variables and a leading ~ expanded.
func (c *Config) set(k *Key, s sourced, env input.Env) error {
	raw, unset := resolve(k, s, env)
	err := assign(k, k.field(c), raw)
	for _, path := range paths(k, c) {
		*path = env.Home(*path)
	}
	if c.keepLiteralPaths(k, s, unset != nil) {
		return nil
	}
	if unset != nil {
		return unset
	}
	if text, ok := raw.(string); ok && err == nil && strings.IndexAny(text, "“”‘’") == 0 {
		c.note(k, "begins with a typographic quote, which is part of the value; use \" or '")
	}
	return err
}

// keepLiteralPaths stores a key's paths as they are written, and reports true, if they exist under those names
// and their expansion differs or has an unset variable.
func (c *Config) keepLiteralPaths(k *Key, s sourced, hasUnset bool) bool {
	written, exist := existingPaths(k, s.value)
	if !exist || !hasUnset && reflect.DeepEqual(k.field(c), k.field(written)) {
		return false
	}
	fieldOf(k, c).Set(fieldOf(k, written))
	c.note(k, "`%s` exists under this literal name, and stays in use; to use the expanded path, move it there", printable(c.text(k)))
	return true
}

// resolve returns a value with its variables expanded. unset is the error for a
// variable that has no value.
func resolve(k *Key, s sourced, env input.Env) (raw any, unset error) {
	raw = mapScalars(s.value, func(v any) any {
		text, ok := v.(string)
		if !ok {
			return v
		}
		if s.source.Kind != FromFile {
			text = input.Unquote(text)
		}
		if k.hasEntries() && !strings.Contains(text, "${") {
			return text // a subject or a name may begin with $
		}
		result, err := env.Expand(text)
		if err != nil && (unset == nil || err.Error() < unset.Error()) { // the same one in any order
			unset = err
		}
		return result
	})
	return raw, unset
}

// existingPaths returns a configuration that has the paths of a key as they are written, if all of them
// exist so. Data in a directory named ~ thus remains in use.
func existingPaths(k *Key, value any) (written *Config, exist bool) {
	written = &Config{}
	_, isList := k.field(written).(*[]KeyFile)
	if !isList && k.Type != TypeFile && k.Type != TypeDirectory || assign(k, k.field(written), value) != nil {
		return nil, false
	}
	list := paths(k, written)
	return written, len(list) > 0 && !slices.ContainsFunc(list, func(path *string) bool { return !input.Exists(*path) })
}

// paths returns the file paths that a key holds.
func paths(k *Key, c *Config) (list []*string) {
	switch v := k.field(c).(type) {
	case *string:
		if (k.Type == TypeFile || k.Type == TypeDirectory) && *v != "" {
			list = append(list, v)
		}
	case *[]KeyFile:
		for i := range *v {
			list = append(list, &(*v)[i].Path)
		}
	}
	return list
}

func (c *Config) note(k *Key, format string, args ...any) {
	c.notes = append(c.notes, Problem{Key: k.Name, Source: c.sources[k.Name], Text: fmt.Sprintf(format, args...)})
}

func fieldOf(k *Key, c *Config) reflect.Value { return reflect.ValueOf(k.field(c)).Elem() }
