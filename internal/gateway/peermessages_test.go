//go:build integration

package gateway

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testpeer"
)

func TestPeerMessages(t *testing.T) {
	testpeer.Check(t,
		testpeer.Empty(kindRefreshMembers),
		testpeer.Text(kindPoolMembers, "tb::acme::render"),
		testpeer.Constants(kindPoolMembers, "response", takesJobs, takesOnlyCalls),
	)
}
