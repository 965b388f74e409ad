package query

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Conversation returns a page of a conversation, newest call first.
func (s *Service) Conversation(ctx context.Context, c *access.Caller, q *aetherv1.ConversationQuery) (*aetherv1.ConversationResponse, *wireerr.Error) {
	if (q.GetContextId() == "") == (q.GetTaskId() == "") {
		return nil, wireerr.New(wireerr.InvalidArgument, "set either context_id or task_id")
	}
	if q.GetOmitContent() && q.GetTaskId() != "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "omit_content needs context_id")
	}
	reader := conversation.Reader{Actor: s.o.Access.Actor(c), Files: c.Files}
	if q.GetTaskId() != "" {
		call, rejected := s.o.Access.Visible(ctx, c, q.GetTaskId())
		if rejected != nil {
			return nil, rejected
		}
		page, err := s.o.Conversations.History(ctx, reader, call, q)
		return page, s.o.Errors.Rejection(err)
	}
	key, rejected := s.ownConversation(ctx, c, q.GetWorkspace(), q.GetContextId())
	if rejected != nil {
		return nil, rejected
	}
	page, err := s.o.Conversations.Calls(ctx, reader, key, q)
	return page, s.o.Errors.Rejection(err)
}

// ListConversations returns a page of the caller's conversations, last used first.
func (s *Service) ListConversations(ctx context.Context, c *access.Caller, r *aetherv1.ListConversations) (*aetherv1.ConversationList, *wireerr.Error) {
	return s.SearchConversations(ctx, c, r, "")
}

// SearchConversations returns a page of the caller's conversations in which a call has all words of a query. An
// empty query matches all.
func (s *Service) SearchConversations(ctx context.Context, c *access.Caller, r *aetherv1.ListConversations, query string) (*aetherv1.ConversationList, *wireerr.Error) {
	terms, rejected := s.o.Index.Query(query)
	if rejected != nil {
		return nil, rejected
	}
	own, rejected := s.ownConversation(ctx, c, r.GetWorkspace(), "")
	if rejected != nil {
		return nil, rejected
	}
	page, err := s.o.Conversations.List(ctx, s.o.Access.Actor(c), own, r, terms)
	return page, s.o.Errors.Rejection(err)
}

// ChangeConversation renames or deletes one of the caller's conversations.
func (s *Service) ChangeConversation(ctx context.Context, c *access.Caller, r *aetherv1.ConversationOperation) *wireerr.Error {
	key, rejected := s.ownConversation(ctx, c, r.GetWorkspace(), r.GetContextId())
	if rejected != nil {
		return rejected
	}
	err := s.o.Conversations.Change(ctx, s.o.Access.Actor(c), key, r)
	if err == nil && s.o.Index != nil && r.GetOp() == aetherv1.ConversationOperation_OP_TYPE_RENAME {
		s.indexTitle(ctx, key)
	}
	return s.o.Errors.Rejection(err)
}

// indexTitle renews the search entries of a conversation's last calls. The index's sweep finds the others.
func (s *Service) indexTitle(ctx context.Context, key store.ConversationKey) {
	const lastCalls = 200
	calls, err := s.o.Store.Tasks(ctx, conversation.CallsOf(key), store.TaskPage{}, lastCalls)
	s.o.Errors.LogFailure("listing the calls of a renamed conversation failed", err)
	for i := range calls {
		s.o.Index.Observe(&calls[i])
	}
}

// ownConversation returns the key of one of the caller's conversations.
func (s *Service) ownConversation(ctx context.Context, c *access.Caller, workspace, contextID string) (store.ConversationKey, *wireerr.Error) {
	if len(contextID) > machine.MaxText {
		return store.ConversationKey{}, wireerr.New(wireerr.InvalidArgument, "context_id has %d bytes; the limit is %d", len(contextID), machine.MaxText)
	}
	workspace, err := s.o.Access.Workspace(c, workspace, address.Address{})
	if err == nil {
		c, err = s.o.Access.Continuing(ctx, c, workspace, "", contextID)
	}
	return store.ConversationKey{Workspace: workspace, Owner: s.o.Access.Actor(c).ConversationOwner(), ContextID: contextID}, err
}
