package main

import (
	"slices"
	"strings"
)

// A tier is what one make command runs.
type tier struct {
	// command starts the tier.
	command []string
	// env is for all stages.
	env []string
	// inMemory moves temporary files into memory, if the machine has room for them.
	inMemory bool
	// preparations run whichever stages are selected. After a failed one, no stage runs.
	preparations []stage
	// stages begin in this order, each as soon as a lane is free.
	stages []stage
	// lanes is the number of stages that run at once.
	lanes int
	// linters run one after the other, in the processor time that the stages leave.
	linters []stage
}

// testTier needs only Go. Its build configuration is that of `make build`, so Go compiles little more than
// the test files.
func testTier(root string) tier {
	return tier{
		command:  []string{"make", "test"},
		env:      []string{"AETHER_TEST_GATEWAY=" + root + "/bin/gateway"},
		inMemory: true,
		lanes:    1,
		stages:   []stage{goTest{flags: "-p 4"}.stage("packages", "./...").with(roomy)},
	}
}

// concurrentCode are the packages whose unit tests `make check` repeats with the race detector.
// The part race-internal of the release check has the other packages of internal.
var concurrentCode = []string{
	"./client/...", "./internal/api/...", "./internal/base/...", "./internal/cli/load", "./internal/cluster/...", "./internal/connector/...",
	"./internal/orchestrator/...", "./internal/router/...", "./internal/streams/...", "./internal/task", "./proto/...",
}

// checkTier has what `make check` adds to `make test`. integration are the packages with files of that tag.
func checkTier(root string, integration []string, cores int) tier {
	build, gateway := buildGateway(root)
	// By default, a test program with the race detector sleeps for a second before it exits.
	const promptExit = "GORACE=atexit_sleep_ms=10"
	stages := []stage{
		pytest("Python", "test", "--ignore=tests/stories"),
		// The part stories has the other stories of the adapters.
		pytest("Python stories", "test", "tests/stories/test_payments.py", "tests/stories/test_approvals.py", "tests/stories/test_guide_excerpts.py"),
		nodeTest("TypeScript"),
	}
	// The suites of test take longest, and the short stages then fill the lanes up to the end.
	slices.SortStableFunc(integration, func(a, b string) int { return strings.Compare(b, a) })
	for _, dir := range integration {
		stages = append(stages, goTest{build: "-tags integration", flags: "-count=1 -timeout 30m"}.stage(dir[len("./"):], dir).with(roomy))
	}
	race := goTest{build: "-race", flags: "-count=1"}.stage("race detector", concurrentCode...).with(roomy, promptExit)
	return tier{
		command:      []string{"make", "check"},
		env:          []string{gateway},
		inMemory:     true,
		preparations: []stage{build},
		stages:       slices.Insert(stages, 1, race),
		lanes:        cores,
		linters: []stage{
			command("go.mod", "make", "tidy-check"),
			command("generated code", "make", "generate-check"),
			command("console", "make", "console-check"),
			command("compose file", "make", "compose-check"),
			command("TypeScript lint", "make", "lint-ts"),
			command("Python lint", "make", "lint-python"),
			command("Go lint", "make", "lint-go").with(roomy, "GOMEMLIMIT=8GiB"),
		},
	}
}
