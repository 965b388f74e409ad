package search

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// separator stands between two texts, so that no identifier spans both.
const separator = " · "

// textsOf returns the three texts of a call that search covers: what the caller has sent, what the agent has asked
// and answered, and the title, error and metadata. The caller and a viewer can read all of them. The output of a
// call that works may still be withdrawn, so it is left out.
func textsOf(call *aetherv1.ConversationEntry, title string) []string {
	requests := contentOf(call.GetRequest())
	var questions, answers []string
	status, asksOthers := call.GetTask().GetStatus(), false
	settled := status == aetherv1.TaskStatus_TASK_STATUS_COMPLETED || status == aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT
	mask := input.StreamMask{}
	for _, e := range transcript.Plain(call.GetEvents()) {
		switch kind, asked := e.GetKind(), e.GetQuestion(); {
		case kind == aetherv1.StoredEvent_KIND_STATUS:
			asksOthers = len(asked.GetApprovers()) > 0
			questions = append(questions, string(e.GetData()), subjectOf(asked))
		case kind == aetherv1.StoredEvent_KIND_INPUT:
			if !asksOthers || e.GetInterjected() { // the erasure of an approver would not reach this entry
				requests = append(requests, contentOf(e)...)
			}
		case settled && e.GetName() != "reasoning":
			data := mask.Next(kind.String()+e.GetName(), e.GetData()) // another event may interrupt a callback's token
			answers = append(answers, contentOf(&aetherv1.StoredEvent{MediaType: e.GetMediaType(), Data: data, Files: e.GetFiles()})...)
		}
	}
	labels := append([]string{title, call.GetTask().GetError()}, slices.Sorted(maps.Values(call.GetTask().GetMetadata()))...)
	return []string{join(requests), join(append(questions, answers...)), join(labels)}
}

// join masks the tokens of callbacks, which a viewer could otherwise read in an excerpt.
func join(texts []string) string {
	texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	return string(input.Mask([]byte(strings.Join(texts, separator))))
}

// contentOf returns the names of an event's files, and its text.
func contentOf(e *aetherv1.StoredEvent) (texts []string) {
	for _, ref := range file.Attachments(e.GetFiles()) {
		texts = append(texts, ref.GetName())
	}
	return append(texts, textOf(e.GetMediaType(), e.GetData()))
}

// subjectOf returns the text of a question's data. Of an approval, it omits the adapter's ids and counters.
func subjectOf(asked *aetherv1.Question) string {
	var approval struct {
		Tool struct {
			Name      string
			Arguments json.RawMessage
		} `json:"tool_call"`
	}
	if json.Unmarshal(asked.GetData(), &approval) == nil && approval.Tool.Name != "" {
		return approval.Tool.Name + separator + textOf("", approval.Tool.Arguments)
	}
	return textOf(asked.GetMediaType(), asked.GetData())
}

// textOf returns the values of data that is JSON, the text of data that is text, and otherwise nothing.
func textOf(mediaType string, data []byte) string {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	if json.Valid(data) && decoder.Decode(&value) == nil {
		return strings.Join(appendValues(nil, value), separator)
	}
	if mediaType == "" || strings.HasPrefix(strings.ToLower(mediaType), "text/") {
		return string(data)
	}
	return ""
}

func appendValues(texts []string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			texts = appendValues(texts, value[key])
		}
	case []any:
		for _, element := range value {
			texts = appendValues(texts, element)
		}
	case string, json.Number:
		texts = append(texts, fmt.Sprint(value))
	}
	return texts
}
