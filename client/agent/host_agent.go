package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	// firstTurn is how long a new agent keeps its place while it waits for the work that has launched it.
	firstTurn = 5 * time.Second
	// quotaTurn is how long an agent keeps its place after its start or its last work, if it waits for a quota.
	quotaTurn = time.Second
)

// hosted is one launch of an agent in a host.
type hosted struct {
	launch *client.Assignment
	log    *slog.Logger
	client atomic.Pointer[client.Client] // nil until it has connected
	state  *committer                    // it is set before client, and stays nil without a State
	err    error                         // why it has ended; the host reads it after that
	// The host's goroutine owns stop, which makes the agent close, and closing.
	stop    context.CancelFunc
	closing bool

	mu       sync.Mutex
	running  int // handlers
	worked   bool
	activeAt time.Time
}

// runAgent runs an agent from its wait for a place until it has closed, which it does when ctx ends.
func (h *host) runAgent(ctx context.Context, a *hosted) {
	defer func() { h.ended <- a }()
	select {
	case h.places <- struct{}{}: // the agent that makes room may still be closing
		defer func() { <-h.places }()
	case <-ctx.Done():
		return
	}
	agent := a.create(h.create)
	if agent == nil || ctx.Err() != nil {
		return
	}
	// If Connect were cancelled, the gateway could take the end of the new session for a crash.
	c, err := client.Connect(context.WithoutCancel(ctx), a.options(h.Client, agent))
	if err != nil {
		a.err = fmt.Errorf("the agent cannot connect: %w", err)
		return
	}
	a.mu.Lock()
	a.activeAt = time.Now()
	a.mu.Unlock()
	if agent.committers != nil {
		a.state = agent.committers.of(c)
		a.state.quota.hosted.Store(true)
	}
	a.client.Store(c)
	a.err = c.Run(ctx, a.countCalls(agent.served.call), agent.served.options...)
}

// create calls the program's function, and sets a.err unless that returns an agent. The value of a panic may hold
// secrets, so only the log gets it.
func (a *hosted) create(create func(Address) *Agent) (agent *Agent) {
	defer func() {
		if recovered := recover(); recovered != nil {
			a.log.Error("creating an agent panicked", "panic", fmt.Sprint(recovered), "stack", string(debug.Stack()))
			a.err = errors.New("the host's function that creates the agent panicked")
		} else if agent == nil {
			a.err = errors.New("the host's function returned no agent")
		}
	}()
	return create(ParseAddress(a.launch.Identity))
}

// options returns the options of the agent's client, from those of its host.
func (a *hosted) options(o client.Options, agent *Agent) client.Options {
	o.Identity = client.Agent(a.launch.Workspace, a.launch.Implementation, a.launch.Specifier)
	if ParseAddress(a.launch.Identity).Kind == "tu" {
		o.Identity = client.UniqueTask(a.launch.Workspace, a.launch.Implementation, a.launch.Specifier)
	}
	o.Token, o.TokenSource, o.APIKey, o.TaskToken, o.Logger = "", nil, "", a.launch.Token, a.log
	// The gateway may not have released the identity of the previous launch yet.
	o.WaitForIdentity = cmp.Or(o.WaitForIdentity, o.ConnectTimeout, client.DefaultConnectTimeout)

	takesAll := o.Handler != nil
	agent.Configure(&o)
	messages, tasks, requests := o.Handler, o.TaskHandler, o.HTTPHandler
	o.Handler = func(ctx context.Context, m *client.Message) error {
		if takesAll || !agent.ignores(m) {
			a.begin()
			defer a.end()
		}
		return messages(ctx, m)
	}
	o.TaskHandler = func(ctx context.Context, task *client.TaskRun) error {
		a.begin()
		defer a.end()
		return tasks(ctx, task)
	}
	if requests != nil {
		o.HTTPHandler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			a.begin()
			defer a.end()
			requests.ServeHTTP(w, r)
		})
	}
	return o
}

// ignores reports whether a message is a broadcast that no typed handler takes.
func (a *Agent) ignores(m *client.Message) bool {
	return ParseAddress(m.Topic).isBroadcast() && !slices.ContainsFunc(a.routes, func(r route) bool { return r.filter.Match([]byte(m.Subject)) })
}

// countCalls makes a handler, which may be nil, count as activity.
func (a *hosted) countCalls(handler client.CallHandler) client.CallHandler {
	if handler == nil {
		return nil
	}
	return func(ctx context.Context, call *client.Call) error {
		a.begin()
		defer a.end()
		return handler(ctx, call)
	}
}

func (a *hosted) begin() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.running++
}

func (a *hosted) end() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.running--
	a.worked, a.activeAt = true, time.Now()
}

// idleFor returns the time since the agent's last work. ok is false if it is connecting, working or closing.
func (a *hosted) idleFor(now time.Time) (idle time.Duration, ok bool) {
	c := a.client.Load()
	if c == nil || a.closing || c.Handling() { // that covers the backoff of a message, during which no handler runs
		return 0, false
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	return now.Sub(a.activeAt), a.running == 0
}

// replaceableFor returns the time since the agent's last work. ok is true if the agent may give its place to another
// one, because it is idle or all its handlers wait for a quota, and it has had its turn.
func (a *hosted) replaceableFor(now time.Time) (unused time.Duration, ok bool) {
	_, isIdle := a.idleFor(now)
	waiting := 0
	if a.client.Load() != nil && !a.closing && a.state != nil {
		waiting = a.state.quota.waitingHandlers()
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	unused = now.Sub(a.activeAt)
	if isIdle {
		return unused, a.worked || unused >= firstTurn
	}
	return unused, waiting > 0 && waiting == a.running && unused >= quotaTurn
}
