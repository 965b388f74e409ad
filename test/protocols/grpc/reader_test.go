//go:build integration && unix

package grpc

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const root = "../../.."

var (
	// codeBlock matches a block of code, and all text since the previous one.
	codeBlock = regexp.MustCompile("(?s)(.*?)```(\\w+)\n(.*?)```\n")
	savedAs   = regexp.MustCompile("Save .* as `([^`]+)`:\n\n$")
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A reader follows one section of the page, in a directory that is like a checkout with a running gateway.
type reader struct {
	t       *testing.T
	dir     string
	section string
}

func newReader(t *testing.T, page, heading string) *reader {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, page))
	must(t, err)
	_, section, found := strings.Cut(string(text), "\n## "+heading+"\n")
	if !found {
		t.Fatalf("%s has no section %q", page, heading)
	}
	section, _, _ = strings.Cut(section, "\n## ")

	dir, err := os.MkdirTemp("", "aether-grpc-") //nolint:usetesting // a data directory needs a short path
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	must(t, os.Mkdir(filepath.Join(dir, "bin"), 0o700))
	must(t, os.Symlink(testservices.Gateway(t), filepath.Join(dir, "bin/gateway")))
	must(t, os.CopyFS(filepath.Join(dir, "proto"), os.DirFS(root+"/proto")))
	g := testservices.StartGateway(t, testservices.Command(dir, []string{"AETHER_OPS_ADDR=off"}, testservices.Gateway(t), "dev"))
	t.Setenv("AETHER_ADDR", g.GRPC)
	return &reader{t, dir, strings.NewReplacer("127.0.0.1:50051", g.GRPC, "127.0.0.1:8080", g.HTTP).Replace(section)}
}

// edit makes a change that the section's text describes.
func (r *reader) edit(old, replacement string) {
	r.t.Helper()
	if !strings.Contains(r.section, old) {
		r.t.Fatalf("the section has no %q", old)
	}
	r.section = strings.Replace(r.section, old, replacement, 1)
}

// prepare saves the section's files, and runs its sh blocks.
func (r *reader) prepare() {
	r.t.Helper()
	for _, block := range codeBlock.FindAllStringSubmatch(r.section, -1) {
		switch name := savedAs.FindStringSubmatch(block[1]); {
		case name != nil:
			r.save(name[1], block[3])
		case block[2] == "sh":
			r.run(block[3])
		case block[2] != "console":
			r.t.Fatalf("nothing runs this block:\n%s", block[3])
		}
	}
}

// check runs the commands of the section's console block, which must print its other lines. There, "…" stands
// for any text within a line.
func (r *reader) check() {
	r.t.Helper()
	_, session, _ := strings.Cut(r.section, "```console\n")
	session, _, _ = strings.Cut(session, "```")
	var commands, shown string
	for line := range strings.Lines(session) {
		if command, ok := strings.CutPrefix(line, "$ "); ok {
			commands += command
		} else {
			shown += line
		}
	}
	pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(shown), "…", ".*") + "$")
	if printed := r.run(commands); shown == "" || !pattern.MatchString(printed) {
		r.t.Fatalf("%sprinted:\n%sand the page shows:\n%s", commands, printed, shown)
	}
}

func (r *reader) save(name, text string) {
	r.t.Helper()
	file := filepath.Join(r.dir, name)
	must(r.t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(r.t, os.WriteFile(file, []byte(text), 0o600))
}

// run returns the output of a script that must succeed.
func (r *reader) run(script string) string {
	r.t.Helper()
	child := r.start(script)
	if err := child.WaitAtMost(20 * time.Minute); err != nil { // compilers take minutes
		r.t.Fatalf("%s\n%v\n%s", script, err, child.Tail())
	}
	return child.Output()
}

// start starts a script. The end of the test also ends the programs that the script has left in the background.
func (r *reader) start(script string) *testservices.Child {
	r.t.Helper()
	cmd := exec.CommandContext(context.WithoutCancel(r.t.Context()), "bash", "-e", "-o", "pipefail", "-c", script)
	cmd.Dir = r.dir
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "AETHER_") && !strings.HasPrefix(v, "AETHER_ADDR=")
	})
	child := testservices.Background(r.t, cmd)
	r.t.Cleanup(func() { _ = syscall.Kill(-child.PID(), syscall.SIGKILL) }) // the group may be empty
	return child
}
