//go:build integration

package restarts

import (
	"log"
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestMain also runs the programs that the launchers start.
func TestMain(m *testing.M) {
	var err error
	switch {
	case len(os.Args) == 2 && os.Args[1] == creators:
		err = runCreator()
	case len(os.Args) == 4 && os.Args[1] == workers:
		err = runWorker(os.Args[2], os.Args[3])
	case len(os.Args) == 3 && os.Args[1] == converters:
		err = runConverter(os.Args[2])
	case len(os.Args) == 2 && os.Args[1] == reminders:
		err = runReminder()
	case len(os.Args) == 2 && os.Args[1] == accounts:
		err = runAccounts()
	case len(os.Args) == 2 && os.Args[1] == backends:
		err = runBackend()
	case len(os.Args) == 2 && os.Args[1] == sweepers:
		err = runSweeper()
	default:
		testtier.Parallel(4)
		os.Exit(testservices.Main(m))
	}
	if err != nil {
		log.Fatal(err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
