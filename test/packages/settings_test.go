//go:build integration

package packages

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestAppTakesWorkspacesWithSpacesOrCommas(t *testing.T) {
	t.Parallel()
	// The extra target shows what the parts of the app get.
	rules := contentOf(t, root+"/examples/app/Makefile") + "\nshow:\n\t@echo $$WORKSPACES / $(WORKSPACES:%=workers-%)\n"
	for _, setting := range []string{"WORKSPACES=eu us", "WORKSPACES=eu,us", "WORKSPACES=eu, us"} {
		inEnvironment, asArgument := exec.Command("make", "-f", "-", "show"), exec.Command("make", "-f", "-", "show", setting)
		inEnvironment.Env = append(os.Environ(), setting)
		for _, command := range []*exec.Cmd{inEnvironment, asArgument} {
			command.Stdin, command.Env = strings.NewReader(rules), append(command.Environ(), "MAKEFLAGS=", "MAKELEVEL=")
			if out, err := command.CombinedOutput(); err != nil || string(out) != "eu us / workers-eu workers-us\n" {
				t.Errorf("%s, %q: %v\n%s", setting, command.Args, err, out)
			}
		}
	}
}

func TestAppNamesATokenLifetimeThatItCannotUse(t *testing.T) {
	t.Parallel()
	app, key := testservices.Program(t, "./examples/app"), testkey.File(t, testkey.Of(t))
	for _, lifetime := range []string{"1d", "15", "0s"} {
		backend := exec.Command(app, "backend")
		backend.Env = []string{"AETHER_URL=http://127.0.0.1:8080", "WORKSPACES=live", "LISTEN=invalid", "AETHER_JWT_KEY_FILE=" + key, "TOKEN_TTL=" + lifetime}
		if out, err := backend.CombinedOutput(); err == nil || !strings.Contains(string(out), `TOKEN_TTL is "`+lifetime) {
			t.Errorf("%s: %v\n%s", lifetime, err, out)
		}
	}
}
