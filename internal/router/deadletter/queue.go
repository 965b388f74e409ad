// Package deadletter is the dead-letter queue (delivery rule S8): a stream of its own behind the
// partitions, which all gateways share.
//
// A stream cannot be changed, so a purge or a replay appends a tombstone that hides a range of
// records. A barrier record is an empty marker: a gateway appends one and reads up to it, to find the
// end of the stream. The package does not decide when a message becomes a dead letter.
package deadletter

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// The reasons why a message becomes a dead letter.
const (
	// Rejected: its receiver nacked its last attempt.
	Rejected = "rejected"
	// Unfinished: a worker nacked or abandoned its last attempt.
	Unfinished = "unfinished"
	// Unclaimed: no worker connected in time. Only stored dead letters have this reason; new ones never get it.
	Unclaimed = "unclaimed"
	// Crashed: its consumers died while they handled it.
	Crashed = "crashed"
	// Trigger: the trigger that FailedBy names cannot make a call of it.
	Trigger = "trigger"
)

// The metadata of a record. Clients cannot set keys with this prefix.
const (
	metaReason   = "aether-dead-reason"
	metaPosition = "aether-dead-position"
	metaAttempts = "aether-dead-attempts"
	metaAt       = "aether-dead-at"
	metaError    = "aether-dead-error"
	metaBy       = "aether-dead-by"
)

// maxShortError bounds the last error of a message that leaves no room for all of it, in bytes.
const maxShortError = 1 << 10

var (
	// ErrNoQueue reports that the log has no stream for dead letters.
	ErrNoQueue = errors.New("deadletter: there is no dead-letter log")
	// ErrNotFound reports that a position holds no dead letter, or no longer does.
	ErrNotFound = errors.New("deadletter: there is no such dead letter")
	// ErrReplayed reports that a dead letter was already replayed.
	ErrReplayed = errors.New("deadletter: the dead letter was already replayed")

	errUnavailable = errors.New("deadletter: the log is not available")
)

// Options configure a [Queue].
type Options struct {
	Driver streams.Driver
	// Partition is the stream of the dead letters. There are none if the driver lacks it.
	Partition int
	// Producer and Origin identify this process in the log.
	Producer string
	Origin   uint64
	// Timeout bounds the wait for a confirmation.
	Timeout time.Duration
	// Workspaces hides the dead letters of deleted workspaces.
	Workspaces *workspace.Registry
	// MaxAge and MaxBytes are the retention of the stream; 0 is no limit.
	MaxAge   time.Duration
	MaxBytes int64
	// MaxIndexed bounds the dead letters that this gateway indexes, at 48 bytes each. Beyond it, only [Queue.List]
	// lists the oldest ones, and they are not counted. The default is 1,048,576, and the minimum is 8.
	MaxIndexed int
	// Losses counts the dead letters that MaxBytes removes. It may be nil.
	Losses store.Losses
	// Republish serves [Queue.Replay].
	Republish Republisher
	Now       func() time.Time
	Logger    *slog.Logger
}

// Queue is this gateway's access to the dead-letter queue. It is safe for concurrent use, and must
// be closed.
type Queue struct {
	o        Options
	triggers Triggers

	// operation is a semaphore that admits one read or change of the queue. It guards index and lost.
	operation chan struct{}
	index     index
	lost      lostLetters

	// wake starts the job that reports losses, and untilWake counts down the appended bytes before the next start.
	wake      chan struct{}
	untilWake atomic.Int64

	mu     sync.Mutex
	seq    uint64
	writer *streams.Writer[func(streams.Outcome)] // opened on first use
	closed bool
}

const defaultMaxIndexed = 1 << 20

// New returns a queue. It connects on first use.
func New(o Options) *Queue {
	o.MaxIndexed = cmp.Or(o.MaxIndexed, defaultMaxIndexed)
	return &Queue{o: o, operation: make(chan struct{}, 1), wake: make(chan struct{}, 1)}
}

func (q *Queue) exists() bool { return q.o.Partition < q.o.Driver.Partitions() }

// Failure describes why a message is dead-lettered.
type Failure struct {
	Reason string
	// Original is the message's position in its own partition.
	Original uint64
	// Attempts counts the failed deliveries.
	Attempts int
	// LastError is the reason of the last nack, and FailedBy the last consumer. Both may be empty.
	LastError, FailedBy string
}

// Permanent reports whether an error of [Queue.Append] would recur on every attempt.
func Permanent(err error) bool {
	return errors.Is(err, ErrNoQueue) || errors.Is(err, streams.ErrTooLarge) || errors.Is(err, proto.Error)
}

// Append adds an encoded envelope to the queue. Unless it returns an error, it calls settled with
// the outcome, and again with Stored if that follows Unknown. settled must not block.
func (q *Queue) Append(raw []byte, f Failure, settled func(streams.Outcome)) error {
	e := new(aetherv1.MessageEnvelope)
	if err := proto.Unmarshal(raw, e); err != nil {
		return err
	}
	if e.Metadata == nil {
		e.Metadata = map[string]string{}
	}
	e.Kind = aetherv1.MessageEnvelope_KIND_DEAD_LETTER
	e.Metadata[metaReason], e.Metadata[metaError], e.Metadata[metaBy] = f.Reason, f.LastError, f.FailedBy
	e.Metadata[metaPosition] = strconv.FormatUint(f.Original, 10)
	e.Metadata[metaAttempts] = strconv.Itoa(f.Attempts)
	e.Metadata[metaAt] = strconv.FormatInt(q.o.Now().UnixMilli(), 10)
	defer q.grew(proto.Size(e))
	if err := q.write(e, settled); !errors.Is(err, streams.ErrTooLarge) {
		return err
	}
	e.Metadata[metaError] = diagnostic.Clean(f.LastError, maxShortError)
	return q.write(e, settled)
}

// write numbers an envelope and hands it to the writer.
func (q *Queue) write(e *aetherv1.MessageEnvelope, settled func(streams.Outcome)) error {
	if !q.exists() {
		return ErrNoQueue
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return streams.ErrClosed
	}
	if q.writer == nil {
		q.writer = streams.NewWriter(streams.WriterOptions[func(streams.Outcome)]{
			Driver: q.o.Driver, Partition: q.o.Partition, Name: q.o.Producer, Logger: q.o.Logger, Timeout: q.o.Timeout,
			Settled: func(callbacks []func(streams.Outcome), o streams.Outcome) {
				for _, f := range callbacks {
					f(o)
				}
			},
		})
	}
	q.seq++
	e.Origin, e.OriginSeq = q.o.Origin, q.seq
	b, err := proto.Marshal(e)
	if err != nil {
		return err
	}
	return q.writer.Append(b, settled)
}

// writeControl appends a tombstone, or a barrier record if metadata is nil.
func (q *Queue) writeControl(metadata map[string]string, settled func(streams.Outcome)) (seq uint64, err error) {
	e := control(metadata)
	e.TimestampMs = q.o.Now().UnixMilli()
	err = q.write(e, settled)
	return e.GetOriginSeq(), err
}

func control(metadata map[string]string) *aetherv1.MessageEnvelope {
	return &aetherv1.MessageEnvelope{Kind: aetherv1.MessageEnvelope_KIND_MARKER, Metadata: metadata}
}

// Close stores what was appended, as long as ctx allows.
func (q *Queue) Close(ctx context.Context) error {
	q.mu.Lock()
	q.closed = true
	w := q.writer
	q.mu.Unlock()
	if w == nil {
		return nil
	}
	return w.Close(ctx)
}
