package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

const (
	// releaseTags include integration, because the tests of a release use the helpers of those files.
	releaseTags = "-tags integration,release"
	// fullSize makes the tests of all three languages use their long form; see testtier.Size.
	fullSize = "AETHER_TEST_LONG=1"
	// yearTest takes twenty minutes, and all of two cores.
	yearTest = "^TestAppHasAGoodYear$"
	// moveTest times a move, and derives the moments of its kills from that. Other tests would distort the time.
	moveTest = "^TestMoveSurvivesKills$"
	// singleServerTests repeat the conformance scenarios without a cluster.
	singleServerTests = "^TestConformance$/^(dev|directory|postgres)$"
)

// A part is what `make release-check PART=name` runs. Its stages run one after the other.
type part struct {
	// race gives the gateway the race detector.
	race   bool
	stages []stage
}

// inRelease runs all tests of some packages, including those with the tag release.
func inRelease(flags string, dirs ...string) stage {
	return goTest{build: releaseTags, flags: "-count=1 -p 1 -timeout 1h " + flags}.stage(dirs[0][len("./"):], dirs...)
}

// withDetector runs the tests of `make check` in some packages with the race detector.
func withDetector(dirs ...string) part {
	tests := goTest{build: "-race -tags integration", flags: "-count=1 -p 1 -parallel 2 -timeout 1h"}.stage("race detector", dirs...)
	return part{race: true, stages: []stage{tests}}
}

// measured enforces the time limits of some tests; see testtier.Measure.
func measured(name, dir, tests string) stage {
	return goTest{build: releaseTags, flags: "-count=1 -parallel 2 -run " + tests, verbose: true}.stage(name, dir).with("AETHER_TEST_BOUNDS=1")
}

var parts = map[string]part{
	"internal": {stages: []stage{inRelease("-parallel 4", "./internal/...", "./client/...").with(fullSize)}},
	"e2e":      {stages: []stage{inRelease("-parallel 4", "./test/e2e/...").with(fullSize)}},
	"compat":   {stages: []stage{inRelease("-skip "+moveTest, "./test/compat").with(fullSize)}},
	"move":     {stages: []stage{inRelease("-run "+moveTest, "./test/compat").with(fullSize)}},
	"packages": {stages: []stage{inRelease("-skip "+yearTest, "./test/packages", "./scripts").with(fullSize)}},
	"sdks": {stages: []stage{
		inRelease("-parallel 4", "./test/sdk/...").with(fullSize),
		nodeTest("TypeScript").with(fullSize),
	}},
	"conformance":   {stages: []stage{inRelease("-parallel 4 -skip "+singleServerTests, "./test/conformance").with(fullSize)}},
	"single-server": {stages: []stage{inRelease("-parallel 4 -run "+singleServerTests, "./test/conformance").with(fullSize)}},
	"browser":       {stages: []stage{inRelease("-parallel 4", "./test/browser").with(fullSize)}},
	"python":        {stages: []stage{pytest("Python", "test", "--ignore=tests/stories").with(fullSize)}},
	"stories":       {stages: []stage{pytest("Python stories", "test", "tests/stories").with(fullSize)}},
	"python-versions": {stages: []stage{
		pytest("lowest versions", "test-lowest", "tests/stories", "tests/test_langgraph.py", "tests/test_pydantic_ai.py", "tests/test_openai_agents.py").with(fullSize),
		pytest("lowest OpenAI agents", "test-lowest-openai").with(fullSize),
		pytest("MCP clients", "test-fastmcp", "tests/stories/test_tool_contents.py").with(fullSize),
	}},
	"infra":     {stages: []stage{inRelease("-parallel 2", "./test/infra", "./test/infra/oidc", "./test/infra/operations")}},
	"protocols": {stages: []stage{inRelease("-parallel 2", "./test/protocols/...")}},
	"compose":   {stages: []stage{inRelease("", "./test/infra/compose")}},
	"year":      {stages: []stage{goTest{build: releaseTags, flags: "-count=1 -timeout 0 -run " + yearTest, verbose: true}.stage("year", "./test/packages")}},
	"chaos":     {stages: []stage{command("chaos", "test/faults/chaos/run.sh")}},
	"power":     {stages: []stage{command("power", "test/faults/power/run.sh")}},
	"rabbitmq4": {stages: []stage{command("RabbitMQ 4", "test/tools/rabbitmq4.sh")}},
	"macos":     {stages: []stage{command("macOS", goScript, "run", "-ldflags=-w", "./test/tools/typecheck", "darwin/arm64", ".", "bench")}},
	// The benchmark is a module of its own.
	"bench": {stages: []stage{goTest{build: "-C bench -race " + releaseTags, flags: "-count=1"}.stage("benchmark", "./...")}},
	"model": {stages: []stage{
		command("installation", "test/tools/model/model.sh", "install"),
		pytest("adapters", "test", "--timeout=600", "tests/model/test_adapters.py"),
		pytest("starter", "test", "--timeout=900", "tests/model/test_starter.py"),
	}},
	"race-internal": withDetector("./internal/..."),
	"race-e2e":      withDetector("./test/e2e/..."),
	"race-clients":  withDetector("./test/sdk/...", "./test/conformance", "./test/browser", "./test/protocols/...", "./test/compat"),
	"bounds": {stages: []stage{
		measured("broker", "./test/e2e/rawgrpc", "^(TestBrokerOutages|TestLeaderKilled)$"),
		measured("upgrade", "./test/compat", "^TestTwoReleasesSideBySide$"),
		measured("live delivery", "./test/e2e/rawgrpc", "^TestServeFaults$/^held_confirms$"),
		measured("slow reader", "./test/e2e/rawgrpc", "^TestOneSlowReader$"),
		measured("driver", "./internal/streams/rabbitmq", "^(TestBlackHole|TestCutConnections|TestFullConnection)$"),
		measured("revocation", "./internal/gateway", "^TestRevocationThroughPostgres$"),
		measured("token renewal", "./test/conformance", "^TestConformance$/^cluster$/^tokenRenewal$"),
		measured("stopped tree", "./test/conformance", "^TestConformance$/^cluster$/^stopCancelsTheTree$"),
		measured("tracker", "./internal/router/delivery/tracker", "^TestLeaveIsIndexed$"),
	}},
}

// releaseTier returns the tier of one part.
func releaseTier(root, name string) (tier, error) {
	chosen, exists := parts[name]
	if !exists {
		return tier{}, fmt.Errorf("PART must be one of: %s", strings.Join(slices.Sorted(maps.Keys(parts)), " "))
	}
	var flags []string
	if chosen.race {
		flags = []string{"-race"}
	}
	build, gateway := buildGateway(root, flags...)
	return tier{
		command:      []string{"make", "release-check", "PART=" + name},
		env:          []string{gateway},
		preparations: []stage{command("installation of the tools", "scripts/deps.sh", "release"), build},
		stages:       chosen.stages,
		lanes:        1,
	}, nil
}
