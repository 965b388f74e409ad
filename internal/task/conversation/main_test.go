package conversation_test

import (
	"testing"

	"go.uber.org/goleak"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	linkPlain    = aetherv1.CallParent_LINK_UNSPECIFIED
	linkChild    = aetherv1.CallParent_LINK_CHILD
	linkDetached = aetherv1.CallParent_LINK_DETACHED
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
