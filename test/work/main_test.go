package work

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// secret signs the tokens of these tests. It protects nothing.
const secret = "a secret of tests, which protects nothing at all"

// buildDir holds the gateway's key file.
var buildDir string

func TestMain(m *testing.M) {
	testtier.Parallel(32)
	flag.Parse()
	os.Exit(run(m))
}

func run(m *testing.M) int {
	var err error
	if buildDir, err = os.MkdirTemp("", "aether-work-"); err != nil {
		fmt.Fprintln(os.Stderr, "work:", err)
		return 1
	}
	defer os.RemoveAll(buildDir)
	if err := os.WriteFile(keyFile(), []byte(secret+"\n"), 0o600); err != nil {
		fmt.Fprintln(os.Stderr, "work:", err)
		return 1
	}
	return testservices.Main(m)
}

func keyFile() string { return filepath.Join(buildDir, "key.hs256") }
