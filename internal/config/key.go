package config

import (
	"strings"
	"time"
)

// Type is the kind of value that a key takes.
type Type string

// The types. Each is parsed, checked and printed in one way.
const (
	TypeString    Type = "string"
	TypeListen    Type = "listen address"
	TypeURL       Type = "URL"
	TypeURLs      Type = "list of URLs"
	TypeFile      Type = "file"
	TypeDirectory Type = "directory"
	TypeNames     Type = "list of names"
	TypeProviders Type = "list of providers"
	TypeKeyFiles  Type = "list of files"
	TypeOrigins   Type = "list of origins"
	TypeBool      Type = "true or false"
	TypeInt       Type = "number"
	TypeDuration  Type = "duration"
	TypeSize      Type = "size"
	TypePlacement Type = "list of rules"
	TypeEntries   Type = "list of entries"
	TypeTriggers  Type = "list of triggers"
	TypeTopics    Type = "list of topics"
	TypeRoutes    Type = "list of routes"
	TypeWebhooks  Type = "list of webhooks"
	TypeHooks     Type = "list of hooks"
)

// Key describes one configuration key.
type Key struct {
	// Name is dotted: a.b.c is c in section b of section a.
	Name string
	Type Type
	// Default is the default, as text that the key accepts. DevDefault, if not empty, replaces it
	// in dev mode.
	Default, DevDefault string
	// Min and Max are inclusive bounds for numbers, sizes (bytes) and durations (nanoseconds). For
	// a string, Max is the length in bytes, and 0 means 80. ZeroOff also allows 0, as "no limit".
	Min, Max int64
	ZeroOff  bool
	// Auto allows the keyword auto, which is stored as -1. The value is then derived from other
	// keys.
	Auto bool
	// Forever allows the keyword forever for a duration, which is stored as [Forever].
	Forever bool
	// Remembered marks a duration or a size beyond which the gateway deletes data. The store
	// remembers an explicit value; see [Config.ApplyRetention].
	Remembered bool
	// Values lists the allowed strings. An empty list allows any.
	Values []string
	// Schemes lists the allowed URL schemes.
	Schemes []string
	// PasswordOf names the key whose URL gets its password from the file that
	// this key names.
	PasswordOf string
	// Only is the mode in which the key has an effect, "" for both.
	Only Mode
	// Required is the mode in which the key must be set, unless the log is embedded.
	Required Mode
	// Flag is the command-line flag that sets the key, "" for none.
	Flag string
	// Doc describes the key on the documentation page.
	Doc string

	field func(*Config) any
}

const envPrefix = "AETHER_"

// Env is the environment variable that sets the key.
func (k *Key) Env() string { return EnvName(k.Name) }

// EnvName is the environment variable that sets the key of that name.
func EnvName(key string) string {
	return envPrefix + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
}

// DefaultIn is the default in a mode, as text.
func (k *Key) DefaultIn(m Mode) string {
	if m == Dev && k.DevDefault != "" {
		return k.DevDefault
	}
	return k.Default
}

// Secret reports whether values of the key may hold a password.
func (k *Key) Secret() bool { return k.Type == TypeURL || k.Type == TypeURLs }

// example returns a sample value for topics, routes, providers and webhooks, and "" for other keys.
func (k *Key) example() string {
	switch k.Type {
	case TypeTopics:
		return topicExample
	case TypeTriggers:
		return triggerExample
	case TypeRoutes:
		return routeExample
	case TypeProviders:
		return providerExample
	case TypeWebhooks:
		return webhookExample
	case TypeHooks:
		return hookExample
	}
	return ""
}

// hasEntries reports whether the key takes a list of mappings.
func (k *Key) hasEntries() bool {
	return k.Type == TypePlacement || k.Type == TypeEntries || k.example() != ""
}

// hasEffect reports whether setting the key changes anything in a mode.
func (k *Key) hasEffect(m Mode) bool { return k.Only == "" || k.Only == m }

// Keys returns the table, in the order in which it is documented. The caller
// may change the returned slice.
func Keys() []Key {
	keys := make([]Key, len(table))
	copy(keys, table)
	return keys
}

var (
	byName = map[string]*Key{}
	byEnv  = map[string]*Key{}
	names  []string
)

func init() {
	for i := range table {
		k := &table[i]
		byName[k.Name], byEnv[k.Env()] = k, k
		names = append(names, k.Name)
	}
}

const (
	kib = 1 << 10
	mib = 1 << 20
	gib = 1 << 30
	tib = 1 << 40

	// MaxPayloadLimit keeps a payload and its envelope within one broker frame.
	MaxPayloadLimit = 1_000_000
)

func seconds(n int64) int64 { return n * int64(time.Second) }
