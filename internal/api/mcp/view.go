package mcp

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"unicode/utf8"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

const (
	jsonType = "application/json"
	// maxOutput bounds the output in one result, in bytes. The rest is omitted, with a notice.
	maxOutput = 1 << 20
)

// taskView is the structured result of ask, get_task and cancel_task.
type taskView struct {
	TaskID        string            `json:"task_id"`
	ContextID     string            `json:"context_id,omitempty"`
	Agent         string            `json:"agent"`
	State         string            `json:"state" jsonschema:"submitted, working, input_required, auth_required, completed, failed, rejected or cancelled"`
	Output        string            `json:"output" jsonschema:"The agent's answer so far."`
	Outputs       map[string]string `json:"outputs,omitempty" jsonschema:"Further text and JSON outputs, by name."`
	Files         []fileView        `json:"files,omitempty" jsonschema:"The files of the answer."`
	Truncated     bool              `json:"truncated,omitempty" jsonschema:"The task has more output than a result can hold."`
	Question      string            `json:"question,omitempty" jsonschema:"What the agent asks, in the state input_required."`
	QuestionID    uint64            `json:"question_id,omitempty" jsonschema:"The id of that question, for ask."`
	QuestionToken string            `json:"question_token,omitempty" jsonschema:"The token of that question, for ask."`
	QuestionData  string            `json:"question_data,omitempty" jsonschema:"The details of that question, usually as JSON."`
	Choices       []string          `json:"choices,omitempty" jsonschema:"The only answers that the question accepts."`
	Approvers     []string          `json:"approvers,omitempty" jsonschema:"The only users who may answer the question."`
	Reason        string            `json:"reason,omitempty" jsonschema:"Why the task is queued, has failed, or was rejected or cancelled."`
	Next          string            `json:"next,omitempty" jsonschema:"What to do next."`
}

// show returns a task as a tool's result. Many hosts give the model only the content or only the
// structured result, so each has the output and the next step.
func show(call *httpapi.Call) (*sdk.CallToolResult, taskView) {
	t := &call.Task
	view := taskView{TaskID: t.ID, ContextID: t.ContextID, Agent: call.Target.String(), State: string(t.State)}
	events, files := view.addFiles(transcript.Plain(call.Events), call.Links)
	content := append(view.addOutput(events), files...)
	poll := fmt.Sprintf("Call get_task with task_id %s for the result, or cancel_task to stop it.", t.ID)
	switch {
	case t.ShowsHold():
		view.State, view.Next = "working", machine.HeldReason+" Do not ask again. "+poll
	case call.Phase == store.PhaseSubmitted:
		view.State, view.Next = "submitted", "The agent has not begun; it may be offline or starting. "+poll
		view.Reason = call.QueueReason
	case call.Phase == store.PhaseWorking:
		view.State, view.Next = "working", "The agent is still working. "+poll
		view.Reason = call.QueueReason
	case call.Phase == store.PhaseAsking:
		question := call.Question()
		view.State, view.Question, view.QuestionID = "input_required", cmp.Or(string(question.GetData()), t.Reason), question.GetSeq()
		view.Next = fmt.Sprintf("Call ask with task_id %s, question_id %d and the answer as message.", t.ID, view.QuestionID)
		view.QuestionToken = question.GetQuestionToken()
		if view.QuestionToken != "" {
			view.Next += fmt.Sprintf(" Also pass question_token %s.", view.QuestionToken)
		}
		content = append(content, view.addQuestion(question)...)
	case t.State == store.TaskWaitingAuthority:
		view.State, view.Reason, view.Next = "auth_required", t.Reason, "The agent waits for an authorisation. "+poll
	case t.State == store.TaskCompleted:
		view.Reason = t.Reason
		if t.ContextID != "" {
			view.Next = fmt.Sprintf("To continue the conversation, call ask with context_id %s.", t.ContextID)
		}
	default:
		view.Reason = t.Reason
	}
	result := &sdk.CallToolResult{Content: append(content, &sdk.TextContent{Text: view.summary()})}
	result.IsError = t.State == store.TaskFailed || t.State == store.TaskRejected
	if result.IsError {
		result.StructuredContent = view // the library sets it only for a success
	}
	return result, view
}

func (v *taskView) summary() string {
	lines := []string{fmt.Sprintf("Task %s of %s: %s.", v.TaskID, v.Agent, v.State)}
	if v.Truncated {
		lines = append(lines, fmt.Sprintf("The output is truncated to %d bytes.", maxOutput))
	}
	for _, f := range v.Files {
		lines = append(lines, fmt.Sprintf("The file %q can be downloaded for ten minutes: %s", f.Name, f.URL))
	}
	if v.Question != "" {
		lines = append(lines, "The agent asks: "+v.Question)
	}
	if v.QuestionData != "" {
		lines = append(lines, "Details: "+v.QuestionData)
	}
	if len(v.Choices) > 0 {
		lines = append(lines, fmt.Sprintf("The answer must be exactly one of %q.", v.Choices))
	}
	if len(v.Approvers) > 0 {
		lines = append(lines, fmt.Sprintf("Only the users %q may answer. If you do not act for one of them, call get_task later.", v.Approvers))
	}
	if v.Reason != "" {
		lines = append(lines, "Reason: "+v.Reason)
	}
	if v.Next != "" {
		lines = append(lines, v.Next)
	}
	return strings.Join(lines, "\n")
}

// addQuestion sets what a question has beside its text, and returns its data as content unless that is text.
func (v *taskView) addQuestion(status *aetherv1.StoredEvent) []sdk.Content {
	q := status.GetQuestion()
	v.Choices, v.Approvers = q.GetChoices(), q.GetApprovers()
	data := &aetherv1.StoredEvent{Seq: status.GetSeq(), Name: "question", MediaType: q.GetMediaType(), Data: q.GetData()}
	if len(data.Data) > 0 && !readable(data) {
		return []sdk.Content{v.binaryPart(data)}
	}
	v.QuestionData = string(data.Data)
	return nil
}

// addOutput sets the view's outputs from folded events, and returns them as content, the main text first.
func (v *taskView) addOutput(events []*aetherv1.StoredEvent) []sdk.Content {
	var names []string
	var parts []sdk.Content
	texts, room := map[string]*strings.Builder{"": {}}, maxOutput
	for _, e := range events {
		data, isText := e.GetData(), e.GetKind() == aetherv1.StoredEvent_KIND_TEXT
		if !isText && e.GetKind() != aetherv1.StoredEvent_KIND_DATA {
			continue
		}
		if len(data) > room {
			v.Truncated = true
			if !isText {
				continue
			}
			data = data[:room]
			for len(data) > 0 && !utf8.RuneStart(e.GetData()[len(data)]) {
				data = data[:len(data)-1]
			}
			room = len(data) // nothing follows the cut
		}
		room -= len(data)
		name := e.GetName()
		if !isText {
			if !readable(e) {
				parts = append(parts, v.binaryPart(e))
				continue
			}
			name = cmp.Or(name, "data")
		}
		if texts[name] == nil {
			names, texts[name] = append(names, name), &strings.Builder{}
		} else if !isText {
			texts[name].WriteByte('\n')
		}
		texts[name].Write(data)
	}
	var content []sdk.Content
	v.Output = texts[""].String()
	if v.Output != "" {
		content = append(content, &sdk.TextContent{Text: v.Output})
	}
	v.Outputs = map[string]string{}
	for _, name := range names {
		v.Outputs[name] = texts[name].String()
		content = append(content, &sdk.TextContent{Text: name + ":\n" + v.Outputs[name]})
	}
	return append(content, parts...)
}

// readable reports whether a data event is text.
func readable(e *aetherv1.StoredEvent) bool {
	mediaType, _, _ := strings.Cut(strings.ToLower(e.GetMediaType()), ";")
	return (strings.HasPrefix(mediaType, "text/") || mediaType == jsonType || strings.HasSuffix(mediaType, "+json")) && utf8.Valid(e.GetData())
}

func (v *taskView) binaryPart(e *aetherv1.StoredEvent) sdk.Content {
	switch mediaType := e.GetMediaType(); {
	case strings.HasPrefix(mediaType, "image/"):
		return &sdk.ImageContent{MIMEType: mediaType, Data: e.GetData()}
	case strings.HasPrefix(mediaType, "audio/"):
		return &sdk.AudioContent{MIMEType: mediaType, Data: e.GetData()}
	default:
		uri := fmt.Sprintf("aether://tasks/%s/%d/%s", v.TaskID, e.GetSeq(), url.PathEscape(e.GetName()))
		return &sdk.EmbeddedResource{Resource: &sdk.ResourceContents{URI: uri, MIMEType: mediaType, Blob: e.GetData()}}
	}
}
