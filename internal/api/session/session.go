package session

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/bucket"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// Session is one connected principal. Three goroutines serve its stream:
//
//   - The stream's own goroutine ([Session.run]) restarts the pump, waits for the end and starts the
//     teardown, which may outlast the stream.
//   - The receive loop ([Session.receive]) handles the client's frames.
//   - The pump ([Session.pump]) writes frames. An idle session has none.
//
// Requests that wait for the store run on further goroutines (work.go, concurrent.go, frame_renew.go).
//
// Any goroutine may end the session with [Session.end]. The first cause wins.
type Session struct {
	// The handshake sets these. They do not change afterwards, so they need no lock.
	m                  *Manager
	st                 Stream
	batches            Batching // st, if the client negotiated batches; otherwise nil
	downlink           Downlink // st, if uploads is set
	uploads            *uploads // nil unless the client's frames arrive as uploads
	id                 string
	identity           string
	claimedID          auth.Identity // the parts of identity, from init; a workspace switch does not change it
	assignedID         string        // the bare id of a non-unique task
	home               string        // of a workflow engine; see kv.Service.Home
	warnedOfKeyUser    atomic.Bool   // see kv.Caller.Warned
	instance           string        // InitConnection.client_instance; may be empty
	publicURL          string        // set if the client announced a card
	kind               acl.Kind
	resumed            bool
	hasDeliveryOptions bool // init had delivery options, so the client understands heartbeats, gaps and notices
	extensions         []*aetherv1.NegotiatedExtension
	connectedAt        time.Time
	heartbeat          time.Duration    // the longest time without a frame to the client
	events             acl.WorkspaceSet // the workspaces whose event addresses the session reads
	launch             launchState
	lease              presence.Lease
	box                *delivery.Mailbox
	sender             *router.Sender
	sub                *router.Subscription
	account            *limits.Account // nil: nothing is limited
	memory             *budget.Claim   // charged for the requests that run beside the receive loop
	unread             unread
	worker             *dispatch.Worker // nil if the session cannot take tasks
	http               *proxy.Port

	// handling is locked while a frame is handled, and guards this group.
	handling  sync.Mutex
	principal acl.Principal
	addresses []string // those that the session reads; a workspace switch replaces them
	reports   reports
	// lastCreation is the digest of the idempotency key of the task whose creation was queued last.
	lastCreation [32]byte

	// Each of these synchronises its own fields.
	lifetime   lifetime // the credential and its expiry
	renewals   renewals
	work       work
	concurrent concurrent // requests of the extension urn:aether:calls
	claims     claims
	liveness   liveness
	recovery   *recovery // nil unless the client recovers its broadcasts

	// Only one goroutine at a time uses each of these.
	switches      bucket.Bucket // limits workspace switches; the handler of that frame uses it
	nextStatusAt  time.Time     // the earliest next message status request; the goroutine that set statusBusy uses it
	greeted       bool          // the ConnectionAck was sent; the pump uses it
	checkedAccess accessInputs  // check uses it
	written       writeProgress // check uses it
	idleSince     int64         // lastSent when check last signalled idle; check uses it

	// Any goroutine may use these.
	statusBusy      atomic.Bool // a message status request is in flight
	inboxQueried    atomic.Bool // an inbox query is in flight
	closing         atomic.Bool // the client has announced the end of the session
	heartbeatQueued atomic.Bool // a response to a heartbeat is in the mailbox
	writeFailed     atomic.Bool // a write of the pump has failed
	// unconfirmed is set until the first frame of a resumed session. Until then its predecessors'
	// ids stay valid (delivery rule L5).
	unconfirmed    atomic.Bool
	location       atomic.Pointer[location] // its current workspace
	answered       atomic.Uint64            // set by [Session.noteAnswer]
	lastSent       atomic.Int64             // Unix ms of the last frame
	writingSince   atomic.Int64             // Unix ms at which the current or failed write began; 0 if there is none
	finalWatermark atomic.Pointer[[]byte]   // the encoded watermark for a successor; the teardown sets it

	// endOnce sets why and then closes ended. A goroutine may read why only after that.
	endOnce sync.Once
	why     cause
	ended   chan struct{}

	// These channels connect the session's goroutines.
	config   chan *aetherv1.ConfigSnapshot // receives the result of configSnapshot, for the greeting
	flush    chan struct{}                 // closed when the teardown tells the pump to finish
	park     chan struct{}                 // unbuffered; an idle pump sends on it and exits
	idle     chan struct{}                 // capacity 1; check signals that nothing was written for a second
	pumpDone chan struct{}                 // closed when the pump has exited for the last time
	tornDown chan struct{}                 // closed when the teardown is complete and the lease is free
}

// cause is why a session ends, and how its teardown proceeds.
type cause struct {
	err error // the status of the stream
	// flush lets the pump write the queued responses. receipts makes the teardown first wait until
	// every send and request has its response. hurry shortens the teardown's waits to hurryTimeout,
	// because a successor may need the identity.
	flush, receipts, hurry bool
	// closed reports that the client half-closed and reads to the end. cancelled reports that it
	// cancelled the stream on a live connection (delivery rule A).
	closed, cancelled bool
	// last is a frame that the pump sends after it has flushed. It does not pass through the
	// mailbox, which drops its frames when the session leaves.
	last []byte
	// lost reports that the client disappeared.
	lost bool
	// timeout, if not 0, replaces unreadTimeout.
	timeout time.Duration
}

// end ends the session, unless it has already ended. It does not wait for the teardown.
func (s *Session) end(why cause) { s.endOnce.Do(func() { s.setCause(why) }) }

// setCause records the cause and starts the teardown. It must run inside endOnce.
func (s *Session) setCause(why cause) {
	s.why = why
	close(s.ended)
}

// endSlowReader ends the session of a client whose unread responses have filled the mailbox, or
// its caller's share of the memory.
func (s *Session) endSlowReader() {
	s.m.stats.SlowReaders.Add(1)
	s.end(cause{err: status.Error(codes.ResourceExhausted, "the client is not reading the responses to its requests")})
}

// endLagging ends the session of a client that has fallen behind a topic with on_lag: disconnect. It
// does not block.
func (s *Session) endLagging(topic string) {
	s.m.stats.SlowReaders.Add(1)
	if s.hasDeliveryOptions {
		s.urgent(gapFrame(delivery.Gap{Topic: topic, Reason: store.GapLagged, First: delivery.NoPosition}))
	}
	s.end(cause{err: status.Errorf(codes.ResourceExhausted, "the client is too slow for %s", topic), flush: true})
}

// urgent queues a frame with the highest priority. It ends the session if that lane is full.
func (s *Session) urgent(frame []byte) {
	if !s.box.Urgent(frame) {
		s.endSlowReader()
	}
}

// run serves the session from its ConnectionAck on.
func (s *Session) run() error {
	s.m.wg.Go(func() { s.guard(s.receive) })
	s.checkExpiry()
	s.supervisePump()
	if s.why.lost {
		s.tearDown(s.why)
		return s.why.err
	}
	var timeout <-chan time.Time
	if limit := s.streamTimeout(); limit != 0 {
		timeout = time.After(limit)
	}
	done := make(chan struct{})
	s.m.wg.Go(func() {
		defer close(done)
		s.guard(func() { s.tearDown(s.why) })
		// A successor does not wait for the last frame, but the stream does.
		if s.why.last != nil {
			s.awaitFlush(false)
		}
	})
	select {
	case <-done:
	case <-timeout:
	}
	return s.why.err
}

// A send gets its answer or a broken stream in less than 6 s, however slow the teardown is. The
// router answers it within 5.25 s.
const (
	// unreadTimeout serves the sends that arrive after the session's end, which nothing reads.
	unreadTimeout = 5500 * time.Millisecond
	// unansweredTimeout serves the sends in flight, if the teardown does not wait for their answers.
	unansweredTimeout = 500 * time.Millisecond
)

// streamTimeout returns how long the stream of an ended session may stay open, or 0 for no limit.
// The rest of the teardown then continues in the background.
func (s *Session) streamTimeout() time.Duration {
	switch {
	case s.why.closed:
		return 0
	case !s.why.receipts && s.sender.Unanswered():
		return unansweredTimeout
	}
	return cmp.Or(s.why.timeout, unreadTimeout)
}

// supervisePump starts the pump, and starts it again whenever it has parked and the mailbox has
// frames. It returns when the session has ended. The last pump has not parked then, so it flushes
// for the teardown unless a write has failed.
func (s *Session) supervisePump() {
	for {
		s.m.wg.Go(func() { s.guard(s.pump) })
		select {
		case <-s.ended:
			return
		case <-s.park:
		}
		select {
		case <-s.ended:
		case <-s.box.Wake():
		}
	}
}

// guard runs f, and turns a panic into the end of this session instead of the process.
func (s *Session) guard(f func()) {
	defer func() {
		if r := recover(); r != nil {
			s.m.o.Logger.Error("a session panicked", "session", s.id, "panic", r, "stack", string(debug.Stack()))
			s.end(cause{err: status.Error(codes.Internal, "internal error")})
		}
	}()
	f()
}

// flushTimeout bounds how long an ending session may still write. hurryTimeout replaces it, and
// bounds the other waits of the teardown, if the cause has hurry.
const (
	flushTimeout = 2 * time.Second
	hurryTimeout = 80 * time.Millisecond
)

// tearDown frees what an ended session holds. The order of its steps matters (delivery rule S7):
//
//   - It stops new work: task assignments, the client's frames and HTTP calls.
//   - It finishes or cancels the requests in flight, as the cause says.
//   - It lets the pump flush, which shows whether the client has read to the end.
//   - It stops the deliveries and commits the positions.
//   - It releases the lease after the commit, so that the next session finds those positions.
//   - It releases the session's tasks.
func (s *Session) tearDown(why cause) {
	s.stopAlarm()
	s.leaveTasks()
	// Wait for the frame that is being handled. Later frames see that the session has ended.
	s.handling.Lock()
	s.handling.Unlock() //nolint:staticcheck // the lock only waits for that frame
	s.http.Close()
	switch {
	case why.receipts:
		s.awaitReceipts()
	case why.hurry:
		s.endWork(hurryTimeout)
		// Stop the sends before the watermark is handed over, because none may be stored after the
		// successor has begun (delivery rules P5, L4).
		s.stopSending(hurryTimeout)
	}
	if !why.hurry {
		s.endWork(settleTimeout)
	}
	close(s.flush)
	if why.flush && !s.awaitFlush(why.hurry) || s.writeFailed.Load() || s.st.Lost() {
		why.closed = false // the client has not read to the end
	}
	ctx, cancel := s.lastWrite()
	defer cancel()
	s.sub.Leave(ctx, router.Leaving{
		Settle: func() { s.settleAutoMode(why) }, Hurry: why.hurry, End: s.retryEnd(why), Disappeared: why.lost,
		Left: func(watermark []byte) { s.finalWatermark.Store(&watermark) },
	})
	if !why.hurry {
		s.stopSending(settleTimeout)
	}
	s.m.release(s)
	s.m.remove(s)
	s.releaseTasks(why)
	close(s.tornDown)
}

// settleTimeout bounds each wait of an ending session for its requests or its sends in flight. The
// session keeps its lease meanwhile.
const settleTimeout = time.Second

// stopSending waits up to limit for the outcomes of the session's sends, and drops the rest. If the
// lease is lost, it drops them at once.
func (s *Session) stopSending(limit time.Duration) {
	if s.lease.Lost() {
		s.sender.Drop()
	} else {
		s.sender.Leave(limit)
	}
}

// awaitFlush waits for the pump's last exit, and reports false after a timeout.
func (s *Session) awaitFlush(hurry bool) bool {
	limit := flushTimeout
	if hurry {
		limit = hurryTimeout
	}
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	select {
	case <-s.pumpDone:
		return true
	case <-timeout.C:
		return false
	}
}

// awaitReceipts waits until all requests and sends in flight have their responses, and then for the
// outcomes of tracked sends. The session handles no further frames.
func (s *Session) awaitReceipts() {
	ctx, cancel := context.WithTimeout(s.st.Context(), receiptTimeout)
	defer cancel()
	for _, answered := range []<-chan struct{}{s.work.settled(), s.concurrent.settled(), s.sender.Settled()} {
		select {
		case <-answered:
		case <-ctx.Done():
		}
	}
	outcomes := time.NewTimer(outcomeTimeout)
	defer outcomes.Stop()
	select {
	case <-s.sender.Concluded():
	case <-outcomes.C:
	case <-ctx.Done():
	}
}

// outcomeTimeout bounds how long an ending session waits for the outcomes of its tracked sends. It
// holds its identity meanwhile.
const outcomeTimeout = 2 * time.Second

// receiptTimeout exceeds the default time within which a send gets its receipt or error.
const receiptTimeout = 7 * time.Second

// The bounds of delivery rule A, by which AUTO mode infers that a client has received a frame. A
// frame has left all buffers once autoWindow bytes were written after it, which exceeds the largest
// stream window of HTTP/2 clients plus the socket buffers. On a cancelled stream, a frame counts as
// received if it was written autoCancelled earlier. A write that takes longer than blockedAfterMS
// marks the stream as blocked.
const (
	autoWindow     = 24 << 20
	autoCancelled  = time.Second
	blockedAfterMS = 200
)

// settleAutoMode decides which written deliveries are done when a session in AUTO mode ends (delivery rule
// A). After a clean close, all are. After a cancellation, those older than autoCancelled are.
// Otherwise the connection may have been dead for the whole keepalive time.
func (s *Session) settleAutoMode(why cause) {
	now := s.m.uptime.Load()
	switch {
	case why.closed:
		s.box.Settle(0, math.MaxInt64, false)
	case why.cancelled:
		s.box.SettleOne(s.answered.Load())
		// The uptime advances only once per watchInterval.
		s.box.Settle(math.MaxUint64, now-(autoCancelled+watchInterval).Milliseconds(), false)
	default:
		s.box.Settle(autoWindow, now-(s.m.o.Keepalive+watchInterval).Milliseconds(), s.blocked())
	}
}

// noteAnswer records the first delivery of a launched agent in AUTO mode once the agent sends a message
// after it. A cancellation then leaves that delivery done, however recent it is. Otherwise an agent that
// answers and closes within a second would be launched for the same message for ever.
func (s *Session) noteAnswer() {
	if !s.hasDeliveryOptions && s.worker != nil && s.worker.Token.Task != "" && s.answered.Load() == 0 {
		s.answered.Store(s.box.OldestTaken())
	}
}

func (s *Session) blocked() bool {
	since := s.writingSince.Load()
	return since != 0 && s.m.o.Now().UnixMilli()-since > blockedAfterMS
}

// check runs about once a second. It ends a session that is blocked, frozen, expired, or has lost its
// lease or workspace. Otherwise it settles deliveries in AUTO mode, retries an oversize delivery, lets an
// idle pump park, and queues a heartbeat if one is due.
func (s *Session) check() {
	now := s.m.o.Now()
	stalled := s.stalledFor(now)
	if stalled > s.m.o.WriteTimeout {
		s.m.stats.SlowReaders.Add(1)
		s.end(cause{err: status.Errorf(codes.Unavailable, "the client has read nothing for %s", s.m.o.WriteTimeout)})
		return
	}
	if s.endIfExpired(now) || s.endIfLeaseLost() || s.recheckWorkspace() {
		return
	}
	s.logUnresponsive()
	if s.frozen() {
		s.endFrozen()
		return
	}
	s.checkExpiryAt(now)
	s.box.Settle(autoWindow, s.m.uptime.Load()-(s.m.o.Keepalive+watchInterval).Milliseconds(), s.blocked())
	s.box.RetryOversize()
	lastSent := s.lastSent.Load()
	silent := now.UnixMilli() - lastSent
	if silent >= watchInterval.Milliseconds() && lastSent != s.idleSince {
		s.idleSince = lastSent
		select {
		case s.idle <- struct{}{}:
		default:
		}
	}
	if s.recovery.intervalPassed() {
		s.recovery.request()
	} else if s.hasDeliveryOptions && silent >= (s.heartbeat-watchInterval).Milliseconds() {
		s.urgent(heartbeatFrame(now, nil))
	}
}

// receive is the receive loop. It never waits for the client to read.
func (s *Session) receive() {
	direct := &frameHandler{Session: s}
	for {
		frame, err := s.st.Recv()
		bad, malformed := errors.AsType[*MalformedError](err)
		if err != nil && !malformed {
			s.end(s.receiveEnded(err))
			return
		}
		if frame.GetSend() != nil {
			s.noteAnswer()
		}
		if !direct.accept(frame, bad) {
			return
		}
	}
}

// withHandling calls do, which handles one frame, with s.handling locked. It reports false, and
// does not call do, if the session has ended, its credential has expired or its lease is lost. The
// first frame also confirms the lease of a resumed session.
func (s *Session) withHandling(do func()) bool {
	s.handling.Lock()
	defer s.handling.Unlock()
	select {
	case <-s.ended:
		return false
	default:
	}
	if s.unconfirmed.Load() {
		s.unconfirmed.Store(false)
		s.m.o.Presence.Confirm(s.lease)
	}
	if s.endIfExpired(s.m.o.Now()) || s.endIfLeaseLost() {
		return false
	}
	do()
	return true
}

// receiveEnded returns the cause for an error of Recv.
func (s *Session) receiveEnded(err error) cause {
	if errors.Is(err, io.EOF) {
		return cause{closed: true, flush: true, receipts: true}
	}
	if why, gone := s.disconnectCause(); gone {
		return why
	}
	// The frame was too large, or the transport could not read it.
	return cause{err: err, flush: true}
}

// disconnectCause returns the cause, and true, if the client has disappeared. The pump and the receive loop
// both use it, so that the cause does not depend on which of them notices first (delivery rule A).
func (s *Session) disconnectCause() (cause, bool) {
	switch {
	case s.st.Lost():
		return cause{err: status.Error(codes.Unavailable, "the connection is closed"), lost: true}, true
	case s.st.Context().Err() != nil:
		return cause{err: status.FromContextError(s.st.Context().Err()).Err(), cancelled: true, lost: true}, true
	}
	return cause{}, false
}
