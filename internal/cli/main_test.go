//go:build integration

package cli

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/migrations"
)

// asLaterRelease is the variable that makes the test's executable the program, with two later migrations.
const asLaterRelease = "TEST_AS_LATER_RELEASE"

func TestMain(m *testing.M) {
	if os.Getenv(asLaterRelease) != "" {
		files, err := migratetest.WithLater(2)
		if err != nil {
			panic(err)
		}
		migrations.Files = files
		os.Exit(Main())
	}
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}
