//go:build integration

package compat

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "github.com/aether-gateway/gateway"

// newRPC matches the report of a method added to a generated gRPC client
// interface. Adding an RPC always causes it, and callers are not affected.
var newRPC = regexp.MustCompile(`^- \./gen/\S+\.\w+Client\.\w+: added$`)

var apidiff = sync.OnceValues(func() (string, error) {
	return build(root, "golang.org/x/exp/cmd/apidiff", "apidiff", "-modfile=tools/compat.mod")
})

// exportGoAPI copies the public packages of a tree to dir, and returns a file with their export data.
func exportGoAPI(tree, dir string) (string, error) {
	if err := copyPublicGo(dir, tree); err != nil {
		return "", err
	}
	return exportModule(dir)
}

// exportModule type-checks the module in dir, and returns a file with its export data.
func exportModule(dir string) (string, error) {
	file := filepath.Join(dir, "export")
	_, err := runAPIDiff(dir, "-w", file, module)
	return file, err
}

// copyPublicGo makes a module of the public packages and the internal ones that
// they import. apidiff compares whole modules and ignores internal packages.
func copyPublicGo(to, from string) error {
	const format = `{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}{{end}}`
	files, err := output(from, "go", "list", "-deps", "-f", format, "./client/...", "./gen/...")
	if err != nil {
		return err
	}
	return copyPaths(to, from, append(strings.Fields(strings.ReplaceAll(files, module+"/", "")), "go.mod", "go.sum")...)
}

func runAPIDiff(dir string, args ...string) (string, error) {
	tool, err := apidiff()
	if err != nil {
		return "", err
	}
	return output(dir, tool, append([]string{"-m"}, args...)...)
}

// goBreaks lists the incompatible changes from the newest release to the export data in a file, except the announced removals.
func goBreaks(t *testing.T, export string, announced []string) (breaks []string) {
	t.Helper()
	for line := range strings.Lines(try(runAPIDiff(scratch, "-incompatible", try(newest().goAPI()).or(t), export)).or(t)) {
		if line = strings.TrimSpace(line); !newRPC.MatchString(line) && !slices.Contains(announced, goName(line)) {
			breaks = append(breaks, line)
		}
	}
	slices.Sort(breaks)
	return breaks
}

func replaceInFile(t *testing.T, path, old, replacement string) {
	t.Helper()
	text := string(try(os.ReadFile(path)).or(t))
	if !strings.Contains(text, old) {
		t.Fatalf("%s does not contain %q", path, old)
	}
	check(t, os.WriteFile(path, []byte(strings.ReplaceAll(text, old, replacement)), 0o600))
}

func TestGoAPIIsCompatible(t *testing.T) {
	slow(t)
	export := try(exportGoAPI(root, t.TempDir())).or(t)
	for _, line := range goBreaks(t, export, changelogNames(t)) {
		if name := goName(line); name != "" {
			t.Errorf("`%s` is gone, and not in the newest section of CHANGELOG.md", name)
		} else {
			t.Errorf("incompatible change: %s", line)
		}
	}
}

func TestGoAPIGuardReportsBreaks(t *testing.T) {
	slow(t)
	dir := t.TempDir()
	check(t, copyPublicGo(dir, try(newest().tree()).or(t)))
	replaceInFile(t, filepath.Join(dir, "client/task_operations.go"), ") PauseTask(", ") SuspendTask(")
	replaceInFile(t, filepath.Join(dir, "client/task_operations.go"), ") ResumeTask(", ") ContinueTask(")
	stubs := filepath.Join(dir, "gen/aether/admin/v1/admin_grpc.pb.go")
	replaceInFile(t, stubs, "func RegisterAdminServer(", "func (*adminClient) Added() {}\n\nfunc AddAdminServer(")
	replaceInFile(t, stubs, "type AdminClient interface {", "type AdminClient interface {\nAdded()")
	equal(t, "incompatible changes", goBreaks(t, try(exportModule(dir)).or(t), []string{"client.Client", "client.Client.ResumeTask"}), []string{
		"- ./client.(*Client).PauseTask: removed",
		"- ./gen/aether/admin/v1.RegisterAdminServer: removed",
	})
}
