package client

import (
	"cmp"
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	// leaveFor bounds the wait for the gateway's end of the stream after ours.
	leaveFor = 10 * time.Second
	// drainFor is how long the client stays with a draining gateway that gave no deadline.
	drainFor = 30 * time.Second
)

// link is one stream, from InitConnection to its end. Only its writer goroutine
// sends on the stream, only run receives.
type link struct {
	c        *Client
	conn     *connection
	codec    *codec
	stream   grpc.BidiStreamingClient[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]
	ctx      context.Context
	cancel   context.CancelCauseFunc
	session  Session
	accepted *aetherv1.ConnectionAck
	began    time.Time

	wakeup     chan struct{} // capacity 1: there may be something to write
	raw        chan *rawFrame
	posted     chan []byte   // encoded requests about calls; a full channel blocks their senders
	heartbeats chan struct{} // capacity 1: the gateway has sent a heartbeat
	heard      atomic.Int64  // when the last frame arrived, as a duration since began
	tasks      sync.WaitGroup

	http    *httpcall.Endpoint
	httpOut chan httpFrame // unbuffered: senders wait for the writer

	draining   atomic.Bool // the gateway is draining: write no new sends
	renewals   *renewals
	switches   *switches
	comeBackAt atomic.Int64 // the gateway's hint, as a duration since began
}

// open takes a connection, and performs the handshake. The error is an *Error.
func (c *Client) open(ctx context.Context, resume string) (*link, error) {
	credential, err := c.credential(ctx)
	if err != nil {
		return nil, err
	}
	codec := &codec{decoder: decoder{observed: c.opts.observed()}}
	conn, err := cmp.Or(c.opts.Connections, new(Connections)).take(c.addr(), &c.opts)
	if err != nil {
		return nil, &Error{Code: CodeInvalidArgument, Message: err.Error(), terminal: true, cause: err}
	}
	l := &link{c: c, conn: conn, codec: codec, wakeup: make(chan struct{}, 1), raw: make(chan *rawFrame), renewals: newRenewals(credential), switches: newSwitches()}
	l.heartbeats, l.posted = make(chan struct{}, 1), make(chan []byte, batchFrames)
	l.http, l.httpOut = l.newHTTP(), make(chan httpFrame)
	l.ctx, l.cancel = context.WithCancelCause(c.ctx)
	if err := l.handshake(ctx, c.init(credential, resume)); err != nil {
		l.cancel(err)
		conn.release(err)
		return nil, err
	}
	return l, nil
}

func (l *link) handshake(ctx context.Context, init *aetherv1.InitConnection) error {
	if e := checkFrame(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}}); e != nil {
		e.notStored, e.terminal = false, true
		return e
	}
	ctx, cancel := context.WithTimeoutCause(ctx, l.c.opts.ConnectTimeout,
		broken("no response within %s", l.c.opts.ConnectTimeout))
	defer cancel()
	watch := context.AfterFunc(ctx, func() { l.cancel(context.Cause(ctx)) })
	defer watch()
	var err error
	l.stream, err = aetherv1.NewAetherGatewayClient(l.conn).Connect(l.ctx, grpc.ForceCodecV2(l.codec))
	if err != nil {
		e := l.failure(err)
		if e.Code == CodeUnavailable { // not from a gateway, because none was reached yet
			e.Code = CodeConnection
		}
		return l.unlessForeign(e)
	}
	err = l.stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}})
	if err != nil && !errors.Is(err, io.EOF) { // after EOF, Recv has the reason
		return l.unlessForeign(l.failure(err))
	}
	var told *Error // a rejection frame before the status is more specific
	for {
		frame, err := l.stream.Recv()
		if err != nil {
			e := l.failure(err)
			if told != nil && e.RetryAfter == 0 {
				e.RetryAfter = told.RetryAfter
			}
			return l.unlessForeign(e)
		}
		switch f := frame.GetPayload().(type) {
		case *aetherv1.DownstreamMessage_Error:
			told = fromResponse(f.Error)
		case *aetherv1.DownstreamMessage_ConnectionAck:
			if !watch() { // too late: the timeout is ending the stream
				<-l.ctx.Done()
				return l.failure(l.ctx.Err())
			}
			l.session, l.accepted = newSession(l.c.opts.Identity, f.ConnectionAck), f.ConnectionAck
			if e := l.checkExtensions(); e != nil {
				return e
			}
			l.began = time.Now()
			return nil
		default:
			e := broken("the first frame was not a ConnectionAck but %T", f)
			e.terminal = l.c.accepted == nil
			return e
		}
	}
}

// failure is why the stream ended: our own reason, if we ended it, or the
// gateway's status.
func (l *link) failure(err error) *Error {
	if l.ctx.Err() != nil {
		if cause, ok := errors.AsType[*Error](context.Cause(l.ctx)); ok {
			return cause
		}
		e := broken("connection abandoned: %v", context.Cause(l.ctx))
		e.cause = context.Cause(l.ctx)
		return e
	}
	if errors.Is(err, io.EOF) {
		return broken("the gateway ended the stream")
	}
	return fromStatus(err)
}

// run serves the session and returns why it ended, or nil after leave.
func (l *link) run(leave <-chan struct{}) error {
	l.c.sends.attach(l)
	l.c.recv.attach(l)
	reports := l.c.reports.repeat()
	l.tasks.Go(func() { l.write(reports, leave) })
	if l.session.Heartbeat > 0 {
		l.tasks.Go(l.watch)
		if l.accepted.GetPulseTicket() != "" {
			l.tasks.Go(l.proveLife)
		}
	}
	if all := l.c.follows.asked(); len(all) > 0 {
		l.tasks.Go(func() { l.refollow(all) })
	}
	if l.c.opts.OnNotice != nil {
		l.tasks.Go(l.reconcileTasks)
	}
	if l.c.opts.TaskHandler != nil {
		l.tasks.Go(func() { l.c.served.keepPolling(l.ctx) })
	}
	l.tasks.Go(func() { l.c.served.announceDrain(l) })
	l.resumeServing()
	err := l.read()
	select {
	case <-leave:
		if errors.Is(err, io.EOF) {
			err = nil
		}
	default:
	}
	var end *Error
	if err != nil && !errors.As(err, &end) {
		if end = l.failure(err); l.ctx.Err() == nil {
			end = l.unlessForeign(end)
		}
	}
	l.cancel(errors.New("the session ended"))
	l.conn.release(err)
	l.c.sends.detach(l)
	l.c.recv.detach(l)
	l.c.calls.detach(l)
	l.http.Close(broken("the session ended during the HTTP call"))
	l.tasks.Wait()
	if end == nil {
		return nil
	}
	told := *end // others may be reading it
	told.RetryAfter = max(end.RetryAfter, time.Duration(l.comeBackAt.Load())-time.Since(l.began))
	return &told
}

// read is the receive loop. It never waits for handlers, callers or the writer.
func (l *link) read() error {
	for {
		frame, err := l.stream.Recv()
		if err != nil {
			return err
		}
		l.heard.Store(int64(time.Since(l.began)))
		if len(frame.GetBatch()) == 0 {
			if err := l.dispatch(frame); err != nil {
				return err
			}
			continue
		}
		for _, one := range frame.GetBatch() {
			if err := l.dispatch(one); err != nil {
				return err
			}
		}
	}
}

func (l *link) dispatch(frame *aetherv1.DownstreamMessage) error {
	c := l.c
	if c.recovery != nil {
		c.recovery.observe(frame)
	}
	switch f := frame.GetPayload().(type) {
	case *aetherv1.DownstreamMessage_Msg:
		return c.recv.put(l, f.Msg)
	case *aetherv1.DownstreamMessage_Reply:
		reply := newMessage(c, f.Reply)
		reply.session = l
		c.requests.copied(reply)
	case *aetherv1.DownstreamMessage_DroppedRequest:
		c.requests.dropped(f.DroppedRequest)
	case *aetherv1.DownstreamMessage_Receipt:
		c.sends.stored(f.Receipt)
	case *aetherv1.DownstreamMessage_Error:
		e := fromResponse(f.Error)
		c.order.observe(e)
		if id := f.Error.GetRequestId(); !c.sends.refuse(id, e) && !c.calls.refused(id, e) && !l.renewals.refused(e) && !l.switches.refused(e) && !l.c.filters.take(l, e) {
			// It has no request id; only the details may identify the request.
			e.To, e.MessageID = e.Details["topic"], e.Details["message_id"]
			c.notices.put(Refused{Err: e})
		}
	case *aetherv1.DownstreamMessage_Signal:
		return l.signal(f.Signal)
	case *aetherv1.DownstreamMessage_Heartbeat:
		if len(f.Heartbeat.GetRecoveryTicket()) > 0 {
			break // it is not the response to a heartbeat of the client
		}
		c.reports.confirm()
		// Do not reply: the gateway would reply in turn.
		select {
		case l.heartbeats <- struct{}{}:
		default:
		}
	case *aetherv1.DownstreamMessage_DeadLetter:
		d := f.DeadLetter
		c.notices.put(DeadLettered{
			MessageID: d.GetMessageId(), Topic: d.GetTopic(), Reason: d.GetReason(),
			Attempts: int(d.GetAttempts()), LastError: d.GetError(), FailedBy: d.GetFailedBy(),
		})
	case *aetherv1.DownstreamMessage_Config:
		c.setConfig(f.Config)
	case *aetherv1.DownstreamMessage_Kv:
		l.answer(f.Kv.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_AuthorityGrant:
		l.answer(f.AuthorityGrant.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_AuthorityGrantRevocation:
		r := f.AuthorityGrantRevocation
		c.notices.put(GrantRevoked{ID: r.GetGrantId(), RootID: r.GetRootGrantId(), Reason: r.GetReason(), At: time.Unix(r.GetRevokedAt(), 0)})
	case *aetherv1.DownstreamMessage_Checkpoint:
		l.answer(f.Checkpoint.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_CreateTask:
		l.answer(f.CreateTask.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_TaskQuery:
		l.answer(f.TaskQuery.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_TaskOp:
		l.answer(f.TaskOp.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_TaskSubscriptionResponse:
		l.answer(f.TaskSubscriptionResponse.GetClientRequestId(), frame)
	case *aetherv1.DownstreamMessage_ConnectionStatusResponse:
		l.answer(f.ConnectionStatusResponse.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_InboxProgress:
		l.answer(f.InboxProgress.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_ServeCalls:
		l.answer(f.ServeCalls.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_AppendTaskEvents:
		l.answer(f.AppendTaskEvents.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_SubscribeTaskEvents:
		l.answer(f.SubscribeTaskEvents.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_Conversation:
		l.answer(f.Conversation.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_Journal:
		l.answer(f.Journal.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_ScheduleList:
		l.answer(f.ScheduleList.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_CallbackAddress:
		l.answer(f.CallbackAddress.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_InputPage:
		l.answer(f.InputPage.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_JournalPage:
		l.answer(f.JournalPage.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_CallDone:
		l.answer(f.CallDone.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_QuestionList:
		l.answer(f.QuestionList.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_ConversationList:
		l.answer(f.ConversationList.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_LauncherStatus:
		l.answer(f.LauncherStatus.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_LauncherWake:
		c.wakeLauncher()
	case *aetherv1.DownstreamMessage_File:
		l.answer(f.File.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_CallState:
		l.answer(f.CallState.GetRequestId(), frame)
	case *aetherv1.DownstreamMessage_ReleaseCall:
		c.serving.releaseCall(f.ReleaseCall)
	case *aetherv1.DownstreamMessage_ProxyHttpBodyChunk:
		l.http.Chunk(f.ProxyHttpBodyChunk, l.codec.spliced)
		l.codec.spliced.Free()
		l.codec.spliced = nil
	case *aetherv1.DownstreamMessage_TaskEventBatch:
		l.eventBatch(f.TaskEventBatch, frame)
	case *aetherv1.DownstreamMessage_ReaderJoined:
		c.serving.readerJoined(f.ReaderJoined)
	case *aetherv1.DownstreamMessage_TurnEnded:
		c.serving.turnEnded(f.TurnEnded)
	case *aetherv1.DownstreamMessage_RunningTasks:
		l.failUnknown(f.RunningTasks)
	case *aetherv1.DownstreamMessage_TaskEvent:
		l.taskEvent(f.TaskEvent, frame)
	case *aetherv1.DownstreamMessage_TaskAssignment:
		l.taskAssignment(f.TaskAssignment)
	case *aetherv1.DownstreamMessage_Gap:
		c.notices.put(Gap{Topic: f.Gap.GetTopic(), Reason: gapReason(f.Gap.GetReason()), Dropped: f.Gap.GetDropped()})
	case *aetherv1.DownstreamMessage_ProgressUpdate:
		l.progressUpdate(f.ProgressUpdate)
	case *aetherv1.DownstreamMessage_WorkspaceSwitched:
		// Also one that was asked for by SendFrame: the gateway has moved it.
		l.moved(f.WorkspaceSwitched.GetWorkspace())
		l.switches.switched(nil)
	case *aetherv1.DownstreamMessage_CredentialExpiring:
		at := time.UnixMilli(f.CredentialExpiring.GetExpiresAtMs())
		c.notices.put(CredentialExpiring{At: at})
		if c.opts.TokenSource != nil && l.renewals.begin() {
			l.tasks.Go(func() { l.renew(at) })
		}
	case *aetherv1.DownstreamMessage_Reauthenticated:
		c.renewed(f.Reauthenticated.GetExpiresAtMs())
		l.renewals.answer(nil)
	default:
		if !l.http.Dispatch(frame) {
			c.notices.put(Frame{Frame: frame})
		}
	}
	return nil
}

// answer passes a response to its waiting caller. Without one, the response becomes a [Frame]
// notice.
func (l *link) answer(id string, frame *aetherv1.DownstreamMessage) {
	if !l.c.calls.answered(id, frame) {
		l.c.notices.put(Frame{Frame: frame})
	}
}

func gapReason(r aetherv1.HistoryGap_Reason) string {
	switch r {
	case aetherv1.HistoryGap_REASON_RETENTION:
		return "retention"
	case aetherv1.HistoryGap_REASON_LAGGED:
		return "lagged"
	case aetherv1.HistoryGap_REASON_RECREATED:
		return "recreated"
	case aetherv1.HistoryGap_REASON_DAMAGED:
		return "damaged"
	case aetherv1.HistoryGap_REASON_RECONNECTED:
		return "reconnected"
	}
	return "unknown"
}

// signal handles a signal of the gateway. The client stays with a draining gateway until the stream
// or the announced time ends, so that sends in flight get their responses. New sends wait for the
// next session. The client does not half-close the stream, because that would report its work as
// finished.
func (l *link) signal(s *aetherv1.Signal) error {
	if s.GetType() == aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT {
		e := &Error{Code: CodeDisconnected, Message: "the gateway ended the session", terminal: true}
		if s.GetReason() != "" {
			e.Message += ": " + s.GetReason()
		}
		if s.GetCode() != "" {
			e.Details = map[string]string{"code": s.GetCode()}
		}
		return e
	}
	hint := milliseconds(s.GetReconnectAfterMs())
	l.comeBackAt.Store(int64(time.Since(l.began) + hint))
	if l.draining.Swap(true) {
		return nil
	}
	l.tasks.Go(func() {
		if hint == 0 {
			hint = drainFor
		}
		if delay.Sleep(l.ctx, hint) {
			l.cancel(broken("the gateway is closing the connection: %s", s.GetReason()))
		}
	})
	return nil
}
