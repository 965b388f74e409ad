package server

import (
	"context"
	"io"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// browserService describes the AetherBrowser service. The generated handlers decode each frame
// inside gRPC, where a malformed frame is indistinguishable from a broken call.
var browserService = grpc.ServiceDesc{
	ServiceName: aetherv1.AetherBrowser_ServiceDesc.ServiceName,
	HandlerType: (*any)(nil),
	Methods: []grpc.MethodDesc{{MethodName: "Send", Handler: func(srv any, ctx context.Context, dec func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
		in := new(upload)
		if err := dec(in); err != nil {
			return nil, err
		}
		return srv.(*Server).upload(ctx, in)
	}}},
	Streams: []grpc.StreamDesc{{StreamName: "Subscribe", ServerStreams: true, Handler: func(srv any, st grpc.ServerStream) error {
		return srv.(*Server).subscribe(st)
	}}},
	Metadata: aetherv1.AetherBrowser_ServiceDesc.Metadata,
}

// upload is an aether.v1.BrowserSend whose frame is not decoded yet.
type upload struct {
	session.Upload
	bad bool
}

// Field numbers of BrowserSend.
const (
	fieldSessionID = 1
	fieldFrame     = 2
	fieldSequence  = 3
)

func (u *upload) decode(data mem.BufferSlice) error {
	u.bad = !u.parse(data.Materialize())
	return nil
}

// parse reports false if b is not a valid BrowserSend.
func (u *upload) parse(b []byte) bool {
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return false
		}
		b = b[n:]
		n = protowire.ConsumeFieldValue(num, typ, b)
		if n < 0 {
			return false
		}
		switch {
		case num == fieldSessionID && typ == protowire.BytesType:
			id, _ := protowire.ConsumeString(b)
			u.SessionID = id
		case num == fieldFrame && typ == protowire.BytesType:
			u.Frame, _ = protowire.ConsumeBytes(b)
		case num == fieldSequence && typ == protowire.VarintType:
			u.Sequence, _ = protowire.ConsumeVarint(b)
		}
		b = b[n:]
	}
	return true
}

// subscription is an aether.v1.BrowserSubscribe. bad reports that it did not decode.
type subscription struct {
	aetherv1.BrowserSubscribe
	bad bool
}

func (s *subscription) decode(data mem.BufferSlice) error {
	_, err := unmarshal(data.Materialize(), &s.BrowserSubscribe, maxFirstOverhead)
	s.bad = err != nil
	return nil
}

// replyCopies is how often a call holds its reply: as a frame, in gRPC, and in the HTTP response.
const replyCopies = 3

func (s *Server) upload(ctx context.Context, u *upload) (*frame, error) {
	if u.bad {
		return nil, status.Error(codes.InvalidArgument, "the request is not a BrowserSend")
	}
	call := session.Requester{Authorization: metadata.ValueFromIncomingContext(ctx, "authorization"), Transport: transportOf(ctx)}
	reply, err := s.o.Sessions.Upload(ctx, call, u.Upload)
	// A client can repeat a frame in any number of calls. After this error, its retry gets the cached reply.
	if m, ok := ctx.Value(meteredKey{}).(*metered); ok && len(reply) > largeFrame {
		err = m.charge(replyCopies * len(reply))
	}
	if err != nil {
		return nil, err
	}
	return &frame{b: reply}, nil
}

// BrowserStreams returns the number of open Subscribe streams.
func (s *Server) BrowserStreams() int {
	s.streams.mu.Lock()
	defer s.streams.mu.Unlock()
	n := 0
	for p, streams := range s.streams.byKey {
		if p.address == "" {
			n += streams
		}
	}
	return n
}

func (s *Server) subscribe(st grpc.ServerStream) error {
	var in subscription
	if err := st.RecvMsg(&in); err != nil {
		return err
	}
	if in.bad {
		return status.Error(codes.InvalidArgument, "the request is not a BrowserSubscribe")
	}
	d := &downlink{sender: newSender(st), st: st, init: in.GetInit(), streams: &s.streams}
	defer d.leave()
	return s.o.Sessions.Serve(d)
}

// downlink adapts a Subscribe stream to [session.Downlink].
type downlink struct {
	sender
	st      grpc.ServerStream
	init    *aetherv1.InitConnection // returned by the first Recv
	begun   bool
	size    int // the memory of the last decoded frame
	streams *streamCounts
	keys    []streamKey
}

var (
	_ session.Downlink  = (*downlink)(nil)
	_ session.Batching  = (*downlink)(nil)
	_ session.Measuring = (*downlink)(nil)
)

func (d *downlink) Context() context.Context { return d.st.Context() }

// Recv returns the init frame. The next call blocks until the stream ends.
func (d *downlink) Recv() (*aetherv1.UpstreamMessage, error) {
	if !d.begun {
		d.begun = true
		if d.init == nil {
			return &aetherv1.UpstreamMessage{}, nil
		}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: d.init}}, nil
	}
	<-d.Context().Done()
	return nil, io.ErrUnexpectedEOF
}

// Lost treats every end of the stream as a lost connection. Proxies may sit between the browser and
// the gateway, so the gateway cannot know which frames the browser has read.
func (d *downlink) Lost() bool { return d.Context().Err() != nil }

func (d *downlink) Authorization() []string {
	return metadata.ValueFromIncomingContext(d.Context(), "authorization")
}

func (d *downlink) Transport() auth.Transport { return transportOf(d.Context()) }

func (d *downlink) Peer() string { return peerOf(d.Context()) }

func (d *downlink) Decode(b []byte) (*aetherv1.UpstreamMessage, error) {
	f := new(aetherv1.UpstreamMessage)
	var err error
	d.size, err = unmarshal(b, f, maxOverhead)
	if err != nil {
		return nil, malformed(b, err)
	}
	return f, nil
}

// TakeBatches does nothing, because the session calls Unpack for each upload.
func (d *downlink) TakeBatches() {}

func (d *downlink) Unpack(b []byte) (frames [][]byte, bad *session.MalformedError) {
	if !holdsBatch(b) {
		return nil, nil
	}
	in := inbound{batches: true, left: b}
	if reason := in.checkBatch(b); reason != "" {
		return nil, &session.MalformedError{Batch: reason}
	}
	for frame, ok := in.nextInBatch(); ok; frame, ok = in.nextInBatch() {
		frames = append(frames, frame)
	}
	return frames, nil
}

func (d *downlink) Written() int64 {
	if call := webCallOf(d.Context()); call != nil {
		return call.written.Load()
	}
	return 0
}

func (d *downlink) FrameSize() int { return d.size }

// ChargeTo ignores the claim, because each upload is a separate call.
func (d *downlink) ChargeTo(*budget.Claim) {}

func (d *downlink) Enter(id auth.Identity) error {
	if id.Kind == acl.Task {
		return nil // each pool worker gets its own identity, which has one stream
	}
	user := id.UserID
	if user == "" {
		user = id.String()
	}
	var err error
	d.keys, err = d.streams.enter(user, webCallOf(d.Context()), transportOf(d.Context()))
	return err
}

func (d *downlink) leave() { d.streams.leave(d.keys) }

const (
	// maxStreamsHTTP1 limits a user's HTTP/1.1 streams from one address. Browsers open six
	// connections per host, and uploads need one of them.
	maxStreamsHTTP1 = 5
	// maxStreamsUser limits a user's streams on this gateway.
	maxStreamsUser = 100
)

// streamCounts counts the Subscribe streams of each user, so that a stream beyond a limit gets an
// error and does not hang. The zero value is ready to use.
type streamCounts struct {
	mu    sync.Mutex
	byKey map[streamKey]int // at most two keys per open stream
}

// streamKey selects the streams of a user from one address.
type streamKey struct {
	user, address string // an empty address selects all of the user's streams
}

func (s *streamCounts) enter(user string, c *webCall, t auth.Transport) ([]streamKey, error) {
	keys := []streamKey{{user: user}}
	// A proxy may use HTTP/1.1, but it has no limit of six connections.
	http1 := c != nil && c.http1 && !c.proxied
	if http1 {
		keys = append(keys, streamKey{user, t.Peer.String()})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case http1 && s.byKey[keys[1]] >= maxStreamsHTTP1:
		return nil, status.Errorf(codes.ResourceExhausted,
			"the user has %d streams over HTTP/1.1, where browsers allow only six connections; close a window, share a stream between windows, or serve HTTPS", maxStreamsHTTP1)
	case s.byKey[keys[0]] >= maxStreamsUser:
		return nil, status.Errorf(codes.ResourceExhausted, "the user has %d streams on this gateway; close some", maxStreamsUser)
	}
	if s.byKey == nil {
		s.byKey = map[streamKey]int{}
	}
	for _, p := range keys {
		s.byKey[p]++
	}
	return keys, nil
}

func (s *streamCounts) leave(keys []streamKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range keys {
		s.byKey[p]--
		if s.byKey[p] == 0 {
			delete(s.byKey, p)
		}
	}
}
