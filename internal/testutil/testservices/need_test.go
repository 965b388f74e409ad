package testservices

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func (f *failure) Skipf(format string, args ...any) { f.Fatalf("skipped: "+format, args...) }

func TestMissingProgramIsSkippedOnlyOutsideTheTiers(t *testing.T) {
	testtier.SkipShort(t)
	_, err := checkoutDir() // while git is in PATH
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", t.TempDir())
	tiers := []string{"STRICT", "LONG", "BOUNDS", "INFRA", "SETUPS", "CHAOS"}
	for _, tier := range append(tiers, "none") {
		for _, other := range tiers {
			t.Setenv("AETHER_TEST_"+other, "")
		}
		t.Setenv("AETHER_TEST_"+tier, "1")
		for name, start := range map[string]func(testing.TB){
			"shared broker": func(tb testing.TB) { RabbitMQ(tb) }, // epmd is looked up in PATH
			"own broker":    func(tb testing.TB) { NewBroker(tb) },
			"cluster":       func(tb testing.TB) { NewRabbitCluster(tb, nil) },
			"Redis":         func(tb testing.TB) { Redis(tb) },
			"daemon":        func(tb testing.TB) { StartDaemon(tb, DaemonOptions{Program: "no-such-server"}) },
			"tool":          func(tb testing.TB) { Need(tb, "/bin/sh", "curl") },
			"packages":      func(tb testing.TB) { needOutput(tb, "a package", "/bin/sh", "-c", "exit 1") },
		} {
			got := failing(t, start)
			if strings.HasPrefix(got, "skipped: ") != (tier == "none") || !strings.Contains(got, "make test-all") {
				t.Errorf("%s in the tier %s: the test ended with %q", name, tier, got)
			}
		}
	}
}
