//go:build integration

package browser

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// pay makes a payment for each part of a request such as "ann,bob;kim", after one of the part's users has approved it.
// A float would round the account, and Markdown would drop the asterisks. It answers the request "hello" at once.
func pay(ctx context.Context, call *client.Call) error {
	if call.Text == "hello" {
		_, err := call.WriteString("Hello.")
		return err
	}
	const arguments = `{"account":12345678901234567891,"memo":"a*b*c"}`
	for i, approvers := range strings.Split(call.Text, ";") {
		id := fmt.Sprint(i)
		if err := call.ToolCall(id, "pay", json.RawMessage(arguments)); err != nil {
			return err
		}
		approval := map[string]any{"tool_call": map[string]any{"id": id, "name": "pay", "arguments": json.RawMessage(arguments)}}
		reply, err := call.Ask(ctx, fmt.Sprintf("Payment %d: pay a*b*c?", i+1),
			client.AskData(approval), client.AskChoices("approve", "deny"), client.AskApprovers(strings.Split(approvers, ",")...))
		if err != nil {
			return err
		}
		if reply.Text != "approve" {
			continue
		}
		if err := call.ToolResult(id, "paid"); err != nil {
			return err
		}
	}
	_, err := call.WriteString("Done.")
	return err
}

// remind sets a reminder for next month, which a scenario runs at once. It takes any request but "Remind me" for the reminder.
func remind(ctx context.Context, call *client.Call) error {
	if call.Text != "Remind me" {
		_, err := call.WriteString("Time for tea")
		return err
	}
	if _, err := call.Schedule(ctx, "tea", client.ScheduleOptions{Name: "tea", At: time.Now().AddDate(0, 1, 0)}); err != nil {
		return err
	}
	_, err := call.WriteString("The reminder is set.")
	return err
}
