package client

import (
	"context"
	"runtime"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// rawFrame is a frame of [Client.SendFrame]; the writer answers once.
type rawFrame struct {
	frame     *aetherv1.UpstreamMessage
	afterAcks bool       // write the pending acknowledgements first
	done      chan error // capacity 1
}

// sendFrame hands a frame to the writer and waits until it is written.
func (l *link) sendFrame(ctx context.Context, frame *aetherv1.UpstreamMessage) error {
	if e := checkFrame(frame); e != nil {
		return e
	}
	f := &rawFrame{frame: frame, done: make(chan error, 1)}
	select {
	case l.raw <- f:
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	case <-ctx.Done():
		return gaveUp("the frame was not written", ctx.Err())
	}
	select {
	case err := <-f.done:
		return err
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	}
}

// kick wakes the writer.
func (l *link) kick() {
	select {
	case l.wakeup <- struct{}{}:
	default:
	}
}

// write is the stream's only writer. It begins with the kept reports. Acknowledgements go before sends.
// After leave it writes the last acks and half-closes.
func (l *link) write(reports []*aetherv1.UpstreamMessage, leave <-chan struct{}) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for _, report := range reports {
		_ = l.stream.Send(report) // the receive loop learns the reason of a failure
	}
	p := &packet{}
	for {
		wait, err := l.writeAll(p, false)
		if err != nil {
			return // the receive loop learns the reason
		}
		if wait > 0 {
			timer.Reset(wait)
		}
		select {
		case <-l.wakeup:
		case <-timer.C:
		case frame := <-l.posted:
			runtime.Gosched() // the responses of one batch have woken other senders too
			if l.writePosted(frame) != nil {
				return
			}
		case f := <-l.raw:
			f.done <- l.writeRaw(p, f)
		case f := <-l.httpOut:
			l.writeHTTP(f)
		case <-leave:
			l.leave(p)
			return
		case <-l.ctx.Done():
			return
		}
	}
}

// writeAll writes all pending frames and returns the time until more are due. It never waits to
// fill a batch.
func (l *link) writeAll(p *packet, last bool) (time.Duration, error) {
	for {
		select {
		case f := <-l.raw:
			f.done <- l.writeRaw(p, f)
		case f := <-l.httpOut:
			l.writeHTTP(f)
		default:
		}
		if len(l.posted) > 0 {
			if err := l.writePosted(<-l.posted); err != nil {
				return 0, err
			}
		}
		wait, err := l.putAcks(p, last)
		if err != nil {
			return 0, err
		}
		more := true
		for room := batchFrames; room > 0 && more; room-- {
			var o *outgoing
			if !l.draining.Load() {
				o = l.c.sends.next(l)
			}
			if more = o != nil; more {
				if err := l.put(p, o.frame, o); err != nil {
					return 0, err
				}
			}
		}
		if err := l.ship(p); err != nil || !more {
			return wait, err
		}
	}
}

// putAcks adds the acknowledgements that are due, or all with force, and returns
// the time until the next are.
func (l *link) putAcks(p *packet, force bool) (time.Duration, error) {
	acks, wait := l.c.recv.flush(l, force)
	for _, a := range acks {
		if err := l.put(p, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Ack{Ack: a}}, nil); err != nil {
			return 0, err
		}
	}
	return wait, nil
}

func (l *link) writeRaw(p *packet, f *rawFrame) error {
	if f.afterAcks {
		if _, err := l.putAcks(p, true); err != nil {
			return err
		}
		if err := l.ship(p); err != nil {
			return err
		}
	}
	return l.stream.Send(f.frame)
}

func (l *link) writeHTTP(f httpFrame) {
	// The receive loop learns the reason of a failure.
	if len(f.GetProxyHttpBodyChunk().GetData()) >= httpcall.MinSplice {
		_ = l.stream.SendMsg(f) // the codec hands the buffer to gRPC
		return
	}
	_ = l.stream.Send(f.UpstreamMessage)
	if f.body != nil {
		f.body.Free()
	}
}

func (l *link) leave(p *packet) {
	if _, err := l.writeAll(p, true); err != nil {
		return
	}
	// The end of the client makes it forget its tasks, so the context is checked last.
	if l.c.served.hasOpenLaunch() || l.c.ctx.Err() != nil {
		l.cancel(broken("closed with unfinished work"))
		return
	}
	if err := l.stream.CloseSend(); err != nil {
		return
	}
	if delay.Sleep(l.ctx, leaveFor) {
		l.cancel(broken("the gateway did not end the stream within %s", leaveFor))
	}
}
