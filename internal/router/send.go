package router

import (
	"encoding/binary"
	"errors"
	"hash/maphash"
	"math/rand/v2"
	"strings"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// pending is an envelope that waits for the log's confirmation.
type pending struct {
	sender      *Sender // nil for the gateway's own records
	key         pair
	id          dedup.Key // if byClient
	byClient    bool      // the client chose the message id
	silent      bool      // only a failure is answered
	tracked     bool      // the outcome table answers it
	live        bool      // its receiver gets it live
	noConsumers bool      // its pool does not keep it
	callsOnly   bool      // its pool's members take only calls
	unattended  bool      // its pool keeps it, and has no worker
	requestID   string
	messageID   string
	order       sendOrder
	seq         uint64
	dueMS       int64         // see [draft]
	span        *tracing.Span // may be nil
	stored      func()        // called once it is stored; may be nil
	to          func([]byte)  // receives the receipt; nil: the sender's mailbox
}

// pair is a sender and an address.
type pair struct{ source, address string }

var hashSeed = maphash.MakeSeed()

// follows reports whether a later send must fail with a failed one (delivery rule P4).
func follows(failed, later *pending) bool {
	return failed.sender != nil && failed.key == later.key
}

// followsKey is equal for the sends that follows relates.
func followsKey(p *pending) uint64 { return maphash.Comparable(hashSeed, p.key) }

// Send checks, stamps and publishes a client's message, and delivers it live if it can. It returns
// before the message is stored; a requested receipt arrives in the mailbox. If Send returns an
// error, the message had no effect. The caller may reuse msg and its payload afterwards.
func (s *Sender) Send(msg *aetherv1.SendMessage) *wireerr.Error {
	s.r.stats.Sends.Add(1)
	if s.r.opts.Tracer != nil {
		s.span = s.r.opts.Tracer.Start("aether.send", msg.GetMetadata())
	}
	err := s.sendInOrder(msg)
	if s.span != nil {
		s.endSpan(err)
	}
	if err != nil {
		s.r.stats.Rejected.Add(1)
		s.r.inspector.Reject(s.source, msg, err)
		err = receiptRef{messageID: msg.GetMessageId(), topic: msg.GetTargetTopic()}.annotate(err)
	}
	return err
}

// SendTo is Send for a message with a request id, whose receipt or later error goes to a function
// instead of the mailbox. If SendTo returns an error, it never calls the function. The function
// runs with locks held. It must not call the router or keep the frame.
func (s *Sender) SendTo(msg *aetherv1.SendMessage, to func(frame []byte)) *wireerr.Error {
	s.to = to
	defer func() { s.to = nil }()
	return s.Send(msg)
}

// endSpan ends the span of the current send.
func (s *Sender) endSpan(err *wireerr.Error) {
	outcome := ""
	if err != nil {
		outcome = string(err.Code)
	}
	s.span.End(outcome)
	s.span = nil
}

// prefixOf returns the first segment of an address.
func prefixOf(topic string) string {
	prefix, _, _ := strings.Cut(topic, "::")
	return prefix
}

// publish submits an envelope that has passed [Sender.admit] to its partition.
func (s *Sender) publish(requestID string, e *envelope.Envelope, grant *pendingGrant, track *outcome.Request) *wireerr.Error {
	d := draft{envelope: *e, requestID: requestID, byClient: e.MessageID != "", grant: grant, track: track, to: s.to, order: s.order}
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

// accept numbers a send, appends it to the log and delivers it live. Unless it returns an error,
// the send will be answered. The lock is held.
func (p *partition) accept(s *Sender, d *draft) *wireerr.Error {
	if d.grant != nil {
		if err := s.reauthorize(d); err != nil {
			return err
		}
	}
	e := &d.envelope
	key := pair{s.source, e.Topic}
	if d.byClient {
		if r := p.ids.Find(d.id, p.r.nowMS(), p.tailSeq); r != nil {
			return p.answerRetry(s, r, d)
		}
	}
	if s.lease.Lost() {
		return errLeaseLost()
	}
	if d.exceedsAddresses {
		return p.r.quotas.addresses.rejection()
	}
	// A queued send may find its workspace full by now, and the retry of a stored one needs no room.
	if e.Kind == envelope.Message {
		if err := s.checkMessageQuota(d); err != nil {
			return err
		}
	}
	if d.noConsumers {
		// The id stays unused, so that the sender can send the job again.
		e.NoConsumers, e.Drawn, d.byClient = true, true, false
	}
	e.Seq = p.seq + 1
	tracked := d.track != nil
	if tracked {
		if err := p.r.outcomes.Begin(p.id, e, s.tracking, d.track, &outcomeWaiter{s, d.receiptRef(), e.AwaitsReply}); err != nil {
			return err
		}
		d.track = nil
	}
	p.scratch = e.Append(p.scratch[:0])
	to := p.liveAt(e.Topic)
	err := p.writer.Append(p.scratch, pending{
		live: to != nil, noConsumers: d.noConsumers, callsOnly: d.callsOnly, unattended: d.unattended,
		sender: s, key: key, id: d.id, byClient: d.byClient, silent: d.silent || tracked, tracked: tracked,
		requestID: d.requestID, messageID: e.MessageID, seq: e.Seq, dueMS: d.dueMS, span: d.span, to: d.to, order: d.order,
	})
	if err != nil {
		if tracked {
			p.r.outcomes.Abandon(outcome.Key{Partition: p.id, Seq: e.Seq})
		}
		return appendError(err)
	}
	if d.byClient {
		p.ids.Add(d.id, e.Workspace, d.digest, e.TimestampMS, e.Seq)
	}
	if p.r.opts.ByteQuota > 0 {
		p.usage.Sent(e.Workspace, e.Seq, len(p.scratch))
	}
	s.unanswered.Add(1)
	p.seq = e.Seq
	p.flagRedelivery(d)
	if to != nil {
		p.deliverLive(to, p.scratch, s)
	}
	if cap(p.scratch) > 256<<10 {
		p.scratch = nil
	}
	return nil
}

// errLeaseLost is the error for a send of a session that has lost its lease (delivery rule L2).
func errLeaseLost() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "the session has lost its lease or cannot renew it; the message is not stored")
}

func appendError(err error) *wireerr.Error {
	switch {
	case errors.Is(err, streams.ErrFull):
		return wireerr.New(wireerr.Unavailable, "the publish queue is full; the message is not stored").Because(err)
	case errors.Is(err, streams.ErrTooLarge):
		return wireerr.New(wireerr.PayloadTooLarge, "the message with its envelope is too large to be stored").Because(err)
	default:
		return wireerr.New(wireerr.Unavailable, "the log is unavailable; the message is not stored").Because(err)
	}
}

// newID returns a message id: a version 7 UUID with a time in milliseconds. It is unique, but not
// secret.
func newID(ms int64) string {
	var id uuid.UUID
	binary.BigEndian.PutUint64(id[:8], uint64(ms)<<16|7<<12|rand.Uint64()&0xfff)
	binary.BigEndian.PutUint64(id[8:], 1<<63|rand.Uint64()>>2)
	return id.String()
}

func (s *Sender) send(msg *aetherv1.SendMessage) *wireerr.Error {
	to := s.lastTarget
	if to.IsZero() || to.String() != msg.GetTargetTopic() {
		var err *wireerr.Error
		if to, err = s.target(msg); err != nil {
			return err
		}
		s.lastTarget = to
	}
	e := envelope.Envelope{
		Source: s.source, Payload: msg.GetPayload(), Type: int32(msg.GetMessageType()),
		Metadata: msg.GetMetadata(), Subject: msg.GetSubject(), MessageID: msg.GetMessageId(),
		Topic: to.String(), Origin: s.r.origin, TimestampMS: s.r.nowMS(),
		AgentScoped: msg.GetAgentScopedId(), Hops: msg.GetHops(),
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
	e.AwaitsReply = msg.GetAwaitReply() && (track != nil || msg.GetReportDrop())
	return s.publish(msg.GetRequestId(), &e, grant, track)
}
