package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// performer is one run of a script. Frame.Scripted describes the actions.
type performer struct {
	*peer
	lock sync.Mutex
}

// scriptError is the error of the action "raise".
type scriptError string

func (e scriptError) Error() string { return string(e) }

type record struct {
	Text string `json:"text"`
}

type widerRecord struct {
	Text     string `json:"text"`
	Currency string `json:"currency"`
}

// UnmarshalJSON makes the currency a required field.
func (r *widerRecord) UnmarshalJSON(data []byte) error {
	type fields widerRecord
	err := json.Unmarshal(data, (*fields)(r))
	if err == nil && r.Currency == "" {
		return errors.New("the currency is missing")
	}
	return err
}

// scriptHandler runs code, or else each call's request as a script.
func (p *peer) scriptHandler(version string, code []frame) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		p.emit(frame{Event: "run", Task: call.ID, Attempt: call.Attempt, Parent: call.ParentID, User: call.User, EndUser: call.EndUser})
		if code != nil {
			return (&performer{peer: p}).perform(ctx, call, code)
		}
		var script []frame
		if err := json.Unmarshal([]byte(strings.ReplaceAll(call.Text, "{version}", version)), &script); err != nil {
			return err
		}
		return (&performer{peer: p}).perform(ctx, call, script)
	}
}

func (p *performer) perform(ctx context.Context, call *client.Call, script []frame) error {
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
func (p *performer) act(ctx context.Context, call *client.Call, f frame) (string, error) {
	switch f.Op {
	case "write":
		return f.Text, nil
	case "hold":
		return "", failure(p.await(ctx, &handlerRun{call: call}, frame{Event: "hold", Task: call.ID, Text: f.Text}))
	case "step":
		return p.step(ctx, call, f)
	case "ask":
		reply, err := call.Ask(ctx, f.Text, askOptions(f)...)
		if reply.Text == "yes" {
			err = p.perform(ctx, call, f.Next)
		}
		return reply.Text, err
	case "sleep":
		if f.Kind == "random" {
			f.DelayMs = rand.IntN(f.DelayMs)
		}
		return "", call.SleepWithKey(ctx, f.Key, time.Duration(f.DelayMs)*time.Millisecond)
	case "call":
		return p.callFrom(ctx, call, f)
	case "send":
		err := call.Send(ctx, f.Key, f.To, []byte(f.Text), client.WithSubject(f.Subject))
		if code := string(client.CodeOf(err)); strings.HasPrefix(code, "ERR_") {
			return code, nil
		}
		return "", err
	case "schedule", "schedules", "unschedule":
		text, err := useSchedules(ctx, call, f)
		if code := string(client.CodeOf(err)); strings.HasPrefix(code, "ERR_") {
			return code, nil
		}
		return text, err
	case "report":
		return "", call.Report(f.Completion, f.Text)
	case "remember":
		old, _, err := call.State().Get(ctx, f.Key)
		if err != nil {
			return "", err
		}
		if err := p.perform(ctx, call, f.Script); err != nil {
			return "", err
		}
		value := string(old) + f.Text
		return value, call.State().Put(ctx, f.Key, []byte(value))
	case "receive":
		return p.receiveBody(ctx, call, f)
	case "trigger":
		return origin(call.Trigger), nil
	case "messages":
		read := call.Messages
		if f.Kind == "wait" {
			read = call.WaitForMessages
		}
		messages, err := read(ctx)
		var texts []string
		for _, m := range messages {
			texts = append(texts, m.Text+origin(m.Trigger))
		}
		return "[" + strings.Join(texts, ",") + "]", err
	case "raise":
		return "", scriptError(f.Text)
	case "compensate", "cleanUp":
		err := p.perform(ctx, call, f.Script)
		if _, raised := errors.AsType[scriptError](err); raised || client.CodeOf(err) == client.CodeStepFailed || err != nil && f.Op == "cleanUp" {
			err = cmp.Or(p.perform(ctx, call, f.Next), err)
		}
		return "", err
	case "limit":
		return "", call.Timeout(ctx, "", time.Duration(f.DelayMs)*time.Millisecond, func(ctx context.Context) error { return p.perform(ctx, call, f.Script) })
	case "version":
		return fmt.Sprint(call.Version()), nil
	case "fill":
		return "", call.State().Put(ctx, f.Key, make([]byte, f.Number))
	case "measure":
		value, _, err := call.State().Get(ctx, f.Key)
		return fmt.Sprint(len(value)), err
	case "block":
		return "", p.perform(ctx, call, f.Script)
	case "lock":
		p.lock.Lock()
		defer p.lock.Unlock()
		return "", p.perform(ctx, call, f.Script)
	case "all":
		_, err := client.All(ctx, call, p.branches(call, f.Script))
		return "", err
	case "first":
		winner, _, err := client.First(ctx, call, p.branches(call, f.Script))
		if err != nil {
			return "", err
		}
		return winner, p.perform(ctx, call, f.Next)
	case "try":
		return p.try(ctx, call, f)
	}
	return "", fmt.Errorf("unknown action %q", f.Op)
}

func useSchedules(ctx context.Context, call *client.Call, f frame) (string, error) {
	describe := func(x client.Schedule) string {
		return fmt.Sprintf("(%s %d %s %s %s)", x.Text, x.Next.UnixMilli(), x.Cron, x.Timezone, x.ContextID)
	}
	switch f.Op {
	case "schedule":
		o := client.ScheduleOptions{Name: f.Name, Cron: f.Kind, Timezone: f.Subject}
		if f.StartAtMs != 0 {
			o.At = time.UnixMilli(f.StartAtMs)
		}
		stored, err := call.Schedule(ctx, f.Text, o)
		return describe(stored), err
	case "unschedule":
		removed, err := call.Unschedule(ctx, f.Name)
		return fmt.Sprint(removed), err
	}
	pending, err := call.Schedules(ctx)
	var list strings.Builder
	for _, x := range pending {
		list.WriteString(describe(x))
	}
	return "[" + list.String() + "]", err
}

func (p *performer) receiveBody(ctx context.Context, call *client.Call, f frame) (string, error) {
	open := call.Callback
	if f.Kind == "repeats" {
		open = call.RepeatingCallback
	}
	callback, err := open(ctx, f.Name)
	if err != nil {
		return "", err
	}
	p.emit(frame{Event: "callback", Text: callback.URL})
	if f.DelayMs == 0 {
		body, err := callback.Wait(ctx)
		return body.Text, err
	}
	body, err := callback.WaitTimeout(ctx, time.Duration(f.DelayMs)*time.Millisecond)
	if errors.Is(err, context.DeadlineExceeded) {
		return "expired", nil
	}
	return body.Text, err
}

func (p *performer) step(ctx context.Context, call *client.Call, f frame) (string, error) {
	switch f.Kind {
	case "unstorable":
		_, err := runStep(ctx, p, call, f, make(chan int))
		return "", err
	case "record":
		result, err := runStep(ctx, p, call, f, record{Text: f.Text})
		return result.Text, err
	case "widerRecord":
		result, err := runStep(ctx, p, call, f, widerRecord{Text: f.Text, Currency: "EUR"})
		return result.Text, err
	case "date":
		date, _ := time.Parse(time.RFC3339, f.Text) // an error gives the wrong year
		date, err := runStep(ctx, p, call, f, date)
		return fmt.Sprint(date.Year()), err
	}
	return runStep(ctx, p, call, f, f.Text)
}

func runStep[T any](ctx context.Context, p *performer, call *client.Call, f frame, result T) (T, error) {
	return client.RunStep(ctx, call, f.Name, func(ctx context.Context, call *client.Call) (T, error) {
		p.emit(frame{Event: "effect", Task: call.ID, Name: f.Name, Key: call.StepKey})
		return result, p.perform(ctx, call, f.Script)
	})
}

func (p *performer) branches(call *client.Call, actions []frame) client.Branches[any] {
	branches := client.Branches[any]{}
	for i, action := range actions {
		branches[cmp.Or(action.Name, fmt.Sprint(i))] = func(ctx context.Context) (any, error) { return nil, p.perform(ctx, call, []frame{action}) }
	}
	return branches
}

func (p *performer) try(ctx context.Context, call *client.Call, f frame) (text string, err error) {
	err = p.perform(ctx, call, f.Script)
	caught, ok := errors.AsType[*client.Error](err)
	if !ok || call.Released() {
		return "", err
	}
	p.emit(frame{Event: "caught", Reason: caught.Message, Kind: caught.Details["type"]})
	if f.Kind != "quiet" {
		text = string(caught.Code) + " "
	}
	return text, p.perform(ctx, call, f.Next)
}

func askOptions(f frame) []client.AskOption {
	opts := []client.AskOption{client.AskKey(f.Key)}
	if f.DelayMs > 0 {
		opts = append(opts, client.AskTimeout(time.Duration(f.DelayMs)*time.Millisecond))
	}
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
	case "afterEnd":
		opts = append(opts, client.AfterEnd())
	case "plain":
		start = p.Call
	}
	answer, err := start(ctx, f.To, f.Text, opts...)
	if err != nil || f.Kind == "detached" || f.Kind == "afterEnd" {
		return "", err
	}
	for _, message := range f.Texts {
		if err := answer.Send(ctx, message); err != nil {
			return "", err
		}
	}
	var text string
	read := func(ctx context.Context) (err error) {
		text, err = answer.Text(ctx)
		return err
	}
	if f.DelayMs > 0 {
		err = call.Timeout(ctx, "", time.Duration(f.DelayMs)*time.Millisecond, read)
	} else {
		err = read(ctx)
	}
	if f.Kind == "relay" {
		text = ""
	}
	return text, err
}

func origin(t *client.Trigger) string {
	if t == nil {
		return ""
	}
	return fmt.Sprintf("(%s %s %s %s %d)", t.Name, t.Source, t.Subject, t.ID, t.Time.UnixMilli())
}
