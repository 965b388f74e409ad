package transcript

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// isActivity reports whether an event is a tool call, a tool result or a token count.
// These describe the agent's work. A client would take them for a part of the answer.
func isActivity(e *aetherv1.StoredEvent) bool {
	switch e.GetMediaType() {
	case "application/vnd.aether.tool-call+json", "application/vnd.aether.tool-result+json", "application/vnd.aether.usage+json":
		return e.GetKind() == aetherv1.StoredEvent_KIND_DATA
	}
	return false
}
