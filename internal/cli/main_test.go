package cli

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
