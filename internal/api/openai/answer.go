package openai

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// reasoningOutput is the name of the output that becomes reasoning_content.
const reasoningOutput = "reasoning"

// delta is the next part of an assistant's message.
type delta struct {
	Role      string `json:"role,omitempty"`
	Content   string `json:"content,omitempty"`
	Reasoning string `json:"reasoning_content,omitempty"`
}

// answer turns the events of a call into the parts of one message.
type answer struct {
	*completion
	send func(delta)

	content, reasoning appendOnly
	filter             markerFilter
	// data and attachments are paragraphs that wait for the end, so that a reset can remove them.
	data, attachments []string
	usage             transcript.Usage
}

// addCall adds the output of a call so far.
func (a *answer) addCall(call *httpapi.Call) {
	for _, e := range transcript.Plain(call.Events) {
		a.add(e, call.Links)
	}
	for _, e := range call.Events {
		if e.GetMediaType() == transcript.UsageType {
			a.add(e, nil)
		}
	}
}

// add takes the next event. links has the URLs of its files.
func (a *answer) add(e *aetherv1.StoredEvent, links map[string]string) {
	place := cmp.Or(e.GetOriginSeq(), e.GetSeq()) // 0 for live text
	switch kind := e.GetKind(); {
	case kind == aetherv1.StoredEvent_KIND_RESET:
		a.content.reset()
		a.reasoning.reset()
		a.data, a.attachments, a.usage = nil, nil, transcript.Usage{}
	case place != 0 && place <= a.after:
	case e.GetHeld(): // the protocol has no status, and the notice is no part of the answer
		a.send(delta{Reasoning: string(e.GetData()) + "\n"})
	case kind == aetherv1.StoredEvent_KIND_DATA:
		a.addData(e, links)
	case kind == aetherv1.StoredEvent_KIND_TEXT && e.GetName() == "":
		a.send(delta{Content: a.filter.pass(a.content.add(e.GetData()))})
	case kind == aetherv1.StoredEvent_KIND_TEXT && e.GetName() == reasoningOutput:
		a.send(delta{Reasoning: a.reasoning.add(e.GetData())})
	}
}

// linkText escapes the name of a file for Markdown.
var linkText = strings.NewReplacer(`\`, `\\`, "[", `\[`, "]", `\]`, "<", `\<`, "\n", " ", "\r", " ")

func (a *answer) addData(e *aetherv1.StoredEvent, links map[string]string) {
	a.usage.Add(e)
	files, hasContent := httpapi.FilesOf(e)
	for _, f := range files {
		a.attachments = append(a.attachments, fmt.Sprintf("[%s](%s)", linkText.Replace(cmp.Or(f.GetName(), "file")), links[f.GetId()]))
	}
	switch {
	case !hasContent, e.GetName() != "", len(transcript.Plain([]*aetherv1.StoredEvent{e})) == 0:
	case utf8.Valid(e.GetData()):
		a.data = append(a.data, string(e.GetData()))
	default:
		a.attachments = append(a.attachments, fmt.Sprintf("(%d bytes of %s cannot be shown here.)", len(e.GetData()), e.GetMediaType()))
	}
}

// finish ends the message at the status with which the call has ended, asks or waits. It returns nil unless the
// call has failed, or was cancelled or rejected.
func (a *answer) finish(status *aetherv1.StoredEvent) *failure {
	a.send(delta{Content: a.filter.pass(a.content.settle()), Reasoning: a.reasoning.settle()})
	asks, waits := httpapi.Asks(status), status.GetQuestionToken() == waitToken
	if !asks && !waits && status.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_COMPLETED {
		outcome := strings.ToLower(strings.TrimPrefix(status.GetStatus().String(), "TASK_STATUS_"))
		return &failure{errorDetail{Type: "agent_error", Code: "call_" + outcome, Message: cmp.Or(string(status.GetData()), "the call has ended as "+outcome)}}
	}
	paragraphs := slices.Concat(a.data, a.attachments)
	if len(a.content.sent) > 0 {
		paragraphs = slices.Insert(paragraphs, 0, "") // for a break after the text
	}
	ending := ""
	if asks {
		paragraphs, ending = append(paragraphs, a.describe(status)...), markerFor(a.callID, status)
		if !a.caller.IsAsked(status) { // the next message is no reply, even if an operator makes the caller an approver
			ending = markerFor(a.callID, &aetherv1.StoredEvent{Seq: status.GetSeq(), QuestionToken: waitToken})
		}
	} else if waits {
		paragraphs, ending = append(paragraphs, "This request is pending. You can go on chatting, and a later answer will have the result."), markerFor(a.callID, status)
	}
	a.send(delta{Content: a.filter.pass(strings.Join(paragraphs, "\n\n")) + a.pending + ending})
	return nil
}

// describe returns the paragraphs that show a question to a person.
func (a *answer) describe(question *aetherv1.StoredEvent) (paragraphs []string) {
	if a.refusal != "" {
		paragraphs = append(paragraphs, "Your reply was not accepted: "+a.refusal)
	}
	paragraphs = append(paragraphs, string(question.GetData()))
	details := question.GetQuestion()
	if data := details.GetData(); len(data) > 0 && utf8.Valid(data) {
		const codeBlock = "    "
		paragraphs = append(paragraphs, codeBlock+strings.ReplaceAll(string(data), "\n", "\n"+codeBlock))
	}
	approvers := strings.Join(details.GetApprovers(), ", ")
	if !a.caller.IsAsked(question) {
		return append(paragraphs, "This request is pending. Only these users can reply: "+approvers+". You can go on chatting, and a later answer will have the result.")
	}
	if len(details.GetChoices()) > 0 {
		paragraphs = append(paragraphs, "Reply with one of: "+strings.Join(details.GetChoices(), ", "))
	}
	if approvers != "" {
		paragraphs = append(paragraphs, "Only these users can reply: "+approvers+".")
	}
	return paragraphs
}
