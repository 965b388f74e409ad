package conversation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CallsOf returns the filter of a conversation's calls, without those that have left it.
func CallsOf(key store.ConversationKey) store.TaskFilter {
	return store.TaskFilter{Workspaces: []string{key.Workspace}, ConversationOwner: key.Owner, ContextID: key.ContextID, Calls: true, NotReplaced: true}
}

// List returns a page of the actor's conversations, last used first. own is their key without a context id.
// With terms of the search index, it returns those that have a matching call.
func (s *Service) List(ctx context.Context, a machine.Actor, own store.ConversationKey, r *aetherv1.ListConversations, terms []string) (*aetherv1.ConversationList, error) {
	key := pagetoken.KeyOf(new(CallsOf(own)))
	after, rejected := pagetoken.Decode(r.GetPageToken(), key)
	if rejected != nil {
		return nil, rejected
	}
	limit := int(min(cmp.Or(r.GetLimit(), DefaultPage), MaxPage))
	all, err := s.listWithFormer(ctx, a, own, after, limit+1, terms)
	if err != nil {
		return nil, err
	}
	page, room := &aetherv1.ConversationList{RequestId: r.GetRequestId()}, maxPageBytes
	for i := range all {
		if i == limit || room < 0 {
			page.NextPageToken = pagetoken.Encode(store.TaskPage{CreatedAt: all[i-1].UsedAt, ID: all[i-1].LastID}, key)
			break
		}
		info, err := s.conversationInfo(ctx, a, &all[i])
		if err != nil {
			return nil, err
		}
		if info != nil {
			page.Conversations, room = append(page.Conversations, info), room-proto.Size(info)
		}
	}
	return page, nil
}

// listWithFormer returns the next limit conversations of an owner and those of the actor's former owner, last used first.
func (s *Service) listWithFormer(ctx context.Context, a machine.Actor, own store.ConversationKey, after store.TaskPage, limit int, terms []string) ([]store.Conversation, error) {
	all, err := s.o.Store.ListConversations(ctx, own.Workspace, own.Owner, after, limit, terms...)
	if err != nil || a.FormerOwner() == "" {
		return all, err
	}
	former, err := s.o.Store.ListConversations(ctx, own.Workspace, a.FormerOwner(), after, limit, terms...)
	all = append(all, former...)
	slices.SortFunc(all, func(a, b store.Conversation) int {
		return cmp.Or(b.UsedAt.Compare(a.UsedAt), cmp.Compare(b.LastID, a.LastID))
	})
	return all, err
}

// Exists reports whether a conversation has a call.
func (s *Service) Exists(ctx context.Context, key store.ConversationKey) (bool, error) {
	found, err := s.o.Store.Tasks(ctx, CallsOf(key), store.TaskPage{}, 1)
	return len(found) > 0, err
}

// conversationInfo returns nil for a conversation whose last call is gone or hidden by a rule, or whose
// context id names a conversation of the actor's former owner instead.
func (s *Service) conversationInfo(ctx context.Context, a machine.Actor, stored *store.Conversation) (*aetherv1.ConversationInfo, error) {
	if former := a.FormerOwner(); former != "" && former != stored.Owner {
		shadowed, err := s.Exists(ctx, store.ConversationKey{Workspace: stored.Workspace, Owner: former, ContextID: stored.ContextID})
		if shadowed || err != nil {
			return nil, err
		}
	}
	f := CallsOf(stored.ConversationKey)
	last, err := s.newestVisible(ctx, a, f)
	if last == nil {
		return nil, err
	}
	info := &aetherv1.ConversationInfo{
		ContextId: stored.ContextID, Workspace: stored.Workspace, Target: machine.QueueAddress(last), LastUsedMs: stored.UsedAt.UnixMilli(),
		Title: strings.ToValidUTF8(string(stored.Title), ""),
	}
	f.Phase, f.ByChange = store.PhaseAsking, true
	asking, err := s.newestVisible(ctx, a, f)
	if asking == nil {
		return info, err
	}
	e, err := s.tasks.OpenQuestion(ctx, asking.ID)
	if e.Seq != 0 {
		info.Question = &aetherv1.OpenQuestion{
			TaskId: asking.ID, Event: taskevent.Wire(&e), Target: machine.QueueAddress(asking), Workspace: asking.Workspace, ContextId: asking.ContextID,
			Caller: machine.CallerOf(asking),
		}
	}
	if errors.Is(err, store.ErrNotFound) {
		return info, nil
	}
	return info, err
}

// newestVisible returns the newest task of a filter, or nil if there is none or the caller has no role in it.
func (s *Service) newestVisible(ctx context.Context, a machine.Actor, f store.TaskFilter) (*store.Task, error) {
	found, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
	if len(found) == 0 || s.o.Machine.Roles(a, &found[0]) == 0 {
		return nil, err
	}
	return &found[0], nil
}

// Change renames or deletes one of the actor's own conversations.
func (s *Service) Change(ctx context.Context, a machine.Actor, key store.ConversationKey, r *aetherv1.ConversationOperation) error {
	switch {
	case key.ContextID == "":
		return wireerr.New(wireerr.InvalidArgument, "context_id is empty")
	case r.GetOp() == aetherv1.ConversationOperation_OP_TYPE_DELETE:
		return s.deleteConversation(ctx, a, key)
	case r.GetOp() != aetherv1.ConversationOperation_OP_TYPE_RENAME:
		return wireerr.New(wireerr.InvalidArgument, "op %d of a conversation is unknown", r.GetOp())
	case len(r.GetTitle()) > machine.MaxText:
		return wireerr.New(wireerr.InvalidArgument, "title has %d bytes; the limit is %d", len(r.GetTitle()), machine.MaxText)
	}
	err := s.o.Store.RenameConversation(ctx, key, r.GetTitle())
	if errors.Is(err, store.ErrNotFound) {
		return wireerr.New(wireerr.NotFound, "there is no such conversation")
	}
	return err
}

// deleteConversation erases the calls of a conversation, newest first, so that no blocked call starts. The
// store deletes the conversation and its state with the last one. A repetition finds what a failure has left.
func (s *Service) deleteConversation(ctx context.Context, a machine.Actor, key store.ConversationKey) error {
	// A schedule would begin the conversation again.
	schedules := store.ScheduleFilter{Workspace: key.Workspace, Owner: a.Owner(), ContextID: key.ContextID}
	_, err := s.o.Store.DeleteSchedules(ctx, schedules)
	if err != nil {
		return err
	}
	f := CallsOf(key)
	f.NotReplaced = false
	for {
		calls, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, sweepPage)
		if err != nil {
			return err
		}
		if len(calls) == 0 { // the handler of an erased call may have set another schedule meanwhile
			_, err = s.o.Store.DeleteSchedules(ctx, schedules)
			return err
		}
		ids := make([]string, len(calls))
		for i := range calls {
			if ids[i] = calls[i].ID; s.o.Machine.Roles(a, &calls[i]) == 0 {
				return wireerr.New(wireerr.PermissionDenied, "a rule denies the management of a call of the conversation")
			}
		}
		for _, id := range ids {
			if err := s.deleteForwarded(ctx, id, key.ContextID); err != nil {
				return err
			}
		}
		if err := s.tasks.EraseTrees(ctx, ids); err != nil {
			return err
		}
		s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: a.Identity, Action: "delete conversation", Target: key.ContextID, Outcome: audit.OK})
	}
}

// deleteForwarded deletes the plain calls to which a call's handlers have passed on its context id. They are
// not in its tree, but they continue the same caller's conversation with another agent.
func (s *Service) deleteForwarded(ctx context.Context, id, contextID string) error {
	f := store.TaskFilter{ParentID: id, Descendants: true, ContextID: contextID}
	for after := (store.TaskPage{}); ; {
		calls, err := s.o.Store.Tasks(ctx, f, after, sweepPage)
		if err != nil {
			return err
		}
		var forwarded []string
		for i := range calls {
			call := &calls[i]
			after = store.TaskPage{CreatedAt: call.CreatedAt, ID: call.ID}
			if call.Link == store.LinkPlain && call.ConversationOwner != call.Creator { // otherwise the conversation is the agent's own
				forwarded = append(forwarded, call.ID)
			}
		}
		err = s.tasks.EraseTrees(ctx, forwarded)
		if err != nil || len(calls) < sweepPage {
			return err
		}
	}
}
