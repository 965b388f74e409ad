//go:build integration

package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// releases lists every release, oldest first, with the commit that wrote its files in testdata.
var releases = []*release{
	newRelease("0.1.0", "3a30d863f73b7a0d89fbf1764e8cb13aa6f04b3d"),
	newRelease("0.2.0", "c7019b13bb2a80251cd54798af2eb3a1c8a937d7"),
	newRelease("0.3.0", "6a4096a426398583c88555a564ecf794d47af9cb"),
	newRelease("0.4.0", "9f88d0d96bdc1d1dcdc91b6d6492a65c41f64875"),
	newRelease("0.5.0", "f1d728070c65c5026233b80bf7fefc3080d73c07"),
	newRelease("0.6.0", "5f081fb814ab2bc77a352f09949b27c7f51ce488"),
	newRelease("0.7.0", "63d713e03278b46f86d9020889e7d5045ef03b0e"),
	newRelease("0.8.0", "ad64a26920771fd5682a7991b33f33c04a2fc337"),
	newRelease("0.9.0", "3227523bc2bbb7559d1799c41650245c25aeb55b"),
	newRelease("1.0.0", "5731106532cdece19d622b4e8e5074de56703eca"),
}

// newest is the release whose programs the tests run, whose interfaces they compare, and whose files -update records.
// The others have only stored data, which never changes.
func newest() *release { return releases[len(releases)-1] }

func releaseNamed(name string) *release {
	return releases[slices.IndexFunc(releases, func(r *release) bool { return r.name == name })]
}

// releaseVariable names a directory that has the release's source in a subdirectory
// such as 1.0.0, for checkouts without history.
const releaseVariable = "COMPAT_RELEASE_DIR"

// version is a release or the working tree. Its functions return the paths of its
// source and of its gateway.
type version struct {
	tree, gateway func() (string, error)
	// shop, depot, market and bank build those directories of testdata with its SDKs.
	shop, depot, market, bank func() (shopCommands, error)
	// lodge builds that directory of testdata with its Go SDK.
	lodge func() (string, error)
}

var current = version{
	tree:    func() (string, error) { return root, nil },
	gateway: testservices.BuildGateway,
	shop:    currentApplication("shop"),
	depot:   currentApplication("depot"),
	market:  currentApplication("market"),
	bank:    currentApplication("bank"),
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
	// client returns the path of testdata/client, built with the release's Go SDK.
	client func() (string, error)
	// goAPI returns the path of the release's export data for apidiff.
	goAPI func() (string, error)
}

func newRelease(name, commit string) *release {
	r := &release{name: name, commit: commit}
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
	goProgram := func(dir string) func() (string, error) {
		return inTree(func(tree string) (string, error) {
			pkg, err := copyProgram(tree, dir)
			if err != nil {
				return "", err
			}
			return build(tree, pkg, dir+"-"+name)
		})
	}
	r.client, r.lodge = goProgram("client"), goProgram("lodge")
	r.shop, r.depot, r.market, r.bank = r.application("shop"), r.application("depot"), r.application("market"), r.application("bank")
	r.goAPI = inTree(func(tree string) (string, error) { return exportGoAPI(tree, filepath.Join(scratch, "public-"+name)) })
	return r
}

// file returns the path of one of the release's files in testdata.
func (r *release) file(name string) string { return filepath.Join("testdata", r.name, name) }

// eachRelease runs a parallel subtest for each release of a list.
func eachRelease(t *testing.T, list []*release, test func(t *testing.T, r *release)) {
	t.Helper()
	for _, r := range list {
		t.Run(r.name, func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

func (r *release) extract() (string, error) {
	dir := filepath.Join(scratch, r.name)
	return dir, r.copySource(dir)
}

// copySource writes the release's source to a new directory.
func (r *release) copySource(dir string) error {
	if source := os.Getenv(releaseVariable); source != "" {
		return os.CopyFS(dir, os.DirFS(filepath.Join(source, r.name)))
	}
	return r.export(dir, root)
}

// export extracts the release from a repository's history into dir.
func (r *release) export(dir, repository string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	archive := filepath.Join(dir, "source.tar")
	if _, err := output(repository, "git", "archive", "--output", archive, r.commit, ":!test/compat"); err != nil {
		return fmt.Errorf("this test needs the source of release %[1]s, commit %[2]s: in a shallow clone run "+
			"`git fetch --unshallow`; without git history set %[3]s to a directory that has that source in %[1]s/\n%[4]w", r.name, r.commit, releaseVariable, err)
	}
	_, err := output(dir, "tar", "-xf", archive)
	return err
}

// copyProgram copies a directory of testdata into a release's tree, and returns its Go package there.
func copyProgram(tree, name string) (pkg string, err error) {
	return "./programs/" + name, copyPaths(filepath.Join(tree, "programs"), "testdata", name)
}

// application returns a function that builds a directory of testdata with the release's SDKs, once.
func (r *release) application(name string) func() (shopCommands, error) {
	return sync.OnceValues(func() (shopCommands, error) {
		tree, err := r.tree()
		if err != nil {
			return nil, err
		}
		pkg, err := copyProgram(tree, name)
		if err != nil {
			return nil, err
		}
		return buildApplication(name, tree, pkg, r.name)
	})
}

func TestMissingHistoryIsExplained(t *testing.T) {
	t.Parallel()
	empty := t.TempDir()
	try(output(empty, "git", "init", "--quiet")).or(t)
	err := newest().export(t.TempDir(), empty)
	if err == nil || !strings.Contains(err.Error(), "git fetch --unshallow") || !strings.Contains(err.Error(), releaseVariable) {
		t.Errorf("got %v, want an error that names both remedies", err)
	}
}
