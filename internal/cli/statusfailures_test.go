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

func TestStatusNamesSilentTasks(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	silent := []*adminv1.SilentTask{{TaskId: "t1", Worker: "ta::w::render::1", SinceMs: 1000}}
	warnOfFailures(&program{stdout: &out}, &adminv1.TotalsResponse{CountedAtMs: 7_201_000, Failures: &adminv1.FailureCounts{SilentTasks: 6, Silent: silent}})
	if !strings.Contains(out.String(), "have not reported for an hour: 6\n    t1 on ta::w::render::1: for 2h") {
		t.Errorf("the status is %q", out.String())
	}
}

func TestStatusSaysHowMuchItOmits(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	warnOfFailures(&program{stdout: &out}, &adminv1.TotalsResponse{
		Unserved: []*adminv1.UnservedAddress{{Address: "tb::w::a"}}, UnservedCount: 2,
		Failures: &adminv1.FailureCounts{
			SilentTasks: 3, Silent: []*adminv1.SilentTask{{TaskId: "t1"}},
			FailingLaunches: 4, Launches: []*adminv1.FailingLaunch{{Address: "tb::w::b", TaskId: "t2"}},
			RetriedMessages: 9, RetriedAddresses: 5, Retried: []*adminv1.RetriedAddress{{Address: "tb::w::c"}},
		},
	})
	for _, want := range []string{"and 1 more", "and 2 more", "and 3 more", "and 4 more"} {
		if !strings.Contains(out.String(), "\n    "+want+"\n") {
			t.Errorf("the status lacks %q:\n%s", want, &out)
		}
	}
}
