package demo

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// workSteps is the number of steps in the greeter's work, and workPace the default of
	// [Options.Pace].
	workSteps = 12
	workPace  = 600 * time.Millisecond
	// maxWorks bounds the greeter's concurrent jobs. It declines further ones.
	maxWorks = 8
	// maxQuoted bounds the text that it quotes, in bytes.
	maxQuoted = 500
)

// Stay keeps the greeter connected after the demo. It answers calls, replies to messages, and
// reports progress when it is asked to work. Stay returns when ctx or the session ends.
func Stay(ctx context.Context, o Options) error {
	if o.Pace <= 0 {
		o.Pace = workPace
	}
	c, err := o.dial(ctx, client.Options{
		Identity:    client.Agent(Workspace, "greeter", "1"),
		TokenSource: func(context.Context) (string, error) { return o.AgentToken(Workspace, "greeter", "1") },
		Card:        &client.Card{Name: "Greeter", Description: "Greets you. Write work, ask or fail to see more."},
	})
	if err != nil {
		return fmt.Errorf("%s could not connect: %w", Greeter, err)
	}
	g := &greeter{o: o, c: c, free: make(chan struct{}, maxWorks)}
	serving, stop := context.WithCancel(ctx)
	defer stop()
	var served error
	g.works.Go(func() { served = c.Serve(serving, g.serve) })
	for {
		m, err := c.Receive(ctx)
		if err != nil {
			stop()
			g.works.Wait()
			leaving, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
			defer cancel()
			closed := c.Close(leaving)
			if ctx.Err() != nil {
				return nil
			}
			return errors.Join(err, served, closed)
		}
		g.answer(ctx, m)
		m.Ack()
	}
}

// greeter is the agent that stays connected.
type greeter struct {
	o     Options
	c     *client.Client
	free  chan struct{} // a semaphore for its jobs
	works sync.WaitGroup
}

// answer replies to a message. It does not wait for a job that it starts.
func (g *greeter) answer(ctx context.Context, m *client.Message) {
	said := strings.ToValidUTF8(string(m.Payload), "�")
	switch {
	case m.Type != client.Chat:
		return
	case !strings.Contains(strings.ToLower(said), "work"):
		g.say(ctx, m, fmt.Sprintf("Hello, %s! You wrote: %s\nWrite “work” to see a task report its progress.", m.Source, shorten(said)))
		return
	}
	select {
	case g.free <- struct{}{}:
	default:
		g.say(ctx, m, "I am busy; try again in a moment.")
		return
	}
	g.works.Go(func() {
		defer func() { <-g.free }()
		if err := g.work(ctx, m); err != nil && ctx.Err() == nil {
			g.say(ctx, m, "That did not work: "+err.Error())
		}
	})
}

// say sends a reply, on a best-effort basis.
func (g *greeter) say(ctx context.Context, m *client.Message, text string) {
	_, _ = m.Reply(ctx, []byte(text), client.WithType(client.Chat))
}

// work runs a slow job as a task, and reports its progress.
func (g *greeter) work(ctx context.Context, m *client.Message) error {
	id, err := g.c.CreateTask(ctx, client.TaskSpec{Type: "demo", Metadata: map[string]string{"asked-by": m.Source}})
	if err != nil {
		return err
	}
	g.say(ctx, m, "Working on it. The task is "+id+".")
	if err := g.count(ctx, id, func(int) error { return nil }); err != nil {
		return err
	}
	if _, err := g.c.CompleteTask(ctx, id); err != nil {
		return err
	}
	g.say(ctx, m, fmt.Sprintf("Done: I have counted to %d.", workSteps))
	return nil
}

// count runs the steps of a slow job, reports the progress of its task, and calls counted after each step.
func (g *greeter) count(ctx context.Context, id string, counted func(n int) error) error {
	for step := range workSteps {
		// The next report replaces a lost one.
		_ = g.c.Report(ctx, client.Progress{
			TaskID: id, State: "counting", Completion: float64(step) / workSteps, Summary: fmt.Sprintf("counted to %d of %d", step, workSteps),
			Step: client.Step{Name: "count", Number: step + 1, Of: workSteps},
		})
		if !delay.Sleep(ctx, g.o.Pace) {
			return ctx.Err()
		}
		if err := counted(step + 1); err != nil {
			return err
		}
	}
	_ = g.c.Report(ctx, client.Progress{TaskID: id, State: "done", Completion: 1, Summary: fmt.Sprintf("counted to %d", workSteps)})
	return nil
}

// shorten truncates a text to maxQuoted bytes.
func shorten(text string) string {
	if len(text) <= maxQuoted {
		return text
	}
	return strings.ToValidUTF8(text[:maxQuoted], "") + "…"
}
