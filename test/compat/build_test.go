//go:build integration

package compat

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

// root is the working tree.
const root = "../.."

// This test is not parallel, so it ends before the others begin. They would start several go commands at once,
// and each of those would compile the release's packages itself.
func TestReleasesBuild(t *testing.T) {
	needTools(t)
	try(newest().gateway()).or(t)
	try(newest().goAPI()).or(t)
}

// build builds a program of a release. The program stays in .cache, so that the go command links it
// again only if it has changed.
func build(tree, pkg, name string, flags ...string) (string, error) {
	path, err := filepath.Abs(filepath.Join(root, ".cache/compat", name))
	if err != nil {
		return "", err
	}
	_, err = output(tree, "go", slices.Concat([]string{"build", "-buildvcs=false", "-ldflags=-w", "-o", path}, flags, []string{pkg})...)
	return path, err
}

// copyPaths copies files and directories of one tree to the same paths in another.
func copyPaths(to, from string, paths ...string) error {
	for _, path := range paths {
		source, target := filepath.Join(from, path), filepath.Join(to, path)
		info, err := os.Stat(source)
		if err != nil {
			return err
		}
		if info.IsDir() {
			err = os.CopyFS(target, os.DirFS(source))
		} else {
			err = copyFile(target, source)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func copyFile(to, from string) error {
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	return os.WriteFile(to, data, 0o600)
}

// output runs a tool in dir and returns its standard output. Go tools get the build
// configuration of scripts/go.sh, in which temporary copies of a package share
// one entry of the build cache.
func output(dir, tool string, args ...string) (string, error) {
	cmd := exec.Command(tool, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0", "GOFLAGS="+os.Getenv("GOFLAGS")+" -trimpath")
	return run(cmd)
}

// run returns the standard output of a command. Its error holds all output.
func run(cmd *exec.Cmd) (string, error) {
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return stdout.String(), fmt.Errorf("%s: %w\n%s%s", cmd, err, &stdout, &stderr)
	}
	return stdout.String(), nil
}
