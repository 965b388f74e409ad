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
	"slices"
	"strings"
	"syscall"
	"time"
)

// outputDir holds the test programs that a later run reuses, and the logs of the stages.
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

func run(args []string) error {
	err := hideGatewaySettings()
	if err != nil {
		return err
	}
	name, only := "all", ""
	if len(args) > 0 {
		name = args[0]
	}
	if len(args) > 1 {
		only = args[1]
	}
	plan, isTier := tiers[name]
	if !isTier {
		return runGoTest(args)
	}
	if len(args) > 2 {
		return fmt.Errorf("the tier %s takes one regular expression, but got %q", name, args[1:])
	}
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	checkout, err := readCheckout(root)
	if err != nil {
		return err
	}
	chosen := plan(checkout)
	if chosen.inMemory && os.Getenv("TMPDIR") == "" && hasRoomForPrograms(memoryDir) {
		chosen.env = append(chosen.env, "TMPDIR="+memoryDir)
	}
	r := &runner{out: os.Stdout, logDir: filepath.Join(outputDir, "logs"), progressEvery: 30 * time.Second}
	return r.run(chosen, cmp.Or(only, everything))
}

// runGoTest passes the arguments to go test, with the race detector.
func runGoTest(args []string) error {
	cmd := exec.Command(goScript, append([]string{"test", "-race", "-p", "2", "-timeout", "20m"}, args...)...)
	cmd.Env = append(os.Environ(), strict)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return cmd.Run()
}

// testSettings are the variables by which a developer may steer the tests.
var testSettings = []string{
	"AETHER_TEST_LONG", "AETHER_TEST_BOUNDS", "AETHER_TEST_INFRA", "AETHER_TEST_SETUPS", "AETHER_TEST_FSYNC", "AETHER_VECTORS",
}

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
