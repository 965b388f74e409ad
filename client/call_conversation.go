package client

import (
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Role is the author of a [ChatMessage].
type Role string

// The roles.
const (
	RoleCaller Role = "caller"
	RoleAgent  Role = "agent"
)

// ChatMessage is a request or reply of the caller, or the output or a question of the agent.
type ChatMessage struct {
	CallID string
	Role   Role
	Text   string
	// Question reports that Text is a question from [Call.Ask] or [Call.NeedsInput].
	Question bool
	// Parts are the data events and named outputs, or the caller's data.
	Parts []AnswerEvent
	// QuestionID is the id of a question, for [Answer.ReplyTo].
	QuestionID uint64
	// QuestionToken is its [Question.Token].
	QuestionToken string
	// Status is that of the message's call.
	Status TaskStatus
	// Unread reports that the caller sent it to the running call, and that the handler has not read it.
	Unread bool
}

// CallRecord is one call of a conversation.
type CallRecord struct {
	Task *TaskInfo
	// Messages begin with the request. They omit the output of a turn that ran again.
	Messages []ChatMessage
	// Truncated reports that the call exceeds about 2 MiB. [Client.Attach] reads all of it.
	Truncated bool
}

// ConversationFilter names a page of a conversation.
type ConversationFilter struct {
	// ContextID is the id given to [InConversation].
	ContextID string
	// Workspace is required if the client has no workspace.
	Workspace string
	// Limit is the page size, at most 100; 0 means 20. Page is the next token from the
	// previous page.
	Limit int
	Page  string
}

// maxHistory is the largest page of a conversation, and the length of a history, in calls.
const maxHistory = 100

// Conversation lists this principal's calls in a conversation, newest first. All windows
// of a user share their conversations. next is the token of the following page, or ""
// after the last.
func (c *Client) Conversation(ctx context.Context, f ConversationFilter) (calls []CallRecord, next string, err error) {
	endUser, e := endUserOf(ctx)
	if e := cmp.Or(
		e, checkText("ContextID", f.ContextID, maxTaskText), checkText("Workspace", f.Workspace, maxAddress), checkText("Page", f.Page, maxTaskText),
	); e != nil {
		return nil, "", e
	}
	return c.conversation(ctx, &aetherv1.ConversationQuery{
		ContextId: f.ContextID, Workspace: f.Workspace, Limit: uint32(min(max(f.Limit, 0), maxHistory)), PageToken: f.Page, EndUser: endUser,
	})
}

// History returns the messages before the one that the handler is answering, oldest
// first. They come from the conversation's last 100 calls, and include this call's
// earlier turns. A resumable handler gets the same messages in every run, and none of
// its own call.
func (call *Call) History(ctx context.Context) ([]ChatMessage, error) {
	var calls []CallRecord
	for page := ""; len(calls) < maxHistory; {
		more, next, err := call.c.conversation(ctx, &aetherv1.ConversationQuery{TaskId: call.ID, Limit: uint32(maxHistory - len(calls)), PageToken: page})
		if err != nil {
			return nil, err
		}
		if calls, page = append(calls, more...), next; page == "" {
			break
		}
	}
	var history []ChatMessage
	current := 0
	for _, r := range slices.Backward(calls) {
		for _, m := range withoutActivity(r.Messages) {
			if m.Role == RoleCaller && !m.Unread {
				current = len(history)
			}
			history = append(history, m)
		}
	}
	return history[:current], nil
}

// FinishedHistory returns the earlier messages with alternating roles, as a strict model needs them. It leaves
// out the earlier calls that failed, are unfinished or gave no output, and a reply after which its
// call wrote nothing, and unread messages. It joins adjacent messages of one role, such as output and a question.
func (call *Call) FinishedHistory(ctx context.Context) ([]ChatMessage, error) {
	history, err := call.History(ctx)
	return finished(history, call.ID), err
}

func finished(history []ChatMessage, current string) (kept []ChatMessage) {
	isOutput := func(m ChatMessage) bool { return m.Role == RoleAgent && !m.Question }
	history = slices.DeleteFunc(history, func(m ChatMessage) bool { return m.Unread })
	for len(history) > 0 {
		n := 1
		for n < len(history) && history[n].CallID == history[0].CallID {
			n++
		}
		messages := history[:n]
		history = history[n:]
		if messages[0].CallID != current && (messages[0].Status != TaskCompleted || !slices.ContainsFunc(messages, isOutput)) {
			continue
		}
		for len(messages) > 0 && messages[len(messages)-1].Role == RoleCaller {
			messages = messages[:len(messages)-1]
		}
		for _, m := range messages {
			if n := len(kept); n > 0 && kept[n-1].Role == m.Role {
				before := kept[n-1]
				interrupted := isOutput(before) && isOutput(m) // by an unread message
				if before.Text != "" && m.Text != "" && !interrupted {
					before.Text += "\n\n"
				}
				m.Text, m.Parts, kept = before.Text+m.Text, slices.Concat(before.Parts, m.Parts), kept[:n-1]
			}
			kept = append(kept, m)
		}
	}
	return kept
}

func (c *Client) conversation(ctx context.Context, q *aetherv1.ConversationQuery) (calls []CallRecord, next string, err error) {
	frame, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			q := proto.CloneOf(q)
			q.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConversationQuery{ConversationQuery: q}}
		},
		idempotent: true, concurrent: true,
	})
	room := uint64(maxFetched)
	for _, entry := range frame.GetConversation().GetEntries() {
		events, err := transfers{c: c, endUser: q.GetEndUser()}.events(ctx, entry, &room)
		if err != nil {
			return nil, "", err
		}
		calls = append(calls, newCallRecord(entry, events))
	}
	return calls, frame.GetConversation().GetNextPageToken(), err
}

func newCallRecord(entry *aetherv1.ConversationEntry, events []AnswerEvent) CallRecord {
	r := CallRecord{Task: newTask(entry.GetTask()), Truncated: entry.GetTruncated()}
	for i, e := range events {
		m := ChatMessage{CallID: r.Task.ID, Role: RoleAgent, Status: r.Task.Status}
		switch n := len(r.Messages); {
		case e.Kind == EventInput:
			m.Role, m.Text = RoleCaller, textOf(e.MediaType, e.Data)
			m.Unread = i > 0 && entry.GetEvents()[i-1].GetUnread() // the request is the first
			if e.MediaType != "" || len(e.Files) > 0 {
				m.Parts = []AnswerEvent{e}
			}
		case e.Kind == EventStatus:
			m.Text, m.Question, m.QuestionID, m.QuestionToken = e.Reason, true, e.Question, e.QuestionToken
		default:
			if n > 0 && r.Messages[n-1].Role == RoleAgent && !r.Messages[n-1].Question {
				m, r.Messages = r.Messages[n-1], r.Messages[:n-1]
			}
			m.Text += e.Text
			if e.Kind != EventText || e.Name != "" {
				m.Parts = append(m.Parts, e)
			}
		}
		r.Messages = append(r.Messages, m)
	}
	return r
}
