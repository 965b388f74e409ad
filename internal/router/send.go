package router

import (
	"encoding/binary"
	"errors"
	"hash/maphash"
	"math/rand/v2"
	"strings"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/tracing"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// pending is what is remembered of an envelope until its outcome is known.
type pending struct {
	sender      *Sender // nil for the gateway's own
	key         pair
	id          dedup.Key // if byClient
	byClient    bool      // the message id is the client's
	silent      bool      // nothing is answered unless it fails
	tracked     bool      // its outcome is for the poll
	live        bool      // its reader is here, and gets it at once
	noConsumers bool      // its pool does not keep it
	unattended  bool      // its pool is durable and has no worker
	requestID   string
	messageID   string
	seq         uint64
	span        *tracing.Span // nil: it is not traced
	stored      func()        // called when it is in the log; nil: no callback
	to          func([]byte)  // where the answer goes; nil: into the sender's mailbox
}

// pair is a sender and an address.
type pair struct{ source, address string }

var hashSeed = maphash.MakeSeed()

// follows says whose order a failed publish breaks (delivery rule P4).
func follows(failed, later *pending) bool {
	return failed.sender != nil && failed.key == later.key
}

// followsKey is equal for what follows reports.
func followsKey(p *pending) uint64 { return maphash.Comparable(hashSeed, p.key) }

// Send takes a client's message on its way: decide, check, stamp, publish,
// deliver. It returns before the message is stored; the receipt, if one was
// asked for, comes by the mailbox. A refusal is returned, and nothing has
// happened then. The message and its payload may be used again afterwards.
func (s *Sender) Send(msg *aetherv1.SendMessage) *wireerr.Error {
	s.r.stats.Sends.Add(1)
	if s.r.opts.Tracer != nil {
		s.span = s.r.opts.Tracer.Start("aether.send", msg.GetMetadata())
	}
	err := s.sendInOrder(msg)
	if s.span != nil {
		s.traced(err)
	}
	if err != nil {
		s.r.stats.Refused.Add(1)
		s.r.inspector.Reject(s.source, msg, err)
		err = answer{messageID: msg.GetMessageId(), topic: msg.GetTargetTopic()}.name(err)
	}
	return err
}

// SendTo is Send for a message with a request id whose one answer goes to a
// function instead of the mailbox. If it is refused at once, the function is
// never called. It is called with locks held, must not call back, and must not
// keep the frame.
func (s *Sender) SendTo(msg *aetherv1.SendMessage, to func(frame []byte)) *wireerr.Error {
	s.to = to
	defer func() { s.to = nil }()
	return s.Send(msg)
}

// traced ends the span of a send.
func (s *Sender) traced(err *wireerr.Error) {
	outcome := ""
	if err != nil {
		outcome = string(err.Code)
	}
	s.span.End(outcome)
	s.span = nil
}

// prefixOf is the first segment of an address.
func prefixOf(topic string) string {
	prefix, _, _ := strings.Cut(topic, "::")
	return prefix
}

// publish stores the envelope and hands it over live, at once or when it need
// not wait any more. Everything that a client must not choose is set by now, but
// for whom it acts if that has to be looked up.
func (s *Sender) publish(requestID string, e *envelope.Envelope, acting *acting, track *outcome.Request) *wireerr.Error {
	d := draft{envelope: *e, requestID: requestID, byClient: e.MessageID != "", acting: acting, track: track, to: s.to, order: s.order}
	if s.span != nil {
		d.envelope.Metadata, d.span = s.span.Inject(e.Metadata), s.span.Child("aether.publish")
	}
	if d.byClient {
		d.id, d.digest = dedup.KeyOf(e), dedup.DigestOf(e)
	} else {
		d.envelope.MessageID, d.envelope.Drawn = newID(e.TimestampMS), true
	}
	p := s.r.partitionOf(e.Topic)
	p.mu.Lock()
	defer p.mu.Unlock()
	err := p.submit(s, &d)
	if s.span != nil {
		s.span.Of(d.envelope.MessageID, prefixOf(e.Topic))
	}
	if err != nil {
		d.span.End(string(err.Code))
		s.tracking.Release(d.track)
	}
	return err
}

// accept numbers a send, appends it to the log and hands it over live. It is
// refused, or it will be answered. The lock is held.
func (p *partition) accept(s *Sender, d *draft) *wireerr.Error {
	if d.acting != nil {
		if err := s.act(d); err != nil {
			return err
		}
	}
	e := &d.envelope
	key := pair{s.source, e.Topic}
	if d.byClient {
		if r := p.ids.Find(d.id, p.r.nowMS(), p.seen); r != nil {
			return p.repeated(s, r, d)
		}
	}
	if s.lease.Lost() {
		return errLost()
	}
	if d.noConsumers {
		// The id stays unused, so that the sender can send the job again.
		e.NoConsumers, e.Drawn, d.byClient = true, true, false
	}
	e.Seq = p.seq + 1
	tracked := d.track != nil
	if tracked {
		if err := p.r.outcomes.Begin(p.id, e, s.tracking, d.track, &outcomeWaiter{s, d.answer()}); err != nil {
			return err
		}
		d.track = nil
	}
	p.scratch = e.Append(p.scratch[:0])
	to := p.liveAt(e.Topic)
	err := p.writer.Append(p.scratch, pending{
		live: to != nil, noConsumers: d.noConsumers, unattended: d.unattended,
		sender: s, key: key, id: d.id, byClient: d.byClient, silent: d.silent || tracked, tracked: tracked,
		requestID: d.requestID, messageID: e.MessageID, seq: e.Seq, span: d.span, to: d.to,
	})
	if err != nil {
		if tracked {
			p.r.outcomes.Abandon(outcome.Key{Partition: p.id, Seq: e.Seq})
		}
		return refusal(err)
	}
	if d.byClient {
		p.ids.Add(d.id, d.digest, e.TimestampMS, e.Seq)
	}
	s.waiting.Add(1)
	p.seq = e.Seq
	p.flagRedelivery(d)
	if to != nil {
		p.handLive(to, p.scratch, s)
	}
	if cap(p.scratch) > 256<<10 {
		p.scratch = nil
	}
	return nil
}

// errLost refuses a send of a session whose lease is lost (delivery rule L2).
func errLost() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "the session has lost its lease or cannot renew it; the message is not stored")
}

func refusal(err error) *wireerr.Error {
	switch {
	case errors.Is(err, streams.ErrFull):
		return wireerr.New(wireerr.Unavailable, "the publish queue is full; the message is not stored").Because(err)
	case errors.Is(err, streams.ErrTooLarge):
		return wireerr.New(wireerr.PayloadTooLarge, "the message with its envelope is too large to be stored").Because(err)
	default:
		return wireerr.New(wireerr.Unavailable, "the log is unavailable; the message is not stored").Because(err)
	}
}

// newID returns a message id, ordered by a time in ms: a UUID of version 7. It
// is unique, and no secret.
func newID(ms int64) string {
	var id uuid.UUID
	binary.BigEndian.PutUint64(id[:8], uint64(ms)<<16|7<<12|rand.Uint64()&0xfff)
	binary.BigEndian.PutUint64(id[8:], 1<<63|rand.Uint64()>>2)
	return id.String()
}

func (s *Sender) send(msg *aetherv1.SendMessage) *wireerr.Error {
	to, bad := address.Parse(msg.GetTargetTopic())
	if bad != nil {
		return wireerr.New(wireerr.InvalidTopic, "%v", bad)
	}
	e := envelope.Envelope{
		Source: s.source, Payload: msg.GetPayload(), Type: int32(msg.GetMessageType()),
		Metadata: msg.GetMetadata(), Subject: msg.GetSubject(), MessageID: msg.GetMessageId(),
		Topic: to.String(), Origin: s.r.origin, TimestampMS: s.r.nowMS(),
	}
	grant, err := s.admit(to, &e, msg)
	if err != nil {
		return err
	}
	track, err := s.r.outcomes.Parse(msg, to)
	if err != nil {
		return err
	}
	if err := s.tracking.Acquire(track); err != nil {
		return err
	}
	return s.publish(msg.GetRequestId(), &e, grant, track)
}
