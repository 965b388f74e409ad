package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

const (
	goScript     = "scripts/go.sh"
	pythonScript = "scripts/python.sh"
	webScript    = "scripts/web.sh"
)

// A stage is one command of a tier.
type stage struct {
	name    string
	command []string
	env     []string
	// verbose prints the output also if the stage passes, because it has measurements.
	verbose bool
	// read finds the failed tests in the output. It is nil for a command that runs no tests.
	read func(output string) findings
	// packages is the number of Go packages that the stage tests.
	packages int
	// tests are the Go tests that must run and pass, if the stage names any.
	tests []string
}

// with adds variables to the stage's environment.
func (s stage) with(env ...string) stage {
	s.env = slices.Concat(s.env, env)
	return s
}

// inSpareTime gives the stage only the processor time that the others leave. It still ranks above the linters of .ci/run,
// for which no stage waits.
func (s stage) inSpareTime() stage {
	s.command = slices.Concat([]string{"nice", "-n", "15"}, s.command)
	return s
}

// roomy makes compilers, linkers and tests trade memory for processor time.
const roomy = "GOGC=400"

// strict makes a test fail if its server or tool is missing; see testtier.Missing.
const strict = "AETHER_TEST_STRICT=1"

// goTest describes a run of go test.
type goTest struct {
	// build are the flags that the command which repeats a test needs too.
	build string
	// flags are the other flags, separated by spaces.
	flags   string
	verbose bool
}

func (g goTest) stage(name string, dirs ...string) stage {
	build := strings.Fields(g.build)
	// Linking takes half as long without debug information. The linter vets.
	command := slices.Concat([]string{goScript, "test"}, build, []string{"-vet=off", "-ldflags=-w", "-timeout", "20m"}, strings.Fields(g.flags))
	if g.verbose {
		command = append(command, "-v")
	}
	return stage{
		name: name, command: append(command, dirs...), verbose: g.verbose, packages: len(dirs),
		read: func(output string) findings { return readGoTest(output, build) },
	}
}

// namedTests runs a fixed list of tests. The stage fails if one of them is skipped or no longer exists.
func namedTests(name, dir string, tests ...string) stage {
	s := goTest{flags: "-v " + rerun("named") + " -run ^(" + strings.Join(tests, "|") + ")$"}.stage(name, dir)
	s.tests = tests
	return s
}

var errNotRun = errors.New("go test ran no test")

// checkSelection reads the output of a stage that has succeeded, as go test also does if it selects no test.
// pytest and Node fail by themselves in that case.
func (s stage) checkSelection(output string) error {
	for _, test := range s.tests {
		if !strings.Contains(output, "--- PASS: "+test+" (") {
			return fmt.Errorf("%w named %s", errNotRun, test)
		}
	}
	if s.packages > 0 && strings.Count("\n"+output, "\nok  \t") == strings.Count(output, " [no tests to run]\n") {
		return errNotRun
	}
	return nil
}

// rerun returns the flags that ignore the cache of results. Go keeps the test programs, and links one again
// only if it has changed. The packages of a group must have different base names.
func rerun(group string) string {
	return "-count=1 -o " + filepath.Join(outputDir, group) + "/"
}

// pytest runs a command of scripts/python.sh, such as test or test-lowest.
func pytest(name, command string, args ...string) stage {
	return stage{
		name: name, command: append([]string{pythonScript, command}, args...),
		env:  []string{"CI=true"}, // otherwise pytest cuts the errors in its summary to the width of a terminal
		read: func(output string) findings { return readPytest(output, command) },
	}
}

func nodeTest(name string, args ...string) stage {
	return stage{name: name, command: append([]string{webScript}, args...), read: readNodeTest}
}

// buildGateway builds the gateway once for all suites that start it. The second result is the variable that
// names the program.
func (c *checkout) buildGateway(flags ...string) (build stage, variable string) {
	program := filepath.Join(c.root, outputDir, "gateway"+strings.Join(flags, ""), "gateway")
	// Go touches its output even if that is up to date, which would void the cached results of its users.
	const script = goScript + ` build -ldflags=-w -o "$0.built" "$@" ./cmd/gateway && { cmp -s "$0.built" "$0" || cp -f "$0.built" "$0"; }`
	command := append([]string{"sh", "-c", script, program}, flags...)
	name := strings.Join(append([]string{"build of the gateway"}, flags...), " ")
	return stage{name: name, command: command, env: []string{roomy}}, "AETHER_TEST_GATEWAY=" + program
}

// compile fills the build cache with the tests of some packages.
func compile(name, flags string, dirs packages) stage {
	command := slices.Concat([]string{goScript, "list"}, strings.Fields(flags), []string{"-test", "-export", "-deps", "-f", "{{/* nothing */}}"}, dirs)
	return stage{name: name, command: command, env: []string{roomy}}
}
