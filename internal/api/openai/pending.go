package openai

import (
	"context"
	"fmt"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// A chat goes on while its call waits for a manager, or in the background. The protocol cannot push that call's result.
// Each answer therefore repeats the marker, until the call has ended and an answer begins with the result.

// maxMarkers bounds the calls that one request reads. Older markers are dropped.
const maxMarkers = 8

// waitToken stands for a question's token in the marker of a call that waits for a manager, or in the background.
const waitToken = "wait"

// leftBehind is the notice about a call whose marker has reached another model, or a copy of its conversation.
const leftBehind = "The model or the conversation has changed, so your message is not a reply to the call %s of %s, and its result will not appear here.\n\n"

// afterFooter is the notice about a call whose marker no longer ends its answer. The added text may ask something else.
const afterFooter = "Text was added to the last answer, so your message is not a reply to the call %s of %s, and its result will not appear here.\n\n"

// backgroundWait returns the event that ends a response at a seq, or nil unless the call waits in the background at that status.
func (c *completion) backgroundWait(status aetherv1.TaskStatus, seq uint64) *aetherv1.StoredEvent {
	waits := status == aetherv1.TaskStatus_TASK_STATUS_HIBERNATED || status == aetherv1.TaskStatus_TASK_STATUS_WAITING_DEPENDENCY
	if !c.background || !waits {
		return nil
	}
	return &aetherv1.StoredEvent{Seq: seq, QuestionToken: waitToken}
}

// followMarkers sets c.pending and c.results. It returns the call to which the request replies, or nil.
func (c *completion) followMarkers(ctx context.Context, q *request) (asking *httpapi.Call, err error) {
	notice := leftBehind
	if q.hasFooter {
		notice = afterFooter
	}
	for _, m := range q.markers {
		call, err := c.markedCall(ctx, m)
		if err != nil {
			return nil, err
		}
		if call == nil {
			continue
		}
		at := slices.IndexFunc(call.Events, func(e *aetherv1.StoredEvent) bool { return e.GetQuestionToken() == m.reply.QuestionToken })
		switch {
		case q.hasFooter || call.Target != q.to || call.Task.ContextID != q.contextID:
			if m.reply.QuestionToken == waitToken || call.Question().GetQuestionToken() == m.reply.QuestionToken {
				c.results = fmt.Sprintf(notice, m.callID, call.Target) + c.results
			}
		case m.reply.QuestionToken != waitToken && (at < 0 || c.caller.IsAsked(call.Events[at])):
			// After a reply that the call has taken, another text is a new request.
			isReply := len(q.unanswered) == 0 || slices.Contains(q.unanswered, q.text) || call.Question().GetQuestionToken() == m.reply.QuestionToken
			if m == q.marker && isReply {
				asking = call
			}
		case call.Task.State.Over():
			c.results = resultOf(call, m) + "\n\n" + c.results
		case asking == nil && call.Question() != nil && c.caller.IsAsked(call.Question()):
			// A new call could cancel this question, which the caller has not seen yet.
			asking, q.marker, c.refusal = call, m, "an earlier request has a question for you. Answer it, and then send your message again."
		default:
			c.pending = markerFor(m.callID, &aetherv1.StoredEvent{Seq: m.reply.Question, QuestionToken: m.reply.QuestionToken}) + c.pending
		}
	}
	q.addAnswer(strings.TrimSpace(c.results)) // without a conversation, the agent has only this history
	return asking, nil
}

// resultOf returns what an ended call has written after a question, and why it has failed. It begins with the
// request, because several may be pending, and with the notes of the replies.
func resultOf(call *httpapi.Call, question *marker) string {
	var text strings.Builder
	a := &answer{completion: &completion{after: question.reply.Question}, send: func(d delta) { text.WriteString(d.Content) }}
	text.WriteString(a.filter.pass(fmt.Sprintf("About %.100q:\n", call.Request.GetData())))
	for _, e := range call.Events {
		if e.GetNote() != "" && e.GetSeq() > a.after {
			text.WriteString(a.filter.pass(fmt.Sprintf("(The reply has the note %q.)\n", e.GetNote())))
		}
	}
	a.addCall(call)
	failed := a.finish(statusOf(call))
	if failed != nil {
		text.WriteString(a.filter.pass("\nThat request was not completed: " + failed.Error.Message))
	}
	return strings.TrimSpace(text.String())
}
