//go:build integration

package admin_test

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}

// waitLimit bounds the wait for a gateway's timers.
const waitLimit = testtier.HangGuard

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
