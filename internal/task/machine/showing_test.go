package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestQuestionKeepsItsTokenAndItsDeadlineAcrossWaits(t *testing.T) {
	t.Parallel()
	for earlier, want := range map[int64]int64{0: 20, 10: 10, 30: 20} {
		wait := &store.Wait{TimeoutMS: 20}
		machine.ContinueWait(wait, &store.Wait{Token: "token", TimeoutMS: earlier})
		if wait.TimeoutMS != want || wait.Token != "token" {
			t.Errorf("after the deadline %d: %+v", earlier, wait)
		}
	}
}

func TestQuestionCountsAReassignmentWhileItsCallWasAwake(t *testing.T) {
	t.Parallel()
	earlier := &store.Wait{Reassignments: 1, Question: &store.Question{Approvers: []string{"bob"}}}
	for name, c := range map[string]struct {
		named    []string
		approver string
		want     int
	}{
		"the same successor": {[]string{"ann"}, "bob", 1},
		"another successor":  {[]string{"ann"}, "cy", 2},
		"no successors":      {nil, "cy", 1},
	} {
		wait := &store.Wait{Named: c.named, Question: &store.Question{Approvers: []string{c.approver}}}
		if machine.ContinueWait(wait, earlier); wait.Reassignments != c.want {
			t.Errorf("%s: %d reassignments", name, wait.Reassignments)
		}
	}
}
