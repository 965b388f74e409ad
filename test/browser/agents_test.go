//go:build integration

package browser

import (
	"context"
	"crypto/tls"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// stage holds the users and programs that pages interact with, by address.
type stage struct {
	mu     sync.Mutex
	actors map[string]*actor
}

// actor is a user or program that is connected through the Go SDK.
type actor struct {
	c       *client.Client
	stop    context.CancelFunc // stops serving calls; nil if it serves none
	serving sync.WaitGroup
	cues    sync.Map // a chan cue for each call id

	mu   sync.Mutex
	got  []received
	more chan struct{} // closed and replaced when got grows
}

// received is a message as the scenarios see it.
type received struct {
	From     string            `json:"from"`
	Topic    string            `json:"topic"`
	ID       string            `json:"id"`
	Text     string            `json:"text"`
	Subject  string            `json:"subject"`
	Metadata map[string]string `json:"metadata"`
}

// part describes an actor's identity and how it handles messages.
type part struct {
	// As is the address of an agent, a pool's worker, a unique task or a service.
	As string `json:"as"`
	// Does is "echo" (replies with the text), "work" (handles assigned tasks as [stage.report]
	// directs), or "" (records messages). For calls it is "serve" (follows cues), "serve twice"
	// (with two attempts), "repeat" (responds with the request), "approve", "approve tool", "approve exactly", "confirm",
	// "pay" or "remind". "fail" nacks every message that is not a replay, with the message's text as the reason.
	Does string `json:"does"`
	// Card is announced if it is set.
	Card *client.Card `json:"card"`
}

// enter connects an actor to a gateway.
func (s *stage) enter(ctx context.Context, g *gateway, ca *tls.Config, p part) (address string, err error) {
	id, claims, err := principal(p.As)
	if err != nil {
		return "", err
	}
	token, err := mint(time.Hour, claims)
	if err != nil {
		return "", err
	}
	a := &actor{more: make(chan struct{})}
	o := client.Options{
		Addr: g.GRPC, Identity: id, Token: token, TLS: ca, Name: "test/browser",
		WaitForIdentity: patience, Card: p.Card,
		Handler: func(ctx context.Context, m *client.Message) error {
			if p.Does == "fail" && m.Metadata["aether-replay-of"] == "" {
				return fmt.Errorf("cannot process %s", m.Payload)
			}
			if p.Does == "echo" {
				if _, err := m.Reply(ctx, m.Payload); err != nil {
					return err
				}
			}
			a.note(received{From: m.Source, Topic: m.Topic, ID: m.ID, Text: string(m.Payload), Subject: m.Subject, Metadata: m.Metadata})
			return nil
		},
	}
	if p.Does == "work" {
		o.OnNotice = func(n client.Notice) {
			if t, ok := n.(client.TaskAssigned); ok {
				a.note(received{ID: t.ID, Text: string(t.Payload), Subject: "task"})
			}
		}
	}
	a.c, err = client.Connect(ctx, o)
	if err != nil {
		return "", fmt.Errorf("%s: %w", p.As, err)
	}
	a.serve(ctx, p.Does)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.actors == nil {
		s.actors = map[string]*actor{}
	}
	s.actors[p.As] = a
	return a.c.Address(), nil
}

// principal returns the identity for an address, and the claims that its token needs.
func principal(name string) (client.Identity, map[string]any, error) {
	f := strings.Split(name, "::")
	switch {
	case len(f) == 4 && f[0] == "ag":
		return client.Agent(f[1], f[2], f[3]), map[string]any{"kind": "agent", "workspaces": []string{f[1]}, "impl": f[2], "spec": f[3]}, nil
	case len(f) == 4 && f[0] == "tu":
		return client.UniqueTask(f[1], f[2], f[3]), map[string]any{"kind": "task", "workspaces": []string{f[1]}, "impl": f[2], "spec": f[3]}, nil
	case len(f) == 3 && f[0] == "tb":
		return client.Task(f[1], f[2]), map[string]any{"kind": "task", "workspaces": []string{f[1]}, "impl": f[2]}, nil
	}
	return client.Identity{}, nil, fmt.Errorf("no part for %q", name)
}

func (s *stage) actor(name string) (*actor, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.actors[name]
	if a == nil {
		return nil, fmt.Errorf("%s is not on stage", name)
	}
	return a, nil
}

// leave disconnects an actor cleanly.
func (s *stage) leave(ctx context.Context, name string) error {
	a, err := s.actor(name)
	if err != nil {
		return err
	}
	s.mu.Lock()
	delete(s.actors, name)
	s.mu.Unlock()
	return a.close(ctx)
}

// clear disconnects all actors.
func (s *stage) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	for _, a := range s.actors {
		_ = a.close(ctx) // its gateway may be gone
	}
	clear(s.actors)
}

func (a *actor) note(r received) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.got = append(a.got, r)
	close(a.more)
	a.more = make(chan struct{})
}

// received waits until the actor has n messages or tasks, and returns all of them.
func (a *actor) received(ctx context.Context, n int) ([]received, error) {
	for {
		a.mu.Lock()
		got, more := a.got, a.more
		a.mu.Unlock()
		if len(got) >= n {
			return got, nil
		}
		select {
		case <-more:
		case <-ctx.Done():
			return nil, fmt.Errorf("%s got %d messages, not %d: %w", a.c.Address(), len(got), n, ctx.Err())
		}
	}
}

// line is a message that an actor sends.
type line struct {
	As       string            `json:"as"`
	To       string            `json:"to"`
	Text     string            `json:"text"`
	Subject  string            `json:"subject"`
	Metadata map[string]string `json:"metadata"`
	// Times is the number of copies; the default is one.
	Times int `json:"times"`
}

// say waits until all copies are stored, and returns the id of the last one.
func (s *stage) say(ctx context.Context, l line) (id string, err error) {
	a, err := s.actor(l.As)
	if err != nil {
		return "", err
	}
	var how []client.SendOption
	if l.Subject != "" {
		how = append(how, client.WithSubject(l.Subject))
	}
	if l.Metadata != nil {
		how = append(how, client.WithMetadata(l.Metadata))
	}
	sends := make([]*client.Pending, max(l.Times, 1))
	for i := range sends {
		if sends[i], err = a.c.SendAsync(ctx, l.To, []byte(l.Text), how...); err != nil {
			return "", err
		}
	}
	for _, send := range sends {
		receipt, err := send.Wait(ctx)
		if err != nil {
			return "", err
		}
		id = receipt.MessageID
	}
	return id, nil
}

// step is an actor's action on a task, or its progress report.
type step struct {
	As         string  `json:"as"`
	Task       string  `json:"task"`
	Does       string  `json:"does"` // "claim", "complete", "result" (completes with Summary), "fail" or "" (reports)
	Completion float64 `json:"completion"`
	Summary    string  `json:"summary"`
	State      string  `json:"state"`
	Recipient  string  `json:"recipient"`
}

func (s *stage) report(ctx context.Context, p step) error {
	a, err := s.actor(p.As)
	if err != nil {
		return err
	}
	switch p.Does {
	case "claim":
		_, err = a.c.ClaimTask(ctx, p.Task)
	case "complete":
		_, err = a.c.CompleteTask(ctx, p.Task)
	case "result":
		_, err = a.c.CompleteTaskWithResult(ctx, p.Task, p.Summary)
	case "fail":
		_, err = a.c.FailTask(ctx, p.Task, p.Summary)
	default:
		err = a.c.Report(ctx, client.Progress{
			TaskID: p.Task, Completion: p.Completion, Summary: p.Summary, State: p.State, Recipient: p.Recipient,
		})
	}
	return err
}

// task is a task that an actor creates.
type task struct {
	As   string `json:"as"`
	For  string `json:"for"`
	Pool string `json:"pool"`
	Type string `json:"type"`
	Text string `json:"text"`

	Viewer   string            `json:"viewer"`
	Metadata map[string]string `json:"metadata"`
}

func (s *stage) create(ctx context.Context, t task) (id string, err error) {
	a, err := s.actor(t.As)
	if err != nil {
		return "", err
	}
	return a.c.CreateTask(ctx, client.TaskSpec{For: t.For, Pool: t.Pool, Type: t.Type, Payload: []byte(t.Text), Viewer: t.Viewer, Metadata: t.Metadata})
}
