package main

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
)

const (
	module       = "github.com/aether-gateway/gateway"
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
	// isGoTest says that the command is go test.
	isGoTest bool
}

// with adds variables to the stage's environment.
func (s stage) with(env ...string) stage {
	s.env = slices.Concat(s.env, env)
	return s
}

// inSpareTime gives the stage only the processor time that the others leave, which protects their timeouts.
func (s stage) inSpareTime() stage {
	s.command = slices.Concat([]string{"nice", "-n", "19"}, s.command)
	return s
}

// command returns a stage whose output names no tests.
func command(name string, words ...string) stage {
	return stage{name: name, command: words}
}

// roomy makes compilers, linkers and tests trade memory for processor time.
const roomy = "GOGC=400"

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
	words := slices.Concat([]string{goScript, "test"}, build, []string{"-vet=off", "-ldflags=-w", "-timeout", "20m"}, strings.Fields(g.flags))
	if g.verbose {
		words = append(words, "-v")
	}
	return stage{
		name: name, command: append(words, dirs...), verbose: g.verbose, isGoTest: true,
		read: func(output string) findings { return readGoTest(output, build) },
	}
}

var errNotRun = errors.New("go test ran no test")

// checkSelection reads the output of a stage that has succeeded, as go test also does if it selects no test.
// pytest and Node fail by themselves in that case.
func (s stage) checkSelection(output string) error {
	if s.isGoTest && strings.Count("\n"+output, "\nok  \t") == strings.Count(output, " [no tests to run]\n") {
		return errNotRun
	}
	return nil
}

// pytest runs a command of scripts/python.sh, such as test or test-lowest.
func pytest(name, subcommand string, args ...string) stage {
	return stage{
		name: name, command: append([]string{pythonScript, subcommand}, args...),
		env:  []string{"CI=true"}, // otherwise pytest cuts the errors in its summary to the width of a terminal
		read: func(output string) findings { return readPytest(output, subcommand) },
	}
}

func nodeTest(name string, args ...string) stage {
	return stage{name: name, command: append([]string{webScript}, args...), read: readNodeTest}
}

// buildGateway builds the gateway once for all suites that start it. The second result is the variable that
// names the program.
func buildGateway(root string, flags ...string) (build stage, variable string) {
	program := filepath.Join(root, outputDir, "gateway"+strings.Join(flags, ""), "gateway")
	words := slices.Concat([]string{goScript, "build", "-ldflags=-w", "-o", program}, flags, []string{"./cmd/gateway"})
	name := strings.Join(append([]string{"build of the gateway"}, flags...), " ")
	return command(name, words...).with(roomy), "AETHER_TEST_GATEWAY=" + program
}
