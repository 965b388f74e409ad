package client

import (
	"cmp"
	"context"
	"iter"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// ConversationInfo describes a conversation. [Client.Conversation] reads its calls.
type ConversationInfo struct {
	ContextID, Workspace string
	// Title is the start of the first request, until [Client.RenameConversation] changes it.
	Title string
	// Target is the address of its last call.
	Target   string
	LastUsed time.Time
	// Question is its newest open question, or nil.
	Question *Question
}

// Conversations yields this principal's conversations, last used first. An error is the last pair.
// Here and in the other conversation methods, an empty workspace means the client's own.
func (c *Client) Conversations(ctx context.Context, workspace string) iter.Seq2[ConversationInfo, error] {
	return paged(func(page string) (list []ConversationInfo, next string, err error) {
		endUser, e := endUserOf(ctx)
		if e := cmp.Or(e, checkText("the workspace", workspace, maxAddress)); e != nil {
			return nil, "", e
		}
		frame, err := c.appRequest(ctx, false, func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ListConversations{ListConversations: &aetherv1.ListConversations{
				RequestId: id, Workspace: workspace, EndUser: endUser, PageToken: page,
			}}}
		})
		for _, info := range frame.GetConversationList().GetConversations() {
			list = append(list, ConversationInfo{
				ContextID: info.GetContextId(), Workspace: info.GetWorkspace(), Title: info.GetTitle(), Target: info.GetTarget(),
				LastUsed: timeOfMS(info.GetLastUsedMs()), Question: c.listedQuestion(info.GetQuestion(), endUser),
			})
		}
		return list, frame.GetConversationList().GetNextPageToken(), err
	})
}

// RenameConversation sets a conversation's title, of at most 256 bytes. CodeNotFound: the
// conversation does not exist.
func (c *Client) RenameConversation(ctx context.Context, workspace, contextID, title string) error {
	return c.changeConversation(ctx, aetherv1.ConversationOperation_OP_TYPE_RENAME, workspace, contextID, title)
}

// DeleteConversation cancels a conversation's open calls, and erases its calls, their children and
// its state. It succeeds if the conversation does not exist.
//
// Clean-ups get an hour to run first. If a deletion fails, repeat it.
func (c *Client) DeleteConversation(ctx context.Context, workspace, contextID string) error {
	return c.changeConversation(ctx, aetherv1.ConversationOperation_OP_TYPE_DELETE, workspace, contextID, "")
}

func (c *Client) changeConversation(ctx context.Context, op aetherv1.ConversationOperation_OpType, workspace, contextID, title string) error {
	endUser, e := endUserOf(ctx)
	if e := cmp.Or(
		e, checkText("the workspace", workspace, maxAddress), checkText("the context id", contextID, maxTaskText), checkText("the title", title, maxTaskText),
	); e != nil {
		return e
	}
	_, err := c.appRequest(ctx, false, func(id string) *aetherv1.UpstreamMessage {
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConversationOp{ConversationOp: &aetherv1.ConversationOperation{
			RequestId: id, Op: op, Workspace: workspace, ContextId: contextID, EndUser: endUser, Title: title,
		}}}
	})
	return err
}
