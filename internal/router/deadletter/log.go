// Package deadletter is the dead-letter queue (delivery rule S8): a stream of its own behind the
// partitions, which all gateways share.
//
// A stream cannot be changed, so a purge or a replay appends a tombstone that hides a range of
// records. The package does not decide when a message becomes a dead letter.
package deadletter

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/streams"
)

// The reasons why a message becomes a dead letter.
const (
	// Rejected: its receiver nacked its last attempt.
	Rejected = "rejected"
	// Unfinished: a worker nacked or abandoned its last attempt.
	Unfinished = "unfinished"
	// Unclaimed: no worker connected in time. Only the first release wrote this.
	Unclaimed = "unclaimed"
	// Crashed: its consumers died while they handled it.
	Crashed = "crashed"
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

var (
	// ErrNoQueue reports that the log has no stream for dead letters.
	ErrNoQueue = errors.New("deadletter: there is no dead-letter log")
	// ErrNotFound reports that a position holds no dead letter, or no longer does.
	ErrNotFound = errors.New("deadletter: there is no such dead letter")
	// ErrReplayed reports that a dead letter was already replayed.
	ErrReplayed = errors.New("deadletter: the dead letter was already replayed")

	errUnavailable = errors.New("deadletter: the log is not available")
)

// Options configure a [Log].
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
	// Republish serves [Log.Replay].
	Republish Republisher
	Now       func() time.Time
	Logger    *slog.Logger
}

// Log is this gateway's access to the dead-letter queue. It is safe for concurrent use, and must
// be closed.
type Log struct {
	o Options

	// operation is a semaphore that admits one read or change of the queue. It guards index.
	operation chan struct{}
	index     index

	mu     sync.Mutex
	seq    uint64
	writer *streams.Writer[func(streams.Outcome)] // opened on first use
	closed bool
}

// New returns a log. It connects on first use.
func New(o Options) *Log { return &Log{o: o, operation: make(chan struct{}, 1)} }

func (l *Log) exists() bool { return l.o.Partition < l.o.Driver.Partitions() }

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

// Permanent reports whether an error of [Log.Append] would recur on every attempt.
func Permanent(err error) bool {
	return errors.Is(err, ErrNoQueue) || errors.Is(err, streams.ErrTooLarge) || errors.Is(err, proto.Error)
}

// Append adds an encoded envelope to the queue. Unless it returns an error, it calls settled with
// the outcome, and again with Stored if that follows Unknown. settled must not block.
func (l *Log) Append(raw []byte, f Failure, settled func(streams.Outcome)) error {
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
	e.Metadata[metaAt] = strconv.FormatInt(l.o.Now().UnixMilli(), 10)
	return l.write(e, settled)
}

// write numbers an envelope and hands it to the writer.
func (l *Log) write(e *aetherv1.MessageEnvelope, settled func(streams.Outcome)) error {
	if !l.exists() {
		return ErrNoQueue
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return streams.ErrClosed
	}
	if l.writer == nil {
		l.writer = streams.NewWriter(streams.WriterOptions[func(streams.Outcome)]{
			Driver: l.o.Driver, Partition: l.o.Partition, Name: l.o.Producer, Logger: l.o.Logger, Timeout: l.o.Timeout,
			Settled: func(callbacks []func(streams.Outcome), o streams.Outcome) {
				for _, f := range callbacks {
					f(o)
				}
			},
		})
	}
	l.seq++
	e.Origin, e.OriginSeq = l.o.Origin, l.seq
	b, err := proto.Marshal(e)
	if err != nil {
		return err
	}
	return l.writer.Append(b, settled)
}

// writeControl appends a tombstone, or a barrier record if metadata is nil.
func (l *Log) writeControl(metadata map[string]string) (seq uint64, outcomes <-chan streams.Outcome, err error) {
	e := control(metadata)
	e.TimestampMs = l.o.Now().UnixMilli()
	c := make(chan streams.Outcome, 2) // Unknown, then Stored
	err = l.write(e, func(o streams.Outcome) { c <- o })
	return e.GetOriginSeq(), c, err
}

func control(metadata map[string]string) *aetherv1.MessageEnvelope {
	return &aetherv1.MessageEnvelope{Kind: aetherv1.MessageEnvelope_KIND_MARKER, Metadata: metadata}
}

// Close stores what was appended, as long as ctx allows.
func (l *Log) Close(ctx context.Context) error {
	l.mu.Lock()
	l.closed = true
	w := l.writer
	l.mu.Unlock()
	if w == nil {
		return nil
	}
	return w.Close(ctx)
}
