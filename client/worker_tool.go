package client

import (
	"context"
	"encoding/json"
)

// Tool uses a tool of a joined MCP server in a child call, and returns MCP's result. arguments is nil, or
// encodes as a JSON object. The options and errors are those of [Call.Call] and [Answer.JSON].
//
// The tool runs once, however often the handler does. A denied or expired approval and an unknown outcome
// are results with isError. Only a resumable handler waits for an approval.
func (call *Call) Tool(ctx context.Context, to, name string, arguments any, opts ...CallOption) (json.RawMessage, error) {
	request, err := canonicalJSON(map[string]any{"name": name, "arguments": arguments})
	if err != nil {
		return nil, refused(CodeInvalidArgument, "the tool's arguments cannot be encoded as JSON: %v", err)
	}
	child, err := call.Call(ctx, to, "", append([]CallOption{WithCallData(mediaJSON, request)}, opts...)...)
	if err != nil {
		return nil, err
	}
	var result json.RawMessage
	err = child.JSON(ctx, &result)
	return result, err
}
