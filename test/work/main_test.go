package work

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testservices"
)

// secret signs the tokens of these tests. It protects nothing.
const secret = "a secret of tests, which protects nothing at all"

// buildDir holds the gateway binary and its key file.
var buildDir string

func TestMain(m *testing.M) {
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
	// These tests wait most of the time.
	if n := flag.Lookup("test.parallel"); n.Value.String() == strconv.Itoa(runtime.GOMAXPROCS(0)) {
		_ = n.Value.Set("32")
	}
	return testservices.Main(m)
}

func keyFile() string { return filepath.Join(buildDir, "key.hs256") }

// program builds the gateway on first use and returns its path.
var program = sync.OnceValues(func() (string, error) {
	path := filepath.Join(buildDir, "gateway")
	out, err := exec.Command("go", "build", "-o", path, "github.com/aether-gateway/gateway/cmd/gateway").CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("building the gateway: %w\n%s", err, bytes.TrimSpace(out))
	}
	return path, nil
})
