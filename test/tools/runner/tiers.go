package main

import (
	"fmt"
	"path/filepath"
	"slices"
)

// A tier is what one make target runs.
type tier struct {
	target string
	// env is for all stages.
	env []string
	// inMemory moves temporary files into memory, if the machine has room for them.
	inMemory bool
	// preparations run whichever stages are selected. After a failed one, no stage runs.
	preparations []stage
	// phases run one after the other, also after a failure.
	phases []phase
	// selectsTests says that the selection names the tests of go test, and not stages.
	selectsTests bool
	// leftOut says which tests the tier does not run, and which command runs them.
	leftOut string
}

// The lanes of a phase run at the same time.
type phase []lane

// The stages of a lane run one after the other.
type lane []stage

func inOrder(stages ...stage) phase { return phase{stages} }

var tiers = map[string]func(*checkout) tier{
	"quick":      quickTier,
	"short":      quickTier,
	"essentials": essentialsTier,
	"all":        fullTier,
	"setups":     setupsTier,
	"long":       longTier,
	"bounds":     boundsTier,
	"infra":      infraTier,
	"model":      modelTier,
}

// quickTier needs only Go. Its build configuration is that of `make build`, so Go compiles little more than
// the test files.
func quickTier(c *checkout) tier {
	// The tests of these packages link a whole gateway even with the tag unit.
	const heavy = `/internal/(api/a2a|api/openai|api/rest|cli/load|connector/a2ajoin)$`
	return tier{
		target:   "test",
		inMemory: true,
		phases: []phase{inOrder(
			goTest{flags: "-count=1"}.stage("main job", "./test/e2e/mainjob").with(roomy, "AETHER_TEST_GATEWAY="+filepath.Join(c.root, "bin/gateway")),
			goTest{build: "-short -tags unit", flags: "-p 4"}.stage("packages", slices.Concat(serverless, c.quick.except(heavy))...).with(roomy),
		)},
		leftOut: `Left out: RabbitMQ, PostgreSQL and Redis; the Python and TypeScript SDKs; browsers; the HTTP APIs and most commands;
earlier releases; the simulation; and the race detector.
Run those with "make test-all". It installs the Debian packages that it needs.`,
	}
}

// essentialsTier has the tests that `make check-quick` adds to the quick tier.
func essentialsTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	return tier{
		target:       "test-essentials",
		env:          []string{gateway, roomy},
		inMemory:     true,
		preparations: []stage{build},
		phases: []phase{inOrder(
			namedTests("links of the manual", "./docs",
				"TestLinksResolve", "TestSourcesCiteExistingPages", "TestIndexListsEveryPage", "TestIndexListsEveryExample", "TestNamedTestsExist"),
			namedTests("released interfaces", "./test/compat",
				"TestGoAPIIsCompatible", "TestProtocolIsCompatible", "TestReleasedNamesRemain", "TestReleasedConfigurationFileIsAccepted"),
			namedTests("messages on two gateways", "./test/e2e/rawgrpc", "TestTwoGateways", "TestServeWorkersOfTwoGateways"),
			namedTests("launches on two gateways", "./internal/gateway", "TestLaunchOnRealServices"),
			namedTests("tasks and calls on two gateways", "./test/e2e/jobs",
				"TestBoundLaunchEndsWithItsTaskAndItsWorker", "TestPoolWorkerKeepsItsAddressAndTaskAcrossRestarts", "TestCallsWaitForServeAndDoNotBlockOtherTasks"),
			goTest{}.stage("limits in virtual time", "./test/sim/limits"),
		)},
		leftOut: `Left out: most tests on real servers, the SDKs' tests, browsers, the other simulations and the race detector. "make check" runs them.`,
	}
}

// foreign matches the slow suites that run a browser, other languages or earlier releases. They run each time,
// because Go's cache of results does not know those inputs. The others declare theirs with testservices.DependOn.
const foreign = `/(test/(browser|compat|conformance|infra|packages|protocols)(/|$)|scripts$|docs$)`

// adapters are the only Python tests that import the frameworks, which takes many seconds in each process.
var adapters = []string{"tests/stories", "tests/test_langgraph.py", "tests/test_pydantic_ai.py", "tests/test_openai_agents.py"}

// pythonThird runs every third file of the other Python tests. n is 1, 2 or 3.
func (c *checkout) pythonThird(n int) stage {
	var ignored []string
	for _, path := range adapters {
		ignored = append(ignored, "--ignore="+path)
	}
	for i, file := range c.pythonTests {
		if i%3 != n-1 {
			ignored = append(ignored, "--ignore="+file)
		}
	}
	return pytest(fmt.Sprintf("Python %d of 3", n), "test", ignored...)
}

func fullTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	const withDetector = "-race -tags unit"
	// By default, a test program with the race detector sleeps for a second before it exits.
	const promptExit = "GORACE=atexit_sleep_ms=10"
	// These packages take most of the race detector's stage, so they must not start last.
	const longest = `/internal/task(/(cascade|conversation|dispatch|turn))?$`
	longestFirst := slices.Concat(c.quick.matching(longest), c.quick.except(longest))
	memoryPackages, memoryTests := c.selectTests(`(?m)^//go:build !race`, "")
	buildReleases := goTest{flags: "-timeout 1h -run ^TestReleasesBuild$ " + rerun("slow")}.stage("build of the releases", "./test/compat").with(roomy)
	return tier{
		target:       "test-all",
		env:          []string{gateway},
		inMemory:     true,
		preparations: []stage{build},
		phases: []phase{
			inOrder(compile("compile", "", c.slow.except("/test/sim"))),
			// The slow suites often wait, and the compiler uses that time for later phases. No stage of the same
			// priority runs beside them: on a slow machine, their brokers would miss timeouts.
			{
				{goTest{flags: "-p 3"}.stage("Go on real servers", c.slow.except("/test/sim|"+foreign)...).with(roomy)},
				{buildReleases.inSpareTime(), compile("compile the simulations", "", c.slow.matching("/test/sim")).inSpareTime()},
			},
			{
				{goTest{flags: "-p 3 -timeout 40m " + rerun("slow")}.stage("browser, clients and releases", c.slow.matching(foreign)...).with(roomy)},
				{compile("compile with -race", withDetector, c.quick).inSpareTime()},
			},
			// The tests of the SDKs mostly wait, so they run beside each other and the tests that only compute.
			{
				{
					goTest{flags: "-p 1"}.stage("virtual time", c.slow.matching("/test/sim")...).with(roomy),
					goTest{build: withDetector, flags: "-p 4"}.stage("race detector", longestFirst...).with(roomy, promptExit),
				},
				{nodeTest("TypeScript")},
				{pytest("Python adapters", "test", adapters...)},
				{c.pythonThird(1)},
				{c.pythonThird(2)},
				{c.pythonThird(3), goTest{flags: rerun("memory") + " -run " + memoryTests}.stage("memory", memoryPackages...)},
			},
		},
		leftOut: `Left out: the installed packages and the production setups, which "make test-setups" runs;
and full sizes, the benchmark's tests and the programs of the middle releases, which "make test-release" runs.`,
	}
}

func setupsTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	const callsSetup = `testtier\.Setup\(`
	setupPackages, setupTests := c.selectTests(callsSetup, callsSetup)
	installed := lane{
		nodeTest("TypeScript package", "package"),
		pytest("Python package", "test", "tests/test_install.py"),
		pytest("Python frameworks", "test", "tests/frameworks"),
		pytest("Python lowest versions", "test-lowest",
			"tests/test_langgraph.py", "tests/test_pydantic_ai.py", "tests/stories/test_tool_replies.py", "tests/stories/test_mcp.py"),
		pytest("Python lowest OpenAI agents", "test-lowest-openai"),
	}
	for i := range installed {
		installed[i] = installed[i].with("AETHER_TEST_INFRA=1")
	}
	return tier{
		target:       "test-setups",
		env:          []string{gateway, "AETHER_TEST_SETUPS=1"},
		inMemory:     true, // a Sentinel that waits two seconds for the disk gives up its failover
		preparations: []stage{build},
		phases: []phase{{
			{goTest{flags: "-count=1 -p 2 -parallel 3 -run " + setupTests}.stage("production setups", setupPackages...)},
			installed,
		}},
	}
}

func longTier(c *checkout) tier {
	build, gateway := c.buildGateway("-race")
	plainBuild, plainGateway := c.buildGateway()
	const long = "-count=1 -parallel 4 -timeout 1h"
	const moveTest = "^TestMoveSurvivesKills$"
	sized := c.mentioning(c.quick, `testtier\.(Size|Long|OnlyLong)\(|AETHER_TEST_LONG`)
	inner := slices.Concat(c.slow.except(`/(test/|scripts$|docs$)`), sized)
	suites := c.slow.matching("/test/").except("/test/(e2e/rawgrpc|packages|sim)")
	return tier{
		target:       "test-long",
		env:          []string{gateway, "AETHER_TEST_LONG=1"},
		preparations: []stage{build, plainBuild},
		phases: []phase{inOrder(
			goTest{build: "-race", flags: "-p 2 " + long}.stage("packages", inner...),
			// The gateway has the race detector; the clients of these tests need none.
			goTest{flags: long}.stage("raw gRPC", "./test/e2e/rawgrpc"),
			goTest{build: "-race", flags: "-p 2 -skip " + moveTest + " " + long}.stage("suites", suites...),
			nodeTest("TypeScript"),
			pytest("Python", "test"),
			pytest("Python lowest versions", "test-lowest", adapters...),
			pytest("Python lowest OpenAI agents", "test-lowest-openai"),
			pytest("Python MCP clients", "test-fastmcp", "tests/stories/test_tool_contents.py"),
			// The benchmark is a module of its own.
			goTest{build: "-C bench -race", flags: "-count=1"}.stage("benchmark", "./..."),
			goTest{flags: "-count=1 -p 1 -timeout 1h"}.stage("release", "./test/packages", "./scripts"),
			// The race detector would multiply the memory of a move.
			goTest{flags: "-count=1 -timeout 1h -run " + moveTest, verbose: true}.stage("move", "./test/compat").with(plainGateway),
		)},
	}
}

func boundsTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	measure := func(name, dir, tests string) stage {
		return goTest{flags: "-count=1 -parallel 2 -run " + tests, verbose: true}.stage(name, dir)
	}
	return tier{
		target:       "bench-bounds",
		env:          []string{gateway, "AETHER_TEST_BOUNDS=1"},
		preparations: []stage{build},
		phases: []phase{inOrder(
			measure("broker", "./test/e2e/rawgrpc", "^(TestBrokerOutages|TestLeaderKilled)$"),
			measure("upgrade", "./test/compat", "^TestTwoReleasesSideBySide$"),
			measure("live delivery", "./test/e2e/rawgrpc", "^TestServeFaults$/^held_confirms$"),
			measure("slow reader", "./test/e2e/rawgrpc", "^TestOneSlowReader$"),
			measure("driver", "./internal/streams/rabbitmq", "^(TestBlackHole|TestCutConnections|TestFullConnection)$"),
			measure("revocation", "./internal/gateway", "^TestRevocationThroughPostgres$"),
			measure("token renewal", "./test/conformance", "^TestConformance$/^cluster$/^tokenRenewal$"),
			measure("stopped tree", "./test/conformance", "^TestConformance$/^cluster$/^stopCancelsTheTree$"),
			measure("tracker", "./internal/router/delivery/tracker", "^TestLeaveIsIndexed$"),
		)},
	}
}

// modelTier gives each lane a model server of its own, which computes on one core.
func modelTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	installModel := stage{name: "installation of the model", command: []string{"test/tools/model/model.sh", "install"}}
	return tier{
		target:       "test-model",
		env:          []string{gateway},
		inMemory:     true,
		preparations: []stage{build, installModel},
		phases: []phase{{
			{pytest("adapters", "test", "--timeout=600", "tests/model/test_adapters.py")},
			{pytest("starter", "test", "--timeout=900", "tests/model/test_starter.py")},
		}},
	}
}

func infraTier(c *checkout) tier {
	build, gateway := c.buildGateway()
	return tier{
		target:       "test-infra",
		env:          []string{gateway, "AETHER_TEST_INFRA=1"},
		preparations: []stage{build},
		selectsTests: true,
		phases: []phase{inOrder(
			goTest{flags: "-count=1 -p 1 -parallel 2 -timeout 1h"}.stage("infra", c.slow.matching("/test/(infra|protocols)")...),
		)},
	}
}
