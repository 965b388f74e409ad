package taskevent

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.JSON[update](kindUpdates, "notice"),
		testpeer.JSON[watch](kindWatch, "notice"),
		testpeer.Constants(kindWatch, "readers", statusReaders, storedReaders, liveReaders, unknownReaders),
	)
}
