package rabbitmq

import (
	"cmp"
	"context"
	"errors"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

const (
	// firstSpan is the number of entries in the newest range of a scan. Each older range is twice as long.
	firstSpan = 4096
	// scanTries is how many readers must fail at one offset before a scan reports it.
	scanTries = 3
)

var (
	errReaderDropped = errors.New("each reader loses its connection there")
	errReaderStalled = errors.New("the broker sends no further entry")
)

// Scan is the result of reading one stream.
type Scan struct {
	Stream string
	// Checked counts the offsets at the stream's end that are readable.
	Checked uint64
	// TimedOut reports that the context ended before the scan.
	TimedOut bool
	// Err is why readers do not get the entry at Offset; nil if the scan has found no such entry.
	Err    error
	Offset uint64
}

// ScanStreams reads all streams, which must exist, until ctx ends. It reads the newest entries first,
// because a crash damages those. It stores nothing.
func ScanStreams(ctx context.Context, opts Options) ([]Scan, error) {
	d, err := newDriver(opts)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	scans := make([]Scan, len(d.parts))
	var running sync.WaitGroup
	for n, part := range d.parts {
		running.Go(func() {
			scan := d.scan(ctx, part)
			if scan.Err != nil && ctx.Err() != nil {
				scan.Err, scan.TimedOut = nil, true
			}
			scans[n] = scan
		})
	}
	running.Wait()
	return scans, nil
}

func (d *Driver) scan(ctx context.Context, part *partition) Scan {
	scan := Scan{Stream: part.name}
	var end atomic.Uint64
	err := d.withConnection(ctx, part, func(env *environment) error {
		found, _, err := peekEnd(env, part)
		end.Store(found)
		return err
	})
	if err != nil {
		// The last chunk may be the unreadable one, so a reader from the start stops before it.
		scan.Offset, _ = d.scanRange(ctx, part, 0, math.MaxUint64)
		scan.Err = err
		return scan
	}
	for to, span := end.Load(), uint64(firstSpan); to > 0; span *= 2 {
		from := to - min(to, span)
		// The ranges overlap, because the step from one segment to the next can fail too.
		scan.Offset, scan.Err = d.scanRange(ctx, part, from, min(to+1, end.Load()))
		if scan.Err != nil {
			break
		}
		scan.Checked, to = end.Load()-from, from
	}
	return scan
}

// scanRange reads the offsets in [from, to), and returns the first that it has not read.
func (d *Driver) scanRange(ctx context.Context, part *partition, from, to uint64) (offset uint64, err error) {
	var next atomic.Uint64
	next.Store(from)
	window := int16(credits)
	for failures := 0; failures < scanTries && ctx.Err() == nil; failures++ {
		before, chunks := next.Load(), window
		// A retry begins with the last entry that was read. The broker's index could lead it past the damage.
		start := max(before, from+1) - 1
		err = d.withConnection(ctx, part, func(env *environment) error {
			return readRange(ctx, env, part, start, to, chunks, &next)
		})
		if next.Load() >= to {
			return to, nil
		}
		if next.Load() > before {
			failures = 0
		}
		window = 1 // a broken connection discards the chunks that were sent ahead, which hides the place
	}
	return next.Load(), cmp.Or(err, ctx.Err())
}

// withConnection runs f with a login of its own. f may outlast an ended ctx.
func (d *Driver) withConnection(ctx context.Context, part *partition, f func(*environment) error) error {
	_, err := call(ctx, d, "read stream "+part.name, func() (struct{}, error) {
		env, err := onAnyEndpoint(ctx, d, func(env *environment) (*environment, error) { return env, nil })
		if err != nil {
			return struct{}{}, err
		}
		defer env.release()
		return struct{}{}, f(env)
	}, nil)
	return err
}

// readRange reads the offsets in [from, to) with one consumer, to which the broker sends window chunks
// ahead. It keeps the offset after the last entry in next.
func readRange(ctx context.Context, env *environment, part *partition, from, to uint64, window int16, next *atomic.Uint64) error {
	arrived, subscribed := make(chan struct{}, 1), make(chan struct{})
	var chunk stream.ConsumerContext // of the library's goroutine
	begin := stream.OffsetSpecification{}.Offset(int64(from))
	options := consumerOptions(begin).SetInitialCredits(window).SetCreditStrategy(stream.ManualCreditStrategy)
	_, closes, err := subscribe(env, part, options, func(cc stream.ConsumerContext, _ *amqp.Message) {
		next.Store(uint64(cc.Consumer.GetOffset()) + 1)
		if cc != chunk {
			chunk = cc
			<-subscribed              // if the connection broke earlier, subscribe would wait for its timeout
			_ = cc.Consumer.Credit(1) // it fails only for invalid arguments
		}
		select {
		case arrived <- struct{}{}:
		default:
		}
	})
	close(subscribed)
	if err != nil {
		return err
	}
	for next.Load() < to {
		select {
		case <-arrived:
		case <-closes:
			return errReaderDropped
		case <-time.After(rpcTimeout):
			return errReaderStalled
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
