//go:build integration

package jobs

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// buildDir holds the data of the shared deployments.
var buildDir string

func TestMain(m *testing.M) {
	testtier.Parallel(32)
	flag.Parse()
	os.Exit(run(m))
}

func run(m *testing.M) int {
	var err error
	if buildDir, err = os.MkdirTemp("", "aether-work-"); err != nil {
		fmt.Fprintln(os.Stderr, "jobs:", err)
		return 1
	}
	defer os.RemoveAll(buildDir)
	return testservices.Main(m)
}
