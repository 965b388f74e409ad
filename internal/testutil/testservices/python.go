package testservices

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Python returns an interpreter with the packages of a file that pins all their dependencies. It
// installs them below the directory cache, once. Calls for the same file must not overlap.
// Only a test with the build tag release may use it, because it installs packages.
func Python(tb testing.TB, cache, requirements string) string {
	tb.Helper()
	pins, err := os.ReadFile(requirements)
	if err != nil {
		tb.Fatal(err)
	}
	venv, err := filepath.Abs(fmt.Sprintf("%s/python-%.6x", cache, sha256.Sum256(pins)))
	if err != nil {
		tb.Fatal(err)
	}
	python, complete := filepath.Join(venv, "bin", "python"), filepath.Join(venv, "complete")
	if _, err := os.Stat(complete); err == nil {
		return python
	}
	for _, command := range [][]string{
		{"python3", "-m", "venv", "--clear", venv},
		{python, "-m", "pip", "install", "--quiet", "--no-deps", "--no-compile", "-r", requirements},
		{"touch", complete},
	} {
		if out, err := exec.CommandContext(tb.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
			tb.Fatalf("%s: %v\n%s", command, err, out)
		}
	}
	return python
}
