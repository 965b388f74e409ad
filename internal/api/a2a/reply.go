package a2a

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// reply gives a message to the call that it names. The call is nil for an approver who is not its caller.
func (x *agentRequest) reply(ctx context.Context, r *a2a.SendMessageRequest) (*httpapi.Call, error) {
	m := r.Message
	call, err := x.caller.Read(ctx, string(m.TaskID))
	switch {
	case httpapi.IsNotFound(err):
		return nil, x.approve(ctx, r)
	case err != nil:
		return nil, x.failed(err)
	case call.Target != x.target:
		return nil, noTask(m.TaskID)
	case m.ContextID != "" && m.ContextID != contextOf(call):
		return nil, invalid("the contextId is not that of the task")
	}
	in, err := x.inputForAgent(ctx, r, x.caller.CardForReply, call)
	if err != nil {
		return nil, err
	}
	first, err := x.firstDelivery(ctx, m.TaskID, in)
	if err == nil && first == 0 {
		// The question was read before the search, so a concurrent duplicate cannot reach a later one.
		in.Question = cmp.Or(in.Question, call.Question().GetSeq())
		err = x.deliver(ctx, call, in)
	}
	if err != nil {
		return nil, x.taskFailed(m.TaskID, err)
	}
	return queuedAgain(call, false), nil
}

// isChoice reports whether a message is the text of a choice of the open question, or the retry of a text that the
// call has taken. The card's input modes do not apply to either. The call may be nil.
func isChoice(m *a2a.Message, call *httpapi.Call) bool {
	text := m.Parts[0].Text()
	if call == nil || len(m.Parts) > 1 || text == "" {
		return false
	}
	repeats := func(e *aetherv1.StoredEvent) bool {
		return e.GetKind() == aetherv1.StoredEvent_KIND_INPUT && e.GetName() == m.ID && string(e.GetData()) == text
	}
	return slices.Contains(call.Question().GetQuestion().GetChoices(), text) || slices.ContainsFunc(call.Events, repeats)
}

// deliver gives an input to a call: as a message if it meets no question and the handler reads messages, and otherwise
// as a reply or an interjection.
func (x *agentRequest) deliver(ctx context.Context, call *httpapi.Call, in httpapi.Input) error {
	if in.Question != 0 || in.QuestionToken != "" {
		return x.caller.Reply(ctx, call.Task.ID, in)
	}
	if err := x.caller.CheckSend(x.target); err != nil { // a call rule admits only replies
		return err
	}
	if in.Unread && !call.Settled() {
		err := x.caller.Send(ctx, call.Task.ID, in)
		if !errors.Is(err, wait.ErrNoMessages) {
			return err
		}
	}
	return x.caller.Reply(ctx, call.Task.ID, in)
}

// approve takes the reply of an approver, who needs no permission to send to the agent.
func (x *agentRequest) approve(ctx context.Context, r *a2a.SendMessageRequest) error {
	in, err := x.input(r, false)
	if err != nil {
		return err
	}
	id := r.Message.TaskID
	// The question is read before the search, so that a concurrent duplicate cannot reach a later one.
	// An error counts only if the message is no retry, because a retry finds its question closed.
	call, readErr := x.readApproval(ctx, id, in.Question)
	repeatedInput, err := x.firstDelivery(ctx, id, in)
	if err != nil {
		return x.taskFailed(id, err)
	}
	if repeatedInput != 0 {
		// A retry succeeds only for an approver of the question that precedes the repeated input.
		_, err := x.readApproval(ctx, id, repeatedInput-1)
		return err
	}
	if readErr != nil {
		return readErr
	}
	in.Question = call.Question().GetSeq()
	if err := x.caller.Reply(ctx, string(id), in); err != nil {
		return x.taskFailed(id, err)
	}
	return nil
}

// readApproval reads a call as the approver of one of its questions; 0 means the open one.
func (x *agentRequest) readApproval(ctx context.Context, id a2a.TaskID, question uint64) (*httpapi.Call, error) {
	return x.read(ctx, id, func(ctx context.Context, id string) (*httpapi.Call, error) {
		return x.caller.Approval(ctx, id, question)
	})
}

// receipt is all that an approver learns of the call after a reply.
func receipt() *a2a.Message {
	return a2a.NewMessage(a2a.MessageRoleAgent, a2a.NewTextPart("The reply was accepted."))
}

// firstDelivery returns the seq of the input that a message without a question's id or token repeats, or 0.
// A retry has the same id and parts; its other members may differ.
func (x *agentRequest) firstDelivery(ctx context.Context, id a2a.TaskID, in httpapi.Input) (uint64, error) {
	if in.Question != 0 || in.QuestionToken != "" {
		return 0, nil
	}
	parts := func(mediaType string, data []byte) []byte {
		encoded, _ := json.Marshal(transcript.DecodeRequest(mediaType, data, "").Message.Parts) // decoded parts always encode
		return encoded
	}
	sent := sync.OnceValue(func() []byte { return parts(in.MediaType, in.Data) })
	sameParts := func(e *aetherv1.StoredEvent) bool { return bytes.Equal(parts(e.GetMediaType(), e.GetData()), sent()) }
	return x.caller.FindInput(ctx, string(id), func(e *aetherv1.StoredEvent) bool {
		if e.GetName() != in.Name {
			return false
		}
		files := e.GetFiles()
		storedAsFile := len(files) > 0 && files[0].GetContent()
		if !storedAsFile {
			return sameFiles(in, files) && (sameParts(e) || machine.StoredAs(in.Data, e))
		}
		content, attachments := files[0], files[1:]
		if !sameFiles(in, attachments) {
			return false
		}
		if transcript.Embeds("", in.Data, content) {
			return true
		}
		// The bytes differ, but the parts may still be equal. This comparison reads the file.
		return in.MediaType == transcript.RequestType && x.caller.MatchContent(ctx, e, sameParts)
	})
}
