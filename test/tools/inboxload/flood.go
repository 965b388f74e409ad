package inboxload

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const (
	floodPayload = 8 << 10
	// floodBatch is the number of messages that are sent together.
	floodBatch = 16
	// maxArrears is the longest delay that the sender makes up for.
	maxArrears = 2 * time.Second
)

// Flood is the traffic of the workspace [Busy], whose receiver acknowledges everything at once. A send that fails,
// or a message that is missing or out of order, fails the test. All sizes are bytes of payload.
type Flood struct {
	site                  *Site
	limit, rate, received atomic.Int64
	// ctx ends with the test or at the first failure.
	ctx  context.Context
	fail context.CancelCauseFunc
}

// StartFlood connects the sender and the receiver. They wait for [Flood.SendUpTo].
func (s *Site) StartFlood() *Flood {
	f := &Flood{site: s}
	f.ctx, f.fail = context.WithCancelCause(s.t.Context())
	receiver := s.connect(agent(Busy, "receiver"), client.Options{Handler: f.receive})
	sender := s.connect(agent(Busy, "sender"), client.Options{})
	var sending sync.WaitGroup
	sending.Go(func() { f.fail(f.send(sender, receiver.Address())) })
	s.t.Cleanup(sending.Wait)
	return f
}

// SendUpTo lets the sender continue until it has sent a total. It does not wait.
func (f *Flood) SendUpTo(total, perSecond int64) {
	f.rate.Store(perSecond)
	f.limit.Store(total)
}

// Await waits until the receiver has a total.
func (f *Flood) Await(total int64) {
	f.site.t.Helper()
	for seen := f.received.Load(); seen < total; seen = f.received.Load() {
		testwait.Eventually(f.site.t, "the flood continues", func() bool { return f.received.Load() > seen || f.ctx.Err() != nil })
		must(f.site.t, context.Cause(f.ctx))
	}
}

func (f *Flood) receive(_ context.Context, m *client.Message) error {
	got, want := int64(binary.BigEndian.Uint64(m.Payload)), f.received.Load()
	if got != want {
		f.fail(fmt.Errorf("the flood continues at byte %d, want %d", got, want))
	}
	f.received.Add(floodPayload)
	return nil
}

func (f *Flood) send(c *client.Client, to string) error {
	var sent int64
	for due := time.Now(); delay.Sleep(f.ctx, max(time.Until(due), time.Microsecond)); {
		if sent >= f.limit.Load() {
			due = time.Now().Add(20 * time.Millisecond)
			continue
		}
		err := f.sendBatch(c, to, sent)
		if err != nil {
			return fmt.Errorf("a send of the flood failed after %d bytes: %w", sent, err)
		}
		sent += floodBatch * floodPayload
		due = due.Add(floodBatch * floodPayload * time.Second / time.Duration(f.rate.Load()))
		if time.Since(due) > maxArrears {
			due = time.Now().Add(-maxArrears)
		}
	}
	return nil
}

// sendBatch begins each payload with the number of bytes before it.
func (f *Flood) sendBatch(c *client.Client, to string, sent int64) (err error) {
	var sends [floodBatch]*client.Pending
	for i := range sends {
		payload := make([]byte, floodPayload)
		_, _ = rand.Read(payload) // it never fails
		binary.BigEndian.PutUint64(payload, uint64(sent)+uint64(i)*floodPayload)
		sends[i], err = c.SendAsync(f.ctx, to, payload)
		if err != nil {
			return err
		}
	}
	for _, pending := range sends {
		_, err = pending.Wait(f.ctx)
		if err != nil {
			return err
		}
	}
	return nil
}
