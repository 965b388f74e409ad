package machine

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// IsCleanup reports whether a call is a detached child that starts when its parent has ended.
func IsCleanup(t *store.Task) bool { return t.Link == store.LinkDetached && t.Spec.AfterEnd }

// AwaitParent makes a clean-up that is not stored yet wait for the end of its parent.
type AwaitParent struct{}

func (AwaitParent) apply(c *Change) error {
	t := &c.Task
	t.State, t.ResumeTo, t.Reason = store.TaskWaitingDependency, store.TaskQueued, "it starts when its parent has ended"
	c.setWait(&store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_DEPENDENCY), DependsOn: []string{t.ParentID}})
	return nil
}

// ParentLingers makes a clean-up check again soon, because the handler of its ended parent may still run.
type ParentLingers struct{}

func (ParentLingers) apply(c *Change) error {
	c.Task.DueAt = c.now.Add(time.Second)
	return nil
}
