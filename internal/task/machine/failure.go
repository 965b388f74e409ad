package machine

import (
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
)

// A handler's error has two readers. The caller reads the call's reason, and operators read a
// [store.CallFailure]. A hidden cause never becomes the reason, so no interface can show it by mistake.

// HiddenReason returns the text that replaces the cause of a call's failure.
func HiddenReason(id string) string { return "the agent could not complete the call " + id }

// HiddenTaskReason is [HiddenReason] for a task that is no call.
func HiddenTaskReason(id string) string { return "the agent could not complete the task " + id }

// recordFailure keeps the error of a FAIL for operators, and returns the reason for the caller.
func (c *Change) recordFailure(r *aetherv1.TaskOperation, cause string) (reason string) {
	t, failure := &c.Task, r.GetFailure()
	// A text that the handler has chosen for its caller is never hidden. A client that sends no failure does not say
	// whether it has one. Its text counts as chosen for a task, and for a call that the handler has dropped, which
	// sets final.
	chosen := failure.GetChosen() || failure == nil && (r.GetFinal() || !t.IsCall())
	hides := c.m.HideErrors && !chosen && servesPerson(t)
	// The audit records a task's reason unless the change has a Failure, so an unexpected error of a task always gets one.
	if hides || failure.GetTraceback() != "" || !chosen && !t.IsCall() {
		c.Failure = &store.CallFailure{
			Attempt: t.Attempt, AtMS: c.now.UnixMilli(), Cause: cause, Traceback: diagnostic.CleanEnds(failure.GetTraceback(), diagnostic.MaxReason),
		}
	}
	switch {
	case !hides:
		return cause
	case t.IsCall():
		return HiddenReason(t.ID)
	}
	return HiddenTaskReason(t.ID)
}

// servesPerson reports whether a task works for a user or an end user. That includes the calls below theirs,
// because a parent commonly passes a child's error to a model, or shows it as the result of a tool.
func servesPerson(t *store.Task) bool {
	if t.Unreadable() { // it may have a viewer
		return true
	}
	return t.Grant.SubjectType == "user" || isPerson(t.Owner) || isPerson(t.RootCaller) || isPerson(t.Creator) || t.Spec.Viewer != ""
}

func isPerson(owner string) bool {
	return strings.HasPrefix(owner, "us::") || strings.Contains(owner, store.EndUserMark)
}
