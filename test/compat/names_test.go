package compat

import (
	"crypto/x509"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// version is what names are read from: the release or the working tree.
type version struct {
	tree, gateway func() (string, error)
}

var (
	released = version{releaseTree, oldGateway}
	current  = version{func() (string, error) { return root, nil }, testservices.BuildGateway}

	nodeModules = sync.OnceValue(func() error {
		_, err := output(root, "scripts/npm.sh")
		return err
	})
)

// A reader returns the names that a version has. Where names cannot be listed,
// it tries those of wanted.
type reader func(t *testing.T, v version, wanted []string) []string

func missing(wanted, have []string) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return slices.Contains(have, name) })
}

// Each list of the release's names is extended by names that never existed. The
// test must report those and no others, which also shows that it can fail.
func TestReleasedNamesRemain(t *testing.T) {
	slow(t)
	for list, c := range map[string]struct {
		read     reader
		invented []string
	}{
		"commands":   {commands, []string{"tasks vanish", "vanish", "send --vanished=", "version <1>", "dev --demo="}},
		"config":     {configKeys, []string{"streams.vanished"}},
		"metrics":    {metrics, []string{"aether_ready counter", `aether_sends_total{outcome="vanished"}`}},
		"routes":     {routes, []string{"http GET /vanished", "ops POST /metrics", "http RPC /aether.admin.v1.Admin/Vanish"}},
		"typescript": {typeScriptExports, []string{"index.ts Receipt (value)", "index.ts Session.vanish"}},
	} {
		t.Run(list, func(t *testing.T) {
			t.Parallel()
			file := "testdata/interfaces/" + list + ".txt"
			if *update {
				names := c.read(t, released, nil)
				slices.Sort(names)
				check(t, os.WriteFile(file, []byte(strings.Join(slices.Compact(names), "\n")+"\n"), 0o644))
			}
			wanted := append(lines(string(try(os.ReadFile(file)).or(t))), c.invented...)
			equal(t, "missing names", missing(wanted, c.read(t, current, wanted)), c.invented)
		})
	}
}

func lines(text string) []string { return strings.Split(strings.TrimSpace(text), "\n") }

var (
	helpCommand  = regexp.MustCompile(`(?m)^  ([a-z-]+(?: [a-z-]+)*)  `)
	helpFlag     = regexp.MustCompile(`(?m)^  (?:-\w, |    )(--[a-z-]+=?)`)
	helpArgument = regexp.MustCompile(`(?m)^  \[?<`)
	commandWords = regexp.MustCompile(`^[a-z-]+( [a-z][a-z-]*)*$`)
)

// commands returns "COMMAND", "COMMAND --flag", "COMMAND --flag=" for a flag with
// a value, and "COMMAND <N>" for the Nth argument.
func commands(t *testing.T, v version, wanted []string) (names []string) {
	program := try(v.gateway()).or(t)
	help := func(words string) (string, error) {
		return command(t, program, nil, append(strings.Fields(words), "--help")...)
	}
	if wanted == nil {
		for _, m := range helpCommand.FindAllStringSubmatch(try(help("")).or(t), -1) {
			wanted = append(wanted, m[1])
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
			names = append(names, name+" "+m[1])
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

func typeScriptExports(t *testing.T, v version, _ []string) []string {
	check(t, nodeModules())
	return lines(try(output(".", "node", "testdata/exports.mjs", filepath.Join(try(v.tree()).or(t), "web/sdk"))).or(t))
}

func TestReleasedConfigurationFileIsAccepted(t *testing.T) {
	slow(t)
	program := testservices.Gateway(t)
	// auth.certificates needs TLS.
	authority := tlstest.New(t, "authority")
	cert, key := authority.Issue("gateway", x509.ExtKeyUsageServerAuth)
	var env []string
	for name, content := range map[string]string{"CERT_FILE": cert, "KEY_FILE": key, "CLIENT_CA": authority.PEM()} {
		path := filepath.Join(t.TempDir(), name)
		check(t, os.WriteFile(path, []byte(content), 0o600))
		env = append(env, "AETHER_TLS_"+name+"="+path)
	}
	accepts := func(file string) error {
		_, err := command(t, program, env, "config", "check", "--mode", "dev", file)
		return err
	}
	file := filepath.Join(t.TempDir(), "config.yaml")
	check(t, copyFile(file, "testdata/interfaces/config.yaml"))
	check(t, accepts(file))

	replaceInFile(t, file, "on_lag:", "vanished:")
	if err := accepts(file); err == nil || !strings.Contains(err.Error(), "vanished") {
		t.Errorf("with an unknown field: got %v, want an error that names it", err)
	}
}
