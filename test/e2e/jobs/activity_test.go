//go:build integration

package jobs

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestToolAndUsageEventsStayOutOfTheTextAndTheHistory(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		d.connect(client.Options{Identity: client.Agent(d.ws, "tools", "1")}).serve(t, func(ctx context.Context, call *client.Call) error {
			if call.Resumed {
				history, err := call.History(ctx)
				fmt.Fprint(call, transcript(history))
				return err
			}
			for _, err := range []error{call.ToolCall("", "add", nil), call.ToolResult("1", func() {}), call.Usage("m", -1, 0)} {
				wantCode(t, "an invalid report", err, client.CodeInvalidArgument)
			}
			if err := errors.Join(call.ToolCall("1", "add", nil), call.ToolResult("1", 2), call.ToolResult("2", errors.New("broken")), call.Usage("m", 3, 4)); err != nil {
				return err
			}
			return call.NeedsInput("More?")
		})
		caller := d.connect(client.Options{Identity: d.user("ann")})
		answer := call(t, caller, client.Agent(d.ws, "tools", "1").Address(), "work")
		wantAnswer(t, answer, "", client.CodeNeedsInput, "More?")
		must(t, answer.Reply(bounded(t), "no"))
		wantAnswer(t, answer, "caller:work|agent:More?", "", "")
		var got []string
		for e, err := range attach(t, caller, answer.ID).Events(bounded(t)) {
			must(t, err)
			if e.Kind == client.EventData {
				got = append(got, e.MediaType+string(e.Data))
			}
		}
		want := []string{
			client.ToolCallType + `{"arguments":{},"id":"1","name":"add"}`,
			client.ToolResultType + `{"id":"1","result":2}`,
			client.ToolResultType + `{"error":"broken","id":"2"}`,
			client.UsageType + `{"input_tokens":3,"model":"m","output_tokens":4}`,
		}
		if !slices.Equal(got, want) {
			t.Errorf("events %q, want %q", got, want)
		}
	})
}
