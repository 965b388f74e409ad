package config

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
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

func TestAnUnquotedPlaceholderIsNamedByItsLine(t *testing.T) {
	t.Parallel()
	const before = "data_dir: ${DIR:-data}\nauth:\n  # as in w::a::{role}\n"
	_, err := parseYAML([]byte(before + "  user_agents: [shop::account::{user}]\n"))
	if err == nil || !strings.Contains(err.Error(), "line 4 has an address with braces") || !strings.Contains(err.Error(), "in quotes") {
		t.Errorf("without quotes: %v", err)
	}
	if _, err := parseYAML([]byte(before + "  user_agents:\n    - shop::account::{user}\n")); err != nil {
		t.Errorf("a list in lines needs no quotes: %v", err)
	}
}

func TestPlaceholdersOfUserAgents(t *testing.T) {
	t.Parallel()
	read := func(value string) (*Config, error) {
		return Load(Options{Mode: Dev, Environ: []string{"AETHER_AUTH_USER_AGENTS=" + value}})
	}
	for _, value := range []string{"w::a::{user},*::b::{role}", `["w::a::{user}", "*::b::{role}"]`} {
		c, err := read(value)
		if err != nil || len(c.warnings) > 0 || !reflect.DeepEqual(c.Auth.UserAgents, AgentPatterns{"w::a::{user}", "*::b::{role}"}) {
			t.Errorf("%s: %q, %v, %v", value, c.Auth.UserAgents, c.warnings, err)
		}
	}
	for _, entry := range []string{
		"w::a::{group}", "w::a::{User}", "w::a::x-{user}", "w::a::*", "w::a::", "w::a::{user}::1", "{role}::a::{user}", "w::{x}::{role}", "[w::a::{user}",
		"ag::w::a", "ag::w::a::1", "tu::w::a", "ta::w::a::{user}", "*::w::a::{user}", "ag::ag::w::a::{user}",
	} {
		if _, err := read(entry + ",w::b"); err == nil || !strings.Contains(err.Error(), entry) {
			t.Errorf("%s: %v", entry, err)
		}
	}
	for _, entry := range []string{"ag::*::a::{user}", "tu::w::a::{user}", "ag::ag::a::{role}", "ag::a::{user}", "tu::a::{role}", "ag::a"} {
		if _, err := read(entry); err != nil {
			t.Errorf("%s: %v", entry, err)
		}
	}
	if c, err := read("w::{user}"); err != nil || len(c.warnings) != 1 {
		t.Errorf("a name with braces: %v, %v", c.warnings, err)
	}
	if c, err := read("w::a"); err != nil || len(c.warnings) != 0 {
		t.Errorf("a plain name: %v, %v", c.warnings, err)
	}
}
