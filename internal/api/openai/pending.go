package openai

import (
	"context"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// A chat goes on while its call waits for somebody else's approval. The protocol cannot push that call's result.
// Each answer therefore repeats the marker, until the call has ended and an answer begins with the result.

// maxMarkers bounds the calls that one request reads. Older markers are dropped.
const maxMarkers = 8

// followMarkers sets c.pending and c.results. It returns the call to which the request replies, or nil.
func (c *completion) followMarkers(ctx context.Context, q *request) (asking *httpapi.Call, err error) {
	for _, m := range q.markers {
		call, err := c.markedCall(ctx, q, m)
		if err != nil {
			return nil, err
		}
		if call == nil {
			continue
		}
		at := slices.IndexFunc(call.Events, func(e *aetherv1.StoredEvent) bool { return e.GetQuestionToken() == m.reply.QuestionToken })
		switch {
		case at < 0 || c.caller.IsAsked(call.Events[at]):
			if m == q.marker {
				asking = call
			}
		case call.Task.State.Over():
			c.results = resultOf(call, m) + "\n\n" + c.results
		case asking == nil && call.Question() != nil && c.caller.IsAsked(call.Question()):
			// A new call could cancel this question, which the caller has not seen yet.
			asking, q.marker, c.refusal = call, m, "an earlier request has a question for you. Answer it, and then send your message again."
		default:
			c.pending = markerFor(m.callID, call.Events[at]) + c.pending
		}
	}
	q.addAnswer(strings.TrimSpace(c.results)) // without a conversation, the agent has only this history
	return asking, nil
}

// resultOf returns what an ended call has written after a question, and why it has failed.
func resultOf(call *httpapi.Call, question *marker) string {
	var text strings.Builder
	a := &answer{completion: &completion{after: question.reply.Question}, send: func(d delta) { text.WriteString(d.Content) }}
	a.addCall(call)
	failed := a.finish(statusOf(call))
	if failed != nil {
		text.WriteString(a.filter.pass("\n\nAn earlier request was not completed: " + failed.Error.Message))
	}
	return strings.TrimSpace(text.String())
}
