package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// patience is the timeout for an expected event. It is generous, because the race detector and
// other tests load the machine.
const patience = 60 * time.Second

// program is the path of the built gateway.
var program string

func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	dir, err := os.MkdirTemp("", "aether-browser-")
	if err != nil {
		fmt.Fprintln(os.Stderr, "browser:", err)
		return 1
	}
	defer os.RemoveAll(dir)
	keyFile = filepath.Join(dir, "key.hs256")
	if err := os.WriteFile(keyFile, []byte(secret+"\n"), 0o600); err != nil {
		fmt.Fprintln(os.Stderr, "browser:", err)
		return 1
	}
	return testservices.Main(m)
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
