package openai

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// replacement names the first and the last of the calls that an edit removes. The zero value removes none.
type replacement struct{ first, last string }

// replacementFor returns the call that has answered the same message, or another version of it, with the later calls.
// It returns none if one of them may have run a tool, because an agent that forgot a paid refund would pay it again.
func (c *completion) replacementFor(ctx context.Context, q *request) (replacement, error) {
	if q.label == "" || q.contextID == "" {
		return replacement{}, nil
	}
	earlier, err := c.caller.Find(ctx, query.CallQuery{ContextID: q.contextID, Label: q.label})
	if earlier == nil {
		return replacement{}, err
	}
	calls, err := c.replaceableCalls(ctx, q.contextID, earlier.Task.ID)
	// An open call could start a tool until the replacement arrives, so it ends first. But its end would start a
	// reminder that is queued behind it, and a replacement spares only a reminder that has not started.
	open := slices.DeleteFunc(slices.Clone(calls), func(call *aetherv1.TaskInfo) bool { return call.GetCompletedAt() != 0 })
	if len(open) > 0 && !slices.ContainsFunc(open, isReminder) {
		for _, call := range open {
			err := c.caller.CancelWithReason(ctx, call.GetTaskId(), "its message was edited or its answer regenerated")
			if err != nil && !httpapi.IsClosed(err) {
				return replacement{}, err
			}
		}
		calls, err = c.replaceableCalls(ctx, q.contextID, earlier.Task.ID)
	}
	if len(calls) == 0 {
		return replacement{}, err
	}
	return replacement{first: earlier.Task.ID, last: calls[0].GetTaskId()}, nil
}

func isReminder(call *aetherv1.TaskInfo) bool { return call.GetMetadata()[schedule.AgentNameKey] != "" }

// replaceableCalls returns a conversation's calls from the newest back to first. It returns none if one of them may
// have run a tool, or if first has left the conversation.
func (c *completion) replaceableCalls(ctx context.Context, contextID, first string) (calls []*aetherv1.TaskInfo, _ error) {
	for next := (httpapi.Page{}); ; {
		page, _, err := c.caller.Conversation(ctx, contextID, next)
		if err != nil {
			return nil, err
		}
		for _, entry := range page.GetEntries() {
			if entry.GetTruncated() || transcript.MayHaveRunTool(entry.GetEvents()) {
				return nil, nil
			}
			calls = append(calls, entry.GetTask())
			if entry.GetTask().GetTaskId() == first {
				return calls, nil
			}
		}
		next.Token = page.GetNextPageToken()
		if next.Token == "" {
			return nil, nil
		}
	}
}
