package client

import (
	"cmp"
	"encoding/json"
	"slices"
)

// The media types of the data events that describe an agent's work. They are not part of
// the answer's text or of [Call.History].
const (
	// ToolCallType is an object with id, name and arguments.
	ToolCallType = "application/vnd.aether.tool-call+json"
	// ToolResultType is an object with id, and result or error.
	ToolResultType = "application/vnd.aether.tool-result+json"
	// UsageType is an object with model, input_tokens and output_tokens.
	UsageType = "application/vnd.aether.usage+json"
	// ReportType is an object with completion and summary.
	ReportType = "application/vnd.aether.report+json"
)

// ToolCall reports that the agent uses a tool. The id is unique in the call.
// The arguments are encoded as JSON; a [json.RawMessage] passes unchanged.
func (call *Call) ToolCall(id, name string, arguments any) error {
	if arguments == nil {
		arguments = struct{}{}
	}
	if err := cmp.Or(requireLabel("the tool call's id", id), requireLabel("the tool's name", name)); err != nil {
		return err
	}
	return call.writeActivity(ToolCallType, map[string]any{"id": id, "name": name, "arguments": arguments})
}

// ToolResult reports the result of a tool call, which it encodes as JSON.
// A result that is an error reports that the tool has failed.
func (call *Call) ToolResult(id string, result any) error {
	if err := requireLabel("the tool call's id", id); err != nil {
		return err
	}
	if failure, ok := result.(error); ok {
		return call.writeActivity(ToolResultType, map[string]any{"id": id, "error": failure.Error()})
	}
	return call.writeActivity(ToolResultType, map[string]any{"id": id, "result": result})
}

// Usage reports the tokens of one model request. The reports of a call add up.
func (call *Call) Usage(model string, inputTokens, outputTokens int) error {
	if err := requireLabel("the model", model); err != nil {
		return err
	}
	if inputTokens < 0 || outputTokens < 0 {
		return refused(CodeInvalidArgument, "a token count is negative")
	}
	return call.writeActivity(UsageType, map[string]any{"model": model, "input_tokens": inputTokens, "output_tokens": outputTokens})
}

// Report shows the call's readers how far the work is. It clamps completion to the range from 0 to 1.
func (call *Call) Report(completion float64, summary string) error {
	completion, err := checkCompletion(call.c.clampCompletion(completion))
	if err != nil {
		return err
	}
	return call.writeActivity(ReportType, map[string]any{"completion": completion, "summary": summary})
}

func (call *Call) writeActivity(mediaType string, fields map[string]any) error {
	data, err := json.Marshal(fields)
	if err != nil {
		return refused(CodeInvalidArgument, "the value cannot be encoded as JSON: %v", err)
	}
	return call.WriteData("", mediaType, data)
}

func requireLabel(what, label string) error {
	if label == "" {
		return refused(CodeInvalidArgument, "%s is empty", what)
	}
	return nil
}

// withoutActivity removes the agent's tool, usage and report events, and the messages that had nothing else.
func withoutActivity(messages []ChatMessage) (kept []ChatMessage) {
	for _, m := range messages {
		if m.Role == RoleAgent && len(m.Parts) > 0 {
			m.Parts = slices.DeleteFunc(m.Parts, func(e AnswerEvent) bool {
				return e.MediaType == ToolCallType || e.MediaType == ToolResultType || e.MediaType == UsageType || e.MediaType == ReportType
			})
			if m.Text == "" && len(m.Parts) == 0 {
				continue
			}
		}
		kept = append(kept, m)
	}
	return kept
}
