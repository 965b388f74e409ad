package compat

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

const (
	// release is the commit of the first release.
	release = "3a30d863f73b7a0d89fbf1764e8cb13aa6f04b3d"
	// releaseVariable names a directory with the release's source, for checkouts
	// without history.
	releaseVariable = "COMPAT_RELEASE_DIR"
	// root is the working tree.
	root = "../.."
)

var (
	releaseTree = sync.OnceValues(func() (string, error) {
		dir := filepath.Join(scratch, "release")
		paths := []string{"go.mod", "go.sum", "client", "cmd", "gen", "internal", "migrations", "proto", "web/sdk"}
		if source := os.Getenv(releaseVariable); source != "" {
			return dir, copyPaths(dir, source, paths...)
		}
		return dir, export(dir, root, paths...)
	})
	oldGateway = sync.OnceValues(func() (string, error) {
		tree, err := releaseTree()
		if err != nil {
			return "", err
		}
		return build(tree, "./cmd/gateway", "old-gateway")
	})
	oldClient = sync.OnceValues(func() (string, error) {
		tree, err := releaseTree()
		if err != nil {
			return "", err
		}
		if err := copyPaths(tree, "testdata", "oldclient"); err != nil {
			return "", err
		}
		return build(tree, "./oldclient", "old-client")
	})
)

// export extracts paths of the release from a repository's history into dir.
func export(dir, repository string, paths ...string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	archive := filepath.Join(dir, "source.tar")
	if _, err := output(repository, "git", append([]string{"archive", "--output", archive, release}, paths...)...); err != nil {
		return fmt.Errorf("this test needs the source of the first release, commit %s: in a shallow clone run "+
			"`git fetch --unshallow`; without git history set %s to a directory with that source\n%w", release, releaseVariable, err)
	}
	_, err := output(dir, "tar", "-xf", archive)
	return err
}

func build(tree, pkg, name string) (string, error) {
	path := filepath.Join(scratch, name)
	_, err := output(tree, "go", "build", "-buildvcs=false", "-ldflags=-w", "-o", path, pkg)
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

func TestMissingHistoryIsExplained(t *testing.T) {
	t.Parallel()
	empty := t.TempDir()
	try(output(empty, "git", "init", "--quiet")).or(t)
	err := export(t.TempDir(), empty, "go.mod")
	if err == nil || !strings.Contains(err.Error(), "git fetch --unshallow") || !strings.Contains(err.Error(), releaseVariable) {
		t.Errorf("got %v, want an error that names both remedies", err)
	}
}
