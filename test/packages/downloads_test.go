//go:build release

package packages

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestManualSaysWhatGoGetRaises(t *testing.T) {
	t.Parallel()
	checkout, err := filepath.Abs(root)
	must(t, err)
	const oldGo, oldPgx = "go 1.21\n", "github.com/jackc/pgx/v5 v5.5.5"
	project := t.TempDir()
	before := "module example.com/shop\n" + oldGo + "require " + oldPgx + "\nrequire " + module + " " + tag + "\nreplace " + module + " => " + checkout + "\n"
	must(t, os.WriteFile(filepath.Join(project, "go.mod"), []byte(before), 0o600))
	must(t, os.WriteFile(filepath.Join(project, "shop.go"), []byte("package shop\nimport _ \""+module+"/client\"\n"), 0o600))
	run(t, project, nil, "go", "get", ".")

	if after := contentOf(t, filepath.Join(project, "go.mod")); strings.Contains(after, oldGo) || strings.Contains(after, oldPgx) {
		t.Errorf("go get has raised less than the manual says:\n%s", after)
	}
	if !strings.Contains(contentOf(t, root+"/docs/build/sdk-go.md"), "`go get` raises your `go` line") {
		t.Error("the manual does not say what go get raises")
	}
}

func TestDistInstallsOnlyTheBuildBackend(t *testing.T) {
	found := regexp.MustCompile(`\$\(scripts/python\.sh (\S+)\)`).FindStringSubmatch(contentOf(t, root+"/scripts/dist.sh"))
	if found == nil {
		t.Fatal("scripts/dist.sh installs no Python environment")
	}
	python, _ := run(t, root, nil, "scripts/python.sh", found[1])
	list, _ := run(t, root, nil, python, "-m", "pip", "list", "--format", "freeze")
	if installed := strings.Fields(list); len(installed) > 10 || !strings.Contains(list, "hatchling==") {
		t.Errorf("make dist installs %d packages; want hatchling and its dependencies", len(installed))
	}
}
