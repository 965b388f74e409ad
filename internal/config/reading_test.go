package config

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func loadDev(t *testing.T, file string, environ ...string) *Config {
	t.Helper()
	c, err := Load(Options{Mode: Dev, File: writeFile(t, file), Environ: environ})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestAFileInAnyForm(t *testing.T) {
	t.Parallel()
	inputtest.Each(t, "gateway.yaml", "# Grüße\ninstance_id: köln\nrate:\n  messages: 5\ntopics:\n  - prefix: ga\n    capacity: 8\n", func(t *testing.T, path string) {
		c, err := Load(Options{Mode: Dev, File: path})
		if err != nil || c.InstanceID != "köln" || c.Rate.Messages != 5 || c.Topics[0].Queue != 8 {
			t.Errorf("%v: %q, %d, %v", err, c.InstanceID, c.Rate.Messages, c.Topics)
		}
	})
}

func TestAPasswordFileInAnyForm(t *testing.T) {
	t.Parallel()
	inputtest.Each(t, "password", "pä ss\n", func(t *testing.T, path string) {
		c, err := Load(Options{Mode: Serve, Environ: append([]string{"AETHER_REDIS_URL=redis://h", "AETHER_REDIS_PASSWORD_FILE=" + path}, required...)})
		if err != nil || c.Redis.URL != "redis://"+url.UserPassword("", "pä ss").String()+"@h" {
			t.Errorf("%v: %s", err, c.Redis.URL)
		}
	})
}

func TestAFileInAnotherEncodingIsRejected(t *testing.T) {
	t.Parallel()
	const text = "instance_id: köln\n"
	files := inputtest.Rejected(text)
	files["Windows-1252"] = []byte("instance_id: k\xf6ln\n")
	for form, content := range files {
		path := writeFile(t, string(content))
		for _, o := range []Options{
			{Mode: Dev, File: path},
			{Mode: Serve, File: path}, // the file may well set the required keys
			{Mode: Serve, Environ: append([]string{"AETHER_REDIS_URL=redis://h", "AETHER_REDIS_PASSWORD_FILE=" + path}, required...)},
		} {
			if got := problemsOf(t, o); len(got) != 1 || !strings.Contains(got[0], "save the file as UTF-8") {
				t.Errorf("%s: got %q", form, got)
			}
		}
	}
}

func TestValuesAreReadAsWritten(t *testing.T) {
	t.Parallel()
	host, _ := os.Hostname()
	for _, tt := range []struct{ file, env, key, want string }{
		{file: "auth.audience: 0123456789", key: "auth.audience", want: "0123456789"},
		{file: "auth.audience: 123456789012345678901234", key: "auth.audience", want: "123456789012345678901234"},
		{file: "auth.audience: '0123'", key: "auth.audience", want: "0123"},
		{file: "instance_id: 007", key: "instance_id", want: "007"},
		{file: "instance_id: 1.10", key: "instance_id", want: "1.10"},
		{file: "instance_id: 12e3", key: "instance_id", want: "12e3"},
		{file: "instance_id: True", key: "instance_id", want: "True"},
		{file: "instance_id: 2024-01-02", key: "instance_id", want: "2024-01-02"},
		{file: "rate.messages: 010", key: "rate.messages", want: "10"},
		{env: "AETHER_RATE_MESSAGES=010", key: "rate.messages", want: "10"},
		{file: "rate.messages: 0x10", key: "rate.messages", want: "16"},
		{file: "rate.messages: 1_000", key: "rate.messages", want: "1000"},
		{file: "rate.messages: 1e3", key: "rate.messages", want: "1000"},
		{file: "rate.bytes: 0100", key: "rate.bytes", want: "100"},
		{file: "grpc.reflection: no", key: "grpc.reflection", want: "false"},
		{file: "topics: [{workspace: 2024, capacity: '8'}]", key: "topics", want: `[{workspace: "2024", capacity: 8}]`},
		{file: "topics: [{prefix: ga, capacity: 010}]", key: "topics", want: "[{prefix: ga, capacity: 10}]"},
		{env: "AETHER_STREAMS_PLACEMENT=[{prefix: ag, workspace: 007}]", key: "streams.placement", want: `[{prefix: ag, workspace: "007"}]`},
		{file: "instance_id: gw-${HOSTNAME}", key: "instance_id", want: "gw-" + host},
		{file: "topics: [{workspace: $W}, {workspace: '${W}'}]", env: "W=a", key: "topics", want: `[{workspace: "$W"}, {workspace: "a"}]`},
		{file: "rate.messages: ${RATE}", env: "RATE=7", key: "rate.messages", want: "7"},
		{file: "data_dir: ~/aether", env: "HOME=/home/jo", key: "data_dir", want: "/home/jo/aether"},
		{file: "jwt.key_file: ['HS256:~/k.hs256', $HOME/l.pem]", env: "HOME=/home/jo", key: "jwt.key_file", want: "HS256:/home/jo/k.hs256,/home/jo/l.pem"},
		{env: `AETHER_AUTH_AUDIENCE="api"`, key: "auth.audience", want: "api"},
		{env: "AETHER_LOG_LEVEL='debug'\r", key: "log.level", want: "debug"},
		{env: `AETHER_LOG_LEVEL=""`, key: "log.level", want: "info"},
		{env: "AETHER_HTTP_CORS_ORIGINS=[https://a.example, https://b.example]", key: "http.cors.origins", want: "https://a.example,https://b.example"},
		{file: "# café\ninstance_id: a\n---\n", key: "instance_id", want: "a"},
		{file: "rate: {credential: &r {messages: 3, bytes: 4}, workspace: {<<: *r, bytes: 5}}", key: "rate.workspace.messages", want: "3"},
		{file: "streams.partitions: 0100", key: "streams.partitions", want: "100"},
		{file: "instance_id: a${UNSET:-}", key: "instance_id", want: "a"},
		{file: "instance_id: $${UNSET}", key: "instance_id", want: "${UNSET}"},
	} {
		c := loadDev(t, tt.file, tt.env)
		if got := c.text(byName[tt.key]); got != tt.want || len(c.Warnings()) > 0 || c.Notes().about(tt.key) {
			t.Errorf("%s%s: got %s, warnings %v, notes %v; want %s", tt.file, tt.env, got, c.Warnings(), c.Notes(), tt.want)
		}
	}
}

func TestAPathThatExistsAsWrittenStaysInUse(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, dir := range []string{"~/aether", "~", "${HOME}/a", "${UNSET}/a"} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		c := loadDev(t, "data_dir: '"+dir+"'", "HOME=/home/jo")
		if c.DataDir != dir || !strings.Contains(c.Notes().Error(), "stays in use") {
			t.Errorf("%s: the directory is %s, notes: %v", dir, c.DataDir, c.Notes())
		}
	}
}

func TestAnUnclearSettingIsRejected(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ file, env, key, text string }{
		{env: "\ufeffAETHER_AUTH_USER_AGENTS=w::a", text: "AETHER_AUTH_USER_AGENTS begins with a byte order mark"},
		{env: "\ufeffAWS_REGION=eu-west-1", text: "AWS_REGION begins with a byte order mark"},
		{file: "rate.messages: 1\nrate:\n  messages: 2\n", key: "rate.messages", text: "is set on line 1 and again on line 3"},
		{file: "instance_id: ${POD}", key: "instance_id", text: "variable POD, which is not set"},
		{file: "instance_id: ${POD}", env: "POD=", key: "instance_id", text: "variable POD, which is not set"},
		{env: "AETHER_AUTH_AUDIENCE=${API}", key: "auth.audience", text: "variable API, which is not set"},
		{file: "topics: [{workspace: '${W}'}]", key: "topics", text: "variable W, which is not set"},
		{file: "data_dir: ~", env: "HOME=/home/jo", key: "data_dir", text: `line 1: YAML reads a bare ~ as no value; write "~" in quotes`},
		// A leading zero does not make these octal, and thus valid.
		{file: "streams.partitions: 0400", key: "streams.partitions", text: "256"},
		{file: "session: {max_unacked: 0100, max_unacked_limit: 70}", key: "session.max_unacked", text: "session.max_unacked_limit"},
	} {
		_, err := Load(Options{Mode: Dev, File: writeFile(t, tt.file), Environ: []string{tt.env}})
		if got, _ := errors.AsType[Problems](err); len(got) != 1 || got[0].Key != tt.key || !strings.Contains(got[0].Text, tt.text) {
			t.Errorf("%q %q: got %v, want %s: %s", tt.file, tt.env, err, tt.key, tt.text)
		}
	}
}

func TestErrorsNameTheCause(t *testing.T) {
	t.Parallel()
	bomb := "a0: &a0 [x, x, x, x, x, x, x, x]\n"
	for i := 1; i < 12; i++ {
		bomb += fmt.Sprintf("a%d: &a%[1]d [%s]\n", i, strings.Repeat(fmt.Sprintf("*a%d, ", i-1), 8))
	}
	for file, want := range map[string]string{
		"log:\n\tlevel: info\n":                    "line 2 is indented with a tab",
		"log:\n  level: info\n\n\tformat: json\n":  "line 4 is indented with a tab",
		"topics:\n  - prefix: ga\n  \tcapacity: 8": "line 3 is indented with a tab",
		"log:\n\u00a0\u00a0level: info\n":          "line 2 contains a no-break space",
		"log: {}\ninstance_id: k\xf6ln\n":          "line 2 is not UTF-8",
		"log: {}\n# caf\xe9\n":                     "line 2 is not UTF-8",
		"data_dir: ${DATA}/aether":                 "refers to the environment variable DATA, which is not set",
		"rate.messages: ${RATE}":                   "refers to the environment variable RATE, which is not set",
		"\tlog: {}":                                "line 1 is indented with a tab",
		"instance_id:\u00a0a\nlog:\n":              "line 1 contains a no-break space",
		"instance_id:\u00a0a\n\n# b\n# c\nlog:\n":  "line 1 contains a no-break space",
		"```yaml\nlog:\n```\n":                     "line 1 is a Markdown code fence",
		"a: &a [*a]":                               "64 levels",
		"topics: " + strings.Repeat("[", 20_000):   "64 levels",
		bomb:                                       "after its aliases are expanded",
	} {
		if got := problemsOf(t, Options{Mode: Dev, File: writeFile(t, file)}); len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("%.60q: got %q, want %q", file, got, want)
		}
	}
}

// Not parallel: it measures the allocations of the process.
func TestDeepNestingFailsAtOnce(t *testing.T) {
	deep := strings.Repeat("{a: ", 9000) + strings.Repeat("}", 9000)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	got := problemsOf(t, Options{Mode: Dev, File: writeFile(t, deep), Environ: []string{"AETHER_TOPICS=" + deep}})
	runtime.ReadMemStats(&after)
	if len(got) != 2 || !strings.Contains(got[0], "64 levels") || !strings.Contains(got[1], "64 levels") {
		t.Errorf("got %q", got)
	}
	if used := after.TotalAlloc - before.TotalAlloc; used > 200<<20 {
		t.Errorf("allocated %d bytes", used)
	}
}

func TestABareReferenceInBracesIsNamed(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ file, want string }{
		{"retry: {max_attempts: ${N5}}", "line 1 has a ${...} reference"},
		{"instance_id: ${A}\nhttp.cors.origins: [\n  '${A}',\n  ${A:-x},\n  ${A}]\n", "line 4 has a ${...} reference"},
		{"instance_id: ${A}\nretry: {max_attempts: 5", "did not find expected"},
	} {
		if _, err := Load(Options{Mode: Dev, File: writeFile(t, tt.file)}); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%q: %v, want %q", tt.file, err, tt.want)
		}
	}
	if c := loadDev(t, `rate: {messages: "${N5}"}`, "N5=5"); c.Rate.Messages != 5 {
		t.Errorf("in quotes: %d", c.Rate.Messages)
	}
}

func TestListItemsInQuotes(t *testing.T) {
	t.Parallel()
	c := loadDev(t, "", `AETHER_HTTP_CORS_ORIGINS="https://a.example", 'https://b.example'`)
	if got := c.text(byName["http.cors.origins"]); !strings.Contains(got, "https://a.example") || !strings.Contains(got, "https://b.example") {
		t.Errorf("the origins are %s", got)
	}
}

func TestAQuotedTildeIsTheHomeDirectory(t *testing.T) {
	t.Parallel()
	if c := loadDev(t, `data_dir: "~"`, "HOME=/home/jo"); c.DataDir != "/home/jo" || len(c.Warnings()) > 0 {
		t.Errorf("%q, with the warnings %v", c.DataDir, c.Warnings())
	}
}
