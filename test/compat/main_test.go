//go:build integration

package compat

import (
	"flag"
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// timeout bounds each wait for something that must happen.
const timeout = testtier.HangGuard

var update = flag.Bool("update", false, "record the newest release's files in testdata from its source")

// scratch holds the sources and programs that the tests share.
var scratch string

func TestMain(m *testing.M) {
	testtier.Parallel(5)
	var err error
	if scratch, err = os.MkdirTemp("", "aether-compat-"); err != nil {
		panic(err)
	}
	code := testservices.Main(m)
	os.RemoveAll(scratch)
	os.Exit(code)
}

// slow marks a parallel test that builds programs or starts servers.
func slow(t *testing.T) {
	t.Helper()
	needTools(t)
	t.Parallel()
}

// needTools checks for the tools with which the suite builds and runs the newest release and its three SDKs.
// Tests share those builds, so a build cannot skip the test that happens to start it.
func needTools(t *testing.T) {
	t.Helper()
	testservices.Need(t, "tar")
	testservices.NeedNode(t)
	testservices.NeedPython(t)
	testservices.NeedSystemPython(t)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// result carries the two results of a call: try(f()).or(t) is the value of f, or
// ends the test with the error of f.
type result[T any] struct {
	value T
	err   error
}

func try[T any](value T, err error) result[T] { return result[T]{value, err} }

func (r result[T]) or(t *testing.T) T {
	t.Helper()
	check(t, r.err)
	return r.value
}
