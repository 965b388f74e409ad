package agent

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	// quietSpell is how long an outbox that has been sent stays in the record. The next commit replaces it for free.
	quietSpell = 2 * time.Second
	// tidyTimeout bounds the requests whose failure loses nothing: clearing the outbox, and cancelling a surplus task.
	tidyTimeout = 5 * time.Second
)

// flush sends the outbox, and waits out temporary failures. It fails only if ctx ends, the client closes, or the
// record cannot be read.
func (k *keeper) flush(ctx context.Context) error {
	if len(k.unsent) == 0 {
		return nil
	}
	retrying := false
	err := k.persist(ctx, "sending the outbox", func() error {
		if retrying { // the record may have been erased meanwhile, or a successor may have sent its outbox
			if err := k.load(ctx); err != nil {
				return err
			}
		}
		retrying = true
		return k.sendUnsent(ctx)
	})
	if err != nil {
		return client.Postpone(err)
	}
	if len(k.record.Outbox) > 0 {
		k.quiet.Reset(quietSpell)
	}
	return nil
}

// queuedSend is an entry of the outbox that sendUnsent has not finished.
type queuedSend struct {
	client.PreparedSend
	entry   *outgoing
	pending *client.Pending
	err     error // why it could not be started
}

// sendUnsent tries each unsent message once, and returns a temporary failure. All addresses proceed together, but each
// has one send in flight, because a later message could overtake one that the gateway rejects.
func (k *keeper) sendUnsent(ctx context.Context) (failure error) {
	ctx = client.ContextWithTraceparent(ctx, "") // each send has the trace of the handler that has made it
	finished := map[*outgoing]bool{}
	queues := map[string][]*queuedSend{}
	for _, entry := range k.unsent {
		send, err := client.ParseSend(entry.Send)
		if err != nil {
			k.skip(entry, err)
			finished[entry] = true
			continue
		}
		queues[send.To] = append(queues[send.To], &queuedSend{PreparedSend: send, entry: entry})
	}
	for len(queues) > 0 {
		for to, queue := range queues {
			first := queue[0]
			first.pending, first.err = k.client.SendAsync(ctx, to, first.Payload, first.Option)
		}
		for to, queue := range queues {
			err := k.awaitSend(ctx, queue[0])
			finished[queue[0].entry] = err == nil
			queues[to] = queue[1:]
			if err != nil {
				failure = err
			}
			if err != nil || len(queue) == 1 {
				delete(queues, to)
			}
		}
	}
	k.unsent = slices.DeleteFunc(slices.Clone(k.unsent), func(entry *outgoing) bool { return finished[entry] })
	return failure
}

// awaitSend returns nil if the message is stored, or has been skipped.
func (k *keeper) awaitSend(ctx context.Context, send *queuedSend) error {
	receipt, err := client.Receipt{}, send.err
	if err == nil {
		receipt, err = send.pending.Wait(ctx)
	}
	if receipt.NoConsumers {
		k.client.Logger().Warn("no worker gets a message of the outbox, because its pool is empty and not durable", "identity", k.client.Address(), "to", send.To)
	}
	if err == nil || temporary(err) || client.CodeOf(err) == client.CodeClosed || k.ended() || ctx.Err() != nil {
		return err
	}
	k.skip(send.entry, err)
	return nil
}

func (k *keeper) skip(entry *outgoing, cause error) {
	entry.denial = cause
	k.client.Logger().Error("a message of the outbox cannot be sent, and is skipped", "identity", k.client.Address(), "error", cause)
}

// clearWhenQuiet runs until the client has ended.
func (k *keeper) clearWhenQuiet() {
	for {
		select {
		case <-k.quiet.C:
			k.clearOutbox(context.Background())
		case <-k.client.Done():
			return
		}
	}
}

// clearOutbox removes an outbox that has been sent from the record. Otherwise the next process would send it again,
// perhaps after the gateway has forgotten its message ids.
func (k *keeper) clearOutbox(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, tidyTimeout)
	defer cancel()
	err := k.locked(ctx, func() error {
		if len(k.record.Outbox) == 0 || len(k.unsent) > 0 {
			return nil
		}
		_, err := k.swap(ctx, k.record.successor())
		return err
	})
	if err != nil && !errors.Is(err, errConflict) {
		k.quiet.Reset(quietSpell)
	}
}
