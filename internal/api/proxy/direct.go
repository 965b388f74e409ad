package proxy

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/mem"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/base/socket"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// A direct connection carries the same records as a [link]. An empty record is a heartbeat. Each call
// stays on the link or the connection on which it began, so its frames keep their order.

// maxSilentBeats is the number of beats without a record after which a direct connection is closed.
const maxSilentBeats = int(2 * presence.TTL / presence.Beat)

var (
	errMalformed = errors.New("a frame was malformed")
	errSilent    = errors.New("the gateway does not respond")
)

// portTo returns the port for a new call to a gateway. Without a direct connection, it asks for one
// and returns the port of the link. The lock is held.
func (r *Service) portTo(gateway string) *Port {
	if p := r.direct[gateway]; p != nil && !p.closed {
		return p
	}
	if r.o.Direct != nil {
		r.due = append(r.due, func() { r.o.Direct.Offer(gateway) })
	}
	return r.linkTo(gateway).port
}

// Connections returns the number of gateways to which new calls take a direct connection.
func (r *Service) Connections() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.direct)
}

// connected takes a direct connection over.
func (r *Service) connected(gateway string, c direct.Conn) {
	ctx, cancel := context.WithCancelCause(r.ctx)
	context.AfterFunc(ctx, func() { _ = c.Conn.Close() })
	wake := newWaker()
	p := &Port{r: r, peer: true, Party: Party{Flow: true, Splices: true, Wake: wake.wake, Overflow: func() { cancel(errors.New("it does not read")) }}}
	r.mu.Lock()
	defer r.unlock()
	if r.closed {
		cancel(nil)
		return
	}
	r.direct[gateway] = p
	r.workers.Go(func() { cancel(p.writeRecords(ctx, c.Conn, wake)) })
	var heard atomic.Bool
	r.workers.Go(func() {
		beat := time.NewTicker(presence.Beat)
		defer beat.Stop()
		cancel(awaitSilence(ctx, beat.C, &heard))
	})
	r.workers.Go(func() {
		cancel(p.readRecords(c.Reader, &heard))
		r.mu.Lock()
		defer r.unlock()
		if r.direct[gateway] == p {
			delete(r.direct, gateway)
		}
		if calls := len(p.calling) + len(p.serving); calls > 0 {
			r.o.Logger.Warn("the connection to a gateway broke; its HTTP calls failed", "gateway", gateway, "error", context.Cause(ctx), "calls", calls)
		}
		p.close("the connection to the target's gateway broke")
	})
}

// writeRecords writes the port's frames until ctx ends or a write fails.
func (p *Port) writeRecords(ctx context.Context, conn net.Conn, wake waker) error {
	beat := time.NewTicker(presence.Beat)
	defer beat.Stop()
	var batch Batch
	var heads []byte
	var parts [][]byte
	for {
		for p.Take(&batch) {
			heads = heads[:0]
			for i, frame := range batch.Frames {
				size := len(frame)
				if i == len(batch.Frames)-1 {
					size += batch.Data.Len()
				}
				heads = append(binary.AppendUvarint(heads, uint64(size)), frame...)
			}
			parts = append(parts[:0], heads)
			for _, b := range batch.Data {
				parts = append(parts, b.ReadOnlyData())
			}
			if err := socket.WriteAll(conn, parts); err != nil {
				return err
			}
			if cap(heads) > 2*batchBytes {
				heads = nil
			}
		}
		select {
		case <-wake:
		case <-beat.C:
			if _, err := conn.Write([]byte{0}); err != nil {
				return err
			}
		case <-ctx.Done():
			return nil
		}
	}
}

// awaitSilence returns errSilent once heard has stayed unset for maxSilentBeats, or nil when
// ctx ends. It counts beats instead of time, so that a pause of this process is not held against the peer.
func awaitSilence(ctx context.Context, beats <-chan time.Time, heard *atomic.Bool) error {
	for silent := 0; silent < maxSilentBeats; {
		select {
		case <-beats:
			if silent++; heard.Swap(false) {
				silent = 0
			}
		case <-ctx.Done():
			return nil
		}
	}
	return errSilent
}

// readRecords handles the peer's frames until the connection fails. It sets heard after each record.
func (p *Port) readRecords(from *bufio.Reader, heard *atomic.Bool) error {
	for {
		if err := p.readRecord(from); err != nil {
			return err
		}
		heard.Store(true)
	}
}

func (p *Port) readRecord(from *bufio.Reader) error {
	size, err := binary.ReadUvarint(from)
	switch {
	case err != nil || size == 0:
		return err
	case size > maxRecord:
		return errMalformed
	}
	buf := bufpool.Frames.Get(int(size))
	record := mem.NewBuffer(buf, bufpool.Frames)
	defer record.Free()
	if _, err := io.ReadFull(from, *buf); err != nil {
		return err
	}
	if chunk, data := httpcall.SplitChunk(mem.BufferSlice{record}, httpcall.DownChunk); chunk != nil {
		defer data.Free()
		p.Chunk(chunk, data)
	} else if !p.fromPeer(*buf) {
		return errMalformed
	}
	return nil
}
