//go:build integration

package compat

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestPackagesCarryOneUnreleasedVersion(t *testing.T) {
	t.Parallel()
	read := func(file string) string {
		data, err := os.ReadFile(filepath.Join("..", "..", file))
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	field := regexp.MustCompile(`(?:version|Release)[_" :=]+(\d[^"\s]*)`)
	version := func(file string) string {
		found := field.FindStringSubmatch(read(file))
		if found == nil {
			t.Fatalf("%s has no version", file)
		}
		return strings.Replace(found[1], ".dev0", "-dev", 1)
	}
	want := version("sdk/python/src/aether/_version.py")
	for _, file := range []string{
		"package.json", "web/sdk/package.json", "web/sdk/src/version.ts", "web/console/package.json", "deploy/helm/aether-gateway/Chart.yaml",
		"internal/base/version/version.go",
	} {
		if got := version(file); got != want {
			t.Errorf("%s has version %s, and the Python package %s", file, got, want)
		}
	}
	if closed := "\n## " + strings.TrimSuffix(want, "-dev") + " (commit"; strings.Contains(read("CHANGELOG.md"), closed) {
		t.Errorf("the packages have version %s, which the changelog has closed", want)
	}
}
