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
		r.needPrograms(t)
		if *update && r == newest() {
			recordProject(t, r)
		}
		file := "app.zip"
		if r == newest() {
			file = "projects/app.zip"
		}
		dir := unzip(t, r.file(file))
		if r.has(sdkSource) {
			check(t, copyPaths(dir, newProject(t, current), sdkArchive))
			check(t, os.Mkdir(filepath.Join(dir, "bin"), 0o700))
			check(t, os.Symlink(testservices.Gateway(t), filepath.Join(dir, "bin/gateway")))
		} else {
			check(t, os.Symlink(try(filepath.Abs(root)).or(t), filepath.Join(dir, "packages/go-sdk")))
		}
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

// sdkArchive is the source of the Go SDK in a project.
const sdkArchive = "packages/aether-gateway-go-sdk.tar"

func newProject(t *testing.T, v version) (dir string) {
	t.Helper()
	dir = t.TempDir()
	try(command(t, try(v.gateway()).or(t), nil, "new", dir, "--template", "app")).or(t)
	return dir
}

// recordProject saves a new project without its copies of the gateway and of the SDK.
func recordProject(t *testing.T, r *release) {
	t.Helper()
	check(t, os.MkdirAll(r.file("projects"), 0o755))
	for _, template := range []string{"app", "go", "python", "typescript"} {
		dir := t.TempDir()
		try(command(t, try(r.gateway()).or(t), nil, "new", dir, "--template", template)).or(t)
		check(t, os.RemoveAll(filepath.Join(dir, "bin")))
		check(t, os.RemoveAll(filepath.Join(dir, "packages")))
		saveDirectory(t, r.file("projects/"+template+".zip"), dir)
	}
}
