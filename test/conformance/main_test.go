//go:build integration

package conformance

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) {
	testtier.Parallel(12)
	os.Exit(testservices.Main(m))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
