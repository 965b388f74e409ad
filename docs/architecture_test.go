package docs_test

import (
	"cmp"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/aether-gateway/gateway/"

// ARCHITECTURE.md names every package under internal, and its table lists their real imports.
func TestArchitectureListsPackagesAndImports(t *testing.T) {
	t.Parallel()
	page := read(t, "../ARCHITECTURE.md")
	for _, dir := range glob(t, "../internal/*") {
		if name := "`internal/" + filepath.Base(dir) + "`"; !strings.Contains(page, name) {
			t.Errorf("%s is missing", name)
		}
	}
	rows := regexp.MustCompile("(?m)^\\| `([a-z/]+)` \\| [^|]+ \\| ([^|]+) \\|$").FindAllStringSubmatch(page, -1)
	if len(rows) < 20 {
		t.Fatalf("found only %d rows of packages", len(rows))
	}
	for _, row := range rows {
		dir, listed := row[1], row[2]
		if want := cmp.Or(strings.Join(imports(t, dir), ", "), "–"); listed != "any" && listed != want {
			t.Errorf("%s imports %q, the table says %q", dir, want, listed)
		}
	}
}

// imports returns the sorted top-level packages of this module that dir and its subpackages
// import. It leaves out tests, packages that support tests, and generated code.
func imports(t *testing.T, dir string) []string {
	t.Helper()
	top := func(pkg string) string {
		name, _, _ := strings.Cut(strings.TrimPrefix(pkg, "internal/"), "/")
		return name
	}
	found := map[string]bool{}
	err := filepath.WalkDir(filepath.Join("..", dir), func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (strings.HasSuffix(path, "test") || d.Name() == "testdata"):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if pkg, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module); ours {
				found[top(pkg)] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	delete(found, "gen")
	delete(found, top(dir))
	return slices.Sorted(maps.Keys(found))
}
