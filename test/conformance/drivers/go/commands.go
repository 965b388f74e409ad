package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
)

func (p *peer) execute(ctx context.Context, f frame) (frame, error) {
	if r, ok := p.runs.Load(f.Handle); ok {
		return r.(*handlerRun).execute(ctx, f)
	}
	if f.EndUser != "" {
		ctx = client.WithEndUser(ctx, f.EndUser)
	}
	switch f.Op {
	case "connect":
		return p.connect(ctx, f)
	case "close":
		if f.DelayMs > 0 {
			limited, cancel := context.WithTimeout(ctx, time.Duration(f.DelayMs)*time.Millisecond)
			defer cancel()
			return frame{}, p.Close(limited)
		}
		return frame{}, p.Close(ctx)
	case "abort":
		ended, cancel := context.WithCancel(ctx)
		cancel()
		_ = p.Close(ended) // it reports that it did not wait
		return frame{}, nil

	case "send":
		return p.send(ctx, f)
	case "sendAll":
		return frame{}, p.sendAll(ctx, f)
	case "request":
		var opts []client.SendOption
		if f.Track {
			opts = append(opts, client.WithFirst(time.Hour))
		}
		if f.Key != "" || f.Kind == "emptyKey" {
			opts = append(opts, client.WithRequestKey(f.Key))
		}
		if f.Name != "" {
			opts = append(opts, client.WithMessageID(f.Name))
		}
		reply, err := p.Request(ctx, f.To, []byte(f.Text), opts...)
		if err != nil {
			return frame{}, err
		}
		return frame{Text: string(reply.Payload), Source: reply.Source}, nil
	case "setFilter":
		return frame{}, p.SetFilters(ctx, client.Filter{Kind: f.Kind, Subjects: f.Texts})

	case "serve":
		handler, opts := p.onCall, []client.ServeOption{client.ServeConcurrency(f.Concurrency), client.ServeWhenBusy(client.WhenBusy(f.WhenBusy))}
		if f.Scripted {
			handler = p.scriptHandler(f.Text, f.Script)
		}
		if f.Messages {
			opts = append(opts, client.ServeMessages())
		}
		if f.Resumable {
			opts = append(opts, client.ServeResumable(), client.ServeOldest(int(f.Oldest)), client.ServeOnError(client.OnError(f.OnError)))
		}
		if f.Number != 0 {
			opts = append(opts, client.ServeVersion(int(f.Number)))
		}
		if f.VersionZero {
			ctx = versionzero.With(ctx)
		}
		go func() {
			if err := p.Serve(ctx, handler, opts...); err != nil {
				log.Print(err)
			}
		}()
		return frame{}, nil
	case "call":
		return p.keep(p.Call(ctx, f.To, f.Text, callOptions(f)...))
	case "attach":
		return p.keep(p.Attach(ctx, f.Task, client.AfterEvent(uint64(f.Number))))
	case "read":
		return p.read(ctx, p.answer(f), f.Number)
	case "answer":
		if f.Number != 0 {
			return frame{}, p.answer(f).ReplyTo(ctx, uint64(f.Number), f.Text)
		}
		return frame{}, p.answer(f).Reply(ctx, f.Text)
	case "sendToCall":
		return frame{}, p.answer(f).Send(ctx, f.Text)
	case "cancelCall":
		return frame{}, p.answer(f).Cancel(ctx)
	case "conversation":
		calls, _, err := p.Conversation(ctx, client.ConversationFilter{ContextID: f.Context, Workspace: f.Workspace})
		var messages []client.ChatMessage
		for _, call := range calls {
			messages = append(messages, call.Messages...)
		}
		return transcript(messages, err)
	case "conversations":
		return p.conversations(ctx, f)
	case "renameConversation":
		return frame{}, p.RenameConversation(ctx, f.Workspace, f.Context, f.Text)
	case "deleteConversation":
		return frame{}, p.DeleteConversation(ctx, f.Workspace, f.Context)
	case "questions":
		return p.questions(ctx, f)
	}
	return p.executeTask(ctx, f)
}

func callOptions(f frame) []client.CallOption {
	opts := []client.CallOption{
		client.InConversation(f.Context), client.WithCallKey(f.Key), client.WithWhenBusy(client.WhenBusy(f.WhenBusy)),
		client.Replacing(f.Replaces), client.LastSeen(f.LastSeen),
	}
	if f.Attempt > 0 {
		opts = append(opts, client.WithCallAttempts(f.Attempt))
	}
	if f.DeadlineMs > 0 {
		opts = append(opts, client.WithCallDeadline(time.Duration(f.DeadlineMs)*time.Millisecond))
	}
	return opts
}

// conversations lists each as context|title|target|question.
func (p *peer) conversations(ctx context.Context, f frame) (result frame, _ error) {
	for c, err := range p.Conversations(ctx, f.Workspace) {
		if err != nil {
			return frame{}, err
		}
		question := cmp.Or(c.Question, &client.Question{})
		result.Texts = append(result.Texts, strings.Join([]string{c.ContextID, c.Title, c.Target, question.Text}, "|"))
	}
	return result, nil
}

// questions lists each as text|data|choices, and replies to it if the command has a text.
func (p *peer) questions(ctx context.Context, f frame) (result frame, _ error) {
	for q, err := range p.Questions(ctx, "") {
		if err == nil && f.Text != "" {
			err = q.Reply(ctx, f.Text)
		}
		if err != nil {
			return frame{}, err
		}
		result.Texts = append(result.Texts, fmt.Sprintf("%s|%s|%s", q.Text, q.Data, strings.Join(q.Choices, ",")))
	}
	return result, nil
}

func (p *peer) executeState(ctx context.Context, f frame) (result frame, err error) {
	var value []byte
	switch keys := p.Keys(client.KeySpace{User: f.User}); f.Op {
	case "get":
		value, err = keys.Get(ctx, f.Key)
	case "put":
		err = keys.Put(ctx, f.Key, []byte(f.Text), 0)
	case "putIfAbsent":
		result.Applied, err = keys.PutNew(ctx, f.Key, []byte(f.Text), 0)
	case "swap":
		result.Applied, _, err = keys.Swap(ctx, f.Key, []byte(f.Old), []byte(f.Text), 0)
	case "add":
		result.Number, err = keys.Add(ctx, f.Key, f.Number, 0)
	case "delete":
		err = keys.Delete(ctx, f.Key)
	case "list":
		for item, err := range keys.List(ctx, f.Key) {
			if err != nil {
				return frame{}, err
			}
			result.Texts = append(result.Texts, fmt.Sprintf("%s=%s", item.Key, item.Value))
		}
	case "saveCheckpoint":
		err = p.SaveCheckpoint(ctx, f.Key, []byte(f.Text), client.DefaultTTL)
	case "loadCheckpoint":
		var saved client.Checkpoint
		saved, err = p.LoadCheckpoint(ctx, f.Key)
		value, result.Applied = saved.Data, !saved.SavedAt.IsZero()
	case "deleteCheckpoint":
		err = p.DeleteCheckpoint(ctx, f.Key)
	case "listCheckpoints":
		result.Texts, err = p.Checkpoints(ctx, f.Key)
	default:
		err = fmt.Errorf("unknown command %q", f.Op)
	}
	result.Text = string(value)
	return result, err
}

func (r *handlerRun) execute(ctx context.Context, f frame) (_ frame, err error) {
	switch f.Op {
	case "finish":
		r.finish <- f
	case "report":
		err = r.task.Report(ctx, progressOf(f))
	case "failTask":
		err = r.task.Fail(ctx, f.Reason)
	case "nack":
		r.message.Nack(f.Reason)
	case "reply":
		_, err = r.message.Reply(ctx, []byte(f.Text))
	case "write":
		err = r.write(f)
	case "writeJSON":
		err = r.call.WriteData(f.Name, "application/json", []byte(f.Data))
	case "history":
		if f.Finished {
			return transcript(r.call.FinishedHistory(ctx))
		}
		return transcript(r.call.History(ctx))
	default:
		err = fmt.Errorf("unknown command %q", f.Op)
	}
	return frame{}, err
}

func (r *handlerRun) write(f frame) error {
	pieces := f.Texts
	for i := range min(f.Units, len(f.Text)) {
		pieces = append(pieces, f.Text[i:i+1])
	}
	if pieces == nil {
		pieces = []string{f.Text}
	}
	for _, piece := range pieces {
		if _, err := r.call.Output(f.Name).Write([]byte(piece)); err != nil {
			return err
		}
	}
	return nil
}

func (p *peer) send(ctx context.Context, f frame) (frame, error) {
	opts := []client.SendOption{client.WithSubject(f.Subject), client.WithMetadata(f.Metadata)}
	if f.Key != "" {
		opts = append(opts, client.WithMessageID(f.Key))
	}
	if f.Track {
		opts = append(opts, client.WithFirst(0))
	}
	r, err := p.Send(ctx, f.To, []byte(f.Text), opts...)
	return frame{Key: r.MessageID, Outcome: r.Outcome.String(), Duplicate: r.Duplicate, NoConsumers: r.NoConsumers}, err
}

func (p *peer) sendAll(ctx context.Context, f frame) error {
	var sends []*client.Pending
	for _, text := range f.Texts {
		pending, err := p.SendAsync(ctx, f.To, []byte(text))
		if err != nil {
			return err
		}
		sends = append(sends, pending)
	}
	for _, pending := range sends {
		if _, err := pending.Wait(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (p *peer) keep(a *client.Answer, err error) (frame, error) {
	if err != nil {
		return frame{}, err
	}
	p.answers.Store(a.ID, a)
	return frame{Task: a.ID}, nil
}

func (p *peer) answer(f frame) *client.Answer {
	a, _ := p.answers.Load(f.Task)
	return a.(*client.Answer)
}

func (p *peer) read(ctx context.Context, a *client.Answer, until int64) (frame, error) {
	for e, err := range a.Events(ctx) {
		if err != nil {
			return frame{}, err
		}
		event := frame{Event: "output", Task: a.ID, Number: int64(e.Seq), Kind: string(e.Kind), Name: e.Name, Text: e.Text, Held: e.Held}
		if e.Text == "" {
			event.Data = string(e.Data)
		}
		if p.emit(event); event.Number == until {
			return frame{}, nil
		}
	}
	text, err := a.Text(ctx)
	return frame{Text: text}, err
}

func transcript(messages []client.ChatMessage, err error) (result frame, _ error) {
	for _, m := range messages {
		if m.Unread {
			m.Role = "unread"
		}
		result.Texts = append(result.Texts, string(m.Role)+":"+m.Text)
	}
	return result, err
}
