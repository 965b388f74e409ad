package testgateway_test

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

// This is the example of test/README.md.
func TestWorkspaceSurvivesAKill(t *testing.T) {
	g := testgateway.New(t, "AETHER_LOG_LEVEL=debug").StartDev(t)
	operator := g.Operator(t)
	operator.Run(t, "workspace", "create", "shop", "--timeout", "1m")
	if err := g.Restart(syscall.SIGKILL); err != nil { // on the same ports and data
		t.Fatal(err)
	}
	if list := operator.Run(t, "workspace", "list", "--timeout", "1m"); !strings.Contains(list, "shop") {
		t.Errorf("the workspace is lost:\n%s", list)
	}
}
