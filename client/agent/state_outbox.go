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

// flush sends the outbox, and waits out temporary failures. It fails only if ctx ends, the client closes, the
// record cannot be read, or a refused send cannot be set aside.
func (cm *committer) flush(ctx context.Context) error {
	if len(cm.unsent) == 0 {
		return nil
	}
	retrying := false
	err := cm.persist(ctx, "sending the outbox", func() error {
		if retrying { // the record may have been erased meanwhile, or a successor may have sent its outbox
			if err := cm.load(ctx); err != nil {
				return err
			}
		}
		retrying = true
		return cm.sendUnsent(ctx)
	})
	if err != nil {
		return client.Postpone(err)
	}
	// A lone reply stays until the next commit or the close. Clearing it sooner would double the writes of an agent
	// that gets occasional requests, and if a crash repeats a reply, its request has ended and does not take it.
	cm.quiet.Stop()
	if slices.ContainsFunc(cm.record.Outbox, func(entry *outgoing) bool { return !entry.isOwnReply }) {
		cm.quiet.Reset(quietSpell)
	}
	return nil
}

// queuedSend is an entry of the outbox that sendUnsent has not finished.
type queuedSend struct {
	client.PreparedSend
	entry   *outgoing
	pending *client.Pending
	err     error // why it could not be decoded or started
}

// sendUnsent tries each unsent entry once, and returns a failure that leaves one unsent. All addresses proceed together, but each
// has one send in flight, because a later message could overtake one that the gateway rejects.
func (cm *committer) sendUnsent(ctx context.Context) (failure error) {
	ctx = client.ContextWithTraceparent(ctx, "") // each send has the trace of the handler that has made it
	finished := map[*outgoing]bool{}
	queues := map[string][]*queuedSend{}
	for _, entry := range cm.unsent {
		if entry.Tasks != nil {
			if failure == nil { // the tasks are created in order
				failure = cm.runOrder(ctx, entry.Tasks)
				finished[entry] = failure == nil
			}
			continue
		}
		send, err := client.ParseSend(entry.Send)
		queues[send.To] = append(queues[send.To], &queuedSend{PreparedSend: send, entry: entry, err: err})
	}
	for len(queues) > 0 {
		for to, queue := range queues {
			if first := queue[0]; first.err == nil {
				first.pending, first.err = cm.client.SendAsync(ctx, to, first.Payload, first.Option)
			}
		}
		for to, queue := range queues {
			err := cm.awaitSend(ctx, queue[0])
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
	cm.unsent = slices.DeleteFunc(slices.Clone(cm.unsent), func(entry *outgoing) bool { return finished[entry] })
	return failure
}

// awaitSend returns nil if the message is stored, or has been set aside.
func (cm *committer) awaitSend(ctx context.Context, send *queuedSend) error {
	err := send.err
	if err == nil {
		_, err = send.pending.Wait(ctx)
	}
	if !isRefusal(ctx, cm.client, err) {
		return err
	}
	return cm.setAside(ctx, send.entry, send.To, err)
}

// clearWhenQuiet runs until the client has ended.
func (cm *committer) clearWhenQuiet() {
	for {
		select {
		case <-cm.quiet.C:
			cm.clearOutbox(context.Background())
		case <-cm.client.Done():
			return
		}
	}
}

// clearOutbox removes the messages that have been sent from the record. Otherwise the next process would send them
// again, perhaps after the gateway has forgotten their ids.
func (cm *committer) clearOutbox(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, tidyTimeout)
	defer cancel()
	err := cm.locked(ctx, func() error {
		next := cm.record.successor()
		next.Outbox = slices.DeleteFunc(slices.Clone(cm.record.Outbox), func(entry *outgoing) bool { return !slices.Contains(cm.unsent, entry) })
		if len(next.Outbox) == len(cm.record.Outbox) {
			return nil
		}
		_, err := cm.swap(ctx, next)
		return err
	})
	if err != nil && !errors.Is(err, errConflict) {
		cm.quiet.Reset(quietSpell)
	}
}
