package dispatch

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.JSON[candidateRequest](kindCandidate, "request"),
		testpeer.JSON[candidate](kindCandidate, "response"),
		testpeer.JSON[assignRequest](kindCreate, "request"),
		testpeer.JSON[delegated](kindCreate, "response"),
		testpeer.JSON[assignRequest](kindAssign, "request"),
		testpeer.JSON[[]seatedTask](kindAssignGroup, "request"),
		testpeer.JSON[[]string](kindAssignGroup, "response"),
		testpeer.JSON[assignRequest](kindRecall, "request"),
		testpeer.Text(kindRefresh, "task-1"),
		testpeer.Text(kindProcess, "task-1"),
		testpeer.JSON[loanRequest](kindLend, "request"),
		testpeer.Constants(kindLend, "response", loanRuns, loanWaits, loanMade),
		testpeer.JSON[demand](kindOccupancy, "request"),
		testpeer.JSON[occupancy](kindOccupancy, "response"),
		testpeer.Text(kindLingers, "ag::acme::clerk::1"),
		testpeer.JSON[bool](kindLingers, "response"),
		testpeer.Text(kindHeard, "task-1"),
		testpeer.JSON[time.Time](kindHeard, "response"),
		testpeer.Text(kindDoubt, "session-1"),
		testpeer.Text(kindAwaited, "task-1"),
		testpeer.JSON[[]string](kindAwaited, "response"),
		testpeer.JSON[releaseRequest](kindRelease, "request"),
		testpeer.JSON[[]string](kindActivity, "request"),
		testpeer.JSON[map[string]Activity](kindActivity, "response"),
		testpeer.Text(kindExited, "session-1"),
		testpeer.JSON[store.Pool](kindFirstWorker, "notice"),
		testpeer.JSON[wantedNotice](kindWanted, "notice"),
		testpeer.JSON[roomNotice](kindRoom, "notice"),
		testpeer.JSON[pin](kindPin, "notice"),
		testpeer.Empty(kindLaunchQueued),
		testpeer.JSON[[]hostOffer](kindHosts, "notice"),
	)
}
