//go:build integration

package cli

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/orchestrator"
)

func TestRunNamesTheMistake(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"--as tb::w::i sh":                         "put -- before",
		"--as us::u::1 -- sh":                      "expected a pool",
		"--as tb::w::i --replicas 3..1 -- sh":      "not a range",
		"--as tb::w::i --replicas 0 -- sh":         "not a range",
		"--as tb::w::i --replicas 0-3 -- sh":       "not a range",
		"--as ag::w::i::1 --replicas 0..2 -- sh":   "use --as tb::w::i",
		"--as tb::w::i --idle soon -- sh":          "not a duration",
		"--as ag::w::i::c* -- sh":                  `--as: "ag::w::i::c*" is not a pattern`,
		"--as tb::w::* -- sh":                      `--as: "tb::w::*" is not a pattern`,
		"--as ag::w::i::* --replicas 4 -- sh":      "use 0..4",
		"--as ag::w::i::* --replicas= -- sh":       "not a range",
		"--as tu::w::i::* --replicas 0..257 -- sh": "not a range",
		"--as ag::w::i::* --idle=-1s -- sh":        "--idle",
		"--as ag::w::i::* --stop-timeout 0 -- sh":  "--stop-timeout",
		"--as tb::w::i -- ./missing":               "cannot run the command",
	} {
		if code, _, stderr := command(nil, "", strings.Fields("run "+args)...); code == exitOK || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit code %d, %q", args, code, stderr)
		}
	}
}

func TestRunHasRoomForSixteenIdentitiesOfAPattern(t *testing.T) {
	t.Parallel()
	for as, want := range map[string]int{"ag::w::i::*": 16, "ag::w::i::1": 1, "tb::w::i": 1} {
		scope, _ := orchestrator.ParseScope(as)
		if o, err := (&runCmd{Idle: "5m"}).options(scope); err != nil || o.Min != 0 || o.Max != want {
			t.Errorf("%s: %d..%d, %v", as, o.Min, o.Max, err)
		}
	}
}
