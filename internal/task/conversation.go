package task

import (
	"cmp"
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The default and the largest number of calls in a page of a conversation.
const defaultCalls, maxCalls = 20, 100

// Conversation returns a page of a conversation, newest call first.
func (s *Service) Conversation(ctx context.Context, c *Caller, q *aetherv1.ConversationQuery) (*aetherv1.ConversationResponse, *wireerr.Error) {
	f, newest, rejected := s.conversationOf(ctx, c, q)
	if rejected != nil {
		return nil, rejected
	}
	key := filterKey(&f)
	after, rejected := decodePage(q.GetPageToken(), key)
	if rejected != nil {
		return nil, rejected
	}
	if newest != nil {
		// No token may reach the calls after the named one.
		bound := store.TaskPage{CreatedAt: newest.CreatedAt, ID: newest.ID + "\x01"}
		if after.ID == "" || cmp.Or(after.CreatedAt.Compare(bound.CreatedAt), cmp.Compare(after.ID, bound.ID)) > 0 {
			after = bound
		}
	}
	pin, err := s.pinHistory(ctx, c, newest)
	if err != nil {
		return nil, s.rejection(err)
	}
	limit := int(min(cmp.Or(q.GetLimit(), defaultCalls), maxCalls))
	calls, err := s.o.Store.Tasks(ctx, f, after, limit+1)
	if err != nil {
		return nil, s.storeError(err)
	}
	page, room := &aetherv1.ConversationResponse{RequestId: q.GetRequestId()}, maxPageBytes
	reader := &contents{s: s}
	for i := range calls {
		t := &calls[i]
		var entry *aetherv1.ConversationEntry
		if i < limit {
			if s.hidden(s.actor(c), t) {
				continue
			}
			entry, err = s.entry(ctx, reader, calls[i:min(limit, len(calls))], pin, room)
			if errors.Is(err, store.ErrNotFound) {
				continue // it was removed after the listing
			}
			if err != nil {
				return nil, s.storeError(err)
			}
			showFiles(c, entry, q.GetTaskId())
			room -= proto.Size(entry)
		}
		// Only the first entry of a page may be truncated.
		if entry == nil || len(page.Entries) > 0 && (entry.GetTruncated() || room < 0) {
			page.NextPageToken = encodePage(store.TaskPage{CreatedAt: calls[i-1].CreatedAt, ID: calls[i-1].ID}, key)
			break
		}
		page.Entries = append(page.Entries, entry)
	}
	return page, nil
}

// conversationOf returns the filter of the conversation that a query names, and
// the call by which it names it, if any.
func (s *Service) conversationOf(ctx context.Context, c *Caller, q *aetherv1.ConversationQuery) (f store.TaskFilter, newest *store.Task, err *wireerr.Error) {
	switch {
	case (q.GetContextId() == "") == (q.GetTaskId() == ""):
		return f, nil, wireerr.New(wireerr.InvalidArgument, "set either context_id or task_id")
	case q.GetTaskId() == "":
		key, err := s.ownConversation(c, q.GetWorkspace(), q.GetContextId())
		return callsOf(key), nil, err
	}
	t, err := s.visible(ctx, c, q.GetTaskId())
	if err != nil {
		return f, nil, err
	}
	if !readsConversation(s.roles(c, t), t) {
		return f, nil, machine.NoTask()
	}
	if t.ContextID == "" || t.Gate == store.GateReplaced {
		return store.TaskFilter{IDs: []string{t.ID}}, t, nil
	}
	return callsOf(t.Thread().ConversationKey), t, nil
}

// readsConversation reports whether roles in a call permit reading the earlier calls of its conversation.
func readsConversation(has machine.Role, t *store.Task) bool {
	return t.IsCall() && (has&machine.Creator != 0 || has&machine.Assignee != 0 && !t.State.Over())
}

// hidden reports whether a rule hides a call from a reader of its conversation.
func (s *Service) hidden(a machine.Actor, t *store.Task) bool {
	return t.Owner == a.Owner() && !t.IsChild() && s.machine.Roles(a, t) == 0
}

// entry folds the first of some calls into about room bytes. The request is never cut.
func (s *Service) entry(ctx context.Context, reader *contents, calls []store.Task, pin *pinned, room int) (*aetherv1.ConversationEntry, error) {
	content, err := reader.first(ctx, calls)
	if err != nil {
		return nil, err
	}
	t, lastSeq, err := asPinned(content.Events, pin, &calls[0])
	if err != nil {
		return nil, err
	}
	folded, err := taskevent.Fold(content.Events, t, lastSeq, room-len(content.Payload))
	if err != nil {
		return nil, err
	}
	return &aetherv1.ConversationEntry{
		Task: s.Info(t), Events: folded.Events, LastSeq: uint64(folded.LastSeq), Truncated: folded.Truncated,
		Request: requestOf(t, content.Payload),
	}, nil
}

// requestOf returns the request of a call as an event.
func requestOf(t *store.Task, payload []byte) *aetherv1.StoredEvent {
	return &aetherv1.StoredEvent{
		Kind: aetherv1.StoredEvent_KIND_INPUT, Attempt: 1, MediaType: machine.SpecOf(t).MediaType, Data: payload, AtMs: t.CreatedAt.UnixMilli(),
		Files: file.Decode(machine.FilesOf(t), t.ID),
	}
}
