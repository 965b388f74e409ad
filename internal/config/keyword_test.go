package config

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

// marked matches a keyword in the values of the test below.
var marked = regexp.MustCompile(`<[^>]*>`)

func TestKeywordsAreReadInAnyLetterCase(t *testing.T) {
	t.Parallel()
	cases := [][2]string{
		{"ops_addr", "<off>"},
		{"tasks.retention", "1<d>12<h>30<m>"},
		{"retry.initial_delay", "250<ms>"},
		{"session.queue_bytes", "2<mib>"},
		{"auth.jwks_kinds", "[<user>, <workflow_engine>]"},
		{"jwt.key_file", "<hs256>:Secret"},
		{"postgres.url", "<postgres>://Joe:Pass@h/Db?sslmode=<verify-full>&target_session_attrs=<read-write>&application_name=App"},
		{"redis.url", "<rediss>://h?skip_verify=<true>"},
		{"streams.placement", "[{prefix: <ag>, workspace: Big}]"},
		{"topics", "[{prefix: <tb>, workspace: Big, on_lag: <disconnect>, queue_on_full: <drop_newest>, durable: <yes>, ack: {mode: <all>, tracking: <auto>, timeout: 5<s>}}]"},
		{"routes", "[{name: R, from: 'ga::A', filter: 'Order.*', grammar: <subtree>, to: 'tb::A::b', principal: 'sv::r::m'}]"},
		{"auth.certificates", "[{dns: a.example, kind: <user>, user: Bob, workspaces: [A]}]"},
		{"auth.providers", "[{issuer: 'https://a.example', audiences: [A], kinds: [<user>, <operator>], rules: [{when: {g: A}, kind: <operator>}]}]"},
	}
	for _, k := range table {
		words := k.Values
		if k.Auto {
			words = []string{auto}
		} else if k.Type == TypeBool {
			words = []string{"true", "false", "yes", "no", "on", "off"}
		}
		for _, word := range words {
			if strings.ToUpper(word) != word {
				cases = append(cases, [2]string{k.Name, "<" + word + ">"})
			}
		}
	}
	for _, c := range cases {
		k := byName[c[0]]
		spell := func(change func(string) string) string {
			return marked.ReplaceAllStringFunc(c[1], func(word string) string { return change(word[1 : len(word)-1]) })
		}
		want := &Config{}
		if err := assign(k, k.field(want), spell(strings.ToLower)); err != nil {
			t.Fatalf("%s: %v", k.Name, err)
		}
		for _, value := range []string{spell(strings.ToUpper), spell(func(word string) string { return strings.ToUpper(word[:1]) + word[1:] })} {
			for source, o := range map[string]Options{
				"variable": {Environ: []string{k.Env() + "=" + value}},
				"flag":     {Flags: map[string]string{k.Name: value}},
				"file":     {File: writeFile(t, k.Name+": "+value)},
			} {
				o.Mode = Dev
				got, _ := Load(o) // Some keys need others.
				if !reflect.DeepEqual(k.field(got), k.field(want)) {
					t.Errorf("%s: %s in a %s is read as %s, want %s", k.Name, value, source, got.text(k), want.text(k))
				}
			}
		}
	}
}

func TestNamesKeepTheirLetterCase(t *testing.T) {
	t.Parallel()
	const url = "postgres://Joe:P&sslmode=Ab@Host/Db?application_name=App"
	c, err := Load(Options{Mode: Dev, Environ: []string{"AETHER_AUTH_ISSUER=INFO", "AETHER_POSTGRES_URL=" + url}})
	if err != nil || c.Auth.Issuer != "INFO" || c.Postgres.URL != url {
		t.Errorf("got the issuer %s, the URL %s and %v", c.Auth.Issuer, c.Postgres.URL, err)
	}
}

func TestCapitalMAloneIsNoDuration(t *testing.T) {
	t.Parallel()
	if d, err := ParseDuration("6M"); err == nil || !strings.Contains(err.Error(), "months") {
		t.Errorf("got %v, %v", d, err)
	}
}

func TestKeyFileThatLooksLikeAnAlgorithmStaysInUse(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("hs256:a.pem", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	got, err := ParseKeyFiles("hs256:a.pem,hs256:b")
	if want := []KeyFile{{Path: "hs256:a.pem"}, {Path: "b", Alg: "HS256"}}; err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
}

func TestKeyFileMayNameAnyRSAAlgorithm(t *testing.T) {
	t.Parallel()
	for _, alg := range []string{"RS256", "RS384", "RS512", "PS256", "PS384", "PS512"} {
		got, err := ParseKeyFiles(alg + ":a.pem")
		if want := []KeyFile{{Path: "a.pem", Alg: alg}}; err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %v, %v, want %v", got, err, want)
		}
	}
}
