//go:build release && linux

package compose

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The manual's `docker run` line launches an agent whose container does not outlive its launcher,
// or else has no valid credential.
func TestDockerRun(t *testing.T) {
	host := clone{newProject(t), t.TempDir()}
	gateway := testservices.Gateway(t)
	testservices.StartGateway(t, testservices.Command(host.dir, nil, gateway, "dev"))
	line := regexp.MustCompile(`docker run [^\n` + "`" + `]* IMAGE`).FindString(strings.ReplaceAll(readPage(t, "docs/build/launch.md"), "\\\n", " "))
	if line == "" {
		t.Fatal("the manual has no docker run line")
	}

	// launch starts a launcher, and returns the container that a message has launched.
	launch := func(t *testing.T, image, implementation string) (launcher *testservices.Child, container string) {
		agents := "ag::demo::" + implementation + "::"
		cmd := exec.Command(gateway, slices.Concat([]string{"run", "--as", agents + "*", "--stop-timeout", "2s", "--"}, strings.Fields(strings.Replace(line, "IMAGE", image, 1)))...)
		cmd.Dir = host.dir
		launcher = testservices.Background(t, cmd)
		t.Cleanup(func() {
			for id := range strings.FieldsSeq(containersOf(t, host, image)) {
				_, _ = host.try("docker", "rm", "--force", id) // it may be ending by itself
			}
		})
		_, err := launcher.FirstLine()
		must(t, err)
		if reply := host.run(t, gateway, "send", "--as", "us::alice::cli", "--to", agents+"acme", "--text", "hello", "--wait"); !strings.Contains(reply, "started") {
			t.Fatalf("the reply is %s", reply)
		}
		container = containersOf(t, host, image)
		if len(strings.Fields(container)) != 1 {
			t.Fatalf("the containers are %q", container)
		}
		return launcher, container
	}

	reporter, stubborn := scratchImage(t, host, "examples/reporter"), scratchImage(t, host, "test/infra/compose/testdata/stubborn")
	for name, signal := range map[string]syscall.Signal{"stopped": syscall.SIGTERM, "killed": syscall.SIGKILL} {
		t.Run("the container ends with a "+name+" launcher", func(t *testing.T) {
			launcher, _ := launch(t, reporter, "reporter-"+name)
			launcher.Signal(signal)
			testwait.Eventually(t, "the container's end", func() bool { return containersOf(t, host, reporter) == "" })
		})
		t.Run("a container that ignores a "+name+" launcher loses its credential", func(t *testing.T) {
			launcher, container := launch(t, stubborn, "stubborn-"+name)
			launcher.Signal(signal)
			testwait.Patience{Limit: 3 * testtier.HangGuard}.Await(t, "the container's end, or a denied connection", func() bool {
				log, _ := host.try("docker", "logs", container) // the container may be gone
				return strings.Contains(log, "unauthenticated: true") || containersOf(t, host, stubborn) == ""
			})
			t.Logf("remaining containers: %q", containersOf(t, host, stubborn))
		})
	}
}

// scratchImage builds an image that has only the program of a package.
func scratchImage(t *testing.T, c clone, pkg string) string {
	dir, image := t.TempDir(), fmt.Sprintf("%s:%s", c.name, filepath.Base(pkg))
	c.run(t, "cp", testservices.Program(t, pkg), filepath.Join(dir, "agent"))
	must(t, os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte("FROM scratch\nCOPY agent /\nENTRYPOINT [\"/agent\"]\n"), 0o600))
	c.run(t, "docker", "build", "--tag", image, dir)
	t.Cleanup(func() { c.run(t, "docker", "image", "rm", "--force", image) })
	return image
}

// containersOf returns the ids of an image's containers, including stopped ones.
func containersOf(t *testing.T, c clone, image string) string {
	return c.run(t, "docker", "ps", "--all", "--quiet", "--filter", "ancestor="+image)
}
