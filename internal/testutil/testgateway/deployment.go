package testgateway

import (
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Deployment is what the gateways and commands of one installation share.
type Deployment struct {
	// Program is the path of the gateway.
	Program string
	// Dir is the working directory and HOME.
	Dir string
	// Env holds the settings, of which the last with a name counts. Only PATH is inherited.
	Env []string
}

// New returns a deployment with the test's signing key, without an ops port, and in which the first
// use creates a workspace. The settings of env replace these.
func New(tb testing.TB, env ...string) Deployment {
	tb.Helper()
	key := testkey.File(tb, testkey.Of(tb))
	return Bare(tb, "AETHER_JWT_KEY_FILE="+key, "AETHER_OPS_ADDR=off", "AETHER_WORKSPACES_AUTO_CREATE=true").With(env...)
}

// Bare returns a deployment with no other settings than env, for a test of the product's defaults.
func Bare(tb testing.TB, env ...string) Deployment {
	tb.Helper()
	return Deployment{Program: testservices.Gateway(tb), Dir: tb.TempDir()}.With(env...)
}

// Servers returns the settings for an empty RabbitMQ virtual host, PostgreSQL database and Redis.
func Servers(tb testing.TB) []string {
	tb.Helper()
	return []string{
		"AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(tb).URL(),
		"AETHER_POSTGRES_URL=" + testservices.Postgres(tb).URL(),
		"AETHER_REDIS_URL=" + testservices.Redis(tb).URL(),
	}
}

// With returns a copy with further or other settings.
func (d Deployment) With(env ...string) Deployment {
	d.Env = slices.Clip(slices.Concat(d.Env, env))
	return d
}

// KeyFile returns the file of the signing key, or "" if no setting names one.
func (d Deployment) KeyFile() string {
	for _, setting := range slices.Backward(d.Env) {
		if file, ok := strings.CutPrefix(setting, "AETHER_JWT_KEY_FILE="); ok {
			return file
		}
	}
	return ""
}

// Token signs claims with the deployment's key. Without an expiry, the token lasts for an hour.
func (d Deployment) Token(tb testing.TB, c auth.Claims) string {
	tb.Helper()
	keys, err := auth.LoadKeyFiles(d.KeyFile())
	must(tb, err)
	if c.ExpiresAt.IsZero() {
		c.ExpiresAt = time.Now().Add(time.Hour)
	}
	token, err := auth.Mint(keys.First(), c)
	must(tb, err)
	return token
}

// Command prepares a run of the program, for example for [testservices.Background].
func (d Deployment) Command(args ...string) *exec.Cmd {
	return testservices.Command(d.Dir, d.Env, d.Program, args...)
}

// commandLimit exceeds the timeouts that tests give to commands.
const commandLimit = 3 * testtier.HangGuard

// Try runs a command to its end. The error is nil for every exit code.
func (d Deployment) Try(args ...string) (stdout, stderr string, code int, err error) {
	cmd := d.With("GORACE=atexit_sleep_ms=0").Command(args...) // a data race changes the exit code
	var out, errs strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Start(); err != nil {
		return "", "", 0, err
	}
	hung := time.AfterFunc(commandLimit, func() { _ = cmd.Process.Kill() })
	err = cmd.Wait()
	if !hung.Stop() {
		err = fmt.Errorf("it still runs after %v", commandLimit)
	}
	if _, exited := errors.AsType[*exec.ExitError](err); exited {
		err = nil
	}
	return out.String(), errs.String(), cmd.ProcessState.ExitCode(), err
}

// Run runs a command that must succeed, and returns its standard output without surrounding space.
func (d Deployment) Run(tb testing.TB, args ...string) string {
	tb.Helper()
	stdout, _ := d.expect(tb, 0, args)
	return strings.TrimSpace(stdout)
}

// Expect runs a command that must exit with a code, and returns its standard output and error.
func (d Deployment) Expect(tb testing.TB, code int, args ...string) string {
	tb.Helper()
	stdout, stderr := d.expect(tb, code, args)
	return stdout + stderr
}

func (d Deployment) expect(tb testing.TB, want int, args []string) (stdout, stderr string) {
	tb.Helper()
	stdout, stderr, code, err := d.Try(args...)
	if err == nil && code != want {
		err = fmt.Errorf("exit code %d, want %d", code, want)
	}
	if err != nil {
		tb.Fatalf("gateway %s: %v\n%s%s", strings.Join(args, " "), err, stdout, stderr)
	}
	return stdout, stderr
}

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
