package admin

import (
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.Empty(kindState),
		testpeer.Proto(kindState, "response", &adminv1.GatewayState{}),
		testpeer.Text(kindReplicas, "acme"),
		testpeer.Proto(kindReplicas, "response", &adminv1.ListReplicasResponse{}),
		testpeer.Proto(kindSessions, "request", &adminv1.ListSessionsRequest{}),
		testpeer.Proto(kindSessions, "response", &adminv1.ListSessionsResponse{}),
		testpeer.Proto(kindKick, "request", &adminv1.KickSessionRequest{}),
		testpeer.Proto(kindKick, "response", &adminv1.KickSessionResponse{}),
		testpeer.Empty(kindRouteWaits),
		testpeer.Proto(kindRouteWaits, "response", &adminv1.TotalsResponse{}),
		testpeer.Text(kindTrigger, "trigger-1"),
		testpeer.Proto(kindTrigger, "response", &adminv1.Trigger{}),
	)
}
