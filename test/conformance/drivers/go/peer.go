package main

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// peer is one client with its handlers.
type peer struct {
	*client.Client
	name    string
	answers sync.Map // *client.Answer by task id
	runs    sync.Map // *handlerRun by handle
	handles atomic.Int32
}

// handlerRun is a run of a handler or token source.
type handlerRun struct {
	message *client.Message
	call    *client.Call
	task    *client.TaskRun
	finish  chan frame
}

func (p *peer) connect(ctx context.Context, f frame) (frame, error) {
	opts := client.Options{
		Addr: f.Addrs[0], Others: f.Addrs[1:], Workspace: f.Workspace, Token: f.Token, TaskToken: f.TaskToken, Durable: f.Durable,
		Concurrency: f.Concurrency, Unordered: f.Unordered, MaxTasks: f.MaxTasks, Handler: p.onMessage, OnNotice: p.onNotice,
		InOrder: f.InOrder, ExplicitAcks: f.ExplicitAcks,
		ConnectTimeout: 10 * time.Minute, // the scenario bounds the wait
	}
	switch part := strings.Split(f.Identity, "::"); part[0] {
	case "ag":
		if opts.Identity = client.AgentReplica(part[1], part[2]); len(part) > 3 {
			opts.Identity = client.Agent(part[1], part[2], part[3])
		}
	case "sv":
		opts.Identity = client.ServiceReplica(part[1])
	case "ta":
		opts.Identity = client.Task(part[1], part[2])
	case "us":
		opts.Identity = client.User(part[1], part[2])
	case "orc":
		opts.Identity = client.Orchestrator(part[1], part[2], part[2])
	}
	if f.TaskHandler {
		opts.TaskHandler = p.onTask
	}
	if f.TokenSource {
		opts.TokenSource = func(ctx context.Context) (string, error) {
			end, err := p.await(ctx, &handlerRun{}, frame{Event: "token"})
			return end.Text, err
		}
	}
	var err error
	p.Client, err = client.Connect(ctx, opts)
	if err != nil {
		return frame{}, err
	}
	return frame{Source: p.Address()}, nil
}

func (p *peer) emit(f frame) {
	f.Client = p.name
	emit(f)
}

// await announces a run, and returns its "finish" command.
func (p *peer) await(ctx context.Context, r *handlerRun, event frame) (frame, error) {
	r.finish, event.Handle = make(chan frame, 1), int(p.handles.Add(1))
	p.runs.Store(event.Handle, r)
	p.emit(event)
	select {
	case end := <-r.finish:
		for _, text := range end.Texts {
			if _, err := p.Post(ctx, end.To, []byte(text)); err != nil {
				return frame{}, err
			}
		}
		return end, nil
	case <-ctx.Done():
		p.emit(frame{Event: "cancelled", Handle: event.Handle})
		if event.Text == "stubborn" {
			return <-r.finish, nil
		}
		return frame{}, ctx.Err()
	}
}

// relay performs the next operation of a relayed text, and reports whether it has one.
func (p *peer) relay(ctx context.Context, text string) (relayed bool, err error) {
	op, rest, _ := strings.Cut(text, ",")
	rest = "relay:" + rest
	switch op {
	case "relay:send":
		_, err = p.Send(ctx, p.Address(), []byte(rest))
	case "relay:createTask":
		_, err = p.CreateTask(ctx, client.TaskSpec{For: p.Address(), Payload: []byte(rest)})
	case "relay:call":
		_, err = p.Call(ctx, p.Address(), rest)
	default:
		return false, nil
	}
	return true, err
}

func (p *peer) onMessage(ctx context.Context, m *client.Message) error {
	if strings.HasPrefix(string(m.Payload), tasksPrefix) {
		return p.createTasks(ctx, string(m.Payload), m.Key())
	}
	relayed, err := p.relay(ctx, string(m.Payload))
	if relayed {
		return err
	}
	event := frame{Event: "message", Source: m.Source, To: m.Topic, Key: m.ID, Text: string(m.Payload), Subject: m.Subject, Metadata: m.Metadata, Attempt: m.Attempt, Roles: m.Roles}
	if m.Subject == "keyed" {
		event.Name = m.Key()
	}
	if !strings.HasPrefix(event.Text, "hold") {
		p.emit(event)
		return nil
	}
	return failure(p.await(ctx, &handlerRun{message: m}, event))
}

// failure ends a handler as its "finish" command says.
func failure(end frame, err error) error {
	switch {
	case end.Outcome == "panic":
		panic(end.Reason)
	case end.Outcome == "exit":
		runtime.Goexit()
	case end.Outcome == "drop":
		return client.Drop(errors.New(end.Reason))
	case end.Outcome == "wrappedDrop":
		return errors.Join(errors.New(end.Reason), client.Drop(errors.New("dropped")))
	case end.Outcome == "unhandled":
		return client.Unhandled(errors.New(end.Reason))
	case end.Outcome == "deadLetter":
		return client.DeadLetter(errors.New(end.Reason))
	case end.DelayMs > 0:
		return client.RetryAfter(errors.New(end.Reason), time.Duration(end.DelayMs)*time.Millisecond)
	case end.Outcome == "fail":
		return errors.New(end.Reason)
	}
	return err
}

func (p *peer) onCall(ctx context.Context, call *client.Call) error {
	if strings.HasPrefix(call.Text, tasksPrefix) {
		return p.createTasksOfCall(ctx, call)
	}
	relayed, err := p.relay(ctx, call.Text)
	if relayed {
		return err
	}
	end, err := p.await(ctx, &handlerRun{call: call}, frame{
		Event: "call", Task: call.ID, Source: call.Caller, Text: call.Text, Context: call.ContextID, Attempt: call.Attempt, Resumed: call.Resumed, Roles: call.Roles,
	})
	if end.Outcome == "ask" {
		return call.NeedsInput(end.Text)
	}
	return failure(end, err)
}

func (p *peer) onNotice(notice client.Notice) {
	switch n := notice.(type) {
	case client.Connected:
		if n.Session.Resumed {
			p.emit(frame{Event: "resumed"})
		}
	case client.Disconnected:
		p.emit(frame{Event: "disconnected"})
	case client.DeadLettered:
		p.emit(frame{Event: "deadLetter", Key: n.MessageID, To: n.Topic, Kind: n.Reason, Attempt: n.Attempts, Reason: n.LastError, Source: n.FailedBy})
	case client.Progressed:
		r := n.Progress
		p.emit(frame{Event: "progress", Task: r.TaskID, Status: r.State, Text: r.Summary, Completion: r.Completion, Source: r.Source})
	case client.TaskChanged:
		p.emit(frame{Event: "changed", Task: n.ID, Status: string(n.Status), Text: summaryOf(n.Progress)})
	case client.TaskAssigned:
		p.emit(frame{Event: "assigned", Task: n.ID, Text: string(n.Payload), Metadata: n.Metadata, Attempt: n.Attempt})
	case client.TaskInherited:
		p.emit(frame{Event: "inherited", Task: n.Task.ID, Status: string(n.Status)})
	case client.Assigned:
		p.emit(frame{Event: "launch", Identity: n.Assignment.Identity, TaskToken: n.Assignment.Token})
	}
}
