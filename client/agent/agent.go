// Package agent routes messages, requests and tasks to typed handlers.
//
//	a := agent.New()
//	agent.OnMessage(a, "invoice.uploaded", startImport)
//	agent.OnRequest(a, "tax.rate", taxRate)
//	agent.OnTask(a, "import", runImport)
//	err := a.Run(ctx, client.Options{})
//
// Payloads are plain JSON, so the other side can use any SDK. A handler that needs no payload takes
// a struct{}, and then also accepts an empty one.
//
// If no handler takes a message, or its payload cannot be decoded, it becomes a dead letter at once,
// with the cause. Such a task fails without a further attempt. A broadcast that no handler takes is
// acknowledged. A pool's job or task that no handler takes first waits for a newer worker, as [client.Unhandled]
// describes. A handler's own error has the same effect as in package [client].
//
// An agent that must remember something between messages, or needs timers, keeps a [State]. [Host] runs thousands of
// agents in one process.
package agent

import (
	"context"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Agent is a set of handlers. Register them all before you call Run or Configure.
type Agent struct {
	// Accept, if it is set, runs before each handler of a message or request, for example to check the
	// sender. If it returns an error, that is the message's result, and the handler does not run.
	Accept func(m *client.Message) error
	// RetryUnknown has no effect. A pool's task or job that no handler takes always waits for a newer worker.
	RetryUnknown bool

	routes []route
	tasks  map[string]taskHandler
	served served

	committers *committers // nil without a State
}

type taskHandler = func(context.Context, *client.TaskRun) error

type route struct {
	pattern string
	filter  *subject.Filter
	handle  client.Handler
}

// New returns an agent without handlers.
func New() *Agent { return &Agent{} }

// OnMessage handles the messages whose subject matches a pattern. As in a [client.Filter], "*" is one
// segment, and a final "#" any number of them. The first registered pattern that matches gets the
// message. OnMessage panics if the pattern is invalid or already registered.
func OnMessage[T any](a *Agent, pattern string, handler func(context.Context, *client.Message, T) error) {
	filter := mustCompile(pattern)
	if slices.ContainsFunc(a.routes, func(r route) bool { return r.pattern == pattern }) {
		panic(fmt.Sprintf("agent: the pattern %q already has a handler", pattern))
	}
	a.routes = append(a.routes, route{pattern, filter, func(ctx context.Context, m *client.Message) error {
		value, err := decode[T]("payload", m.Payload)
		if err != nil {
			return client.DeadLetter(err)
		}
		return handler(ctx, m, value)
	}})
}

func mustCompile(pattern string) *subject.Filter {
	filter, err := subject.NewFilter(pattern)
	if err != nil {
		panic(fmt.Sprintf("agent: the pattern %q is invalid: %v", pattern, err))
	}
	return filter
}

// OnRequest is [OnMessage] for a handler whose result is the reply. To give the requester an error,
// return it in [client.Drop].
//
// If the reply is denied, too large or cannot be encoded, the request becomes a dead letter. So does
// one whose [client.ReplyTo] is not its sender, who could otherwise send with the agent's permissions.
func OnRequest[T, R any](a *Agent, pattern string, handler func(context.Context, *client.Message, T) (R, error)) {
	OnMessage(a, pattern, func(ctx context.Context, m *client.Message, value T) error {
		if err := checkReplyTo(m); err != nil {
			return err
		}
		result, err := handler(ctx, m, value)
		if err != nil {
			return err
		}
		return reply(ctx, m, result)
	})
}

func checkReplyTo(m *client.Message) error {
	if to := m.Metadata[client.ReplyTo]; to != "" && to != m.Source {
		return client.DeadLetter(fmt.Errorf("the request wants its reply at %q, which is not its sender", to))
	}
	return nil
}

func reply(ctx context.Context, m *client.Message, result any) error {
	payload, err := encode("reply", result)
	if err == nil {
		_, err = m.Reply(ctx, payload)
	}
	switch client.CodeOf(err) {
	case client.CodePermissionDenied, client.CodePayloadTooLarge, client.CodeInvalidArgument, client.CodeInvalidTopic:
		// An encoder's error can quote the result. tasks.hide_errors hides a DeadLetter that is wrapped.
		return fmt.Errorf("the reply cannot be sent: %w", client.DeadLetter(err))
	}
	return err
}

// OnTask handles the tasks of exactly one [client.TaskSpec.Type], as a [client.Options.TaskHandler]
// does. It panics if the type is already registered.
func OnTask[T any](a *Agent, taskType string, handler func(context.Context, *client.TaskRun, T) error) {
	if a.tasks[taskType] != nil {
		panic(fmt.Sprintf("agent: the task type %q already has a handler", taskType))
	}
	if a.tasks == nil {
		a.tasks = map[string]taskHandler{}
	}
	a.tasks[taskType] = func(ctx context.Context, task *client.TaskRun) error {
		value, err := decode[T]("payload", task.Payload)
		if err != nil {
			return client.Drop(err)
		}
		return handler(ctx, task, value)
	}
}

// Run connects, and serves until SIGTERM, SIGINT or the end of ctx. It then lets the running handlers
// finish, as [client.Run] does. With the zero Options, it uses the environment that `gateway run` sets.
func (a *Agent) Run(ctx context.Context, o client.Options) error {
	a.Configure(&o)
	return client.Run(ctx, o, a.served.call, a.served.options...)
}

// Configure sets Handler, TaskHandler and the handler of [OnHTTP], for a program that connects
// by itself. Such a program serves calls with [client.Client.Serve]. A Handler or TaskHandler that is already
// set gets what no typed handler takes.
func (a *Agent) Configure(o *client.Options) {
	otherMessages, otherTasks := o.Handler, o.TaskHandler
	if a.committers != nil {
		a.committers.configure(o)
	}
	o.Handler = func(ctx context.Context, m *client.Message) error {
		return a.handleMessage(ctx, m, otherMessages)
	}
	if a.served.http != nil {
		o.HTTPHandler = a.served.http
	}
	o.TaskHandler = func(ctx context.Context, task *client.TaskRun) error {
		if handle := a.tasks[task.Type]; handle != nil {
			return handle(ctx, task)
		}
		if otherTasks != nil {
			return otherTasks(ctx, task)
		}
		return client.Unhandled(fmt.Errorf("no handler takes the task type %q", task.Type))
	}
}

func (a *Agent) handleMessage(ctx context.Context, m *client.Message, fallback client.Handler) error {
	if a.committers != nil {
		if isRefusedSend(m) {
			return retryRefusedSend(ctx, m)
		}
		if p, isEnd := groupEndOf(m); isEnd {
			return a.committers.of(m.Client()).handleEnd(ctx, m, p)
		}
	}
	handle, name := fallback, []byte(m.Subject)
	if i := slices.IndexFunc(a.routes, func(r route) bool { return r.filter.Match(name) }); i >= 0 {
		handle = a.routes[i].handle
	}
	switch {
	case handle == nil && ParseAddress(m.Topic).isBroadcast():
		m.Ack() // also with ExplicitAcks
		return nil
	case handle == nil:
		return client.Unhandled(fmt.Errorf("no handler takes the subject %q", m.Subject))
	case a.Accept != nil:
		if err := a.Accept(m); err != nil {
			return err
		}
	}
	return handle(ctx, m)
}
