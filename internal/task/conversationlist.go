package task

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ownConversation returns the key of one of the caller's conversations.
func (s *Service) ownConversation(c *Caller, workspace, contextID string) (store.ConversationKey, *wireerr.Error) {
	if len(contextID) > machine.MaxText {
		return store.ConversationKey{}, wireerr.New(wireerr.InvalidArgument, "context_id has %d bytes; the limit is %d", len(contextID), machine.MaxText)
	}
	workspace, err := s.workspace(c, workspace, address.Address{})
	return store.ConversationKey{Workspace: workspace, Owner: s.actor(c).ConversationOwner(), ContextID: contextID}, err
}

// callsOf returns the filter of a conversation's calls, without those that have left it.
func callsOf(key store.ConversationKey) store.TaskFilter {
	return store.TaskFilter{Workspaces: []string{key.Workspace}, ConversationOwner: key.Owner, ContextID: key.ContextID, Calls: true, NotReplaced: true}
}

// ListConversations returns a page of the caller's conversations, last used first.
func (s *Service) ListConversations(ctx context.Context, c *Caller, r *aetherv1.ListConversations) (*aetherv1.ConversationList, *wireerr.Error) {
	own, rejected := s.ownConversation(c, r.GetWorkspace(), "")
	if rejected != nil {
		return nil, rejected
	}
	key := filterKey(new(callsOf(own)))
	after, rejected := decodePage(r.GetPageToken(), key)
	if rejected != nil {
		return nil, rejected
	}
	limit := int(min(cmp.Or(r.GetLimit(), defaultCalls), maxCalls))
	all, err := s.o.Store.ListConversations(ctx, own.Workspace, own.Owner, after, limit+1)
	if err != nil {
		return nil, s.storeError(err)
	}
	page, room := &aetherv1.ConversationList{RequestId: r.GetRequestId()}, maxPageBytes
	for i := range all {
		if i == limit || room < 0 {
			page.NextPageToken = encodePage(store.TaskPage{CreatedAt: all[i-1].UsedAt, ID: all[i-1].LastID}, key)
			break
		}
		info, err := s.conversationInfo(ctx, c, &all[i])
		if err != nil {
			return nil, s.storeError(err)
		}
		if info != nil {
			page.Conversations, room = append(page.Conversations, info), room-proto.Size(info)
		}
	}
	return page, nil
}

// conversationInfo returns nil for a conversation whose last call is gone or hidden by a rule.
func (s *Service) conversationInfo(ctx context.Context, c *Caller, stored *store.Conversation) (*aetherv1.ConversationInfo, error) {
	f := callsOf(stored.ConversationKey)
	last, err := s.newestVisible(ctx, c, f)
	if last == nil {
		return nil, err
	}
	info := &aetherv1.ConversationInfo{
		ContextId: stored.ContextID, Workspace: stored.Workspace, Target: targetOf(last), LastUsedMs: stored.UsedAt.UnixMilli(),
		Title: strings.ToValidUTF8(string(stored.Title), ""),
	}
	f.Phase, f.ByChange = store.PhaseAsking, true
	asking, err := s.newestVisible(ctx, c, f)
	if asking == nil {
		return info, err
	}
	e, err := s.openQuestion(ctx, asking.ID)
	if e.Seq != 0 {
		info.Question = &aetherv1.OpenQuestion{
			TaskId: asking.ID, Event: taskevent.Wire(&e), Target: targetOf(asking), Workspace: asking.Workspace, ContextId: asking.ContextID,
		}
	}
	return info, ignoreNotFound(err)
}

// newestVisible returns the newest task of a filter, or nil if there is none or the caller has no role in it.
func (s *Service) newestVisible(ctx context.Context, c *Caller, f store.TaskFilter) (*store.Task, error) {
	found, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
	if len(found) == 0 || s.roles(c, &found[0]) == 0 {
		return nil, err
	}
	return &found[0], nil
}

// targetOf returns the address to which a call went.
func targetOf(t *store.Task) string { return machine.QueueAddress(t) }

// ChangeConversation renames or deletes one of the caller's conversations.
func (s *Service) ChangeConversation(ctx context.Context, c *Caller, r *aetherv1.ConversationOperation) *wireerr.Error {
	key, rejected := s.ownConversation(c, r.GetWorkspace(), r.GetContextId())
	switch {
	case rejected != nil:
		return rejected
	case key.ContextID == "":
		return wireerr.New(wireerr.InvalidArgument, "context_id is empty")
	case r.GetOp() == aetherv1.ConversationOperation_OP_TYPE_DELETE:
		return s.deleteConversation(ctx, c, key)
	case r.GetOp() != aetherv1.ConversationOperation_OP_TYPE_RENAME:
		return wireerr.New(wireerr.InvalidArgument, "op %d of a conversation is unknown", r.GetOp())
	case len(r.GetTitle()) > machine.MaxText:
		return wireerr.New(wireerr.InvalidArgument, "title has %d bytes; the limit is %d", len(r.GetTitle()), machine.MaxText)
	}
	err := s.o.Store.RenameConversation(ctx, key, r.GetTitle())
	if errors.Is(err, store.ErrNotFound) {
		return wireerr.New(wireerr.NotFound, "there is no such conversation")
	}
	return s.rejection(err)
}

// deleteConversation erases the calls of a conversation, newest first, so that no blocked call starts. The
// store deletes the conversation and its state with the last one. A repetition finds what a failure has left.
func (s *Service) deleteConversation(ctx context.Context, c *Caller, key store.ConversationKey) *wireerr.Error {
	f := callsOf(key)
	f.NotReplaced = false
	for {
		calls, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, sweepPage)
		if err != nil || len(calls) == 0 {
			return s.rejection(err)
		}
		ids := make([]string, len(calls))
		for i := range calls {
			if ids[i] = calls[i].ID; s.roles(c, &calls[i]) == 0 {
				return wireerr.New(wireerr.PermissionDenied, "a rule denies the management of a call of the conversation")
			}
		}
		if err := s.eraseTrees(ctx, ids); err != nil {
			return s.storeError(err)
		}
		s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: c.Identity, Action: "delete conversation", Target: key.ContextID, Outcome: audit.OK})
	}
}
