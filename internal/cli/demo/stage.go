package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/client"
)

// Options locate the gateway and provide credentials.
type Options struct {
	// Addr is the gateway's gRPC address.
	Addr string
	// AgentToken, UserToken and LauncherToken return tokens.
	AgentToken    func(workspace, impl, spec string) (string, error)
	UserToken     func(user, workspace string) (string, error)
	LauncherToken func(workspace, impl string) (string, error)
	// Tree draws the tree of a call, as an operator sees it. It may be nil.
	Tree func(ctx context.Context, call string) (string, error)
	// Out receives the output, line by line.
	Out io.Writer
	// Timeout bounds each wait; default 30 s.
	Timeout time.Duration
	// Pace is how long a step of the greeter's work takes; default 600 ms.
	Pace time.Duration
	// Hold makes a call that works wait for its cancellation after two steps. A test can then stop
	// the call without racing its end.
	Hold bool
	// DialOptions are added to those of the SDK.
	DialOptions []grpc.DialOption
}

// dial connects a client to the gateway.
func (o Options) dial(ctx context.Context, options client.Options) (*client.Client, error) {
	options.Addr, options.DialOptions, options.Name = o.Addr, o.DialOptions, "gateway-demo"
	options.Logger = slog.New(slog.DiscardHandler) // the demo prints its own output
	return client.Connect(ctx, options)
}

// closeSoon closes a client, even if ctx has ended.
func closeSoon(ctx context.Context, c *client.Client) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
	defer cancel()
	_ = c.Close(ctx)
}

// stage holds the clients of the scenes. One goroutine uses it.
type stage struct {
	o      Options
	events []Event
	actors []*actor // connected clients
	user   *actor
	agent  *actor
	unread []string // the backlog of the offline agent
}

// actor is a connected client.
type actor struct {
	c       *client.Client
	name    string
	reports chan client.Progress
}

func (s *stage) tell(e Event) {
	s.events = append(s.events, e)
	fmt.Fprintln(s.o.Out, e.Line())
}

func (s *stage) good(format string, args ...any) {
	s.tell(Event{Kind: Good, Text: fmt.Sprintf(format, args...)})
}

func (s *stage) bad(format string, args ...any) {
	s.tell(Event{Kind: Bad, Text: fmt.Sprintf(format, args...)})
}

// connect connects a client.
func (s *stage) connect(ctx context.Context, id client.Identity, workspace, token string) (*actor, error) {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	reports := make(chan client.Progress, 64)
	c, err := s.o.dial(ctx, client.Options{Identity: id, Workspace: workspace, Token: token, OnNotice: func(n client.Notice) {
		if progressed, ok := n.(client.Progressed); ok {
			select {
			case reports <- progressed.Progress:
			default: // no scene reads this client's reports
			}
		}
	}})
	if err != nil {
		return nil, fmt.Errorf("%s could not connect: %w", id, err)
	}
	a := &actor{c: c, name: c.Address(), reports: reports}
	s.actors = append(s.actors, a)
	s.tell(Event{Kind: Connected, Who: a.name})
	return a, nil
}

// enter connects a client, and returns and acknowledges its backlog. The client sends a message to
// itself; when that arrives, the backlog is complete.
func (s *stage) enter(ctx context.Context, id client.Identity, workspace, token string) (*actor, []*client.Message, error) {
	a, err := s.connect(ctx, id, workspace, token)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	receipt, err := a.c.Send(ctx, a.name, []byte("backlog check"), client.WithType(client.Control))
	if err != nil {
		return nil, nil, fmt.Errorf("%s could not check its backlog: %w", a.name, err)
	}
	var waiting []*client.Message
	for {
		m, err := a.c.Receive(ctx)
		if err != nil {
			return nil, nil, fmt.Errorf("%s was still waiting for its backlog: %w", a.name, err)
		}
		m.Ack()
		if m.Source == a.name && m.ID == receipt.MessageID {
			return a, waiting, nil
		}
		if m.Source == a.name && m.Type == client.Control {
			continue // from an earlier, interrupted run
		}
		waiting = append(waiting, m)
		position, _ := m.Position()
		s.tell(Event{Kind: Waited, Who: a.name, From: m.Source, Text: string(m.Payload), Position: position, RedeliveryFlag: m.Redelivered})
	}
}

// leave disconnects a client.
func (s *stage) leave(ctx context.Context, a *actor) error {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	if err := a.c.Close(ctx); err != nil {
		return fmt.Errorf("%s could not disconnect: %w", a.name, err)
	}
	for i := range s.actors {
		if s.actors[i] == a {
			s.actors = append(s.actors[:i], s.actors[i+1:]...)
			break
		}
	}
	s.tell(Event{Kind: Left, Who: a.name})
	return nil
}

// send sends a text and prints the result. refused is the gateway's error, and err any other
// failure.
func (s *stage) send(ctx context.Context, a *actor, to, text string) (refused *client.Error, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	begin := time.Now()
	kind := client.Chat
	if to == Forbidden {
		kind = client.Event // a valid type, so that only the permission is missing
	}
	_, err = a.c.Send(ctx, to, []byte(text), client.WithType(kind))
	var e *client.Error
	switch {
	case errors.As(err, &e) && !e.Retryable && ctx.Err() == nil:
		s.tell(Event{Kind: Refused, Who: a.name, To: to, Text: string(e.Code) + ": " + e.Message})
		return e, nil
	case err != nil:
		return nil, fmt.Errorf("%s could not send to %s: %w", a.name, to, err)
	}
	s.tell(Event{Kind: Stored, Who: a.name, To: to, Text: text, Took: took(begin)})
	return nil, nil
}

// receive waits for the next message and acknowledges it.
func (s *stage) receive(ctx context.Context, a *actor) (*client.Message, error) {
	ctx, cancel := context.WithTimeout(ctx, s.o.Timeout)
	defer cancel()
	m, err := a.c.Receive(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s received no message: %w", a.name, err)
	}
	m.Ack()
	position, _ := m.Position()
	s.tell(Event{Kind: Received, Who: a.name, From: m.Source, Text: string(m.Payload), Position: position, RedeliveryFlag: m.Redelivered})
	return m, nil
}

// clear disconnects the remaining clients.
func (s *stage) clear() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	for _, a := range s.actors {
		_ = a.c.Close(ctx)
	}
}

func took(begin time.Time) string {
	return fmt.Sprintf("%.1f ms", float64(time.Since(begin).Microseconds())/1000)
}
