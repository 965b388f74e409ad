package main

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// onScript runs a call's request as a script. Frame.Scripted describes the actions.
func (p *peer) onScript(ctx context.Context, call *client.Call) error {
	p.emit(frame{Event: "run", Task: call.ID, Attempt: call.Attempt, Parent: call.ParentID, User: call.User, EndUser: call.EndUser})
	var script []frame
	if err := json.Unmarshal(call.Data, &script); err != nil {
		return err
	}
	return p.perform(ctx, call, script)
}

func (p *peer) perform(ctx context.Context, call *client.Call, script []frame) error {
	for _, f := range script {
		text, err := p.act(ctx, call, f)
		if err == nil {
			_, err = call.WriteString(text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// act performs one action, and returns the text to write.
func (p *peer) act(ctx context.Context, call *client.Call, f frame) (string, error) {
	switch f.Op {
	case "write":
		return f.Text, nil
	case "hold":
		return "", failure(p.await(ctx, &handlerRun{call: call}, frame{Event: "hold", Task: call.ID, Text: f.Text}))
	case "step":
		return client.RunStep(ctx, call, f.Name, func(ctx context.Context, call *client.Call) (string, error) {
			p.emit(frame{Event: "effect", Task: call.ID, Name: f.Name, Key: call.StepKey})
			return f.Text, p.perform(ctx, call, f.Script)
		})
	case "ask":
		reply, err := call.Ask(ctx, f.Text, askOptions(f)...)
		return reply.Text, err
	case "sleep":
		return "", call.Sleep(ctx, time.Duration(f.DelayMs)*time.Millisecond)
	case "call":
		return p.callFrom(ctx, call, f)
	case "remember":
		old, _, err := call.State().Get(ctx, f.Key)
		if err != nil {
			return "", err
		}
		value := string(old) + f.Text
		return value, call.State().Put(ctx, f.Key, []byte(value))
	}
	return "", fmt.Errorf("unknown action %q", f.Op)
}

func askOptions(f frame) (opts []client.AskOption) {
	if f.Data != "" {
		opts = append(opts, client.AskData(json.RawMessage(f.Data)))
	}
	if f.Texts != nil {
		opts = append(opts, client.AskChoices(f.Texts...))
	}
	if f.Approvers != nil {
		opts = append(opts, client.AskApprovers(f.Approvers...))
	}
	return opts
}

func (p *peer) callFrom(ctx context.Context, call *client.Call, f frame) (string, error) {
	start, opts := call.Call, callOptions(f)
	switch f.Kind {
	case "relay":
		start = call.Relay
	case "detached":
		opts = append(opts, client.Detached())
	case "plain":
		start = p.Call
	}
	answer, err := start(ctx, f.To, f.Text, opts...)
	if err != nil || f.Kind == "detached" {
		return "", err
	}
	text, err := answer.Text(ctx)
	if f.Kind == "relay" {
		text = ""
	}
	return text, err
}
