package deadletter

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// readIdle bounds the wait for each entry, for a caller without an earlier deadline.
	readIdle = time.Minute
	// maxShortError bounds the last error of a message that leaves no room for all of it, in bytes.
	maxShortError = 1 << 10
)

var errUnavailable = errors.New("deadletter: the log is not available")

// stream is the stream of release 1.0.0. It cannot be changed, so a purge or a replay appends a tombstone that hides a
// range of records. A barrier record is an empty marker: a gateway appends one and reads up to it, to find the end.
type stream struct {
	o *Options

	mu     sync.Mutex
	seq    uint64
	writer *streams.Writer[func(error)] // opened on first use
	closed bool
}

func (s *stream) exists() bool { return s.o.Partition < s.o.Driver.Partitions() }

// write numbers a record and hands it to the writer. Unless it fails, it calls settled once the log has stored the
// record, or never will. That may be never.
func (s *stream) write(e *aetherv1.MessageEnvelope, settled func(error)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return streams.ErrClosed
	}
	if s.writer == nil {
		s.writer = streams.NewWriter(streams.WriterOptions[func(error)]{
			Driver: s.o.Driver, Partition: s.o.Partition, Name: s.o.Producer, Logger: s.o.Logger, Timeout: s.o.Timeout, Settled: settleAll,
		})
	}
	s.seq++
	e.Origin, e.OriginSeq = s.o.Origin, s.seq
	b, err := proto.Marshal(e)
	if err != nil {
		return err
	}
	return s.writer.Append(b, settled)
}

func settleAll(callbacks []func(error), o streams.Outcome) {
	for _, settled := range callbacks {
		switch o {
		case streams.Stored:
			settled(nil)
		case streams.NotStored:
			settled(errUnavailable)
		case streams.Unknown: // Stored follows, unless the gateway stops first
		}
	}
}

// send writes a record, and returns the channel for its outcome.
func (s *stream) send(e *aetherv1.MessageEnvelope) <-chan error {
	outcome := make(chan error, 1)
	err := s.write(e, func(err error) { outcome <- err })
	if text := e.GetMetadata()[metaError]; errors.Is(err, streams.ErrTooLarge) && len(text) > maxShortError {
		e.Metadata[metaError] = diagnostic.Clean(text, maxShortError)
		return s.send(e)
	}
	if err != nil {
		outcome <- err
	}
	return outcome
}

func await(ctx context.Context, outcome <-chan error) error {
	select {
	case err := <-outcome:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// appendLetters appends a group of dead letters, and sets the errors of those that are not stored. The others get the
// digest that the import gives them.
func (s *stream) appendLetters(ctx context.Context, group []*pending) {
	outcomes := make([]<-chan error, len(group))
	for i, p := range group {
		var e *aetherv1.MessageEnvelope
		e, p.err = encodeLetter(&p.letter)
		if p.err == nil {
			outcomes[i] = s.send(e)
			p.letter.Digest = digestOf(&p.letter, e.GetOrigin(), e.GetOriginSeq())
		}
	}
	for i, p := range group {
		if p.err == nil {
			p.err = await(ctx, outcomes[i])
		}
	}
}

// appendTombstones returns once the stream has stored a tombstone for each span.
func (s *stream) appendTombstones(ctx context.Context, list []span) error {
	var outcomes []<-chan error
	for _, removed := range list {
		outcomes = append(outcomes, s.send(s.marker(removed.metadata())))
	}
	for _, outcome := range outcomes {
		err := await(ctx, outcome)
		if err != nil {
			return err
		}
	}
	return nil
}

// marker returns a tombstone, or a barrier record if metadata is nil.
func (s *stream) marker(metadata map[string]string) *aetherv1.MessageEnvelope {
	return &aetherv1.MessageEnvelope{Kind: aetherv1.MessageEnvelope_KIND_MARKER, Metadata: metadata, TimestampMs: s.o.Now().UnixMilli()}
}

// End appends a barrier record to the stream of release 1.0.0, and returns its position.
func (q *Queue) End(ctx context.Context) (int64, error) {
	end, err := q.stream.findEnd(ctx)
	return int64(end), err
}

// findEnd writes a barrier record and returns its position (delivery rule M1).
func (s *stream) findEnd(ctx context.Context) (end streams.Position, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	barrier, reading := s.marker(nil), s.reading(streams.Next())
	reading.Opened = func() error {
		return s.write(barrier, func(err error) {
			if err != nil {
				cancel(err)
			}
		})
	}
	err = reading.Each(ctx, func(e streams.Entry) bool {
		var v envelope.View
		for it := streams.Open(e.Data); it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.Origin == s.o.Origin && v.Seq >= barrier.GetOriginSeq() {
				end = streams.At(e.Offset, it.Index())
				return false
			}
		}
		return true
	})
	if err != nil {
		return 0, cmp.Or(context.Cause(ctx), err)
	}
	return end, nil
}

func (s *stream) reading(from streams.Start) streams.Reading {
	return streams.Reading{Driver: s.o.Driver, Partition: s.o.Partition, From: from, Idle: readIdle}
}

// entry returns the first entry from a start on. There must be one. Unlike [streams.Driver.First], it never takes a
// slow stream for an empty one.
func (s *stream) entry(ctx context.Context, from streams.Start) (found streams.Entry, err error) {
	err = s.reading(from).Each(ctx, func(e streams.Entry) bool {
		found = e
		return false
	})
	return found, err
}

func (s *stream) close(ctx context.Context) error {
	s.mu.Lock()
	s.closed = true
	w := s.writer
	s.mu.Unlock()
	if w == nil {
		return nil
	}
	return w.Close(ctx)
}
