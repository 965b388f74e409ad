package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	cellHandlerTasks = "handler-tasks"
	cellDeadLetters  = "dead-letters"

	// deadLetterPoll is the interval at which a round reads the gateway's count of dead letters.
	deadLetterPoll = 100 * time.Millisecond
	// floorDeadLetters lets a dead letter take 1.5 times the CPU time of the previous release, which keeps it in the log.
	floorDeadLetters = 1 / 1.5
)

const aboutHandlers = "One agent sends messages of 256 bytes to agents with default options. " +
	"The time ends when each message has become a stored task or a stored dead letter."

var allServersCPU = headline{"CPU of all servers", "µs", serversCPU}

// handling is a workload in which each message has a stored effect.
type handling struct {
	name, title         string
	messages, receivers int
	handler             client.Handler
	// settle, if set, waits for effects that follow the handlers.
	settle func(ctx context.Context, d *deployment, messages int) error
}

var handlings = []handling{
	{name: cellHandlerTasks, title: "each message's handler creates a task", messages: 4000, receivers: taskCreators, handler: createTaskFor},
	{name: cellDeadLetters, title: "each message becomes a dead letter", messages: 100_000, receivers: 1, handler: giveUp, settle: awaitDeadLetters},
}

func createTaskFor(ctx context.Context, m *client.Message) error {
	_, err := m.Client().CreateTask(ctx, client.TaskSpec{Pool: taskPool, Type: "measured", Payload: m.Payload})
	return err
}

func giveUp(context.Context, *client.Message) error {
	return client.DeadLetter(errors.New("the payload is not an order"))
}

func handlerCells(o options) (cells []cell) {
	for _, w := range handlings {
		w.messages = shrunk(w.messages, o.shrink)
		cells = append(cells, isolated(cell{
			Name: w.name, Title: w.title, Systems: []string{nameRabbitMQ},
			Shrunk: o.shrink > 1, rounds: 3, takes: deployTime + 20*time.Second/time.Duration(o.shrink),
		}, w.measure))
	}
	return cells
}

func (w handling) measure(ctx context.Context, d *deployment) (o outcome, err error) {
	gateway := aether{addr: d.gateways[nameRabbitMQ].addr, token: d.token}
	handled := make(chan struct{}, w.messages)
	handler := func(ctx context.Context, m *client.Message) error {
		err := w.handler(ctx, m)
		if err == nil || client.IsDeadLetter(err) {
			handled <- struct{}{}
		}
		return err
	}
	var receivers []string
	for i := range w.receivers {
		receiver, dialErr := client.Connect(ctx, client.Options{
			Addr: gateway.addr, Token: gateway.token, Identity: client.Agent(workspace, implementation, fmt.Sprint("receiver-", i)),
			Handler: handler, Logger: slog.New(slog.DiscardHandler), // it would log each dead letter
		})
		if dialErr != nil {
			return o, dialErr
		}
		defer func() { err = errors.Join(err, receiver.Close(ctx)) }()
		receivers = append(receivers, receiver.Address())
	}
	sender, err := gateway.dial(ctx, "sender", nil)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, sender.Close(ctx)) }()

	cost := &costMeter{d: d, fixed: append(d.brokerProcesses(), clients)}
	return cost.measure(ctx, w.name, w.messages, func() error {
		if err := sendInTurn(ctx, sender, receivers, w.messages); err != nil {
			return err
		}
		if err := awaitTasks(handled, w.messages); err != nil || w.settle == nil {
			return err
		}
		return w.settle(ctx, d, w.messages)
	})
}

// sendInTurn spreads messages evenly over the receivers, and waits for all receipts.
func sendInTurn(ctx context.Context, sender *client.Client, receivers []string, messages int) (err error) {
	payload, pending := make([]byte, 256), make([]*client.Pending, messages)
	for i := range pending {
		pending[i], err = sender.SendAsync(ctx, receivers[i%len(receivers)], payload)
		if err != nil {
			return err
		}
	}
	for _, p := range pending {
		if err := storedOnce(p.Wait(ctx)); err != nil {
			return err
		}
	}
	return nil
}

func awaitDeadLetters(ctx context.Context, d *deployment, want int) error {
	var stored float64
	for began := time.Now(); time.Since(began) < poolTasksTimeout; time.Sleep(deadLetterPoll) {
		text, ok := d.scrape(ctx, nameRabbitMQ)
		if !ok {
			return errors.New("the gateway's metrics are unavailable")
		}
		var err error
		stored, err = metric(text, "aether_dead_letters_total")
		if err != nil || int(stored) == want {
			return err
		}
	}
	return fmt.Errorf("the gateway has stored %.0f dead letters for %d messages", stored, want)
}

// handlerCosts returns the figures of the cells.
func (r *report) handlerCosts() (rows []row) {
	for _, w := range handlings {
		for _, h := range []headline{{"rate", "/s", throughput}, allServersCPU} {
			rows = append(rows, r.costRow(w.name, h, goal{}))
		}
	}
	return rows
}
