package httpapi

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Page selects a page of a list. The zero value is the first one, with the default size.
type Page struct {
	Limit uint32
	Token string
}

// readPage reads a page of about 2 MiB. It charges before the read, like [Caller.List].
func readPage[P proto.Message](ctx context.Context, c *Caller, read func(context.Context) (P, *wireerr.Error)) (page P, err error) {
	err = c.charge.readUpTo(ctx, listReserve, func(ctx context.Context) (int64, error) {
		var rejected *wireerr.Error
		page, rejected = read(ctx)
		return responseCopies * int64(proto.Size(page)), asError(rejected)
	})
	return page, err
}

// Questions lists the open questions that the caller may answer.
func (c *Caller) Questions(ctx context.Context, p Page) (*aetherv1.QuestionList, error) {
	return readPage(ctx, c, func(ctx context.Context) (*aetherv1.QuestionList, *wireerr.Error) {
		return c.s.Tasks.Queries.ListQuestions(ctx, c.task, &aetherv1.ListQuestions{Workspace: c.workspace, Limit: p.Limit, PageToken: p.Token})
	})
}

// Conversations lists the caller's conversations, last used first. A query limits it to those with its words.
func (c *Caller) Conversations(ctx context.Context, query string, p Page) (*aetherv1.ConversationList, error) {
	return readPage(ctx, c, func(ctx context.Context) (*aetherv1.ConversationList, *wireerr.Error) {
		return c.s.Tasks.Queries.SearchConversations(ctx, c.task, &aetherv1.ListConversations{Workspace: c.workspace, Limit: p.Limit, PageToken: p.Token}, query)
	})
}

// Conversation lists the calls of one of the caller's conversations, newest first. links has the download
// URLs of their files, by id.
func (c *Caller) Conversation(ctx context.Context, contextID string, p Page) (page *aetherv1.ConversationResponse, links map[string]string, err error) {
	page, err = readPage(ctx, c, func(ctx context.Context) (*aetherv1.ConversationResponse, *wireerr.Error) {
		return c.s.Tasks.Queries.Conversation(ctx, c.task, &aetherv1.ConversationQuery{Workspace: c.workspace, ContextId: contextID, Limit: p.Limit, PageToken: p.Token})
	})
	if err != nil {
		return nil, nil, err
	}
	calls := make([]*Call, len(page.GetEntries()))
	for i, entry := range page.GetEntries() {
		calls[i] = &Call{Request: entry.GetRequest(), Events: entry.GetEvents()}
	}
	// The cost of the events replaces that of the page's bytes.
	if err := c.charge.hold(c.charge.costOfCalls(calls...) - responseCopies*int64(proto.Size(page))); err != nil {
		return nil, nil, err
	}
	ctx, cancel := forStore(ctx)
	defer cancel()
	_, err = c.completeCalls(ctx, calls...)
	for i, entry := range page.GetEntries() {
		entry.Request, entry.Events, links = calls[i].Request, calls[i].Events, calls[i].Links // the last call has all links
	}
	return page, links, err
}

// RenameConversation sets the title of one of the caller's conversations.
func (c *Caller) RenameConversation(ctx context.Context, contextID, title string) error {
	return c.changeConversation(ctx, &aetherv1.ConversationOperation{Op: aetherv1.ConversationOperation_OP_TYPE_RENAME, ContextId: contextID, Title: title})
}

// DeleteConversation erases one of the caller's conversations, if it exists.
func (c *Caller) DeleteConversation(ctx context.Context, contextID string) error {
	return c.changeConversation(ctx, &aetherv1.ConversationOperation{Op: aetherv1.ConversationOperation_OP_TYPE_DELETE, ContextId: contextID})
}

func (c *Caller) changeConversation(ctx context.Context, op *aetherv1.ConversationOperation) error {
	ctx, cancel := forStore(ctx)
	defer cancel()
	op.Workspace = c.workspace
	return asError(c.s.Tasks.Queries.ChangeConversation(ctx, c.task, op))
}
