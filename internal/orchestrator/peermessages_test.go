package orchestrator

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.JSON[Launcher](kindLauncher, "notice"),
		testpeer.Text(kindWanted, "tb::acme::render"),
		testpeer.JSON[[]waiter](kindWaiting, "notice"),
		testpeer.JSON[waiter](kindTaken, "notice"),
		testpeer.Text(kindWake, "orc::render::1"),
	)
}
