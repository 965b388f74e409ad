package rabbitmq

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"

	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// maxInFlight bounds a producer's unconfirmed entries; at the bound, Send blocks. It is below
	// libraryQueue, so that a sender never waits inside the library, which is slow to close if the broker hangs.
	maxInFlight  = 256
	libraryQueue = 500
)

// producer is a [streams.Producer].
type producer struct {
	d         *Driver
	part      *partition
	env       *environment
	lib       *stream.Producer
	confirms  stream.ChannelPublishConfirm
	closes    stream.ChannelClose
	lastID    uint64
	confirmed func(uint64)

	done     chan struct{}
	once     sync.Once
	released chan struct{} // closed when the library's resources are released

	mu       sync.Mutex
	pending  []sent    // in the order of their ids; bounded by maxInFlight
	sentID   uint64    // the last id that was sent
	progress time.Time // the last confirm, or the first Send after a pause
	watch    *time.Timer
	room     chan struct{} // capacity 1: signals that pending has shrunk

	gate  sync.Mutex // held while confirmed runs
	muted bool       // Close was called; guarded by gate
}

type sent struct {
	id     uint64
	stored bool
}

// OpenProducer implements [streams.Driver]. Its errors are of type [Error]
// unless the driver is closed.
func (d *Driver) OpenProducer(ctx context.Context, n int, name string, confirmed func(id uint64)) (streams.Producer, error) {
	part, err := d.partition(n)
	if err != nil {
		return nil, err
	}
	if name == "" || len(name) > 255 {
		return nil, fmt.Errorf("rabbitmq: a producer's name has 1 to 255 bytes, not %d", len(name))
	}
	p, err := callWithRetry(ctx, d, "open producer on stream "+part.name, func() (*producer, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (*producer, error) {
			return d.producerOn(env, part, name)
		})
	}, func(p *producer) { p.env.release() })
	if err != nil {
		return nil, err
	}
	// If the measurement fails, the producer works with the old frame size.
	if d.restarted.Swap(false) && d.measureFrame(ctx) != nil {
		d.restarted.Store(true)
	}
	p.confirmed = confirmed
	if !d.begin() {
		go p.env.release()
		return nil, streams.ErrClosed
	}
	go p.run()
	if !d.track(p) {
		p.Close()
		return nil, streams.ErrClosed
	}
	return p, nil
}

// producerOn opens a producer. In a cluster it connects to the leader first, so that an error names
// the unreachable address.
func (d *Driver) producerOn(env *environment, part *partition, name string) (*producer, error) {
	if len(d.endpoints) > 1 {
		leader, err := d.leader(env, part)
		if err != nil {
			return nil, err
		}
		if leader.address() != env.endpoint.address() {
			leaderEnv, err := d.connect(leader)
			if err != nil {
				return nil, asAdvertisedHostError(err)
			}
			p, err := d.producerAt(leaderEnv, part, name)
			if err != nil {
				leaderEnv.release()
				return nil, err
			}
			env.release()
			return p, nil
		}
	}
	return d.producerAt(env, part, name)
}

func (d *Driver) producerAt(env *environment, part *partition, name string) (*producer, error) {
	o := stream.NewProducerOptions().
		SetProducerName(name).
		SetClientProvidedName("aether-producer").
		SetQueueSize(libraryQueue).
		SetBatchSize(libraryQueue).
		SetSubEntrySize(1).
		// After this timeout the library forgets an entry and ignores its confirm. checkProgress
		// detects missing confirms instead.
		SetConfirmationTimeOut(24 * time.Hour)
	op, host := "open producer on stream "+part.name, env.endpoint.address()
	lib, err := env.NewProducer(part.name, o)
	if err != nil {
		env.dropDataConnections()
		if errors.Is(err, stream.PreconditionFailed) { // the broker's only sign of an alarm
			return nil, &Error{Op: op, Host: host, Kind: ErrAlarm, Err: err, hint: d.alarmHint()}
		}
		return nil, wrapError(op, host, err)
	}
	p := &producer{
		d: d, part: part, env: env, lib: lib,
		confirms: lib.NotifyPublishConfirmation(),
		closes:   lib.NotifyClose(),
		done:     make(chan struct{}),
		released: make(chan struct{}),
		room:     make(chan struct{}, 1),
	}
	last, err := lib.GetLastPublishingId()
	if err != nil {
		return nil, wrapError(op, host, err)
	}
	p.lastID = uint64(max(last, 0))
	return p, nil
}

// LastID implements [streams.Producer].
func (p *producer) LastID() uint64 { return p.lastID }

// Done implements [streams.Producer].
func (p *producer) Done() <-chan struct{} { return p.done }

// Send implements [streams.Producer]. It rejects an entry above [Driver.EntryLimit] with
// [ErrTooLarge], and the producer stays usable.
func (p *producer) Send(id uint64, entry []byte) error {
	if limit := p.d.EntryLimit(); len(entry) > limit {
		return fmt.Errorf("%w: %d bytes, at most %d", ErrTooLarge, len(entry), limit)
	}
	if err := p.addPending(id); err != nil {
		return err
	}
	if err := p.lib.Send(newOutgoing(id, entry)); err != nil {
		p.fail(err)
		return streams.ErrClosed
	}
	return nil
}

// addPending waits for room, and adds an id to the pending list.
func (p *producer) addPending(id uint64) error {
	for {
		select {
		case <-p.done:
			return streams.ErrClosed
		default:
		}
		p.mu.Lock()
		if id <= p.sentID || id > 1<<63-1 {
			p.mu.Unlock()
			return fmt.Errorf("rabbitmq: id %d after %d: ids must increase, up to 2^63-1", id, p.sentID)
		}
		if len(p.pending) < maxInFlight {
			if len(p.pending) == 0 {
				p.progress = time.Now()
				if p.watch == nil {
					p.watch = time.AfterFunc(p.d.stall, p.checkProgress)
				}
			}
			p.pending = append(p.pending, sent{id: id})
			p.sentID = id
			p.mu.Unlock()
			return nil
		}
		p.mu.Unlock()
		select {
		case <-p.room:
		case <-p.done:
		}
	}
}

// checkProgress ends a producer whose entries are not confirmed. The library's heartbeat cannot
// detect a peer that has stopped reading, because it blocks in its own write.
func (p *producer) checkProgress() {
	p.mu.Lock()
	idle := time.Since(p.progress)
	switch {
	case p.watch == nil: // the producer has ended
	case len(p.pending) == 0:
		p.watch = nil
	case idle < p.d.stall:
		p.watch.Reset(p.d.stall - idle)
	default:
		p.watch = nil
		p.mu.Unlock()
		p.fail(fmt.Errorf("no confirm for %v", p.d.stall))
		return
	}
	p.mu.Unlock()
}

// run receives the library's events until the library closes the channel of confirms. An unreceived
// confirm would block the connection's reader.
func (p *producer) run() {
	defer p.d.finish()
	defer close(p.released)
	confirms, closes, done := p.confirms, p.closes, p.done
	closed := make(chan struct{})
	for confirms != nil || done != nil {
		select {
		case statuses, ok := <-confirms:
			if !ok {
				confirms = nil
				p.fail(errors.New("the stream client has closed the producer"))
				continue
			}
			p.onConfirms(statuses)
		case event, ok := <-closes:
			closes = nil
			if ok {
				p.fail(errors.New(event.Reason))
			}
		case <-done:
			done = nil
			go func() {
				defer close(closed)
				p.env.release()
			}()
		}
	}
	<-closed
}

// onConfirms records the broker's confirms, which arrive in any order. It passes on the confirmed
// prefix of the pending ids, in ascending order (delivery rule P2).
func (p *producer) onConfirms(statuses []*stream.ConfirmationStatus) {
	p.mu.Lock()
	var rejected error
	for _, s := range statuses {
		id := uint64(s.GetPublishingId())
		if !s.IsConfirmed() {
			rejected = fmt.Errorf("entry %d: %w", id, s.GetError())
			continue
		}
		for i := range p.pending { // the list is short
			if p.pending[i].id == id && !p.pending[i].stored {
				if m, ok := s.GetMessage().(*outgoing); ok {
					m.recycle()
				}
				p.pending[i].stored = true
				break
			}
		}
	}
	n := 0
	for n < len(p.pending) && p.pending[n].stored {
		n++
	}
	var ids [maxInFlight]uint64
	for i := range n {
		ids[i] = p.pending[i].id
	}
	if n > 0 {
		p.pending = p.pending[:copy(p.pending, p.pending[n:])]
		p.progress = time.Now()
	}
	p.mu.Unlock()
	if n > 0 {
		select {
		case p.room <- struct{}{}:
		default:
		}
		p.gate.Lock()
		for _, id := range ids[:n] {
			if p.muted {
				break
			}
			p.confirmed(id)
		}
		p.gate.Unlock()
	}
	if rejected != nil {
		p.fail(rejected)
	}
}

// fail ends the producer after an error.
func (p *producer) fail(reason error) {
	if p.end() {
		p.part.lost()
		p.d.restarted.Store(true)
		p.d.log.Warn("producer failed", "stream", p.part.name, "reason", reason)
	}
}

// end closes done once, which makes run release the library's resources.
func (p *producer) end() (first bool) {
	p.once.Do(func() {
		first = true
		p.mu.Lock()
		if p.watch != nil {
			p.watch.Stop()
			p.watch = nil
		}
		p.mu.Unlock()
		close(p.done)
		p.d.forget(p)
	})
	return first
}

// Close implements [streams.Producer]. It returns within a second, even if the broker hangs. The
// confirmed callback must not call it.
func (p *producer) Close() error {
	p.gate.Lock()
	p.muted = true
	p.gate.Unlock()
	p.end()
	waitFor(p.released, closeLimit)
	return nil
}
