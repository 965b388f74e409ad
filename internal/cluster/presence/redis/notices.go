package redis

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// controlPrefix starts the kinds of the driver's own notices.
const controlPrefix = "presence."

func (p *Presence) channel(boot string) string {
	if boot == "" {
		return p.base + "all"
	}
	return p.base + "to:" + boot
}

func frame(from, kind string, payload []byte) []byte {
	b := (*bufpool.Frames.Get(len(from) + len(kind) + len(payload) + 16))[:0]
	return append(appendField(appendField(b, from), kind), payload...)
}

func parseFrame(message string) (from, kind string, payload []byte, err error) {
	from, rest, err := cutField(message)
	if err == nil {
		kind, rest, err = cutField(rest)
	}
	// Listeners do not change a payload, so a large one needs no copy. They may keep the sender's id,
	// which must not keep the payload in memory.
	return strings.Clone(from), kind, unsafe.Slice(unsafe.StringData(rest), len(rest)), err
}

// sender publishes notices in batches, one batch at a time to keep their order. Its goroutine runs
// only while notices are queued.
type sender struct {
	p     *Presence
	queue fifo.Queue[outgoing] // holds at most maxOutgoing; further notices are rejected
	lost  atomic.Uint64
	wg    sync.WaitGroup
}

type outgoing struct {
	channel string
	message []byte
}

const (
	maxOutgoing = 4096
	maxPipeline = 256
)

// Send implements [presence.Notices].
func (p *Presence) Send(to, kind string, payload []byte) error {
	if err := presence.CheckNotice(kind, payload); err != nil {
		return err
	}
	if to == p.self.ID {
		p.inbox.Put(presence.Notice{From: to, Kind: kind, Payload: append([]byte(nil), payload...)})
		return nil
	}
	return p.out.put(outgoing{p.channel(to), frame(p.self.ID, kind, payload)})
}

// Listen implements [presence.Notices].
func (p *Presence) Listen(kind string, f func(presence.Notice)) (stop func()) {
	return p.inbox.Listen(kind, f)
}

func (s *sender) put(o outgoing) error {
	switch err := s.queue.Put(o, maxOutgoing, func() { s.wg.Go(s.run) }); {
	case errors.Is(err, fifo.ErrClosed):
		return presence.ErrClosed
	case err != nil:
		return presence.ErrOverflow
	}
	return nil
}

func (s *sender) run() {
	for batch := range s.queue.Batches(maxPipeline) {
		if err := s.send(batch); err != nil {
			s.lost.Add(uint64(len(batch)))
		}
	}
}

func (s *sender) send(batch []outgoing) error {
	s.p.mu.RLock()
	down := s.p.down
	s.p.mu.RUnlock()
	if down != nil {
		return down
	}
	ctx, cancel := context.WithTimeout(s.p.ctx, s.p.server.timeout)
	defer cancel()
	pipe := s.p.client.Pipeline()
	for _, o := range batch {
		pipe.Publish(ctx, o.channel, o.message)
	}
	if _, err := pipe.Exec(ctx); err != nil {
		return err
	}
	for _, o := range batch {
		bufpool.Frames.Put(&o.message)
	}
	return nil
}

func (s *sender) close() {
	s.queue.Close()
	s.wg.Wait()
}

// onNotice handles a notice from another gateway.
func (p *Presence) onNotice(message string) {
	from, kind, payload, err := parseFrame(message)
	if err != nil || from == p.self.ID {
		return
	}
	if name, ok := strings.CutPrefix(kind, controlPrefix); ok {
		p.onControl(from, name, payload)
		return
	}
	p.inbox.Put(presence.Notice{From: from, Kind: kind, Payload: payload})
}
