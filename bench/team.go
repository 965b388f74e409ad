package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// numberBytes is the size of the number that starts a payload.
	numberBytes = 8
	// stallLimit is how long a run waits for an agent's next message.
	stallLimit = 2 * time.Minute
)

// team is the agents of one run through an SDK. It numbers the messages to each
// agent, and checks that each arrives once, in order and unchanged. One goroutine
// adds and connects the members.
type team struct {
	ctx     context.Context
	fail    context.CancelCauseFunc
	sdk     messaging
	filler  []byte // the rest of every payload; random, so that it does not compress
	members []*member
}

// member is an agent of a team. It has at most one sender at a time.
type member struct {
	name   string
	agent  agent // its latest connection
	online bool
	// react, if set, runs for each message before the acknowledgement.
	react func(number uint64) error

	addressed atomic.Uint64 // messages sent to it
	handled   atomic.Uint64
	caughtUp  chan struct{} // buffered; signals that handled has reached addressed

	mu       sync.Mutex
	sequence sequence
}

// newTeam returns a team with payloads of one size. It must be finished.
func newTeam(ctx context.Context, sdk messaging, payload int) *team {
	t := &team{sdk: sdk, filler: make([]byte, max(payload-numberBytes, 0))}
	_, _ = rand.NewChaCha8([32]byte{}).Read(t.filler) // never fails
	t.ctx, t.fail = context.WithCancelCause(ctx)
	return t
}

// finish disconnects the members. Unless the workload failed with err, it verifies that
// they received and acknowledged every message.
func (t *team) finish(err error) (wrong faults, _ error) {
	defer t.fail(nil)
	if err != nil {
		t.fail(err)
	}
	var names []string
	for _, m := range t.members {
		if err := t.disconnect(m); err != nil {
			t.fail(err)
		}
		names = append(names, m.name)
		wrong.add(m.faults())
	}
	if err := context.Cause(t.ctx); err != nil {
		return wrong, err
	}
	return wrong, t.sdk.audit(t.ctx, slices.Compact(names))
}

// runTeam runs a workload on a new team, and finishes the team.
func runTeam(ctx context.Context, sdk messaging, payload int, workload func(*team) (outcome, error)) (outcome, error) {
	t := newTeam(ctx, sdk, payload)
	o, err := workload(t)
	wrong, err := t.finish(err)
	o.Faults.add(wrong)
	return o, err
}

func newMember(name string) *member { return &member{name: name, caughtUp: make(chan struct{}, 1)} }

// join adds and connects members.
func (t *team) join(members ...*member) error {
	for _, m := range members {
		t.members = append(t.members, m)
		if err := t.connect(m); err != nil {
			return err
		}
	}
	return nil
}

// joinShared adds a receiver with several senders. Each sender has a member of its own, which checks its messages, and
// puts that member's index into the first byte of its payloads.
func (t *team) joinShared(name string, senders int) ([]*member, error) {
	shares := make([]*member, senders)
	for i := range shares {
		shares[i] = newMember(name)
	}
	t.members = append(t.members, shares...)
	connection, err := t.sdk.connect(t.ctx, name, func(payload []byte) {
		share := shares[payload[0]]
		payload[0] = 0
		if err := t.handle(share, payload); err != nil {
			t.fail(fmt.Errorf("%s: %w", name, err))
		}
	})
	shares[0].agent, shares[0].online = connection, err == nil
	return shares, err
}

func (t *team) connect(m *member) (err error) {
	m.agent, err = t.sdk.connect(t.ctx, m.name, func(payload []byte) {
		if err := t.handle(m, payload); err != nil {
			t.fail(fmt.Errorf("%s: %w", m.name, err))
		}
	})
	if err != nil {
		return fmt.Errorf("connect as %s: %w", m.name, err)
	}
	m.online = true
	return nil
}

func (t *team) disconnect(m *member) error {
	if !m.online {
		return nil
	}
	m.online = false
	return m.agent.close(t.ctx)
}

var errDamaged = errors.New("a payload differs from the one sent")

func (t *team) handle(m *member, payload []byte) error {
	if len(payload) < numberBytes || !bytes.Equal(payload[numberBytes:], t.filler) {
		return errDamaged
	}
	number := binary.BigEndian.Uint64(payload)
	m.mu.Lock()
	m.sequence.see(number)
	m.mu.Unlock()
	if m.react != nil {
		if err := m.react(number); err != nil {
			return err
		}
	}
	if m.handled.Add(1) >= m.addressed.Load() {
		signal(m.caughtUp)
	}
	return nil
}

func (m *member) faults() faults {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sequence.until(m.addressed.Load())
}

// payloadFor returns the next payload for a member. It reuses buffer, which is
// nil or an earlier payload.
func (t *team) payloadFor(to *member, buffer []byte) []byte {
	if buffer == nil {
		buffer = append(make([]byte, numberBytes, numberBytes+len(t.filler)), t.filler...)
	}
	binary.BigEndian.PutUint64(buffer, to.addressed.Add(1))
	return buffer
}

// stream sends one message to each member that next returns, until it returns nil.
// At most window messages are in flight. It waits for all receipts, and returns
// their number.
func (t *team) stream(from *member, window int, next func(i int) *member) (sent int, err error) {
	type slot struct {
		payload []byte
		wait    func() error
	}
	slots := make([]slot, window)
	for to := next(0); to != nil; to = next(sent) {
		s := &slots[sent%window]
		if s.wait != nil {
			if err := s.wait(); err != nil {
				return sent, err
			}
		}
		s.payload = t.payloadFor(to, s.payload)
		s.wait, err = from.agent.sendAsync(t.ctx, to.name, s.payload)
		if err != nil {
			return sent, err
		}
		sent++
	}
	for _, s := range slots[:min(sent, window)] {
		if err := s.wait(); err != nil {
			return sent, err
		}
	}
	return sent, nil
}

// await waits until a member has handled n messages. n must be the number of all
// messages that are sent to it before await returns.
func (t *team) await(m *member, n uint64) error {
	stalled := time.NewTicker(stallLimit)
	defer stalled.Stop()
	for before := m.handled.Load(); m.handled.Load() < n; {
		select {
		case <-m.caughtUp:
		case <-stalled.C:
			if m.handled.Load() == before {
				return fmt.Errorf("%s received %d of %d messages, and none for %s", m.name, before, n, stallLimit)
			}
			before = m.handled.Load()
		case <-t.ctx.Done():
			return context.Cause(t.ctx)
		}
	}
	return nil
}

// awaitAll waits until the members have handled all messages sent so far.
func (t *team) awaitAll(members ...*member) error {
	for _, m := range members {
		if err := t.await(m, m.addressed.Load()); err != nil {
			return err
		}
	}
	return nil
}
