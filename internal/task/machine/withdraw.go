package machine

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// withdraws reports whether an operation is the RESUME with which a worker takes back the question of a
// call that it may run. The call gets a new turn without a reply. A question with approvers, or of a
// resumable call, cannot be withdrawn.
func (c *Change) withdraws(o *Operation) bool {
	t := c.Before
	if o.Request.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME || o.isReply() || !t.IsCall() || t.Phase() != store.PhaseAsking {
		return false
	}
	if t.Replay.Required || QuestionOf(t.Wait).Restricted() || !Claimable(o.By, t) || o.By.Principal.Kind == acl.Service || o.By.made(t) {
		return false
	}
	at, ok := WorkerAddress(t)
	return ok && acl.Permit(o.By.Principal, acl.ActionTaskManage, at, acl.Decision{Allowed: true}, c.m.Rules).Allowed
}
