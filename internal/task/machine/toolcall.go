package machine

import (
	"bytes"
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/store"
)

// ToolCallID returns the model's id of the tool call for which a child was made, or "".
func ToolCallID(child *store.Task) string { return child.Spec.Metadata["aether/tool-call-id"] }

// QuestionForParent returns a child's question as its parent shows it. When an MCP connector asks to approve a tool call, its
// question names that tool call by the child's id. The parent's readers know it by the model's id, so this puts
// that in its place. The connector cannot do so itself, because a changed question would be asked again.
func QuestionForParent(q *store.Question, child *store.Task) *store.Question {
	id := ToolCallID(child)
	if q == nil || id == "" || len(id) > MaxText {
		return q
	}
	quoted, _ := json.Marshal(id) // a string always encodes
	shown := *q
	shown.Data = bytes.Replace(q.Data, []byte(`"id":"`+child.ID+`"`), append([]byte(`"id":`), quoted...), 1)
	return &shown
}
