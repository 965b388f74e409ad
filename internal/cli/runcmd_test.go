package cli

import (
	"strings"
	"testing"
)

func TestRunNamesTheMistake(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"--as tb::w::i sh":                       "put -- before",
		"--as us::u::1 -- sh":                    "expected a pool",
		"--as tb::w::i --replicas 3..1 -- sh":    "not a range",
		"--as tb::w::i --replicas 0 -- sh":       "not a range",
		"--as tb::w::i --replicas 0-3 -- sh":     "not a range",
		"--as ag::w::i::1 --replicas 0..2 -- sh": "use --as tb::w::i",
		"--as tb::w::i --idle soon -- sh":        "not a duration",
		"--as tb::w::i -- ./missing":             "cannot run the command",
	} {
		if code, _, stderr := command(nil, "", strings.Fields("run "+args)...); code == exitOK || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit code %d, %q", args, code, stderr)
		}
	}
}
