//go:build integration

package testservices

import (
	"strings"
	"testing"
)

func (f *failure) Skipf(format string, args ...any) { f.Fatalf("skipped: "+format, args...) }

func TestMissingProgramFailsTheTest(t *testing.T) {
	_, err := checkoutDir() // while git is in PATH
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", t.TempDir())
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
		if strings.HasPrefix(got, "skipped: ") || !strings.Contains(got, "make check") {
			t.Errorf("%s: the test ended with %q", name, got)
		}
	}
}
