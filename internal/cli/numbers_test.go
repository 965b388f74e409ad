//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestMalformedNumbersAreExplained(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"dead-letters replay abc":       `position: "abc" is not a whole number, or is out of range`,
		"dead-letters replay 1 2x":      `position: "2x" is not a whole number, or is out of range`,
		"dead-letters purge --to=-1":    `--to: "-1" is not a whole number, or is out of range`,
		"rule remove first":             `id: "first" is not a whole number, or is out of range`,
		"topics list --limit 1.5":       `--limit: "1.5" is not a whole number, or is out of range`,
		"topics list --limit":           `--limit: expected a whole number`,
		"grant issue --hops 9999999999": `--hops: "9999999999" is not a whole number, or is out of range`,
	} {
		code, _, stderr := command(nil, "", strings.Fields(line)...)
		if code != exitUsage || !strings.HasPrefix(stderr, "gateway: "+want+"\nTry `") {
			t.Errorf("%s: exit %d\n%s", line, code, stderr)
		}
	}
}
