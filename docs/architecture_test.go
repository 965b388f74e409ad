//go:build integration

package docs_test

import (
	"cmp"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/aether-gateway/gateway/"

// ARCHITECTURE.md has a row for every folder of internal, with its real imports.
func TestArchitectureListsPackagesAndImports(t *testing.T) {
	t.Parallel()
	page := read(t, "../ARCHITECTURE.md")
	listed := map[string]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| `internal/([a-z0-9]+)` \\| [^|]+ \\| ([^|]+) \\|$").FindAllStringSubmatch(page, -1) {
		listed[row[1]] = row[2]
	}
	for _, dir := range glob(t, "../internal/*") {
		folder := filepath.Base(dir)
		if folder == "testutil" {
			continue
		}
		got := listed[folder]
		if want := cmp.Or(strings.Join(imports(t, dir), ", "), "–"); got != "any" && got != want {
			t.Errorf("%s imports %q, the table says %q", folder, want, got)
		}
	}
	packages := regexp.MustCompile("(?m)^\\| `([a-z]+/[a-z0-9/]+)` \\| [^|]+ \\|$").FindAllStringSubmatch(page, -1)
	if len(packages) < 20 {
		t.Fatalf("found only %d rows of packages", len(packages))
	}
	for _, row := range packages {
		if !isDir("../internal/"+row[1]) && !isDir("../"+row[1]) {
			t.Errorf("%s does not exist", row[1])
		}
	}
}

func TestArchitectureNamesExistingPaths(t *testing.T) {
	t.Parallel()
	paths := regexp.MustCompile("`(internal/[^`]+)`").FindAllStringSubmatch(read(t, "../ARCHITECTURE.md"), -1)
	if len(paths) == 0 {
		t.Fatal("found no path")
	}
	for _, path := range paths {
		if _, err := os.Stat("../" + path[1]); err != nil {
			t.Error(err)
		}
	}
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// imports returns the sorted folders that the packages in dir import, apart from base and the
// generated code. Tests and packages that support tests do not count.
func imports(t *testing.T, dir string) []string {
	t.Helper()
	found := map[string]bool{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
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
				folder, _, _ := strings.Cut(strings.TrimPrefix(pkg, "internal/"), "/")
				found[folder] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{"base", "gen", "migrations", filepath.Base(dir)} {
		delete(found, folder)
	}
	return slices.Sorted(maps.Keys(found))
}
