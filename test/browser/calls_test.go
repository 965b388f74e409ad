//go:build integration

package browser

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// cue is the next action of a running handler. The scenario paces the agent with them.
type cue struct {
	As   string `json:"as"`
	Call string `json:"call"`
	// Does is "write", "data", "ask", "fail" or "complete".
	Does      string `json:"does"`
	Text      string `json:"text"`
	Name      string `json:"name"`
	MediaType string `json:"mediaType"`
}

// serve starts to serve calls, if the part does that. Closing the client ends it.
func (a *actor) serve(ctx context.Context, does string) {
	handler, option := a.followCues, client.ServeAttempts(1)
	switch does {
	case "serve":
	case "serve twice":
		option = client.ServeAttempts(2)
	case "approve":
		handler, option = approve, client.ServeResumable()
	case "approve tool":
		handler, option = approveTool, client.ServeResumable()
	case "approve exactly":
		handler, option = approveExactly, client.ServeResumable()
	case "refund":
		handler, option = refund, client.ServeResumable()
	case "confirm":
		handler, option = confirm, client.ServeResumable()
	case "pay":
		handler, option = pay, client.ServeResumable()
	case "remind":
		handler = remind
	case "plan":
		handler, option = a.plan, client.ServeResumable()
	case "repeat":
		handler = func(_ context.Context, call *client.Call) error {
			_, err := call.WriteString(call.Text)
			return err
		}
	default:
		return
	}
	ctx, a.stop = context.WithCancel(context.WithoutCancel(ctx))
	a.serving.Go(func() {
		if err := a.c.Serve(ctx, handler, option); err != nil {
			a.note(received{Subject: "serving failed", Text: err.Error()})
		}
	})
}

// approve withdraws a draft, asks with the request as data and as a choice, writes the reply, and sleeps.
func approve(ctx context.Context, call *client.Call) error {
	if _, err := call.WriteString("A plan."); err != nil {
		return err
	}
	_, _ = client.RunStep(ctx, call, "draft", func(_ context.Context, call *client.Call) (string, error) { // it always fails
		_, err := call.WriteString("A wrong draft.")
		return "", errors.Join(err, errors.New("no model"))
	})
	reply, err := call.Ask(ctx, "Send it?", client.AskData(map[string]string{"subject": call.Text}), client.AskChoices(call.Text, "no"))
	if err != nil {
		return err
	}
	if _, err := call.WriteString(reply.Text); err != nil {
		return err
	}
	return call.Sleep(ctx, time.Hour)
}

// approveTool asks the user whom the request names to approve a tool call.
func approveTool(ctx context.Context, call *client.Call) error {
	tool := json.RawMessage(`{"id":"1","name":"send_mail","arguments":{"to":"all"}}`)
	if err := call.WriteData("", "application/vnd.aether.tool-call+json", tool); err != nil {
		return err
	}
	_, err := call.Ask(ctx, "Send it?", client.AskData(map[string]any{"tool_call": tool}), client.AskChoices("approve", "deny"), client.AskApprovers(call.Text))
	return err
}

// approveExactly asks the users whom the request names to approve arguments that JavaScript or Markdown would change.
func approveExactly(ctx context.Context, call *client.Call) error {
	data := json.RawMessage(`{"tool_call":{"id":"1","name":"pay","arguments":{"account":12345678901234567891,"memo":"a*b*c  <b>"}}}`)
	_, err := call.Ask(ctx, "Pay it?", client.AskData(data), client.AskChoices("approve", "deny"), client.AskApprovers(strings.Fields(call.Text)...))
	return err
}

// refund acts as an agent of Pydantic AI whose tool needs Maria's approval. A request about a kettle concerns order 8842.
func refund(ctx context.Context, call *client.Call) error {
	order, item := 7310, "Harbour teapot"
	if strings.Contains(call.Text, "kettle") {
		order, item = 8842, "Lagoon kettle"
	}
	arguments := map[string]any{"order": order, "item": map[string]any{"name": item, "price": "49.50 EUR"}}
	_, err := client.RunStep(ctx, call, "round 1 agent__model.request_stream 49bc220cf56a3831 1", func(_ context.Context, call *client.Call) (string, error) {
		return "refund", errors.Join(call.ToolCall("1", "refund", arguments), call.Usage("small", 1200, 35))
	})
	if err != nil {
		return err
	}
	approval := map[string]any{"tool_call": map[string]any{"id": "1", "name": "refund", "arguments": arguments}}
	_, err = call.Ask(ctx, "Refund this order?", client.AskData(approval), client.AskChoices("approve", "deny"), client.AskApprovers("maria", "sv::web#maria"))
	if err != nil {
		return err
	}
	_, err = call.WriteString("Your refund is on its way.")
	return errors.Join(err, call.ToolResult("1", map[string]bool{"refunded": true}))
}

// confirm asks the user whom the request names, and writes the outcome and the body of a request from useChat.
// Its question to "nobody" expires.
func confirm(ctx context.Context, call *client.Call) error {
	options := []client.AskOption{client.AskApprovers(call.Text)}
	if call.Text == "nobody" {
		options = append(options, client.AskTimeout(2*time.Second))
	}
	reply, err := call.Ask(ctx, "Is it right?", options...)
	if client.CodeOf(err) == client.CodeQuestionExpired {
		reply.Text = "no reply"
	} else if err != nil {
		return err
	}
	_, err = call.WriteString("I got " + reply.Text + ". " + call.Metadata["ai.body"])
	return err
}

// plan runs a step and a tool, and waits for the researcher of its workspace.
func (a *actor) plan(ctx context.Context, call *client.Call) error {
	_, err := client.RunStep(ctx, call, "outline", func(_ context.Context, call *client.Call) (string, error) {
		_, err := call.WriteString("I will check the weather, and then ask the researcher.")
		return "three days", errors.Join(err, call.ToolCall("1", "weather", map[string]string{"city": "Rome"}), call.ToolResult("1", "sunny"), call.Usage("small", 120, 30))
	})
	if err != nil {
		return err
	}
	facts, err := call.Call(ctx, "tb::"+strings.Split(a.c.Address(), "::")[1]+"::researcher", "Find three sights in Rome")
	if err == nil {
		_, err = facts.Text(ctx)
	}
	return err
}

// close cancels the actor's handlers and disconnects it.
func (a *actor) close(ctx context.Context) error {
	if a.stop != nil {
		a.stop()
	}
	err := a.c.Close(ctx)
	a.serving.Wait()
	return err
}

// followCues records the start of a turn with the subject "call", and its cancellation with "cancelled".
func (a *actor) followCues(ctx context.Context, call *client.Call) error {
	history, err := call.History(ctx)
	if err != nil {
		return err
	}
	cues := make(chan cue)
	a.cues.Store(call.ID, cues)
	a.note(received{From: call.Caller, ID: call.ID, Text: call.Text, Subject: "call", Metadata: map[string]string{"history": fmt.Sprint(len(history))}})
	for err == nil {
		select {
		case <-ctx.Done():
			a.note(received{ID: call.ID, Subject: "cancelled"})
			return ctx.Err()
		case c := <-cues:
			switch c.Does {
			case "write":
				_, err = call.Output(c.Name).Write([]byte(c.Text))
			case "data":
				err = call.WriteData(c.Name, c.MediaType, []byte(c.Text))
			case "ask":
				err = call.NeedsInput(c.Text)
			case "fail":
				err = errors.New(c.Text)
			case "complete":
				return nil
			default:
				err = fmt.Errorf("unknown cue %q", c.Does)
			}
		}
	}
	return err
}

// cue returns when the handler of the call's latest turn has taken the cue.
func (s *stage) cue(ctx context.Context, c cue) error {
	a, err := s.actor(c.As)
	if err != nil {
		return err
	}
	stored, _ := a.cues.Load(c.Call)
	cues, ok := stored.(chan cue)
	if !ok {
		return fmt.Errorf("%s has no call %s", c.As, c.Call)
	}
	select {
	case cues <- c:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("the handler of %s is not running: %w", c.Call, ctx.Err())
	}
}
