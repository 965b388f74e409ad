package rabbitmq

import (
	"cmp"
	"context"
	"math"
	"sync"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"

	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// A new subscription costs about as much as reading seekBytes, and an entry as entryBytes beside its own.
	seekBytes, entryBytes = 128 << 10, 4 << 10
	// pickCredits bounds the chunks that a picker reads ahead. The library buffers that many without blocking
	// the connection.
	pickCredits = 5
)

// Pick implements [streams.Driver]. It logs in once. It subscribes for one chunk at a distant entry, and reads
// on to a near one.
func (d *Driver) Pick(ctx context.Context, n int, offset uint64, visit streams.Picker) error {
	part, err := d.partition(n)
	if err != nil {
		return err
	}
	op := "read an entry of stream " + part.name
	p, err := call(ctx, d, op, func() (*picker, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (*picker, error) {
			p := &picker{part: part, env: env}
			err := p.read(offset)
			if err != nil {
				p.last.discard()
			}
			return p, err
		})
	}, (*picker).release)
	if err != nil {
		return err
	}
	defer func() {
		if !d.begin() {
			go p.release()
			return
		}
		go func() {
			defer d.finish()
			p.release()
		}()
	}()
	for {
		if p.entry.Data == nil || p.entry.Offset != offset {
			return streams.ErrNoEntry
		}
		next, more := visit(p.entry)
		if !more {
			return nil
		}
		if _, err := call(ctx, d, op, func() (struct{}, error) { return struct{}{}, p.read(next) }, nil); err != nil {
			return err
		}
		offset = next
	}
}

// picker is the connection of one call of [Driver.Pick].
type picker struct {
	part  *partition
	entry streams.Entry // the result of the last read

	mu   sync.Mutex   // a read may outlast its caller
	env  *environment // nil after the release
	last *subscription
	size uint64 // the moving average of the entries' bytes
}

// subscription is a consumer that gets credit only when its entries are wanted.
type subscription struct {
	lib     *stream.Consumer
	closes  stream.ChannelClose
	entries chan chunkEntry
	discard context.CancelFunc     // makes the handler drop its entries
	chunk   stream.ConsumerContext // identifies the last chunk
	credit  uint64                 // the chunks that may follow it
	reads   uint64
}

type chunkEntry struct {
	streams.Entry
	chunk stream.ConsumerContext
}

// read reads the first entry at or after an offset.
func (p *picker) read(offset uint64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.env == nil || p.last != nil && len(p.last.closes) > 0 { // the library would redial without end
		return streams.ErrClosed
	}
	if p.last != nil && offset == p.entry.Offset {
		return nil
	}
	near := p.last != nil && offset > p.entry.Offset && offset-p.entry.Offset-1 <= seekBytes/(p.size+entryBytes)
	if !near {
		err := p.seek(offset)
		if err != nil {
			return err
		}
	}
	s, late := p.last, time.After(rpcTimeout)
	s.reads++
	for {
		if near {
			s.want(offset - p.entry.Offset + s.reads/8) // a long run of near entries is likely to continue
		}
		select {
		case e := <-s.entries:
			if e.chunk != s.chunk {
				s.chunk, s.credit = e.chunk, s.credit-1
			}
			size := uint64(len(e.Data))
			p.entry, p.size = e.Entry, (3*cmp.Or(p.size, size)+size)/4
			if e.Offset >= offset {
				return nil
			}
		case <-s.closes:
			return streams.ErrClosed
		case <-late:
			return streams.ErrIdle
		}
	}
}

// want gives the broker credit for a number of chunks, unless it still has half of that.
func (s *subscription) want(chunks uint64) {
	chunks = min(chunks, pickCredits)
	if s.credit <= chunks/2 {
		_ = s.lib.Credit(int16(chunks - s.credit)) // it fails only for invalid arguments
		s.credit = chunks
	}
}

// seek replaces the subscription with one that has credit for one chunk.
func (p *picker) seek(offset uint64) (err error) {
	wanted, discard := context.WithCancel(context.Background())
	old, s := p.last, &subscription{entries: make(chan chunkEntry), discard: discard, credit: 1}
	p.last = s
	if old != nil {
		old.discard()
	}
	o := consumerOptions(stream.OffsetSpecification{}.Offset(int64(min(offset, math.MaxInt64))))
	o.SetInitialCredits(1).SetCreditStrategy(stream.ManualCreditStrategy)
	s.lib, s.closes, err = subscribe(p.env, p.part, o, func(cc stream.ConsumerContext, m *amqp.Message) {
		select {
		case s.entries <- chunkEntry{entryOf(cc, m), cc}:
		case <-wanted.Done():
		}
	})
	if err == nil && old != nil { // only now: a connection ends with its last consumer
		_ = old.lib.Close()
	}
	return err
}

func (p *picker) release() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.last.discard()
	p.env.release()
	p.env = nil
}
