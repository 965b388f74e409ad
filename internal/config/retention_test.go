package config

import (
	"strings"
	"testing"
)

func TestRememberedRetention(t *testing.T) {
	t.Parallel()
	load := func(key, value string) *Config {
		o := Options{Mode: Dev}
		if value != "" {
			o.Environ = []string{EnvName(key) + "=" + value}
		}
		c, err := Load(o)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	for _, x := range []struct{ key, remembered, own, want string }{
		{"tasks.retention", "400d", "", "400d"},
		{"tasks.retention", "1d", "", "7d"},
		{"tasks.retention", "400d", "30d", "400d"},
		{"tasks.retention", "1d", "30d", "1d"},
		{"tasks.completed_retention", "1d", "", "auto"},
		{"tasks.completed_retention", "auto", "1d", "auto"},
		{"tasks.completed_retention", "1d", "1d", "1d"},
		{"tasks.max_age", "400d", "", "400d"},
		{"conversations.retention", "Forever", "", "forever"},
		{"conversations.retention", "8d", "", "8d"},
		{"conversations.retention", "1d", "", "auto"},
		{"conversations.retention", "auto", "forever", "auto"},
		{"audit.retention", "0", "", "0s"},
		{"streams.retention.max_age", "30d", "", "30d"},
		{"streams.retention.max_bytes", "0", "", "0"},
		{"streams.retention.max_bytes", "1MiB", "", "1GiB"},
	} {
		c := load(x.key, x.own)
		c.ApplyRetention(map[string]int64{x.key: 1 << 60}) // leaves no trace
		c.ApplyRetention(load(x.key, x.remembered).RetentionValues())
		if got := c.text(byName[x.key]); got != x.want {
			t.Errorf("%+v: got %s", x, got)
		}
	}
}

func TestBadConversationRetentionNamesForever(t *testing.T) {
	t.Parallel()
	for _, value := range []string{"0", "-1ns", "never", "9999d"} {
		_, err := Load(Options{Mode: Dev, Environ: []string{"AETHER_CONVERSATIONS_RETENTION=" + value}})
		if err == nil || !strings.Contains(err.Error(), "or forever") {
			t.Errorf("%s: %v", value, err)
		}
	}
}

func TestCompletedRetentionWithoutAnEffectGetsAWarning(t *testing.T) {
	t.Parallel()
	for value, warnings := range map[string]int{"auto": 0, "7d": 0, "8d": 1} {
		c, err := Load(Options{Mode: Dev, Environ: []string{"AETHER_TASKS_COMPLETED_RETENTION=" + value}})
		if err != nil || len(c.Warnings()) != warnings {
			t.Errorf("%s: %v, %v", value, c.Warnings(), err)
		}
	}
}
