package config

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// The first release took values literally: it expanded no variable and no ~, kept
// the quotes of an environment value, and read 007 as a number. That is a value's
// former reading. This file finds both readings, and chooses between them.

// set stores the value of a key. With preferFormer, it stores the former reading
// if that is valid.
func (c *Config) set(k *Key, s sourced, env input.Env, preferFormer bool) error {
	raw, expanded, unset := resolve(k, s, env)
	err := assign(k, k.field(c), raw)
	for _, path := range paths(k, c) {
		*path = env.Home(*path)
	}
	old := &Config{}
	formerErr := assign(k, k.field(old), formerValue(k, s.value))
	if unset != nil {
		if err != nil || !allExist(paths(k, c)) && k.hasEffect(c.Mode) {
			return unset
		}
		c.warnings = append(c.warnings, Problem{Key: k.Name, Source: s.source, Text: unset.Error() + "; the reference stays as written"})
	}
	switch {
	case k.Type == TypeProviders, k.Type == TypeWebhooks, k.Type == TypeHooks: // earlier releases did not have these keys
	case formerErr != nil || err == nil && reflect.DeepEqual(k.field(c), k.field(old)):
	case len(paths(k, old)) > 0:
		if allExist(paths(k, old)) {
			c.keep(k, old)
			return nil
		}
	case preferFormer && !expanded:
		c.keep(k, old)
		return nil
	case !k.Secret():
		c.remember(k, fieldOf(k, old).Interface())
		if !expanded {
			c.note(k, "is read as %s; earlier releases read %s%s", c.quote(k), old.quote(k), formerUse[k.Name])
		}
	}
	if text, ok := raw.(string); ok && err == nil && strings.IndexAny(text, "“”‘’") == 0 {
		c.note(k, "begins with a typographic quote, which is part of the value; use \" or '")
	}
	return err
}

const tokensStayValid = ", and tokens with that value stay valid; to reject them, quote the value in a file, or remove its quotes in a variable"

// formerUse says what remains in force of a key's former reading.
var formerUse = map[string]string{"auth.issuer": tokensStayValid, "auth.audience": tokensStayValid, "auth.jwks_issuer": tokensStayValid}

// resolve returns a value with its variables expanded. unset is the error for a
// variable that has no value.
func resolve(k *Key, s sourced, env input.Env) (raw any, expanded bool, unset error) {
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
		expanded = expanded || result != text
		return result
	})
	return raw, expanded, unset
}

// formerValue returns a value as earlier releases passed it to [assign].
func formerValue(k *Key, raw any) any {
	if k.hasEntries() {
		if flow, err := flowValue(raw); err == nil {
			raw = flow
		}
	}
	return mapScalars(raw, func(v any) any {
		if l, ok := v.(literal); ok {
			return l.value
		}
		return v
	})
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

func allExist(paths []*string) bool {
	for _, path := range paths {
		if !input.Exists(*path) {
			return false
		}
	}
	return true
}

// keep stores the former reading of a key, from old.
func (c *Config) keep(k *Key, old *Config) {
	fieldOf(k, c).Set(fieldOf(k, old))
	if len(paths(k, c)) > 0 {
		c.note(k, "%s exists under this literal name, and stays in use; to use the expanded path, move it there", c.quote(k))
		return
	}
	c.note(k, "is valid only as earlier releases read it, %s, which stays in use; write that value", c.quote(k))
}

func (c *Config) note(k *Key, format string, args ...any) {
	c.notes = append(c.notes, Problem{Key: k.Name, Source: c.sources[k.Name], Text: fmt.Sprintf(format, args...)})
}

// quote returns the value of a key for a note.
func (c *Config) quote(k *Key) string { return "`" + printable(c.text(k)) + "`" }

func fieldOf(k *Key, c *Config) reflect.Value { return reflect.ValueOf(k.field(c)).Elem() }

// remember records the former reading of a key, in the type of its field.
func (c *Config) remember(k *Key, value any) {
	if c.former == nil {
		c.former = map[string]any{}
	}
	c.former[k.Name] = value
}

// Former returns a copy in which the keys have the values that earlier releases
// read, or nil if those are the same. A caller uses it where stored data, a
// server or a token may depend on them. A URL's former value is the URL with the
// exact content of its password file.
func (c *Config) Former(keys ...string) *Config {
	old, differs := *c, false
	for _, key := range keys {
		if value, ok := c.former[key]; ok {
			fieldOf(byName[key], &old).Set(reflect.ValueOf(value))
			differs = true
		}
	}
	if !differs {
		return nil
	}
	return &old
}
