package a2ajoin

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// maxReferences is how many referenced tasks of a message the server gets.
const maxReferences = 8

// derivedID returns the same UUID for the same names. Servers store ids in columns of that size or type.
func derivedID(names ...string) string {
	return uuid.NewHash(sha256.New(), uuid.Nil, fmt.Appendf(nil, "%q", names), 4).String()
}

// ownerOf returns an opaque name for the owner of a call's conversation.
func ownerOf(caller, scope string) string {
	sum := sha256.Sum256([]byte(address.Owner(caller)))
	return cmp.Or(scope, fmt.Sprintf("%x", sum[:12]))
}

// chooseContext sets the context id for the message that begins a task. That is the id which the server
// has used in the caller's conversation. In a new conversation the connector proposes one, because a
// server may not name its own. The server sees a single client, so that id differs for each caller.
func (t *turn) chooseContext(ctx context.Context, m *a2a.Message) (err error) {
	t.link.ContextID, t.proposed = "", false
	if t.call.ContextID == "" {
		return nil
	}
	isNew := t.call.Metadata[transcript.MessageIDKey] != "" && t.call.MediaType == transcript.RequestType && m.ContextID == ""
	if !isNew {
		t.link.ContextID, err = t.knownContext(ctx)
	}
	if err == nil && t.link.ContextID == "" {
		t.link.ContextID, t.proposed = derivedID(ownerOf(t.call.Caller, t.call.ConversationScope), t.call.ContextID), true
	}
	return err
}

// refusesContext reports whether the server has rejected, without running it, a message whose context
// id it had not issued.
func (t *turn) refusesContext(err error) bool {
	rejections := []error{a2a.ErrInvalidParams, a2a.ErrInvalidRequest, a2a.ErrUnsupportedOperation, a2a.ErrTaskNotFound}
	return t.proposed && t.progress.events == 0 && slices.ContainsFunc(rejections, func(kind error) bool { return errors.Is(err, kind) })
}

// knownContext returns the server's id of the call's conversation, or "". The conversation's state
// caches it, because a history is large.
func (t *turn) knownContext(ctx context.Context) (string, error) {
	key := "a2a.context/" + derivedID(t.gateway.Address())
	if id, found, err := t.call.State().Get(ctx, key); err == nil && found {
		return string(id), nil
	}
	for began := time.Now(); ; {
		id, pending, err := t.searchContext(ctx)
		switch {
		case err != nil:
			return "", cmp.Or(ctx.Err(), errUnreadable)
		case id != "":
			_ = t.call.State().Put(ctx, key, []byte(id)) // the next call searches again
			return id, nil
		case !pending || time.Since(began) >= t.recovery() || !delay.Sleep(ctx, retryEvery):
			return "", ctx.Err()
		}
	}
}

// searchContext returns the newest context id that the server has confirmed in the conversation.
// pending reports that an earlier call is about to get one.
func (t *turn) searchContext(ctx context.Context) (id string, pending bool, err error) {
	history, err := t.call.History(ctx)
	var calls []client.ChatMessage
	links := map[string]*confirmation{}
	for _, m := range history {
		if links[m.CallID] == nil {
			calls, links[m.CallID] = append(calls, m), &confirmation{}
		}
		for _, e := range m.Parts {
			links[m.CallID].take(e)
		}
	}
	for _, m := range slices.Backward(calls) {
		// A conversation may include other agents, whose notes mean nothing to this server.
		info, err := t.gateway.Task(ctx, m.CallID)
		if m.CallID == t.call.ID || client.CodeOf(err) == client.CodeNotFound || err == nil && info.Worker != "" && info.Worker != t.gateway.Address() {
			continue
		} else if err != nil {
			return "", false, err
		}
		link := links[m.CallID]
		if link.ContextID == "" && info.Attempt > 1 && info.Status.Over() { // a history omits earlier attempts
			t.each(ctx, m.CallID, link.take)
		}
		if link.ContextID != "" {
			return link.ContextID, false, nil
		}
		pending = pending || !m.Status.Over() && link.TaskID == "" && link.last.ContextID == ""
	}
	return "", pending, err
}

// confirmation finds the last link of a call that the server has answered with a task or a message.
type confirmation struct {
	transcript.Link
	last transcript.Link
}

func (c *confirmation) take(e client.AnswerEvent) {
	n := noteOf(&e)
	if n != nil && n.Link != nil {
		c.last = *n.Link
	}
	if n != nil && (n.Message != nil || c.last.TaskID != "") {
		c.Link = c.last
	}
}

// references returns the server's ids for the caller's own ended calls, and drops all others.
func (t *turn) references(ctx context.Context, calls []a2a.TaskID) (ids []a2a.TaskID) {
	for _, call := range calls[:min(len(calls), maxReferences)] {
		info, err := t.gateway.Task(ctx, string(call))
		if err != nil || !info.Status.Over() || ownerOf(info.Creator, info.ConversationScope) != ownerOf(t.call.Caller, t.call.ConversationScope) {
			continue
		}
		var link confirmation
		if t.each(ctx, info.ID, link.take); link.TaskID != "" {
			ids = append(ids, link.TaskID)
		}
	}
	return ids
}
