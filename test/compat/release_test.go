package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// feature is something that not every release has.
type feature int

const (
	// storedPools: pools, retries and the backlog index are in the store, in `dev` too.
	storedPools feature = 1 << iota
	// calls: calls, cards, A2A, MCP, the HTTP proxy and `gateway join`.
	calls
	pythonSDK
	// applications: resumable handlers, children, the state of conversations, the adapters and files.
	applications
	// journals: ordered journals, schedules, callbacks and the adapter of the AI SDK.
	journals
	// sideBySide: the release serves during and after the migrations of later ones.
	sideBySide
	// strictHandlers: strict handlers, their versions, held calls, and the adapter of the OpenAI Agents SDK.
	strictHandlers
	// events: triggers, hooks, call.send, joined tools with approvals, and budgets.
	events
	// reports: the stored last report of a task, report timeouts, and launchers with a pattern.
	reports
	// viewers: a task's viewer, private report and message about its end, and the last errors of retries.
	viewers
	// recovery: a client that reconnects gets the broadcasts that it has missed.
	recovery
	// appTemplate: `gateway new --template app`.
	appTemplate
	// sdkSource: the program embeds the source of the Go SDK.
	sdkSource
	// hosts: copies of unread messages, delayed tasks, roles, and hosted agents with a state and timers.
	hosts
)

// releases lists every release, oldest first.
var releases = []*release{
	newRelease("0.1.0", "3a30d863f73b7a0d89fbf1764e8cb13aa6f04b3d", 0),
	newRelease("0.2.0", "c7019b13bb2a80251cd54798af2eb3a1c8a937d7", storedPools|calls|pythonSDK),
	newRelease("0.3.0", "6a4096a426398583c88555a564ecf794d47af9cb", storedPools|calls|pythonSDK|applications),
	newRelease("0.4.0", "9f88d0d96bdc1d1dcdc91b6d6492a65c41f64875", storedPools|calls|pythonSDK|applications|journals|sideBySide),
	newRelease("0.5.0", "f1d728070c65c5026233b80bf7fefc3080d73c07", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers),
	newRelease("0.6.0", "5f081fb814ab2bc77a352f09949b27c7f51ce488", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers|events),
	newRelease("0.7.0", "63d713e03278b46f86d9020889e7d5045ef03b0e", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers|events|reports),
	newRelease("0.8.0", "ad64a26920771fd5682a7991b33f33c04a2fc337", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers|events|reports|viewers|recovery|appTemplate).
		storingUnchanged(applications | journals | strictHandlers | events | reports),
	newRelease("0.9.0", "3227523bc2bbb7559d1799c41650245c25aeb55b", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers|events|reports|viewers|recovery|appTemplate|sdkSource|hosts).
		storingUnchanged(applications | journals | strictHandlers | events | reports),
	newRelease("1.0.0", "5731106532cdece19d622b4e8e5074de56703eca", storedPools|calls|pythonSDK|applications|journals|sideBySide|strictHandlers|events|reports|viewers|recovery|appTemplate|sdkSource|hosts).
		storingUnchanged(applications | journals | strictHandlers | events | reports | viewers | hosts),
}

// newest is the release whose files -update records. Those of the others never change.
func newest() *release { return releases[len(releases)-1] }

// releaseVariable names a directory that has each release's source in a subdirectory
// such as 0.1.0, for checkouts without history.
const releaseVariable = "COMPAT_RELEASE_DIR"

// version is a release or the working tree. Its functions return the paths of its
// source and of its gateway.
type version struct {
	tree, gateway func() (string, error)
	// shop, depot and market build those directories of testdata with its SDKs.
	shop, depot, market func() (shopCommands, error)
	// lodge builds that directory of testdata with its Go SDK.
	lodge func() (string, error)
}

var current = version{
	tree:    func() (string, error) { return root, nil },
	gateway: testservices.BuildGateway,
	shop:    currentApplication("shop"),
	depot:   currentApplication("depot"),
	market:  currentApplication("market"),
	lodge:   sync.OnceValues(func() (string, error) { return build(root, "./test/compat/testdata/lodge", "lodge-current") }),
}

func currentApplication(name string) func() (shopCommands, error) {
	return sync.OnceValues(func() (shopCommands, error) {
		return buildApplication(name, root, "./test/compat/testdata/"+name, "current")
	})
}

type release struct {
	version
	name, commit string
	features     feature
	// unchanged are the features whose data it stores as the previous release does. It has no fixtures of them.
	unchanged feature
	// client returns the path of oldclient, built with the release's Go SDK.
	client func() (string, error)
	// goAPI returns the path of the release's export data for apidiff.
	goAPI func() (string, error)
}

func newRelease(name, commit string, features feature) *release {
	r := &release{name: name, commit: commit, features: features}
	r.tree = sync.OnceValues(r.extract)
	inTree := func(do func(tree string) (string, error)) func() (string, error) {
		return sync.OnceValues(func() (string, error) {
			tree, err := r.tree()
			if err != nil {
				return "", err
			}
			return do(tree)
		})
	}
	r.gateway = inTree(func(tree string) (string, error) { return build(tree, "./cmd/gateway", "gateway-"+name) })
	r.client = inTree(r.buildClient)
	r.shop, r.depot, r.market = r.application("shop"), r.application("depot"), r.application("market")
	r.lodge = inTree(func(tree string) (string, error) {
		if err := copyPaths(tree, "testdata", "lodge"); err != nil {
			return "", err
		}
		return build(tree, "./lodge", "lodge-"+name)
	})
	r.goAPI = inTree(func(tree string) (string, error) { return exportGoAPI(tree, filepath.Join(scratch, "public-"+name)) })
	return r
}

func (r *release) storingUnchanged(features feature) *release {
	r.unchanged = features
	return r
}

func (r *release) has(f feature) bool { return r.features&f == f }

// file returns the path of one of the release's files in testdata.
func (r *release) file(name string) string { return filepath.Join("testdata", r.name, name) }

// eachRelease runs a parallel subtest for each release that has the features.
func eachRelease(t *testing.T, with feature, test func(t *testing.T, r *release)) {
	t.Helper()
	eachMatching(t, func(r *release) bool { return r.has(with) }, test)
}

// eachRecorded is [eachRelease] for the releases that have a fixture of a feature.
func eachRecorded(t *testing.T, of feature, test func(t *testing.T, r *release)) {
	t.Helper()
	eachMatching(t, func(r *release) bool { return r.has(of) && r.unchanged&of == 0 }, test)
}

func eachMatching(t *testing.T, matches func(*release) bool, test func(t *testing.T, r *release)) {
	t.Helper()
	for _, r := range releases {
		if matches(r) {
			t.Run(r.name, func(t *testing.T) {
				t.Parallel()
				test(t, r)
			})
		}
	}
}

// runsPrograms reports whether this tier builds and runs the release's gateway and SDKs. CI has time for
// those of the first and the newest release.
func (r *release) runsPrograms() bool { return r == releases[0] || r == newest() || testtier.Long() }

// needPrograms skips a test unless this tier runs the release's programs.
func (r *release) needPrograms(t *testing.T) {
	t.Helper()
	if !r.runsPrograms() {
		testtier.OnlyLong(t, "the programs of the first and the newest release")
	}
}

// eachProgram is [eachRelease] for a test that runs the programs of a release.
func eachProgram(t *testing.T, with feature, test func(t *testing.T, r *release)) {
	t.Helper()
	eachRelease(t, with, func(t *testing.T, r *release) {
		r.needPrograms(t)
		test(t, r)
	})
}

// eachProgramWithout is [eachProgram] for the releases that lack a feature.
func eachProgramWithout(t *testing.T, lacking feature, test func(t *testing.T, r *release)) {
	t.Helper()
	eachMatching(t, func(r *release) bool { return !r.has(lacking) && r.runsPrograms() }, test)
}

func (r *release) extract() (string, error) {
	dir := filepath.Join(scratch, r.name)
	paths := []string{"go.mod", "go.sum", "client", "cmd", "gen", "internal", "migrations", "proto", "web/sdk"}
	if r.has(pythonSDK) {
		paths = append(paths, pythonSource)
	}
	if r.has(events) {
		paths = append(paths, "examples") // the templates of `gateway new`
	}
	if r.has(sdkSource) {
		paths = append(paths, "sdksource.go", "LICENSE")
	}
	if source := os.Getenv(releaseVariable); source != "" {
		return dir, copyPaths(dir, filepath.Join(source, r.name), paths...)
	}
	return dir, r.export(dir, root, paths...)
}

// export extracts paths of the release from a repository's history into dir.
func (r *release) export(dir, repository string, paths ...string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	archive := filepath.Join(dir, "source.tar")
	if _, err := output(repository, "git", append([]string{"archive", "--output", archive, r.commit}, paths...)...); err != nil {
		return fmt.Errorf("this test needs the source of release %[1]s, commit %[2]s: in a shallow clone run "+
			"`git fetch --unshallow`; without git history set %[3]s to a directory that has that source in %[1]s/\n%[4]w", r.name, r.commit, releaseVariable, err)
	}
	_, err := output(dir, "tar", "-xf", archive)
	return err
}

func (r *release) buildClient(tree string) (string, error) {
	if err := copyPaths(tree, "testdata", "oldclient"); err != nil {
		return "", err
	}
	var tags string
	if r.has(storedPools) {
		tags += "storedpools,"
	}
	if r.has(calls) {
		tags += "calls,"
	}
	return build(tree, "./oldclient", "client-"+r.name, "-tags="+tags)
}

// application returns a function that builds a directory of testdata with the release's SDKs, once.
func (r *release) application(name string) func() (shopCommands, error) {
	return sync.OnceValues(func() (shopCommands, error) {
		tree, err := r.tree()
		if err != nil {
			return nil, err
		}
		if err := copyPaths(tree, "testdata", name); err != nil {
			return nil, err
		}
		return buildApplication(name, tree, "./"+name, r.name)
	})
}

func TestMissingHistoryIsExplained(t *testing.T) {
	t.Parallel()
	empty := t.TempDir()
	try(output(empty, "git", "init", "--quiet")).or(t)
	err := releases[0].export(t.TempDir(), empty, "go.mod")
	if err == nil || !strings.Contains(err.Error(), "git fetch --unshallow") || !strings.Contains(err.Error(), releaseVariable) {
		t.Errorf("got %v, want an error that names both remedies", err)
	}
}
