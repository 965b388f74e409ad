//go:build integration

package scripts

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestChecksFailIfAnyStepFails(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "bash", "awk")
	for _, c := range []struct {
		failing    string
		runsStages bool
	}{
		{"", true},
		{"bin/make", false},
		{"scripts/deps.sh", false},
		{"scripts/npm.sh", false},
		{"scripts/python.sh", false},
		{"scripts/test.sh", true},
	} {
		fakes := map[string]string{
			"bin/go": "", "bin/node": "", "bin/npm": "", "scripts/deps.sh": "", "scripts/npm.sh": "", "scripts/python.sh": "",
			"bin/make":        `echo "made $1$ONLY."`,
			"scripts/test.sh": `echo "stages of $1$2."`,
		}
		if c.failing != "" {
			fakes[c.failing] += "\necho the reason; exit 2"
		}
		out, err := runIn(sandbox(t, fakes, ".ci/run"), "ONLY=part .ci/run")
		passes := c.failing == ""
		if (err == nil) != passes || strings.Contains(out, "the reason") == passes {
			t.Errorf("with a failure of %q, .ci/run ended with %v:\n%s", c.failing, err, out)
		}
		if !strings.Contains(out, "made test.") || strings.Contains(out, "stages of check.") != c.runsStages {
			t.Errorf("with a failure of %q, .ci/run took the wrong steps:\n%s", c.failing, out)
		}
	}
}
