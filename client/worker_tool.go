package client

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/keyorder"
)

// WithToolCallID gives [Call.Tool] the id that [Call.ToolCall] has reported. A chat then shows the approval as part
// of that tool call. It adds to the metadata, so it must follow [WithCallMetadata].
func WithToolCallID(id string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Metadata = withEntry(r.GetMetadata(), "aether/tool-call-id", id)
	}
}

func withEntry(metadata map[string]string, key, value string) map[string]string {
	extended := map[string]string{key: value}
	maps.Copy(extended, metadata)
	return extended
}

// Tools lists the tools of a joined MCP server in a child call, and returns MCP's description of each.
func (call *Call) Tools(ctx context.Context, to string, opts ...CallOption) ([]json.RawMessage, error) {
	var list struct{ Tools []json.RawMessage }
	err := call.askConnector(ctx, to, []byte(`{"list":true}`), opts, &list)
	return list.Tools, err
}

// Tool uses a tool of a joined MCP server in a child call, and returns MCP's result. arguments is nil, or
// encodes as a JSON object. The options and errors are those of [Call.Call] and [Answer.JSON].
//
// The tool runs once, however often the handler does. A denied or expired approval and an unknown outcome
// are results with isError. Only a resumable handler waits for an approval.
//
// If the server stays unavailable before the tool has begun, a retry is safe. Each tool call counts in
// `tasks.max_tree_calls`. A response is limited to 4 MiB, and the arguments of a tool that needs an approval to 256
// KiB. A connector runs up to 256 tool calls at once.
//
// In a result with `isError`, `_meta["aether/outcome"]` says why. At `refused`, the tool is hidden, has no approver
// for this request, or its user may no longer call it. At `denied` or `expired`, an approver denied it, or none
// replied in time. The tool did not run in these cases. At `unknown`, it was interrupted or exceeded
// `--tool-timeout`, or its response was lost or too large, so it may have run. At `error`, the server responded
// with a JSON-RPC error, for example to invalid arguments.
func (call *Call) Tool(ctx context.Context, to, name string, arguments any, opts ...CallOption) (json.RawMessage, error) {
	sent, err := json.Marshal(arguments)
	var request []byte
	if err == nil { // these sorted bytes identify the child
		request, err = canonicalJSON(map[string]any{"name": name, "arguments": json.RawMessage(sent)})
	}
	if err != nil {
		return nil, refused(CodeInvalidArgument, "the tool's arguments cannot be encoded as JSON: %v", err)
	}
	if order := keyorder.Of(sent); order != "" {
		opts = append(slices.Clip(opts), func(r *aetherv1.CreateTaskRequest) {
			metadata := withEntry(r.GetMetadata(), keyorder.MetadataKey, order)
			if e := checkMap("the metadata", metadata); e != nil {
				call.c.opts.failureLog().Warn("the tool gets sorted keys, because their order does not fit into the metadata", "task", call.ID, "error", e)
				return
			}
			r.Metadata = metadata
		})
	}
	var result json.RawMessage
	err = call.askConnector(ctx, to, request, opts, &result)
	return result, err
}

func (call *Call) askConnector(ctx context.Context, to string, request []byte, opts []CallOption, result any) error {
	child, err := call.Call(ctx, to, "", append([]CallOption{WithCallData(mediaJSON, request)}, opts...)...)
	if err != nil {
		return err
	}
	return child.JSON(ctx, result)
}

// showsApproval reports whether a child's event is the approval of a tool call, or the result of an approved tool.
func (ch *child) showsApproval(e AnswerEvent) bool {
	if e.Question != 0 {
		ch.asked = e.Data
	}
	if e.Kind == EventInput {
		return string(e.Data) == "approve" && jsonMember(ch.asked, "tool_call") != nil
	}
	return e.Kind == EventData && jsonMember(jsonMember(e.Data, "_meta"), "aether/approver") != nil
}

// jsonMember returns nil unless data is a JSON object with this member.
func jsonMember(data []byte, name string) []byte {
	var members map[string]json.RawMessage
	if !bytes.Contains(data, []byte(name)) || json.Unmarshal(data, &members) != nil {
		return nil
	}
	return members[name]
}
