package config

import (
	"slices"
	"strings"
	"testing"
)

func TestSeveralDatabaseHostsGetThePassword(t *testing.T) {
	for _, hosts := range []string{"a:1,b:2", "a:1,b", "[::1]:1,[::1]:2"} {
		c, err := Load(Options{Mode: Serve, Environ: slices.Concat(required, []string{
			"AETHER_POSTGRES_URL=postgres://u@" + hosts + "/d", "AETHER_POSTGRES_DIRECT_URL=postgres://u@direct/d",
			"AETHER_POSTGRES_PASSWORD_FILE=" + writeFile(t, "p,w\n"),
		})})
		if err != nil {
			t.Fatalf("%s: %v", hosts, err)
		}
		if got, want := c.Postgres.URL, "postgres://u:p,w@"+hosts+"/d"; got != want {
			t.Errorf("URL %s, want %s", got, want)
		}
		if got, want := c.Postgres.DirectURL, "postgres://u:p,w@direct/d"; got != want {
			t.Errorf("direct URL %s, want %s", got, want)
		}
		if got, want := RedactURL(c.Postgres.URL), "postgres://u:***@"+hosts+"/d"; got != want {
			t.Errorf("shown as %s, want %s", got, want)
		}
	}
}

func TestServerSettingsMustAgree(t *testing.T) {
	for environ, want := range map[string]string{
		"AETHER_RABBITMQ_CA_FILE=ca.pem":                                                 "must begin with rabbitmq-stream+tls://",
		"AETHER_REDIS_URL=redis://r AETHER_REDIS_CA_FILE=ca.pem":                         "must begin with rediss://",
		"AETHER_REDIS_URL=rediss://r AETHER_REDIS_CERT_FILE=c.pem":                       "together with redis.cert_file",
		"AETHER_REDIS_SENTINEL_URLS=redis://s:26379":                                     "must name the monitored master",
		"AETHER_REDIS_URL=redis://r:6379 AETHER_REDIS_SENTINEL_URLS=redis://s":           "must name the monitored master",
		"AETHER_REDIS_URL=rediss://main AETHER_REDIS_SENTINEL_URLS=redis://s":            "like redis.url",
		"AETHER_REDIS_URL=redis://main/1 AETHER_REDIS_SENTINEL_URLS=redis://s,redis://t": "",
	} {
		got := strings.Join(problemsOf(t, Options{Mode: Serve, Environ: slices.Concat(required, strings.Fields(environ))}), "\n")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: problems %q, want %q", environ, got, want)
		}
	}
}
