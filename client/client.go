package client

import (
	"context"
	"iter"
	"sync"
	"sync/atomic"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// Client is one connected principal. Create it with [Connect] and end it with
// [Client.Close]. All methods are safe for concurrent use.
type Client struct {
	opts     Options
	instance string          // identifies this client across its sessions
	ctx      context.Context // its end stops handlers and streams
	cancel   context.CancelFunc
	sends    *sendQueue
	recv     *receiver
	order    *ordering
	requests *requests
	calls    *calls
	follows  follows
	feeds    feeds
	serving  *serving
	tasks    *taskTracker
	served   *taskServer
	reports  *keptReports
	notices  *notices
	filters  *filterList
	recovery *recovery

	warnings loglimit.Limiter // by topic

	loosePosts  postSet      // those without the context of a running handler
	heldResults atomic.Int32 // the messages whose settlements wait for posts
	waitsForLog atomic.Bool  // see [Options.WaitForLog]
	creations   creationWindow
	room        requestRoom

	taskWaits    taskWaits
	lacksResults atomic.Bool // the gateway of the last session keeps no results of tasks

	handlerCtx     context.Context // ends with ctx, or earlier when Close cuts handlers off
	cancelHandlers context.CancelFunc

	// accepted is the last session's ConnectionAck; nil before the first. Only the goroutine that
	// connects uses it.
	accepted *aetherv1.ConnectionAck

	requestSeq atomic.Uint64
	handlers   sync.WaitGroup
	closing    atomic.Bool
	place      atomic.Uint32 // which address is next
	leave      chan struct{} // closed: end the session cleanly
	done       chan struct{} // closed: it has ended

	launcherWakes chan struct{} // see [Client.LauncherWakes]

	mu         sync.Mutex // a leaf: nothing else is locked while it is held
	session    Session
	current    *link  // nil between sessions
	workspace  string // of a user: where the next session begins
	config     Config
	unlisted   *aetherv1.ConfigSnapshot // the session's, while config lacks the keys that it has left out
	configured chan struct{}            // closed when config is set
	end        *Error                   // why it ended; nil while it lives and after Close

	completionWarning sync.Once // see clampCompletion
}

// Connect connects and returns when the gateway has accepted the identity.
//
// It retries transient failures until ctx ends or, if ctx has no deadline, for
// [Options.ConnectTimeout]. It returns permanent failures at once: an invalid option
// or credential, or an identity that the credential does not cover. It also fails at
// once if another session holds the identity, unless [Options.WaitForIdentity] is set.
// The error is an *Error. The end of ctx does not end the client; Close does.
func Connect(ctx context.Context, opts Options) (*Client, error) {
	c, err := newClient(opts)
	if err != nil {
		return nil, err
	}
	announceProcess(c.opts.TaskToken)
	first, err := c.connectFirst(ctx)
	if err != nil {
		c.cancel()
		return nil, err
	}
	if opts.OnNotice != nil {
		go c.notices.run(c.done)
	}
	c.begin(first)
	if opts.Handler != nil {
		for range c.opts.Concurrency {
			c.handlers.Go(c.serve)
		}
	}
	go c.supervise(first)
	return c, nil
}

// newClient makes a client that is not connected and runs nothing yet.
func newClient(opts Options) (*Client, error) {
	buffersPosts := opts.MaxPending == 0
	if err := opts.fill(); err != nil {
		return nil, err
	}
	c := &Client{
		opts:       opts,
		instance:   uuid.NewString(),
		workspace:  opts.Workspace,
		notices:    newNotices(opts.OnNotice, opts.failureLog()),
		filters:    newFilterList(opts.Filters),
		leave:      make(chan struct{}),
		done:       make(chan struct{}),
		configured: make(chan struct{}),
	}
	c.ctx, c.cancel = context.WithCancel(context.Background())
	c.handlerCtx, c.cancelHandlers = context.WithCancel(c.ctx)
	c.sends = newSendQueue(c)
	c.sends.overflow.enabled = buffersPosts
	c.requests = newRequests(c.notices, c.Address)
	c.calls = newCalls()
	c.room = newRequestRoom()
	c.launcherWakes = make(chan struct{}, 1)
	c.tasks = newTaskTracker()
	c.served = newTaskServer(c)
	c.reports = newKeptReports(c)
	c.serving = newServing()
	c.recv = newReceiver(c)
	c.order = newOrdering(c)
	c.waitsForLog.Store(opts.WaitForLog)
	if opts.Handler != nil || opts.TaskHandler != nil {
		c.noteHandler()
	}
	if opts.Recover {
		c.recovery = &recovery{positions: map[string]uint64{}}
	}
	return c, nil
}

// Session returns the current session, or the last one while reconnecting.
func (c *Client) Session() Session {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.session
}

// Address returns this principal's address: its identity's address or, for a [Task],
// the one that the gateway assigned. It is "" if the principal has none.
func (c *Client) Address() string { return c.Session().Address }

// Done is closed when the client has ended, by Close or by a permanent failure.
func (c *Client) Done() <-chan struct{} { return c.done }

// NoticesDone is closed when the client has ended and [Options.OnNotice] has returned for
// the last notice. Close does not wait for that, because OnNotice may call it. So wait
// for NoticesDone after Close if the program exits then, or it can miss a notice.
func (c *Client) NoticesDone() <-chan struct{} {
	if c.opts.OnNotice == nil {
		return c.done
	}
	return c.notices.done
}

// Err returns the permanent failure that ended the client. It is nil while the client
// runs or reconnects, and after Close.
func (c *Client) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.end == nil {
		return nil
	}
	return c.end
}

// endError is the error of a call on a client that has ended; never nil.
func (c *Client) endError() *Error {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := closedError()
	if c.end != nil {
		*e = *c.end
	}
	return e
}

// Receive waits for the next message; it is for clients without a Handler. Acknowledge
// the message with [Message.Ack], or request redelivery with [Message.Nack]. Delivery
// pauses at [Options.MaxUnacked] unacknowledged messages. The error has CodeGaveUp if
// ctx ended; otherwise the client has ended or is closing.
func (c *Client) Receive(ctx context.Context) (*Message, error) {
	if c.opts.Handler != nil {
		return nil, &Error{Code: CodeInvalidArgument, Message: "Receive and Messages are for clients without a Handler"}
	}
	m, err := c.recv.take(ctx)
	if err == nil {
		m.posts = c.beginPosts(c.ctx)
	}
	return m, err
}

// Messages ranges over [Client.Receive] until ctx or the client ends; Err then returns
// any permanent failure.
//
//	for m := range c.Messages(ctx) {
//		work(m)
//		m.Ack()
//	}
func (c *Client) Messages(ctx context.Context) iter.Seq[*Message] {
	return func(yield func(*Message) bool) {
		for {
			m, err := c.Receive(ctx)
			if err != nil || !yield(m) {
				return
			}
		}
	}
}

// SendFrame writes a raw frame, such as a task operation or a heartbeat, and waits
// until it is written. Responses arrive as [Frame] or [Refused] notices. The client
// does not retry frames after a lost connection, and rejects them while it reconnects.
// It also rejects sends, acknowledgements and init frames. Do not modify the frame
// afterwards.
func (c *Client) SendFrame(ctx context.Context, frame *aetherv1.UpstreamMessage) error {
	switch frame.GetPayload().(type) {
	case nil, *aetherv1.UpstreamMessage_Init, *aetherv1.UpstreamMessage_Send, *aetherv1.UpstreamMessage_Ack:
		return &Error{Code: CodeInvalidArgument, Message: "SendFrame does not accept this kind of frame"}
	case *aetherv1.UpstreamMessage_TaskOp:
		c.tasks.bypassed()
	}
	if len(frame.GetBatch()) > 0 {
		return &Error{Code: CodeInvalidArgument, Message: "SendFrame does not accept a batch"}
	}
	l, err := c.connected()
	if err != nil {
		return err
	}
	return l.sendFrame(ctx, frame)
}

// Close shuts the client down gracefully. It starts no further handler, waits for
// running handlers and pending sends, writes the acknowledgements, and half-closes the
// stream. The half-close reports a clean disconnect to the gateway and, for a task,
// completes it. The gateway redelivers unhandled messages to the next session of this
// identity; a pool's jobs return to the pool at once. If messages were acknowledged
// without a connection, Close waits for the reconnect until ctx ends, and at most 30 s. If
// those acknowledgements remain unsent, it logs a warning and still returns nil.
//
// Close claims no further task for [Options.TaskHandler], and waits until the gateway has the results of the
// running ones. It never completes a task whose handler has not succeeded, and does not wait for tasks that
// the program has claimed itself.
//
// If ctx ends first, the error has CodeGaveUp, pending sends fail, and Close cancels
// the handlers' contexts without waiting for them. Message handlers then cost no
// attempt, task handlers fail their attempts, and running calls fail unless they are resumable;
// reporting that to the gateway takes up to one more second.
// Close may be called repeatedly and concurrently. It waits for handlers, so a
// handler must call it in a new goroutine.
func (c *Client) Close(ctx context.Context) error { return c.shutDown(ctx, func() {}) }

// shutDown is Close with a further wait, which follows that for the handlers.
func (c *Client) shutDown(ctx context.Context, awaitMore func()) error {
	if c.closing.CompareAndSwap(false, true) {
		err := c.finishWork(ctx, awaitMore)
		timedOut := err != nil
		if !c.recv.awaitUnsentAcks(ctx) {
			c.opts.failureLog().Warn("closing with unsent acks; their messages may be redelivered", "identity", c.opts.Identity.String())
			timedOut = ctx.Err() != nil
		}
		c.recv.announceRetry()
		if timedOut {
			c.cutOff()
		}
		close(c.leave)
		if timedOut {
			<-c.done
			return err
		}
	}
	select {
	case <-c.done:
		return nil
	case <-ctx.Done():
	}
	c.cutOff()
	<-c.done
	return gaveUp("closed before the graceful shutdown finished", ctx.Err())
}

// finishWork waits for handlers and for the answers to sends.
func (c *Client) finishWork(ctx context.Context, awaitMore func()) error {
	c.served.stopClaiming()
	c.recv.stop(closedError())
	answered, served := c.drainCalls(), c.drainHTTP()
	handled := inBackground(c.handlers.Wait)
	for _, step := range []func() <-chan struct{}{
		func() <-chan struct{} { return handled },
		func() <-chan struct{} { return answered },
		func() <-chan struct{} { return served },
		func() <-chan struct{} { return inBackground(awaitMore) },
		func() <-chan struct{} { return inBackground(c.served.drain) },
		func() <-chan struct{} { return inBackground(func() { c.runHook(ctx, "OnClose", c.opts.OnClose) }) },
		func() <-chan struct{} { return c.sends.close(closedError()) },
		func() <-chan struct{} { return inBackground(c.awaitHeldResults) },
	} {
		select {
		case <-step():
		case <-c.done:
			return nil
		case <-ctx.Done():
			return gaveUp("closed before the graceful shutdown finished", ctx.Err())
		}
	}
	return nil
}

// inBackground runs a function in a goroutine, and closes the channel when it has returned.
func inBackground(run func()) <-chan struct{} {
	done := make(chan struct{})
	go func() {
		defer close(done)
		run()
	}()
	return done
}
