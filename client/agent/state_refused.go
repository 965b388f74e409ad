package agent

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/aether-gateway/gateway/client"
)

// The state is stored before its outbox is sent, so a send that the gateway refuses cannot fail its handler. The agent
// sends it to its own address instead. Handling that message is another try, and a failure makes it a dead letter.

// refusedSubject is the subject of such a message. Its payload is the prepared send, which is no JSON. So a typed
// handler of an SDK that does not know the subject makes it a dead letter too.
const refusedSubject = "aether.refused"

// setAside returns nil if the agent need not keep a refused send in its outbox. to is "" if the send is damaged.
func (cm *committer) setAside(ctx context.Context, entry *outgoing, to string, refusal error) error {
	if entry.Reply || ParseAddress(to).isBroadcast() { // its receivers would not wait for a replay
		entry.denial = refusal
		cm.client.Logger().Error("a message of the outbox cannot be sent, and is skipped", "identity", cm.client.Address(), "error", refusal)
		return nil
	}
	id := fmt.Sprintf("%x", sha256.Sum256(entry.Send)) // the next process may repeat this
	_, err := cm.client.Send(ctx, cm.client.Address(), entry.Send, client.WithSubject(refusedSubject), client.WithMessageID(id))
	if err != nil {
		return fmt.Errorf("the message to %q is refused (%s), and the agent cannot send it to itself to make it a dead letter: %w", to, refusal.Error(), err)
	}
	return nil
}

// isRefusedSend accepts only the agent's own message, because any other sender would borrow the agent's permissions.
func isRefusedSend(m *client.Message) bool {
	return m.Subject == refusedSubject && m.Source == m.Client().Address()
}

// retryRefusedSend handles a message for which isRefusedSend is true.
func retryRefusedSend(ctx context.Context, m *client.Message) error {
	send, err := client.ParseSend(m.Payload)
	if err != nil {
		return client.DeadLetter(err)
	}
	ctx = client.ContextWithTraceparent(ctx, "") // the send has the trace of the handler that has made it
	_, err = m.Client().Send(ctx, send.To, send.Payload, send.Option)
	if !isRefusal(ctx, m.Client(), err) {
		return err
	}
	return client.DeadLetter(fmt.Errorf("the state is stored, but its message to %q is refused; a replay sends it again: %w", send.To, err))
}

// isRefusal reports whether a send has failed for a reason that neither time nor another process removes.
func isRefusal(ctx context.Context, c *client.Client, err error) bool {
	return err != nil && !temporary(err) && client.CodeOf(err) != client.CodeClosed && !hasEnded(c) && ctx.Err() == nil
}
