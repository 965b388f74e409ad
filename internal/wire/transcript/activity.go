package transcript

import (
	"encoding/json"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The media types of the data events that describe an agent's work.
const (
	ToolCallType   = "application/vnd.aether.tool-call+json"
	ToolResultType = "application/vnd.aether.tool-result+json"
	UsageType      = "application/vnd.aether.usage+json"
	ReportType     = "application/vnd.aether.report+json"
)

// IsActivityType reports whether a media type is that of a tool call, a tool result, a token count or a report.
// These describe the agent's work. A client would take them for a part of the answer.
func IsActivityType(mediaType string) bool {
	return mediaType == ToolCallType || mediaType == ToolResultType || mediaType == UsageType || mediaType == ReportType
}

func isActivity(e *aetherv1.StoredEvent) bool {
	return e.GetKind() == aetherv1.StoredEvent_KIND_DATA && IsActivityType(e.GetMediaType())
}

// MayHaveRunTool reports whether the events of a call show a tool call, other than one that awaits its approval or was denied.
func MayHaveRunTool(events []*aetherv1.StoredEvent) bool {
	unasked := map[string]bool{} // the tool calls for which no approval has been requested
	awaitsApproval := false
	for _, e := range events {
		var x struct {
			ID       string
			ToolCall *struct{ ID string } `json:"tool_call"`
		}
		switch mediaType := e.GetMediaType(); {
		case mediaType == ToolCallType, mediaType == ToolResultType:
			_ = json.Unmarshal(e.GetData(), &x) // a malformed event counts under the empty id
			// Some models repeat their ids, so a later approval must not cover an earlier tool call.
			if unasked[x.ID] {
				return true
			}
			if mediaType == ToolCallType {
				unasked[x.ID] = true
			}
		case e.GetKind() == aetherv1.StoredEvent_KIND_STATUS:
			_ = json.Unmarshal(e.GetQuestion().GetData(), &x) // any other question names no tool
			awaitsApproval = x.ToolCall != nil && slices.Contains(e.GetQuestion().GetChoices(), "deny")
			if awaitsApproval {
				delete(unasked, x.ToolCall.ID)
			}
		case e.GetKind() == aetherv1.StoredEvent_KIND_INPUT && awaitsApproval && string(e.GetData()) == "approve":
			return true
		}
	}
	return len(unasked) > 0
}

// Usage is a sum of token counts.
type Usage struct {
	InputTokens  int64 `json:"input_tokens"`
	OutputTokens int64 `json:"output_tokens"`
}

// Add adds the counts of a usage event. It ignores a malformed one, and any other event.
func (u *Usage) Add(e *aetherv1.StoredEvent) {
	if e.GetMediaType() != UsageType || !isActivity(e) {
		return
	}
	var counted Usage
	err := json.Unmarshal(e.GetData(), &counted)
	if err == nil {
		u.InputTokens += counted.InputTokens
		u.OutputTokens += counted.OutputTokens
	}
}
