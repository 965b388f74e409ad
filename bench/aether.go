package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/client"
)

// aether is a gateway, used through the Go SDK.
type aether struct {
	addr, token string
}

var _ messaging = aether{}

func (a aether) dial(ctx context.Context, name string, handler client.Handler) (*client.Client, error) {
	return client.Connect(ctx, client.Options{
		Addr: a.addr, Token: a.token, Identity: client.Agent(workspace, implementation, name),
		Handler: handler,
	})
}

func (a aether) connect(ctx context.Context, name string, handle func([]byte)) (agent, error) {
	c, err := a.dial(ctx, name, func(_ context.Context, m *client.Message) error {
		handle(m.Payload)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return aetherAgent{c}, nil
}

// audit sends a marker to each agent and connects as the agent. The gateway
// delivers a backlog in the order of the log, so an unacknowledged message arrives
// before the marker.
func (a aether) audit(ctx context.Context, names []string) (err error) {
	auditor, err := a.dial(ctx, "auditor", nil)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, auditor.Close(ctx)) }()
	for _, name := range names {
		marker, err := auditor.Send(ctx, address(name), []byte("marker"))
		if err != nil {
			return err
		}
		if err := a.expectFirst(ctx, name, marker.MessageID); err != nil {
			return err
		}
	}
	return nil
}

// expectFirst fails unless the agent's next message has this id.
func (a aether) expectFirst(ctx context.Context, name, id string) (err error) {
	c, err := a.dial(ctx, name, nil)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close(ctx)) }()
	m, err := c.Receive(ctx)
	if err != nil {
		return err
	}
	if m.ID != id {
		return fmt.Errorf("%s: %w", name, errUnacknowledged)
	}
	m.Ack()
	return nil
}

type aetherAgent struct{ client *client.Client }

func (a aetherAgent) send(ctx context.Context, to string, payload []byte) error {
	return storedOnce(a.client.Send(ctx, address(to), payload))
}

func (a aetherAgent) sendAsync(ctx context.Context, to string, payload []byte) (func() error, error) {
	pending, err := a.client.SendAsync(ctx, address(to), payload)
	if err != nil {
		return nil, err
	}
	return func() error { return storedOnce(pending.Wait(ctx)) }, nil
}

func (a aetherAgent) close(ctx context.Context) error { return a.client.Close(ctx) }

// storedOnce fails unless the receipt confirms a new message.
func storedOnce(r client.Receipt, err error) error {
	if err == nil && r.Duplicate {
		return fmt.Errorf("the receipt does not confirm a new message: %+v", r)
	}
	return err
}
