package cli

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testservices"
	"github.com/aether-gateway/gateway/internal/testtier"
)

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}
