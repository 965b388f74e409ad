package client

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
)

// ServeOption changes how [Client.Serve] takes calls.
type ServeOption func(*callServer)

// ServeConcurrency sets how many handlers run at once, 1 to 1,024. The default is 16.
// Further calls stay queued at the gateway, where other workers of a pool can take them.
func ServeConcurrency(n int) ServeOption { return func(s *callServer) { s.concurrency = n } }

// ServeAttempts sets the maximum number of attempts of calls whose caller set none,
// 1 to 100. The default is 1. Allow more only if the handler is safe to repeat.
// With [ServeResumable] it is the default of [StepOptions.Attempts] instead, and gives the call no attempts.
func ServeAttempts(n int) ServeOption { return func(s *callServer) { s.attempts = n } }

// ServeResumable declares that the handler's side effects are in steps; see [RunStep]. After a
// question, a sleep, a deploy or a crash, any replica runs the handler again from its first
// line. It then gets the stored results in their old order, and stored output is not repeated.
//
// Replays are strict, so that a deploy repeats no side effect. A run starts, stores and shows nothing until it has
// repeated the operations of the earlier runs. If it needs something else first, returns or panics, the call is held
// until a handler fits it, for example after a rollback. The handler sees a hold as a release.
func ServeResumable() ServeOption { return func(s *callServer) { s.resumable = true } }

// ServeStrict is another name for [ServeResumable].
func ServeStrict() ServeOption { return ServeResumable() }

// ServeWhenBusy sets the default for the calls of one conversation. Without it, that is BusyQueue.
func ServeWhenBusy(w WhenBusy) ServeOption { return func(s *callServer) { s.whenBusy = w.proto() } }

const (
	defaultCallConcurrency, maxCallConcurrency = 16, 1024
	// reportFor is how long Serve waits for the gateway to take the last outcomes.
	reportFor = 5 * time.Second
	// workerStopped is the reason of a call whose handler was interrupted.
	workerStopped = "the worker stopped"
)

// serveMode is what the gateway stores about a handler.
type serveMode struct {
	resumable bool
	strict    bool   // it begins strict calls
	handlerID string // by it the gateway remembers who has held a call
	messages  bool
	whenBusy  aetherv1.WhenBusy
}

// callServer is one call of [Client.Serve].
type callServer struct {
	serveMode
	handler               CallHandler
	concurrency, attempts int
	version, oldest       int
	onError               OnError
	ctx                   context.Context // the parent of the handlers' contexts
	stopped               chan struct{}   // closed when it takes no more calls
	// busy are the turns that have a slot; the lock of serving guards it. A cancelled
	// handler keeps its slot until it returns.
	busy map[*callTurn]bool
	// borrowed is how many of them run in the slot of an ancestor, beyond the concurrency.
	borrowed int
}

// serving is a client's part as a worker for calls.
type serving struct {
	pieces   fifo.Queue[*aetherv1.LivePiece]
	journals journal.Cache

	announcing chan struct{} // a lock, so that no announcement overtakes a newer one

	mu     sync.Mutex
	server *callServer          // nil: the client takes no calls
	last   *callServer          // it runs borrowed turns until its Serve returns
	mode   serveMode            // of the last server, so that its stop changes no default
	turns  map[*callTurn]bool   // all that have not finished
	latest map[string]*callTurn // of them, by task id
}

func newServing() *serving {
	return &serving{announcing: make(chan struct{}, 1), turns: map[*callTurn]bool{}, latest: map[string]*callTurn{}}
}

// Serve answers calls to this agent or task, and to its pool. The gateway assigns calls
// only while Serve runs. Serve continues across reconnects.
//
// [Client.Close] stops it gracefully: running handlers finish first. The end of ctx
// cancels the handlers' contexts, and Serve waits until they return. In both cases it
// returns nil. Otherwise it returns the error that prevents serving or ended the client.
//
// A resumable handler is released instead: by Close when no step runs, and by the end of ctx
// at once. Another worker continues its call, which costs no attempt.
func (c *Client) Serve(ctx context.Context, handler CallHandler, opts ...ServeOption) error {
	s := &callServer{handler: handler, concurrency: defaultCallConcurrency, attempts: 1, version: 1, stopped: make(chan struct{})}
	for _, opt := range opts {
		opt(s)
	}
	s.strict = s.resumable && !versionzero.In(ctx)
	switch {
	case handler == nil:
		return refused(CodeInvalidArgument, "the handler is nil")
	case s.messages && !s.resumable:
		return refused(CodeInvalidArgument, "ServeMessages needs ServeResumable")
	case s.whenBusy < 0:
		return checkWhenBusy(s.whenBusy)
	case s.concurrency < 1 || s.concurrency > maxCallConcurrency:
		return refused(CodeInvalidArgument, "the concurrency must be 1 to %d", maxCallConcurrency)
	case s.attempts < 1 || s.attempts > maxAttempts:
		return refused(CodeInvalidArgument, "the attempts must be 1 to %d", maxAttempts)
	}
	if e := s.checkDeployOptions(); e != nil {
		return e
	}
	if s.resumable {
		s.handlerID = newMessageID()
	}
	var cancel context.CancelFunc
	s.ctx, cancel = context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.handlerCtx, cancel)()
	s.busy = map[*callTurn]bool{}
	c.noteHandler()
	if e := c.serving.start(c, s); e != nil {
		return e
	}
	err := c.announceCalls(s.ctx)
	if err == nil {
		select {
		case <-s.ctx.Done():
		case <-s.stopped:
		case <-c.done:
		}
	}
	s.await(func() []*callTurn { return c.stopServing(s) })
	if ctx.Err() != nil || c.closing.Load() {
		return nil
	}
	return cmp.Or(c.Err(), err)
}

// await waits for the server's handlers, and briefly for their outcomes.
// A handler may lend its slot meanwhile, so it asks for the unfinished turns until none runs.
func (s *callServer) await(unfinished func() []*callTurn) {
	var turns []*callTurn
	for waited := true; waited; {
		turns, waited = slices.DeleteFunc(unfinished(), func(t *callTurn) bool { return t.server != s }), false
		for _, t := range turns {
			if t.started.Load() && !isClosed(t.handled) {
				<-t.handled
				waited = true
			}
		}
	}
	timeout := time.NewTimer(reportFor)
	defer timeout.Stop()
	for _, t := range turns {
		select {
		case <-t.done:
		case <-timeout.C:
			return
		}
	}
}

func (sv *serving) start(c *Client, s *callServer) *Error {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	switch {
	case c.closing.Load():
		return closedError()
	case sv.server != nil:
		return refused(CodeInvalidArgument, "Serve is already running")
	}
	sv.server, sv.last, sv.mode = s, s, s.serveMode
	return nil
}

// stopServing stops a server, or the current one if s is nil, and returns the turns
// that have not finished.
func (c *Client) stopServing(s *callServer) []*callTurn {
	sv := c.serving
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if sv.server != nil && (s == nil || s == sv.server) {
		close(sv.server.stopped)
		sv.server = nil
		go c.announceChange()
	}
	return slices.Collect(maps.Keys(sv.turns))
}

// drainCalls stops taking calls. The channel is closed when the running ones have ended.
func (c *Client) drainCalls() <-chan struct{} {
	turns, drained := c.stopServing(nil), make(chan struct{})
	for _, t := range turns {
		if t.resumption != nil {
			t.resumption.Drain()
		}
	}
	go func() {
		defer close(drained)
		for ; len(turns) > 0; turns = c.stopServing(nil) { // borrowed turns begin meanwhile
			for _, t := range turns {
				<-t.done
			}
		}
	}()
	return drained
}

// abandonCalls fails the calls whose handlers still run, or returns them if they are resumable,
// so that their callers do not wait for the grace window. It waits up to handOverTimeout for all outcomes.
func (c *Client) abandonCalls() {
	l, err := c.connected()
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(l.ctx, handOverTimeout)
	defer cancel()
	var all sync.WaitGroup
	for _, t := range c.stopServing(nil) {
		all.Go(func() {
			if t.started.Load() && !isClosed(t.handled) {
				op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: t.call.ID, Turn: t.call.out.turn, Reason: workerStopped}
				if t.resumption != nil {
					op.Op = aetherv1.TaskOperation_OP_TYPE_REJECT
				}
				_ = c.operateCall(ctx, true, op) // the grace window ends the call otherwise
				return
			}
			select {
			case <-t.done:
			case <-ctx.Done():
			}
		})
	}
	all.Wait()
}

func (c *Client) announceChange() {
	_ = c.announceCalls(c.ctx) // it retries until the client ends
}

// announceCalls gives the gateway the current capacity.
func (c *Client) announceCalls(ctx context.Context) error {
	select {
	case c.serving.announcing <- struct{}{}:
		defer func() { <-c.serving.announcing }()
	case <-ctx.Done():
		return gaveUp("the request was not written", ctx.Err())
	}
	_, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			r := c.serving.capacity()
			r.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ServeCalls{ServeCalls: r}}
		},
		idempotent: true, patient: true, concurrent: true,
	})
	return err
}

func (sv *serving) capacity() *aetherv1.ServeCalls {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	r := &aetherv1.ServeCalls{
		Resumable: sv.mode.resumable, Journal: sv.mode.resumable, WhenBusy: sv.mode.whenBusy, Messages: sv.mode.messages, HandlerId: sv.mode.handlerID,
	}
	if sv.mode.resumable {
		r.Versions = &aetherv1.HandlerVersions{Current: int32(sv.last.strictVersion()), Oldest: int32(sv.last.oldest)}
	}
	if s := sv.server; s != nil {
		n := min(s.lingering(), s.concurrency)
		r.Concurrency, r.Lingering, r.MaxAttempts = uint32(s.concurrency-n), uint32(n), uint32(s.attempts)
		if s.strict {
			r.MaxAttempts = 1
		}
	}
	return r
}

// lingering counts the handlers that still run, although the gateway has freed their slots.
func (s *callServer) lingering() (n int) {
	for t := range s.busy {
		if t.ctx.Err() != nil {
			n++
		}
	}
	return n
}

// resumeServing continues serving in a new session. A call may have ended meanwhile, so
// each running turn checks itself.
func (l *link) resumeServing() {
	sv := l.c.serving
	sv.mu.Lock()
	defer sv.mu.Unlock()
	for t := range sv.turns {
		t.call.out.recheck()
	}
	if sv.server != nil {
		l.tasks.Go(func() {
			if err := l.c.announceCalls(l.ctx); err != nil && l.ctx.Err() == nil {
				l.c.opts.failureLog().Warn("serving calls after a reconnect failed", "error", err)
			}
		})
	}
}

// callAssigned starts the turn of an assignment. It does not block.
func (c *Client) callAssigned(a *aetherv1.TaskAssignment) {
	sv := c.serving
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if old := sv.latest[a.GetTaskId()]; old != nil {
		if old.call.out.turn >= a.GetTurn() {
			return
		}
		old.end(errTurnEnded())
	}
	t := newCallTurn(c, sv.last, a)
	sv.turns[t], sv.latest[t.call.ID] = true, t
	go func() {
		defer sv.finished(t)
		t.serve()
	}()
}

func (sv *serving) finished(t *callTurn) {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if delete(sv.turns, t); sv.latest[t.call.ID] == t {
		delete(sv.latest, t.call.ID)
	}
	t.end(errTurnEnded())
	close(t.done)
}

func (sv *serving) has(id string) bool {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	return sv.latest[id] != nil
}

func (sv *serving) turnEnded(e *aetherv1.TurnEnded) {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if t := sv.latest[e.GetTaskId()]; t != nil && t.call.out.turn <= e.GetTurn() {
		t.end(errTurnEnded())
	}
}

// releaseCall asks a handler that waits for its children to release its slot.
func (sv *serving) releaseCall(r *aetherv1.ReleaseCall) {
	sv.mu.Lock()
	t := sv.latest[r.GetTaskId()]
	sv.mu.Unlock()
	if t != nil && t.resumption != nil && t.call.out.turn == cmp.Or(r.GetTurn(), r.GetOptionalTurn(), r.GetParkedTurn()) {
		deadlock := r.GetTurn() != 0
		t.resumption.YieldSlot(deadlock)
	}
}

// serve claims and runs a turn, or returns it to the queue if it gets no slot.
func (t *callTurn) serve() {
	c := t.call.c
	if !c.serving.acquire(t) {
		// Without this the gateway could assign the call here again.
		t.report("announcing the capacity failed", c.announceCalls(t.ctx))
		if !c.serving.acquire(t) {
			t.report("returning a call failed", t.operate(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT}))
			return
		}
	}
	unwatch := context.AfterFunc(t.ctx, c.announceChange)
	release := sync.OnceFunc(func() {
		unwatch()
		if c.serving.release(t); t.ctx.Err() != nil {
			go c.announceChange()
		}
	})
	defer release()
	if err := t.operate(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM}); err != nil {
		t.report("claiming a call failed", err)
		return
	}
	op := t.run(t.server)
	release()
	t.finish(op)
}

// acquire gives a turn a slot, if its server runs and has a free one. A server that drains still
// takes a borrowed turn, because one of its handlers waits for that.
func (sv *serving) acquire(t *callTurn) bool {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	s := t.server
	if s == nil || s != sv.server && (!t.borrowed || s.resumable) || s.ctx.Err() != nil || t.resumption != nil && !s.resumable {
		return false
	}
	if t.borrowed {
		s.borrowed++
	}
	if t.borrowed || len(s.busy)-s.borrowed < s.concurrency {
		s.busy[t] = true
		return true
	}
	if s.lingering() == 0 { // the gateway saw a free slot, so a turn may have ended
		for other := range s.busy {
			other.call.out.recheck()
		}
	}
	return false
}

func (sv *serving) release(t *callTurn) {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if delete(t.server.busy, t); t.borrowed {
		t.server.borrowed--
	}
}
