//go:build integration

package cli

import (
	"crypto/rand"
	"strings"
	"testing"
)

func TestInspectionSaysWhatAClaimOfRolesGives(t *testing.T) {
	t.Parallel()
	const object = `{"r": {"hr": {"1": "acme.example"}, "sales": {}}}`
	for name, c := range map[string]struct{ option, claims, roles, warning string }{
		"the keys, if selected":  {"role_keys", object, "hr, sales", ""},
		"no keys by default":     {"roles", object, "", "name it in claims.role_keys"},
		"no keys of a list":      {"role_keys", `{"r": ["hr"]}`, "", "is not an object with keys"},
		"a list":                 {"roles", `{"r": ["hr", "sales"]}`, "hr, sales", ""},
		"a list of a long name":  {"roles", `{"r": ["all staff"]}`, "all staff", ""},
		"one role":               {"roles", `{"r": "hr"}`, "hr", ""},
		"a missing claim":        {"roles", `{}`, "", "is missing or empty"},
		"a text that has commas": {"roles", `{"r": "hr,sales"}`, "hr,sales", "the provider must send a list"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newFakeProvider(t, strings.Replace(guestConfig, "workspaces: groups", "workspaces: groups, "+c.option+": r", 1))
			token := p.sign(t, "first", `{"aud": "api", "sub": "ann", "groups": ["shop"]}`, c.claims)
			code, stdout, stderr := command(nil, token, "token", "inspect", "--config", p.config)
			line := func(name string) string {
				_, rest, _ := strings.Cut(stdout, "\n"+name+":")
				text, _, _ := strings.Cut(rest, "\n")
				return strings.TrimSpace(text)
			}
			warning := line("warning")
			if code != 0 || line("roles") != c.roles || !strings.Contains(warning, c.warning) || (warning == "") != (c.warning == "") {
				t.Errorf("exit %d, want the roles %q and the warning %q:\n%s%s", code, c.roles, c.warning, stdout, stderr)
			}
		})
	}
}

func TestACredentialIsCreatedWithAWarningIfAFlagMeansSomethingElse(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir)
	succeed(t, nil, "workspace", "create", "demo", "--data-dir", dir, "--timeout", "60s")
	const user = "--kind user --user ann --workspace demo --ttl 1d "
	for flags, want := range map[string]string{
		user + "--role hr --role sales":                            "",
		user + "--role " + strings.Repeat("r", 128):                "",
		user + "--role hr,sales":                                   "for several roles, repeat --role",
		user + "--role " + strings.Repeat("r", 129):                "will not count",
		"--kind agent --workspace demo --impl a --impl b --spec s": "--impl takes one value, so only the last one counts: b",
	} {
		for _, create := range []string{"token create", "key create --timeout 60s --name " + rand.Text()} {
			code, stdout, stderr := command(nil, "", append(strings.Fields(create+" "+flags), "--data-dir", dir)...)
			if code != 0 || stdout == "" || !strings.Contains(stderr, want) || strings.Contains(stderr, "warning") != (want != "") {
				t.Errorf("%s %s: exit %d, want the warning %q:\n%s", create, flags, code, want, stderr)
			}
		}
	}
}
