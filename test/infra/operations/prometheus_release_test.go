//go:build release

package operations

import (
	"os/exec"
	"path/filepath"
	"testing"
)

func TestAlertRules(t *testing.T) {
	output(t, exec.Command("promtool", "test", "rules", filepath.Join(root, "deploy/prometheus/alerts_test.yml")))
}
