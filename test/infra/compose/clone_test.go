//go:build release

package compose

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const (
	root = "../../.."
	// commandTimeout covers the download of the images and a build without a cache.
	commandTimeout = 20 * time.Minute
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readPage(t *testing.T, name string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, name))
	must(t, err)
	return string(page)
}

// project is a Compose project with its own name, image tag and ports, so that a developer's stack is safe.
type project struct {
	name       string
	grpc, http int
}

func newProject(t *testing.T) project {
	return project{name: "aether-test-" + strings.ToLower(rand.Text()[:8]), grpc: testservices.FreePort(t), http: testservices.FreePort(t)}
}

func (p project) image() string { return "aether-gateway:" + p.name }

// clone is a copy of the repository's files, as a checkout with umask 027 has them.
type clone struct {
	project
	dir string
}

func (p project) clone(t *testing.T) clone {
	c := clone{p, t.TempDir()}
	files := clone{dir: root}.run(t, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	for name := range strings.SplitSeq(strings.TrimSuffix(files, "\x00"), "\x00") {
		info, err := os.Stat(filepath.Join(root, name))
		if errors.Is(err, fs.ErrNotExist) || err == nil && info.IsDir() {
			continue
		}
		must(t, err)
		data, err := os.ReadFile(filepath.Join(root, name))
		must(t, err)
		must(t, os.MkdirAll(filepath.Join(c.dir, filepath.Dir(name)), 0o750))
		must(t, os.WriteFile(filepath.Join(c.dir, name), data, info.Mode().Perm()&^0o027))
	}
	return c
}

// try runs a command in the clone, and returns its standard output. The error has its standard error.
func (c clone) try(args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Dir = c.dir
	cmd.Env = append(cmd.Environ(), "COMPOSE_PROJECT_NAME="+c.name, "AETHER_VERSION="+c.name, "AETHER_HTTP_PUBLIC_URL=",
		fmt.Sprint("AETHER_PORT=", c.grpc), fmt.Sprint("AETHER_HTTP_PORT=", c.http))
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s: %w\n%s%s", args, err, out, exit.Stderr)
	}
	return strings.TrimSpace(string(out)), err
}

func (c clone) run(t *testing.T, args ...string) string {
	t.Helper()
	out, err := c.try(args...)
	must(t, err)
	return out
}

func (c clone) compose(t *testing.T, args ...string) string {
	t.Helper()
	return c.run(t, append([]string{"docker", "compose"}, args...)...)
}

// gateway runs a command of the gateway inside the stack.
func (c clone) gateway(t *testing.T, command string) string {
	t.Helper()
	return c.compose(t, strings.Fields("exec -T gateway-1 /gateway "+command)...)
}

func (c clone) signingKey(t *testing.T) string {
	key, err := os.ReadFile(filepath.Join(c.dir, "deploy/secrets/signing.hs256"))
	must(t, err)
	return string(key)
}
