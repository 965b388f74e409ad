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

// ARCHITECTURE.md names every directory of internal, and its tables list the real imports.
func TestArchitectureListsPackagesAndImports(t *testing.T) {
	t.Parallel()
	page := read(t, "../ARCHITECTURE.md")
	for _, dir := range glob(t, "../internal/*") {
		if name := "`internal/" + filepath.Base(dir); !strings.Contains(page, name+"`") && !strings.Contains(page, name+"/") {
			t.Errorf("%s` is missing", name)
		}
	}
	listed := map[string]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z0-9/]+)` \\| [^|]+ \\| ([^|]+) \\|$").FindAllStringSubmatch(page, -1) {
		listed[row[1]] = row[2]
	}
	if len(listed) < 20 {
		t.Fatalf("found only %d rows of packages", len(listed))
	}
	for dir, got := range listed {
		if want := cmp.Or(strings.Join(imports(t, dir, listed), ", "), "–"); got != "any" && got != want {
			t.Errorf("%s imports %q, the table says %q", dir, want, got)
		}
	}
}

// imports returns the sorted names of the rows that dir imports. A package without a row counts as
// a part of its parent. Tests, packages that support tests, and generated code do not count.
func imports(t *testing.T, dir string, rows map[string]string) []string {
	t.Helper()
	rowOf := func(pkg string) string {
		for rows[pkg] == "" && strings.Contains(pkg, "/") {
			pkg = filepath.Dir(pkg)
		}
		return pkg
	}
	found := map[string]bool{}
	err := filepath.WalkDir(filepath.Join("..", dir), func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (strings.HasSuffix(path, "test") || d.Name() == "testdata" || rowOf(strings.TrimPrefix(path, "../")) != dir):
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
				found[filepath.Base(rowOf(pkg))] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	delete(found, "gen")
	delete(found, filepath.Base(dir))
	return slices.Sorted(maps.Keys(found))
}
