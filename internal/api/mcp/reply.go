package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxComparedJSON bounds the replies that [plainForm] decodes, because no limit counts that memory.
const maxComparedJSON = 64 << 10

// reply answers the question of a task.
func reply(ctx context.Context, c *httpapi.Caller, in askInput) (err error) {
	input := httpapi.Input{Data: []byte(in.Message), QuestionToken: in.QuestionToken}
	if input.Files, err = decodeFiles(in.Files); err != nil {
		return err
	}
	if in.QuestionID != nil {
		input.Question = *in.QuestionID
	} else if input.Question, err = impliedQuestion(ctx, c, in); err != nil {
		return err
	}
	err = c.Reply(ctx, in.TaskID, input)
	if err != nil && wireerr.From(err).Code == wireerr.StaleQuestion {
		err = fmt.Errorf("%w; call get_task to read that question, and do not reuse this answer for it", err)
	}
	return err
}

// impliedQuestion returns the question of a reply without question_id; 0 means the open one.
//
// MCP has no idempotency key, so a reply that repeats an earlier one may be a host's retry, which a model
// may also spell differently. It must not approve the next action of a resumable call. Other calls accept it.
func impliedQuestion(ctx context.Context, c *httpapi.Caller, in askInput) (uint64, error) {
	call, err := c.Outline(ctx, in.TaskID)
	if httpapi.IsNotFound(err) {
		if _, err = c.Approval(ctx, in.TaskID, 0); err == nil {
			err = wireerr.New(wireerr.InvalidArgument, "an approver must pass question_id; call get_task to read the question")
		}
	}
	if err != nil || in.QuestionToken != "" || !call.Task.Replay.Required || call.Task.State.Over() {
		return 0, err
	}
	if call, err = c.Read(ctx, in.TaskID); err != nil {
		return 0, err
	}
	plain := plainForm(in.Message)
	for _, e := range call.Events {
		if e.GetKind() != aetherv1.StoredEvent_KIND_INPUT || e.GetInterjected() {
			continue
		}
		if strings.EqualFold(plainForm(string(e.GetData())), plain) {
			return 0, wireerr.New(wireerr.StaleQuestion, "an earlier question already has this answer; call get_task to read the open question, and pass its question_id")
		}
	}
	return call.Question().GetSeq(), nil
}

// plainForm returns a text without the space around it, or JSON in its compact form with sorted members.
func plainForm(text string) string {
	var value any
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if len(text) > maxComparedJSON || !json.Valid([]byte(text)) || decoder.Decode(&value) != nil {
		return strings.TrimSpace(text)
	}
	sorted, _ := json.Marshal(value) // it was decoded
	return string(sorted)
}

// showApproval shows the open question of another caller's task to one of its approvers.
func showApproval(ctx context.Context, c *httpapi.Caller, id string) (*sdk.CallToolResult, taskView, error) {
	call, err := c.Approval(ctx, id, 0)
	if err != nil {
		return nil, taskView{}, err
	}
	result, view := show(call)
	return result, view, nil
}

// showApproved is the result of an approver's reply.
func showApproved(id string) (*sdk.CallToolResult, taskView) {
	view := taskView{TaskID: id, State: "working", Next: "The agent got the answer. Only the task's caller can read the result."}
	return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: fmt.Sprintf("Task %s: %s.\n%s", id, view.State, view.Next)}}}, view
}
