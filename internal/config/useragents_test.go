package config

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

func TestUserAgentsDistinguishNoListFromAnEmptyOne(t *testing.T) {
	t.Parallel()
	read := func(value string) (*Config, error) {
		file := filepath.Join(t.TempDir(), "gateway.yaml")
		if err := os.WriteFile(file, []byte("auth:\n  user_agents: "+value+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		return Load(Options{Mode: Dev, File: file})
	}
	for value, want := range map[string]AgentPatterns{`""`: nil, "[]": {}, `[shop::Assistant, "*::help", lab::*]`: {"shop::Assistant", "*::help", "lab::*"}} {
		c, err := read(value)
		if err != nil || !reflect.DeepEqual(c.Auth.UserAgents, want) {
			t.Errorf("%s: %#v, %v", value, c.Auth.UserAgents, err)
		}
	}
	for _, value := range []string{"[assistant]", "[tb::shop::assistant]", "[shop::a*]", "{shop: a}"} {
		if _, err := read(value); err == nil {
			t.Errorf("%s is accepted", value)
		}
	}
}
