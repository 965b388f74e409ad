package config

import (
	"strings"
	"testing"
)

func TestUserAgentsWithoutEntriesStopTheStart(t *testing.T) {
	t.Parallel()
	const file = "auth:\n  user_agents:\n  # - shop::assistant\n"
	for _, environ := range [][]string{nil, {"AETHER_AUTH_USER_AGENTS="}} {
		_, err := Load(Options{Mode: Dev, File: writeFile(t, file), Environ: environ})
		if err == nil || !strings.Contains(err.Error(), "auth.user_agents") || !strings.Contains(err.Error(), "[]") {
			t.Errorf("with %q, the error is %v", environ, err)
		}
	}
	if c := loadDev(t, file, "AETHER_AUTH_USER_AGENTS=shop::help"); len(c.Auth.UserAgents) != 1 {
		t.Errorf("the variable does not override the file: %q", c.Auth.UserAgents)
	}
}

func TestAnEmptyValueThatOpensSomethingIsReported(t *testing.T) {
	t.Parallel()
	const provider = "auth:\n  providers:\n  - issuer: https://id.example\n    audiences: a\n    workspaces: w\n"
	for _, c := range []struct{ file, variable, want string }{
		{file: "auth.user_agents: null", want: "auth.user_agents"},
		{file: `auth.user_agents: ""`, want: "auth.user_agents"},
		{variable: "AETHER_AUTH_USER_AGENTS=", want: "auth.user_agents"},
		{file: "auth.jwks_kinds: []", variable: "AETHER_AUTH_JWKS_URL=https://id.example/keys", want: "auth.jwks_kinds"},
		{file: "tls:\n  cert_file:\n  key_file:\n", want: "tls.cert_file"},
		{file: "workspaces.isolate:", want: "workspaces.isolate"},
		{file: provider + "    require:\n    # groups: staff\n", want: "auth.providers[0].require"},
		{file: "triggers:\n- name: t\n  from: event::w\n  call: tb::w::a\n  filter:\n", want: "triggers[0].filter"},
		{file: provider},
		{file: "auth.jwks_kinds: []"},
		{file: "auth.user_agents: []"},
		{file: "auth.user_agents: [w::a]", variable: "AETHER_AUTH_USER_AGENTS="},
		{file: "# auth:\n#   user_agents: [shop::assistant]\nlog.level:"},
	} {
		var got []string
		for _, note := range loadDev(t, c.file, c.variable).Notes() {
			got = append(got, note.Key)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: the notes are about %q", c, got)
		}
	}
}
