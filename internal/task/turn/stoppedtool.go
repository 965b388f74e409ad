package turn

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// The limits of a query about a stopped tool: the children that it searches, and the bytes of the result.
const (
	maxToolChildren = 1000
	maxToolResult   = 1 << 20
)

// stoppedTool returns what became of a tool call of another call in t's thread, or nil if that is unknown.
func (s *Service) stoppedTool(ctx context.Context, t *store.Task, q *aetherv1.StoppedToolQuery) (*aetherv1.StoppedTool, error) {
	parent, err := s.o.Writer.Read(ctx, q.GetCallId())
	if err != nil || !t.InConversation() || parent.Thread() != t.Thread() || !parent.State.Over() || q.GetToolCallId() == "" {
		return nil, taskwire.IgnoreNotFound(err)
	}
	// The cancellation may not have reached the child yet, which could then still start its tool.
	if err := s.o.Cascades.CancelChildren(ctx, parent.ID); err != nil {
		return nil, err
	}
	children, err := s.o.Store.Tasks(ctx, store.TaskFilter{ChildrenOf: []string{parent.ID}}, store.TaskPage{}, maxToolChildren)
	children = slices.DeleteFunc(children, func(child store.Task) bool { return machine.ToolCallID(&child) != q.GetToolCallId() })
	if err != nil || len(children) == 0 || len(children) != int(q.GetUses()) || !children[0].State.Over() {
		return nil, err
	}
	return s.toolOutcome(ctx, &children[0])
}

// toolOutcome reads the connector's steps in a call that has ended.
func (s *Service) toolOutcome(ctx context.Context, child *store.Task) (*aetherv1.StoppedTool, error) {
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: child.ID, WithData: true})
	if err != nil || len(steps) == 0 && child.Turn > 0 { // the steps may have expired
		return nil, err
	}
	outcome, unanswered := &aetherv1.StoppedTool{}, 0
	for _, step := range steps {
		// A mark of false and a result of null mean that the tool has not started in that round.
		switch kind, value := journalid.ToolStepOf(step.Name), string(step.Data); {
		case kind == "", kind == journalid.ToolCheck, step.Failed, value == "false":
		case kind == journalid.ToolMark:
			unanswered++
		case value == "null":
			unanswered--
		default:
			unanswered--
			outcome.Finished, outcome.Result = true, step.Data
		}
	}
	if unanswered != 0 {
		return nil, nil
	}
	if len(outcome.GetResult()) > maxToolResult {
		outcome.Result = nil
	}
	return outcome, nil
}
