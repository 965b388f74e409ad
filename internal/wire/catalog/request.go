package catalog

import "encoding/json"

// ToolRequest reports whether a call's payload is what the SDKs send to a joined server: either a tool's name
// with its arguments, or the request for the list of tools, which has no name.
func ToolRequest(payload []byte) (name string, ok bool) {
	var request object
	_ = json.Unmarshal(payload, &request) // any other payload leaves it empty
	if name = member[string](request, "name"); name != "" && request["arguments"] != nil && len(request) == 2 {
		return name, true
	}
	return "", member[bool](request, "list") && len(request) == 1
}
