//go:build integration

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// expires runs a command that fails when its --timeout is over, and checks that
// its error output contains want. A slow machine may need more than timeout to
// get far enough to report that, so expires doubles the timeout and tries again.
func expires(t *testing.T, environ []string, timeout time.Duration, want string, args ...string) (stderr string) {
	t.Helper()
	for ; ; timeout *= 2 {
		code, stdout, stderr := command(environ, "", append(args[:len(args):len(args)], "--timeout", timeout.String())...)
		if code == 1 && stdout == "" && strings.Contains(stderr, want) {
			return stderr
		}
		if code != 1 || stdout != "" || timeout > testtier.HangGuard/4 {
			t.Errorf("gateway %s: exit %d, want 1 and %q:\n%s%s", strings.Join(args, " "), code, want, stdout, stderr)
			return stderr
		}
	}
}
