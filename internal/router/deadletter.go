package router

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// Why a message is in the dead-letter log.
const (
	// DeadRejected: its receiver wanted it again until the last attempt.
	DeadRejected = "rejected"
	// DeadUnfinished: workers gave it back until the last attempt.
	DeadUnfinished = "unfinished"
	// DeadUnclaimed: no worker came for it in time. Only the first release wrote it.
	DeadUnclaimed = "unclaimed"
	// DeadCrashed: its consumers died while they handled it.
	DeadCrashed = "crashed"
)

// The metadata of a dead letter that says where it comes from. Clients cannot
// set keys with this beginning.
const (
	deadReason   = reservedMetadata + "dead-reason"
	deadPosition = reservedMetadata + "dead-position"
	deadAttempts = reservedMetadata + "dead-attempts"
	deadAt       = reservedMetadata + "dead-at"
	deadError    = reservedMetadata + "dead-error"
	deadBy       = reservedMetadata + "dead-by"
	purgeFrom    = reservedMetadata + "purge-from"
	purgeTo      = reservedMetadata + "purge-to"
	purgeWhy     = reservedMetadata + "purge-why"
	replayOf     = envelope.ReplayOf
)

// replayed is why dead letters are gone that were sent again.
const replayed = "replayed"

// deadLetters is this gateway's way into the dead-letter log (delivery rule
// S8): a stream of its own behind the partitions, if the driver has one.
type deadLetters struct {
	r         *Router
	partition int // -1: there is none
	later     *delay.Queue
	open      func() *streams.Writer[deadItem]

	turn chan struct{} // held by whom operators let work on dead letters
	deadIndex

	mu     sync.Mutex
	seq    uint64
	writer *streams.Writer[deadItem] // nil until it is needed
	closed bool
}

// deadItem is an envelope on its way to the dead-letter log.
type deadItem struct{ settled func(streams.Outcome) }

func newDeadLetters(r *Router, o Options, name string) *deadLetters {
	d := &deadLetters{r: r, partition: -1, later: delay.NewQueue(r.spawn), turn: make(chan struct{}, 1)}
	if n := o.Placement.Count(); o.Driver.Partitions() > n {
		d.partition = n
	}
	d.open = func() *streams.Writer[deadItem] {
		return streams.NewWriter(streams.WriterOptions[deadItem]{
			Driver: o.Driver, Partition: d.partition, Name: name, Logger: r.log, Timeout: o.PublishTimeout, Settled: d.settled,
		})
	}
	return d
}

func (d *deadLetters) settled(items []deadItem, outcome streams.Outcome) {
	for _, it := range items {
		it.settled(outcome)
	}
}

// append numbers an envelope and puts it on its way. settled may be called
// twice: with Stored after Unknown.
func (d *deadLetters) append(e *aetherv1.MessageEnvelope, settled func(streams.Outcome)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed || d.partition < 0 {
		return streams.ErrClosed
	}
	if d.writer == nil {
		d.writer = d.open()
	}
	d.seq++
	e.Origin, e.OriginSeq = d.r.origin, d.seq
	b, err := proto.Marshal(e)
	if err != nil {
		return err
	}
	return d.writer.Append(b, deadItem{settled})
}

func (d *deadLetters) close(ctx context.Context) error {
	d.mu.Lock()
	d.closed = true
	w := d.writer
	d.mu.Unlock()
	if w == nil {
		return nil
	}
	return w.Close(ctx)
}

// letter is a message that is given up.
type letter struct {
	p        *partition
	topic    string
	position int64
	attempts int
	reason   string
	// lastError is the reason of the last nack, by the identity that failed last.
	lastError, by string
}

// newLetter describes a retry that is exhausted. Without an error, its last attempt was a
// crash.
func newLetter(p *partition, topic string, row *store.Retry, reason, lastError string) letter {
	if lastError == "" {
		reason = DeadCrashed
	}
	return letter{p: p, topic: topic, position: int64(row.Position), attempts: retry.Failed(row), reason: reason, lastError: lastError, by: row.Consumer}
}

// of returns the dead letter of an envelope: the same, with where it comes
// from.
func (l *letter) of(raw []byte, now time.Time) (*aetherv1.MessageEnvelope, error) {
	e := new(aetherv1.MessageEnvelope)
	if err := proto.Unmarshal(raw, e); err != nil {
		return nil, err
	}
	if e.Metadata == nil {
		e.Metadata = map[string]string{}
	}
	e.Metadata[deadReason] = l.reason
	e.Metadata[deadPosition] = strconv.FormatInt(l.position, 10)
	e.Metadata[deadAttempts] = strconv.Itoa(l.attempts)
	e.Metadata[deadError], e.Metadata[deadBy] = l.lastError, l.by
	e.Metadata[deadAt] = strconv.FormatInt(now.UnixMilli(), 10)
	e.Kind = aetherv1.MessageEnvelope_KIND_DEAD_LETTER
	return e, nil
}

// bury puts a message into the dead-letter log and calls done when it is there:
// then, and not before, it counts as done (delivery rule S8). It tries as long
// as the queue is open. Without a dead-letter log, and for a message that the
// log does not have any more, it names it and is done.
func (d *deadLetters) bury(l letter, b *delay.Queue, done func()) {
	failures := 0
	var try func() time.Duration
	try = func() time.Duration {
		v, err := d.r.fetch(l.p, streams.Position(l.position))
		if err != nil && !errors.Is(err, errGone) {
			failures++
			return delay.Backoff(failures)
		}
		var e *aetherv1.MessageEnvelope
		if err == nil && d.partition >= 0 {
			e, err = l.of(v.Raw(), d.r.now())
		}
		if err != nil || d.partition < 0 {
			d.name(&l, &v)
			done()
			return 0
		}
		err = d.append(e, func(o streams.Outcome) {
			switch o {
			case streams.Stored:
				d.r.stats.DeadLetters.Add(1)
				d.name(&l, &v)
				done()
			case streams.NotStored:
				b.Add(delay.Backoff(failures), try)
			case streams.Unknown: // it will be stored, or this gateway ends before
			}
		})
		if errors.Is(err, streams.ErrTooLarge) {
			d.name(&l, &v)
			done()
			return 0
		}
		if err != nil {
			failures++
			return delay.Backoff(failures)
		}
		return 0
	}
	b.Add(0, try)
}

// name logs which message was given up. Whoever tracks it has nobody more to wait
// for.
func (d *deadLetters) name(l *letter, v *envelope.View) {
	l.p.r.outcomes.Nack(l.p.id, v, l.reason)
	if v.Seq != 0 {
		l.p.fates.add(v, FateGivenUp)
	}
	d.r.notifySender(l, v)
	d.r.log.Warn("message dead-lettered", "topic", l.topic, "position", l.position, "reason", l.reason,
		"attempts", l.attempts, "source", string(v.Source), "message_id", string(v.MessageID))
}

// giveUp dead-letters a message on a queue, and calls done when the dead-letter log has
// it.
func (r *Router) giveUp(l letter, b *delay.Queue, done func()) {
	r.stats.GivenUp.Add(1)
	r.dead.bury(l, b, done)
}
