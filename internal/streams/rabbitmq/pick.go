package rabbitmq

import (
	"context"
	"math"
	"sync"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"

	"github.com/aether-gateway/gateway/internal/streams"
)

// Pick implements [streams.Driver]. It logs in once, and subscribes for one chunk per entry.
func (d *Driver) Pick(ctx context.Context, n int, offset uint64, visit streams.Picker) error {
	part, err := d.partition(n)
	if err != nil {
		return err
	}
	op := "read an entry of stream " + part.name
	p, err := call(ctx, d, op, func() (*picker, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (*picker, error) {
			p := &picker{part: part, env: env}
			return p, p.read(offset)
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
	last *stream.Consumer
}

// read reads the first entry at or after an offset.
func (p *picker) read(offset uint64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.env == nil {
		return streams.ErrClosed
	}
	entry, c, err := peek(p.env, p.part, stream.OffsetSpecification{}.Offset(int64(min(offset, math.MaxInt64))), rpcTimeout, entryOf)
	if err != nil {
		return err
	}
	if p.last != nil { // only now: a connection ends with its last consumer
		_ = p.last.Close()
	}
	p.entry, p.last = entry, c
	return nil
}

func (p *picker) release() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.env.release()
	p.env = nil
}
