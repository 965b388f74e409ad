package locate

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.JSON[progressRequest](kindProgress, "request"),
		testpeer.JSON[progress](kindProgress, "response"),
		testpeer.Constants(kindProgress, "states", inspect.StateUnknown, inspect.StateStored, inspect.StateDelivered, inspect.StateAcked, inspect.StateExpired, inspect.StateRefused),
		testpeer.Constants(kindProgress, "dispositions", inspect.NoDisposition, inspect.Expired, inspect.Filtered, inspect.DeadLettered, inspect.Dropped, inspect.QueueFull),
		testpeer.JSON[openRequest](kindOpen, "request"),
		testpeer.JSON[[]inspect.Open](kindOpen, "response"),
		testpeer.Empty(kindInPlace),
		testpeer.JSON[[]string](kindInPlace, "response"),
		testpeer.Text(kindRejections, "message-1"),
		testpeer.JSON[[]inspect.Rejection](kindRejections, "response"),
	)
}
