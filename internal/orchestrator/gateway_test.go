//go:build integration

package orchestrator_test

import (
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// waitLimit bounds the wait for a gateway's timers.
const waitLimit = testtier.HangGuard
