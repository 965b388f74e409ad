package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/nats-io/nuid"
)

// The headers of an atomic batch. The Go SDK has no function that publishes one.
const (
	batchIDHeader       = "Nats-Batch-Id"
	batchSequenceHeader = "Nats-Batch-Sequence"
	batchCommitHeader   = "Nats-Batch-Commit"
)

// onePairInBatches is onePair for JetStream alone. The sender publishes atomic batches of the given size,
// and keeps as many of them open as fit into inFlight.
func onePairInBatches(messages, size int) workload {
	return betweenPair(messages, func(t *team, sender, receiver *member) (func() error, error) {
		a, ok := sender.agent.(*jetStreamAgent)
		if !ok {
			return nil, fmt.Errorf("%T has no atomic batches", sender.agent)
		}
		publisher, err := newBatchPublisher(t.ctx, a.js)
		if err != nil {
			return nil, err
		}
		var payload []byte
		next := func() []byte {
			payload = t.payloadFor(receiver, payload)
			return payload
		}
		return func() error {
			for sent := 0; sent < messages; sent += size {
				if err := publisher.awaitReceipts(t.ctx, inFlight/size-1); err != nil {
					return err
				}
				if err := publisher.publish(receiver.name, min(size, messages-sent), next); err != nil {
					return err
				}
			}
			return publisher.awaitReceipts(t.ctx, 0)
		}, nil
	})
}

// batchPublisher publishes atomic batches from one goroutine. It ends with its connection.
type batchPublisher struct {
	conn        *nats.Conn
	receipts    *nats.Subscription
	unconfirmed []batchReceipt // the receipts to expect, oldest first
}

// batchReceipt is the part of the server's answer that shows that it has stored the messages as one batch.
type batchReceipt struct {
	ID    string `json:"batch"`
	Count int    `json:"count"`
}

// newBatchPublisher allows atomic batches on the stream.
func newBatchPublisher(ctx context.Context, js jetstream.JetStream) (*batchPublisher, error) {
	stream, err := js.Stream(ctx, jetStreamName)
	if err != nil {
		return nil, err
	}
	config := stream.CachedInfo().Config
	config.AllowAtomicPublish = true
	if _, err := js.UpdateStream(ctx, config); err != nil {
		return nil, fmt.Errorf("allow atomic batches: %w", err)
	}
	receipts, err := js.Conn().SubscribeSync(nats.NewInbox())
	return &batchPublisher{conn: js.Conn(), receipts: receipts}, err
}

// publish sends a batch of count payloads from next. Only the last message asks for an answer,
// so a batch costs one round trip.
func (p *batchPublisher) publish(to string, count int, next func() []byte) error {
	id := nuid.Next()
	for number := 1; number <= count; number++ {
		m := nats.NewMsg(jetStreamPrefix + to)
		m.Data = next()
		m.Header.Set(jetstream.MsgIDHeader, nuid.Next())
		m.Header.Set(batchIDHeader, id)
		m.Header.Set(batchSequenceHeader, strconv.Itoa(number))
		if number == count {
			m.Header.Set(batchCommitHeader, "1")
			m.Reply = p.receipts.Subject
		}
		if err := p.conn.PublishMsg(m); err != nil {
			return err
		}
	}
	p.unconfirmed = append(p.unconfirmed, batchReceipt{ID: id, Count: count})
	return nil
}

// awaitReceipts waits until at most limit batches are unconfirmed.
func (p *batchPublisher) awaitReceipts(ctx context.Context, limit int) error {
	ctx, cancel := context.WithTimeout(ctx, stallLimit)
	defer cancel()
	for len(p.unconfirmed) > limit {
		answer, err := p.receipts.NextMsgWithContext(ctx)
		if err != nil {
			return fmt.Errorf("await the receipt of a batch: %w", err)
		}
		var got batchReceipt
		if want := p.unconfirmed[0]; json.Unmarshal(answer.Data, &got) != nil || got != want {
			return fmt.Errorf("JetStream answered the batch %s of %d messages with %q", want.ID, want.Count, answer.Data)
		}
		p.unconfirmed = p.unconfirmed[1:]
	}
	return nil
}
