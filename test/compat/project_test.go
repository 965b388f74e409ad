package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// A team has begun with a release's `gateway new --template app`. It now replaces the project's Go SDK and
// gateway with those of the working tree, and changes nothing else.
func TestReleasedProjectBuildsAndPasses(t *testing.T) {
	slow(t)
	eachRecorded(t, appTemplate, func(t *testing.T, r *release) {
		if *update && r == newest() {
			recordProject(t, r)
		}
		dir := unzip(t, r.file("app.zip"))
		check(t, os.Symlink(try(filepath.Abs(root)).or(t), filepath.Join(dir, "packages/go-sdk")))
		cmd := exec.CommandContext(t.Context(), "make", "build", "test")
		cmd.Dir = dir
		cmd.Env = append(cmd.Environ(), "AETHER_TEST_GATEWAY="+testservices.Gateway(t), "MAKEFLAGS=", "GOPROXY=off", "GOSUMDB=off", "CGO_ENABLED=0",
			"GOFLAGS="+os.Getenv("GOFLAGS")+" -trimpath -buildvcs=false -ldflags=-w -vet=off -count=1 -v")
		printed := try(run(cmd)).or(t)
		if !strings.Contains(printed, "--- PASS") || strings.Contains(printed, "--- SKIP") {
			t.Errorf("the project did not run all of its tests:\n%s", printed)
		}
	})
}

// recordProject saves a new project without its copy of the gateway.
func recordProject(t *testing.T, r *release) {
	t.Helper()
	dir := t.TempDir()
	try(command(t, try(r.gateway()).or(t), nil, "new", dir, "--template", "app")).or(t)
	check(t, os.RemoveAll(filepath.Join(dir, "bin")))
	saveDirectory(t, r.file("app.zip"), dir)
}
