package router

import (
	"errors"
	"hash/maphash"
	"maps"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A client pipelines its sends, so later sends are already in flight when it learns
// that one was throttled. If the gateway accepted them, they would overtake the retry.
// The gateway therefore blocks the address for that sender until the client resumes it.
// aether.v1.SendMessage.sequence describes the protocol.

const (
	// maxBlocked bounds the blocked addresses of one sender. Beyond it the error of a
	// throttled send has no throttledFrom, and the client fails that send.
	maxBlocked = 8192
	// blockKept is the minimum time that a block outlasts its retry delay.
	blockKept = time.Minute
	// throttledFrom is the error detail with the sequence of the earliest throttled send.
	throttledFrom = "throttled_from"
)

// sendOrder is the place of a send in its sender's order. The zero value is a send
// that did not ask for ordered throttling.
type sendOrder struct {
	address  uint64 // hash of the address as the client wrote it
	sequence uint64
}

func orderOf(msg *aetherv1.SendMessage) sendOrder {
	if msg.GetSequence() == 0 {
		return sendOrder{}
	}
	return sendOrder{maphash.String(hashSeed, msg.GetTargetTopic()), msg.GetSequence()}
}

// block rejects the sends to one address that follow a throttled send.
type block struct {
	from    uint64 // sequence of the earliest throttled send
	code    wireerr.Code
	retryAt time.Time
}

// blocks holds the blocked addresses of one sender. It is safe for concurrent use, and
// its lock is a leaf.
type blocks struct {
	active atomic.Bool // byAddress is not empty

	mu        sync.Mutex
	byAddress map[uint64]block
	swept     time.Time
}

// sendInOrder is send with ordered throttling.
func (s *Sender) sendInOrder(msg *aetherv1.SendMessage) *wireerr.Error {
	s.order = orderOf(msg)
	s.blocks.resume(s.order, msg.GetResumesFrom())
	err := s.blocked(s.order) // before the rates: a rejected send costs nothing
	if err == nil {
		err = s.send(msg)
	}
	return s.throttle(s.order, err)
}

// Reject returns the error for a send that the caller rejects instead of calling
// [Sender.Send]. An error that throttles the send also blocks its address.
func (s *Sender) Reject(msg *aetherv1.SendMessage, err *wireerr.Error) *wireerr.Error {
	return receiptRef{messageID: msg.GetMessageId(), topic: msg.GetTargetTopic()}.annotate(s.throttle(orderOf(msg), err))
}

// resume unblocks an address if the throttled send has returned or was abandoned.
func (b *blocks) resume(o sendOrder, from uint64) {
	if o.sequence == 0 || !b.active.Load() {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if at, ok := b.byAddress[o.address]; ok && (o.sequence == at.from || from == at.from) {
		delete(b.byAddress, o.address)
		b.active.Store(len(b.byAddress) > 0)
	}
}

// blocked returns the error for a send that follows a throttled one, or nil. The
// partition checks it again under its lock, because it may throttle a queued send at
// any time.
func (s *Sender) blocked(o sendOrder) *wireerr.Error {
	b := &s.blocks
	if o.sequence == 0 || !b.active.Load() {
		return nil
	}
	b.mu.Lock()
	at, ok := b.byAddress[o.address]
	b.mu.Unlock()
	if !ok {
		return nil
	}
	return wireerr.New(at.code, "an earlier send to this address was throttled; the message is not stored").
		After(at.retryAt.Sub(s.r.now())).With(throttledFrom, strconv.FormatUint(at.from, 10))
}

// blockedBehind is blocked for a queued send, which may be older than the throttled one.
func (s *Sender) blockedBehind(o sendOrder) *wireerr.Error {
	s.blocks.mu.Lock()
	from := s.blocks.byAddress[o.address].from
	s.blocks.mu.Unlock()
	if o.sequence <= from {
		return nil
	}
	return s.blocked(o)
}

// throttles reports whether an error asks the sender to slow down.
func throttles(err *wireerr.Error) bool {
	return err.Code == wireerr.RateLimited || err.Code == wireerr.WorkspaceRateLimited || errors.Is(err, streams.ErrFull)
}

// throttle blocks the address of a send if err throttles it, and returns the error to
// report. It does not change err, which several sends may share.
func (s *Sender) throttle(o sendOrder, err *wireerr.Error) *wireerr.Error {
	if err == nil || o.sequence == 0 || !throttles(err) && !s.isOutage(err) || err.Details[throttledFrom] != "" {
		return err
	}
	now, code := s.r.now(), err.Code
	if code == wireerr.PublishFailed {
		code = wireerr.Unavailable // the sends behind it are certainly not stored
	}
	from, ok := s.blocks.add(o.address, block{o.sequence, code, now.Add(err.RetryAfter)}, now)
	if !ok {
		return err
	}
	annotated := *err
	annotated.Details = maps.Clone(err.Details)
	if s.isOutage(err) {
		annotated = *annotated.With("reason", reasonLogUnavailable)
	}
	return annotated.With(throttledFrom, strconv.FormatUint(from, 10))
}

// add blocks an address and returns the sequence of its earliest throttled send. It
// reports false if the sender has too many blocked addresses.
func (b *blocks) add(address uint64, next block, now time.Time) (from uint64, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if at, ok := b.byAddress[address]; ok {
		next.from = min(next.from, at.from)
	} else if !b.makeRoom(now) {
		return 0, false
	}
	if b.byAddress == nil {
		b.byAddress = map[uint64]block{}
	}
	b.byAddress[address] = next
	b.active.Store(true)
	return next.from, true
}

// makeRoom reports whether another block fits. When the map is full, it drops the
// blocks that their client never resumed, at most once a second. The lock is held.
func (b *blocks) makeRoom(now time.Time) bool {
	if len(b.byAddress) >= maxBlocked && now.Sub(b.swept) >= time.Second {
		b.swept = now
		maps.DeleteFunc(b.byAddress, func(_ uint64, at block) bool { return now.Sub(at.retryAt) > blockKept })
	}
	return len(b.byAddress) < maxBlocked
}

func (b *blocks) clear() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.byAddress = nil
	b.active.Store(false)
}
