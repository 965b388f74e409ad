package testservices

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// DependOn declares the inputs of a child process, as git pathspecs from the top of the checkout.
// go test repeats a passed test only if its code or a file that it has used has changed, and it
// does not see which files a child process reads.
func DependOn(tb testing.TB, pathspecs ...string) {
	tb.Helper()
	if err := dependOn(pathspecs...); err != nil {
		tb.Fatalf("testservices: %v", err)
	}
}

// dependOnPrograms declares the sources of this module's programs.
func dependOnPrograms() error {
	if !mainRuns.Load() {
		return errors.New("get a program in a test, under testservices.Main: go test ignores the inputs of TestMain")
	}
	return declareSources()
}

var declareSources = sync.OnceValue(func() error {
	return dependOn("go.mod", "sdksource.go", "client", "cmd", "examples/*.go", "gen", "internal", "migrations", ":!*_test.go")
})

// packageDir stays in the checkout if a test changes the working directory.
var packageDir, _ = os.Getwd()

// checkoutDir returns the top of the checkout.
var checkoutDir = sync.OnceValues(func() (string, error) {
	top, err := exec.Command("git", "-C", packageDir, "rev-parse", "--show-toplevel").Output()
	if err != nil {
		return "", fmt.Errorf("find the checkout with git: %w", err)
	}
	return strings.TrimSpace(string(top)), nil
})

func dependOn(pathspecs ...string) error {
	top, err := checkoutDir()
	if err != nil {
		return err
	}
	list := exec.Command("git", append([]string{"ls-files", "-z", "--cached", "--others", "--exclude-standard", "--error-unmatch", "--"}, pathspecs...)...)
	list.Dir = top
	names, err := list.Output()
	if err != nil {
		return fmt.Errorf("list the files of %q with git: %w", pathspecs, err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(names), "\x00"), "\x00") {
		// go test records these calls, also for a file that is missing.
		_, _ = os.Stat(filepath.Join(list.Dir, name))
		if dir := filepath.Dir(name); dir != "." {
			_, _ = os.Stat(filepath.Join(list.Dir, dir)) // a new file changes its directory
		}
	}
	return nil
}
