//go:build integration

package cli

import (
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestStatusCountsFailedCalls(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	warnOfFailures(&program{stdout: &out}, &adminv1.TotalsResponse{Calls: &adminv1.CallCounts{Failed: 3}})
	if !strings.Contains(out.String(), "warning: failed calls in the last 15 minutes: 3\n    fix: ") {
		t.Errorf("the status is %q", out.String())
	}
}
