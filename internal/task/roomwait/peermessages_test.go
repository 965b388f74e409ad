package roomwait

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t, testpeer.JSON[notice](kindWaiting, "notice"))
}
