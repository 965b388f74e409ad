package mcpjoin

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/base/keyorder"
)

// approverHeader names the person who has approved a tool. The gateway removes it from a host's request.
const approverHeader = "X-Aether-Approver"

// approval is a call's latest approval. The zero value means that it has none.
type approval struct {
	by    string
	at    time.Time
	asked []string
}

// satisfies reports whether the approval counts for a tool's present approvers. The gateway takes a reply from a person
// who was not asked only if an operator has reassigned the question. That person stands in for those who were asked.
func (a approval) satisfies(approvers []string) bool {
	isFormer := func(name string) bool { return !slices.Contains(approvers, name) }
	return a.by != "" && (!isFormer(a.by) || !slices.ContainsFunc(a.asked, isFormer))
}

// withApprover returns a request's parameters or a result, whose _meta names this approver, or none if that is empty.
func withApprover(o object, approver string) object {
	switch meta := o.child("_meta"); {
	case approver != "" && o != nil:
		return o.with("_meta", meta.with(approverKey, approver))
	case meta[approverKey] != nil:
		return o.with("_meta", meta.without(approverKey))
	}
	return o
}

// ask records an approval and returns nil, or else returns the call's result.
func (u *toolUse) ask(ctx context.Context, approvers []string) (object, error) {
	shown := unambiguous(u.Arguments) // its bytes identify the question
	u.Arguments = keyorder.Apply(shown, keyorder.Of(u.Arguments))
	question := fmt.Sprintf("Run the tool %s for %s?", visible(u.Name), visible(u.call.RootCaller))
	text := question + " " + string(shown)
	if len(text) > diagnostic.MaxReason {
		text = fmt.Sprintf("%s Its arguments have %d bytes; read them in the question's data.", question, len(shown))
	}
	// The framework adapters ask in the same form, which chats show as a tool's approval.
	data := map[string]any{"tool_call": object{"id": encode(u.call.ID), "name": encode(u.Name), "arguments": shown}, "reads_note": true}
	options := []client.AskOption{client.AskData(data), client.AskChoices("approve", "deny"), client.AskApprovers(approvers...)}
	if u.policy.ApprovalTimeout > 0 {
		options = append(options, client.AskTimeout(u.policy.ApprovalTimeout))
	}
	if u.policy.DenySelfApproval {
		options = append(options, client.AskNotRootCaller())
	}
	reply, err := u.call.Ask(ctx, text, options...)
	switch {
	case client.CodeOf(err) == client.CodeQuestionExpired:
		return outcome(outcomeExpired, "The tool did not run: no approver replied in time."), nil
	case err != nil:
		return nil, fmt.Errorf("the tool did not run, because the connector cannot ask for its approval: %w", err)
	case reply.Text == "approve":
		u.approval = approval{by: reply.By, at: reply.Time, asked: approvers}
		return nil, nil
	case reply.Note != "":
		return outcome(outcomeDenied, "The tool did not run: %s denied it, and said: %s", reply.By, reply.Note), nil
	}
	return outcome(outcomeDenied, "The tool did not run: %s denied it.", reply.By), nil
}

// unambiguous returns valid JSON without duplicate members, so that the approver and the server read the same values.
func unambiguous(arguments json.RawMessage) json.RawMessage {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(arguments))
	decoder.UseNumber()
	_ = decoder.Decode(&value) // it is valid
	return json.RawMessage(visible(string(encode(value))))
}

// visible escapes, as JSON does, the characters that could hide or reorder a question's text.
func visible(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsPrint(r) {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}
