package notify

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.JSON[report](kindReported, "notice"),
		testpeer.Proto(kindReported, "event", &aetherv1.TaskProgressEvent{}),
	)
}
