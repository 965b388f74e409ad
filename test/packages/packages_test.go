//go:build integration

package packages

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const (
	root   = "../.."
	module = "github.com/aether-gateway/gateway"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func command(ctx context.Context, dir string, env []string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	// A gateway rejects the variables of the test harness as unknown settings.
	inherited := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "AETHER_") })
	cmd.Dir, cmd.Env = dir, append(inherited, env...)
	return cmd
}

// run runs a command that must succeed.
func run(t *testing.T, dir string, env []string, args ...string) (stdout, stderr string) {
	t.Helper()
	var out, errs strings.Builder
	cmd := command(t.Context(), dir, env, args...)
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Run(); err != nil {
		t.Fatalf("%q: %v\n%s%s", args, err, &out, &errs)
	}
	return strings.TrimSpace(out.String()), strings.TrimSpace(errs.String())
}

// shareModules links the entries of the machine's module cache into another one, except
// those on the way to a path. The snapshot thus never enters the machine's cache.
func shareModules(t *testing.T, from, to string, private ...string) {
	t.Helper()
	must(t, os.MkdirAll(to, 0o700))
	entries, _ := os.ReadDir(from) // it may not exist
	for _, e := range entries {
		var below []string
		for _, path := range private {
			if rest, ok := strings.CutPrefix(path, e.Name()+"/"); ok {
				below = append(below, rest)
			}
		}
		switch source, link := filepath.Join(from, e.Name()), filepath.Join(to, e.Name()); {
		case len(below) > 0:
			shareModules(t, source, link, below...)
		case !slices.Contains(private, e.Name()):
			must(t, os.Symlink(source, link))
		}
	}
}

// start runs a command until the test ends, and returns its standard output.
func start(t *testing.T, dir string, env []string, args ...string) *bufio.Reader {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	cmd := command(ctx, dir, env, args...)
	cmd.Stderr = t.Output()
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() {
		cancel()
		_ = cmd.Wait() // it was killed
	})
	return bufio.NewReader(out)
}

func shortTempDir(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "aether-packages-") //nolint:usetesting // a data directory needs a short path
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// `go mod tidy` in a user's module downloads what the tests of its dependencies import.
func TestSDKAndItsTestsNeedNoServerModules(t *testing.T) {
	t.Parallel()
	own, _ := run(t, root, nil, "go", "list", "-deps", "-f", "{{with .Module}}{{if .Main}}{{$.ImportPath}}{{end}}{{end}}", "./client/...")
	modules, _ := run(t, root, nil, append([]string{"go", "list", "-deps", "-test", "-f", "{{with .Module}}{{.Path}}{{end}}"}, strings.Fields(own)...)...)
	got := slices.Compact(slices.Sorted(strings.FieldsSeq(modules)))
	want := []string{
		module, "github.com/golang-jwt/jwt/v5", "github.com/google/uuid", "go.uber.org/goleak", "golang.org/x/net", "golang.org/x/sys", "golang.org/x/text",
		"google.golang.org/genproto/googleapis/rpc", "google.golang.org/grpc", "google.golang.org/protobuf", "pgregory.net/rapid",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the SDK and its tests need %q, want %q; a test that needs the server belongs in test/sdk", got, want)
	}
}
