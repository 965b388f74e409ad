package grpcweb

import (
	"context"
	"errors"
	"io"
	"sync"
	"syscall"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Methods of the browser's service.
const (
	Subscribe = aetherv1.AetherBrowser_Subscribe_FullMethodName
	Send      = aetherv1.AetherBrowser_Send_FullMethodName
)

// maxFlying bounds the frames in flight.
const maxFlying = 32

// Connect returns a stream like that of AetherGateway.Connect, over the browser service. The first
// frame subscribes. Each further frame is its own call, whose reply appears among the stream's
// frames. A client without a token uses the one in the init frame. Half-closing aborts the stream,
// and so does the end of ctx.
func Connect(ctx context.Context, c *Client) grpc.BidiStreamingClient[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage] {
	ctx, cancel := context.WithCancel(ctx)
	return &link{ctx: ctx, cancel: cancel, client: *c, came: make(chan *aetherv1.DownstreamMessage, 1024), begun: make(chan struct{}), over: make(chan struct{}), flying: make(chan struct{}, maxFlying)}
}

type link struct {
	ctx    context.Context
	cancel context.CancelFunc
	client Client
	came   chan *aetherv1.DownstreamMessage
	flying chan struct{}
	begun  chan struct{} // closed when the session is known

	mu       sync.Mutex
	session  string
	sequence uint64
	began    bool

	once sync.Once
	over chan struct{} // closed when end is set
	end  error
}

func (l *link) finish(err error) {
	l.once.Do(func() {
		l.end = err
		close(l.over)
		l.cancel()
	})
}

// Send implements [grpc.BidiStreamingClient]. It does not wait for the reply.
func (l *link) Send(m *aetherv1.UpstreamMessage) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.over:
		return io.EOF
	default:
	}
	if !l.began {
		l.began = true
		init := m.GetInit()
		if token := init.GetCredentials()["authorization"]; l.client.Token == "" && len(token) > 7 {
			l.client.Token = token[7:]
		}
		go l.subscribe(init)
		return nil
	}
	select {
	case l.flying <- struct{}{}:
	case <-l.over:
		return io.EOF
	}
	l.sequence++
	go l.upload(m, l.sequence)
	return nil
}

func (l *link) subscribe(init *aetherv1.InitConnection) {
	st, err := l.client.Stream(l.ctx, Subscribe, &aetherv1.BrowserSubscribe{Init: init})
	if err != nil {
		l.finish(statusOf(err))
		return
	}
	defer st.Close()
	for {
		m := new(aetherv1.DownstreamMessage)
		if err := st.Recv(m); err != nil {
			l.finish(statusOf(err))
			return
		}
		if ack := m.GetConnectionAck(); ack != nil {
			l.mu.Lock()
			l.session = ack.GetSessionId()
			l.mu.Unlock()
			close(l.begun)
		}
		if !l.put(m) {
			return
		}
	}
}

func (l *link) put(m *aetherv1.DownstreamMessage) bool {
	select {
	case l.came <- m:
		return true
	case <-l.over:
		return false
	}
}

func (l *link) upload(m *aetherv1.UpstreamMessage, sequence uint64) {
	defer func() { <-l.flying }()
	select {
	case <-l.begun:
	case <-l.over:
		return
	}
	for {
		var reply aetherv1.BrowserReply
		err := l.client.Unary(l.ctx, Send, &aetherv1.BrowserSend{SessionId: l.session, Frame: m, Sequence: sequence}, &reply)
		// The server closes a spare connection after five seconds, possibly under a request. The
		// sequence number makes a retry safe.
		if (errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET)) && l.ctx.Err() == nil {
			continue
		}
		switch status.Code(err) {
		case codes.OK:
			for _, answer := range reply.GetReplies() {
				if !l.put(answer) {
					return
				}
			}
		case codes.NotFound: // the stream says how the session has ended
		case codes.Unavailable, codes.ResourceExhausted:
			if l.ctx.Err() == nil {
				continue
			}
		default:
			l.finish(statusOf(err))
		}
		return
	}
}

func statusOf(err error) error {
	if errors.Is(err, io.EOF) {
		return io.EOF
	}
	if _, ok := status.FromError(err); ok {
		return err
	}
	return status.Error(codes.Unavailable, err.Error())
}

// Recv implements [grpc.BidiStreamingClient].
func (l *link) Recv() (*aetherv1.DownstreamMessage, error) {
	select {
	case m := <-l.came:
		return m, nil
	default:
	}
	select {
	case m := <-l.came:
		return m, nil
	case <-l.over:
	case <-l.ctx.Done():
		l.finish(status.FromContextError(l.ctx.Err()).Err())
	}
	select {
	case m := <-l.came:
		return m, nil
	default:
		return nil, l.end
	}
}

// CloseSend implements [grpc.ClientStream]: it leaves, and waits until the gateway
// has noticed, as the end of the stream would tell others.
func (l *link) CloseSend() error {
	l.mu.Lock()
	session := l.session
	l.mu.Unlock()
	l.finish(io.EOF)
	ctx, cancel := context.WithTimeout(context.Background(), leaveTimeout)
	defer cancel()
	for session != "" {
		err := l.client.Unary(ctx, Send, &aetherv1.BrowserSend{SessionId: session, Frame: &aetherv1.UpstreamMessage{}}, &aetherv1.BrowserReply{})
		if err != nil && status.Code(err) != codes.Unavailable || ctx.Err() != nil {
			return nil
		}
	}
	return nil
}

// leaveTimeout bounds the wait for the end of a session that was left.
const leaveTimeout = 10 * time.Second

func (l *link) Context() context.Context     { return l.ctx }
func (l *link) Header() (metadata.MD, error) { return nil, nil }
func (l *link) Trailer() metadata.MD         { return nil }
func (l *link) SendMsg(any) error            { return errors.New("grpcweb: use Send") }
func (l *link) RecvMsg(any) error            { return errors.New("grpcweb: use Recv") }
