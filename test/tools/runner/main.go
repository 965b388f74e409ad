// Command runner runs one tier of the tests for scripts/test.sh, from the top of the checkout.
//
// A tier is a list of stages, and a stage is one command. The runner prints a line for each stage, and the
// output of those that fail. It ends with the failed tests, each with its first error and the command that repeats it.
// It uses only the standard library, so that it compiles in a moment.
package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

// outputDir holds the built gateway and the logs of the stages.
const outputDir = ".cache/tests"

var errTestsFailed = errors.New("tests failed")

func main() {
	err := run(os.Args[1:])
	if err == nil {
		return
	}
	if !errors.Is(err, errTestsFailed) {
		fmt.Fprintln(os.Stderr, "scripts/test.sh:", err)
	}
	os.Exit(1)
}

// run takes the name of the make target, the value of ONLY, and that of PART.
func run(args []string) error {
	if len(args) != 3 {
		return errors.New("usage: scripts/test.sh test|check|release-check ONLY PART")
	}
	target, only, part := args[0], args[1], args[2]
	err := hideGatewaySettings()
	if err != nil {
		return err
	}
	chosen, err := chooseTier(target, part)
	if err != nil {
		return err
	}
	if chosen.inMemory && os.Getenv("TMPDIR") == "" && hasRoomForPrograms(memoryDir) {
		chosen.env = append(chosen.env, "TMPDIR="+memoryDir)
	}
	r := &runner{out: os.Stdout, logDir: filepath.Join(outputDir, "logs"), progressEvery: 30 * time.Second}
	return r.run(chosen, cmp.Or(only, everything))
}

func chooseTier(target, part string) (tier, error) {
	root, err := os.Getwd()
	if err != nil {
		return tier{}, err
	}
	switch target {
	case "test":
		return testTier(root), nil
	case "check":
		integration, err := packagesWithTag(root, "integration")
		return checkTier(root, integration, runtime.NumCPU()), err
	case "release-check":
		return releaseTier(root, part)
	default:
		return tier{}, fmt.Errorf("no tier is named %q", target)
	}
}

// packagesWithTag returns the directories, such as ./test/compat, with a test file whose first line requires a tag.
// The race detector's stage runs the files that begin with "integration || race".
func packagesWithTag(root, tag string) ([]string, error) {
	grep := exec.Command("git", "grep", "--untracked", "--files-with-matches", "-E", "^//go:build "+tag+"($| &&)", "--", "*_test.go", ":!bench")
	grep.Dir = root
	files, err := grep.Output()
	if err != nil {
		return nil, fmt.Errorf("find the files with the tag %s: %w", tag, err)
	}
	var dirs []string
	for file := range strings.FieldsSeq(string(files)) {
		dirs = append(dirs, "./"+filepath.Dir(file))
	}
	slices.Sort(dirs)
	return slices.Compact(dirs), nil
}

// testSettings are the variables by which a developer may steer the tests.
var testSettings = []string{"AETHER_TEST_LONG", "AETHER_TEST_FSYNC", "AETHER_VECTORS"}

// hideGatewaySettings keeps the settings of a developer's own gateway from the tests.
func hideGatewaySettings() error {
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		if !strings.HasPrefix(name, "AETHER_") || slices.Contains(testSettings, name) {
			continue
		}
		err := os.Unsetenv(name)
		if err != nil {
			return err
		}
	}
	return nil
}

// In memoryDir, the databases of the tests need a sixth less processor time, and wait for no disk.
const memoryDir = "/dev/shm"

// hasRoomForPrograms reports whether a directory has 8 GB free, and lets programs run.
func hasRoomForPrograms(dir string) bool {
	const noExec = 8 // ST_NOEXEC of Linux
	var info syscall.Statfs_t
	err := syscall.Statfs(dir, &info)
	return err == nil && info.Bavail*uint64(info.Bsize) >= 8e9 && info.Flags&noExec == 0
}
