package main

import (
	"context"
	"errors"
)

// errUnacknowledged is the error of a failed audit.
var errUnacknowledged = errors.New("the server holds an unacknowledged message")

// messaging is a system as the users of its public Go SDK see it. It is safe for
// concurrent use.
type messaging interface {
	// connect connects the named agent. It passes each message to handle, one at a
	// time, and acknowledges the message when handle returns.
	connect(ctx context.Context, name string, handle func(payload []byte)) (agent, error)
	// audit fails if the server holds an unacknowledged message for one of the
	// agents, which have all closed their connections.
	audit(ctx context.Context, names []string) error
}

// agent is one connection of an SDK. Every message that it sends has a message id.
type agent interface {
	// send returns when the server has stored the message.
	send(ctx context.Context, to string, payload []byte) error
	// sendAsync returns a function that waits until the server has stored the
	// message. The payload must not change until then.
	sendAsync(ctx context.Context, to string, payload []byte) (wait func() error, err error)
	// close writes the remaining acknowledgements and disconnects.
	close(ctx context.Context) error
}
