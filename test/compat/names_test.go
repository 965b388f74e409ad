//go:build integration

package compat

import (
	"bytes"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
)

// A reader returns the names that a version has. Where names cannot be listed,
// it tries those of wanted.
type reader func(t *testing.T, v version, wanted []string) []string

func missing(wanted, have []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return slices.Contains(have, name) })
}

// Each list of the newest release's names is extended by names that never existed. The
// test must report those and no others, which also shows that it can fail.
func TestReleasedNamesRemain(t *testing.T) {
	slow(t)
	r, announced := newest(), changelogNames(t)
	for list, c := range map[string]struct {
		read reader
		// nameOf is nil if no announcement can excuse a change.
		nameOf   namer
		invented []string
	}{
		"adapters":   {adapterNames, pythonName, []string{"aether.langgraph.run keyword vanished"}},
		"commands":   {commands, commandName, []string{"tasks vanish", "vanish", "send --vanished=", "send -z", "version <1>", "dev --demo="}},
		"config":     {configKeys, wholeLine, []string{"streams.vanished"}},
		"metrics":    {metrics, firstWord, []string{"aether_ready counter", `aether_sends_total{outcome="vanished"}`}},
		"migrations": {migrationFiles, nil, []string{"postgres/043_call_words.sql 0000"}},
		"python":     {pythonNames, pythonName, []string{"aether.Client.vanish", "aether.Client.send keyword vanished"}},
		"routes":     {routes, wholeLine, inventedRoutes},
		"typescript": {typeScriptExports, typeScriptName, []string{"index.ts Receipt (value)", "index.ts Session.vanish"}},
	} {
		t.Run(list, func(t *testing.T) {
			t.Parallel()
			if *update {
				check(t, os.WriteFile(r.file("interfaces/"+list+".txt"), []byte(strings.Join(distinct(c.read(t, r.version, nil)), "\n")+"\n"), 0o644))
			}
			wanted := append(r.names(t, list), c.invented...)
			have := c.read(t, current, distinct(wanted))
			if c.nameOf == nil {
				equal(t, "changed files of "+r.name, missing(wanted, have), c.invented)
				return
			}
			lost := unannounced(wanted, have, announced, c.nameOf)
			equal(t, "invented names that were not reported", missing(c.invented, lost), []string{})
			if lost = missing(lost, c.invented); len(lost) > 0 {
				t.Errorf("these names of %s have changed, or are gone and not in the newest section of CHANGELOG.md: `%s`\nThe missing lines are:\n%s",
					r.name, strings.Join(outermostNames(lost, c.nameOf), "`, `"), strings.Join(lost, "\n"))
			}
		})
	}
}

func (r *release) names(t *testing.T, list string) []string {
	t.Helper()
	return lines(string(try(os.ReadFile(r.file("interfaces/" + list + ".txt"))).or(t)))
}

func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

func lines(text string) []string { return strings.Split(strings.TrimSpace(text), "\n") }

var (
	helpCommand  = regexp.MustCompile(`(?m)^  ([a-z-]+)(?: \(([a-z-]+)\))?((?: [a-z-]+)*)  `)
	helpFlag     = regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[a-z0-9-]+=?)`)
	helpArgument = regexp.MustCompile(`(?m)^  \[?<`)
	commandWords = regexp.MustCompile(`^[a-z-]+( [a-z][a-z-]*)*$`)
)

// commands returns "COMMAND", "COMMAND -f", "COMMAND --flag", "COMMAND --flag=" for a
// flag with a value, and "COMMAND <N>" for the Nth argument.
func commands(t *testing.T, v version, wanted []string) (names []string) {
	program := try(v.gateway()).or(t)
	help := func(words string) (string, error) {
		return command(t, program, nil, append(strings.Fields(words), "--help")...)
	}
	if wanted == nil {
		all := try(command(t, program, nil, "help", "--all")).or(t)
		for _, m := range helpCommand.FindAllStringSubmatch(all, -1) {
			if wanted = append(wanted, m[1]+m[3]); m[2] != "" {
				wanted = append(wanted, m[2]+m[3]) // an alias
			}
		}
	}
	for _, name := range wanted {
		if !commandWords.MatchString(name) {
			continue
		}
		text, err := help(name)
		if err != nil {
			continue
		}
		names = append(names, name)
		for _, m := range helpFlag.FindAllStringSubmatch(text, -1) {
			if names = append(names, name+" "+m[2]); m[1] != "" {
				names = append(names, name+" "+m[1])
			}
		}
		for i := range helpArgument.FindAllString(text, -1) {
			names = append(names, fmt.Sprintf("%s <%d>", name, i+1))
		}
	}
	// The help does not show aliases and hidden flags, but the parser accepts them.
	for _, name := range missing(wanted, names) {
		if !strings.Contains(name, " --") {
			continue
		}
		words := name
		if strings.HasSuffix(name, "=") {
			words += "2" // valid as a text and as a number, but not as a boolean
		}
		if _, err := help(words); err == nil {
			names = append(names, name)
		}
	}
	return names
}

func configKeys(t *testing.T, v version, _ []string) (names []string) {
	env := []string{"AETHER_POSTGRES_URL=postgres://127.0.0.1/aether", "AETHER_RABBITMQ_STREAM_URL=rabbitmq-stream://127.0.0.1", "AETHER_JWT_KEY_FILE=key.hs256"}
	for _, mode := range []string{"dev", "serve"} {
		var entries []struct{ Key string }
		printed := try(command(t, try(v.gateway()).or(t), env, "config", "print", "--mode", mode, "--output", "json")).or(t)
		check(t, json.Unmarshal([]byte(printed), &entries))
		for _, e := range entries {
			names = append(names, e.Key)
		}
	}
	return names
}

// migrationFiles returns "ENGINE/FILE SHA-256" for the up section of each migration, because a released one must not change.
func migrationFiles(t *testing.T, v version, _ []string) (names []string) {
	dir := os.DirFS(filepath.Join(try(v.tree()).or(t), "migrations"))
	for _, file := range try(fs.Glob(dir, "*/*.sql")).or(t) {
		up, _, _ := bytes.Cut(try(fs.ReadFile(dir, file)).or(t), []byte("\n-- +goose Down"))
		names = append(names, fmt.Sprintf("%s %x", file, sha256.Sum256(bytes.TrimRightFunc(up, unicode.IsSpace))))
	}
	return names
}

func typeScriptExports(t *testing.T, v version, _ []string) []string {
	return lines(try(output(".", "node", "testdata/exports.mjs", filepath.Join(try(v.tree()).or(t), "web/sdk"))).or(t))
}

func TestReleasedConfigurationFileIsAccepted(t *testing.T) {
	slow(t)
	// auth.certificates needs TLS.
	authority := tlstest.New(t, "authority")
	cert, key := authority.Issue("gateway", x509.ExtKeyUsageServerAuth)
	var env []string
	for name, content := range map[string]string{
		"AETHER_TLS_CERT_FILE": cert, "AETHER_TLS_KEY_FILE": key, "AETHER_TLS_CLIENT_CA": authority.PEM(), "COMPAT_TOKEN_FILE": "token",
		"COMPAT_SECRET_FILE": strings.Repeat("c2VjcmV0", 8),
	} {
		path := filepath.Join(t.TempDir(), name)
		check(t, os.WriteFile(path, []byte(content), 0o600))
		env = append(env, name+"="+path)
	}
	accepts := func(v version, file string) error {
		_, err := command(t, try(v.gateway()).or(t), env, "config", "check", "--mode", "dev", file)
		return err
	}
	file := filepath.Join(t.TempDir(), "config.yaml")
	check(t, copyFile(file, newest().file("interfaces/config.yaml")))
	check(t, accepts(newest().version, file))
	check(t, accepts(current, file))

	replaceInFile(t, file, "{address:", "{vanished:")
	if err := accepts(current, file); err == nil || !strings.Contains(err.Error(), "vanished") {
		t.Errorf("with an unknown field: got %v, want an error that names it", err)
	}
}
