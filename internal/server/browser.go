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
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/budget"
	"github.com/aether-gateway/gateway/internal/session"
)

// browserService is the AetherBrowser service. The generated one decodes frames
// where a malformed one could not be told from a broken call any more.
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

// parse reports false for what is no BrowserSend.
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

// subscription is an aether.v1.BrowserSubscribe, also one that protobuf does not
// take.
type subscription struct {
	aetherv1.BrowserSubscribe
	bad bool
}

func (s *subscription) decode(data mem.BufferSlice) error {
	_, err := unmarshal(data.Materialize(), &s.BrowserSubscribe, maxFirstOverhead)
	s.bad = err != nil
	return nil
}

func (s *Server) upload(ctx context.Context, u *upload) (*frame, error) {
	if u.bad {
		return nil, status.Error(codes.InvalidArgument, "the request is not a BrowserSend")
	}
	call := session.Call{Authorization: metadata.ValueFromIncomingContext(ctx, "authorization"), Transport: transportOf(ctx)}
	reply, err := s.o.Sessions.Upload(ctx, call, u.Upload)
	if err != nil {
		return nil, err
	}
	return &frame{b: reply}, nil
}

// BrowserStreams returns how many streams of browsers are open.
func (s *Server) BrowserStreams() int {
	s.streams.mu.Lock()
	defer s.streams.mu.Unlock()
	n := 0
	for p, streams := range s.streams.by {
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
	d := &downlink{st: st, init: in.GetInit(), streams: &s.streams}
	defer d.leave()
	return s.o.Sessions.Serve(d)
}

// downlink is a Subscribe stream as the session package sees it.
type downlink struct {
	st      grpc.ServerStream
	init    *aetherv1.InitConnection // nil once it has been received
	begun   bool
	size    int   // the memory of the last decoded frame
	out     frame // of the pump
	streams *streams
	places  []place
}

var (
	_ session.Downlink  = (*downlink)(nil)
	_ session.Measuring = (*downlink)(nil)
)

func (d *downlink) Context() context.Context { return d.st.Context() }

// Recv returns the init frame, and then waits for the end.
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

func (d *downlink) Send(b []byte) error {
	d.out.b = b
	return d.st.SendMsg(&d.out)
}

// Lost is always so when the stream has ended before its session: between a
// browser and its gateway anything may lie, and what it has read is not known.
func (d *downlink) Lost() bool { return d.Context().Err() != nil }

func (d *downlink) Authorization() []string {
	return metadata.ValueFromIncomingContext(d.Context(), "authorization")
}

func (d *downlink) Transport() auth.Transport { return transportOf(d.Context()) }

func (d *downlink) Peer() string { return peerOf(d.Context()) }

func (d *downlink) Decode(b []byte) (*aetherv1.UpstreamMessage, error) {
	f := new(aetherv1.UpstreamMessage)
	var err error
	if d.size, err = unmarshal(b, f, maxOverhead); err != nil {
		return nil, malformed(b, err)
	}
	return f, nil
}

func (d *downlink) FrameSize() int { return d.size }

// ChargeTo has no use for the claim, because each upload is a call of its own.
func (d *downlink) ChargeTo(*budget.Claim) {}

func (d *downlink) Enter(id auth.Identity) error {
	if id.Kind == acl.Task {
		return nil // each pool worker becomes an identity of its own, with one stream
	}
	who := id.UserID
	if who == "" {
		who = id.String()
	}
	var err error
	d.places, err = d.streams.enter(who, callOf(d.Context()), transportOf(d.Context()))
	return err
}

func (d *downlink) leave() { d.streams.leave(d.places) }

const (
	// maxStreamsHTTP1 is how many streams a user may have from one address over
	// HTTP/1.1: browsers open six connections, and what they send needs one.
	maxStreamsHTTP1 = 5
	// maxStreamsUser is how many a user may have at this gateway.
	maxStreamsUser = 100
)

// streams counts the Subscribe streams of each user, so that one too many gets
// an answer. The zero value counts none.
type streams struct {
	mu sync.Mutex
	by map[place]int // as many as there are streams, twice at most
}

// place is what is counted.
type place struct {
	user, address string // address is empty if it is counted wherever it comes from
}

func (s *streams) enter(user string, c *call, t auth.Transport) ([]place, error) {
	places := []place{{user: user}}
	// A proxy may speak HTTP/1.1 to us, and has as many connections as it likes.
	http1 := c != nil && c.http1 && !c.proxied
	if http1 {
		places = append(places, place{user, t.Peer.String()})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case http1 && s.by[places[1]] >= maxStreamsHTTP1:
		return nil, status.Errorf(codes.ResourceExhausted,
			"the user has %d streams over HTTP/1.1, where browsers allow only six connections; close a window, share a stream between windows, or serve HTTPS", maxStreamsHTTP1)
	case s.by[places[0]] >= maxStreamsUser:
		return nil, status.Errorf(codes.ResourceExhausted, "the user has %d streams on this gateway; close some", maxStreamsUser)
	}
	if s.by == nil {
		s.by = map[place]int{}
	}
	for _, p := range places {
		s.by[p]++
	}
	return places, nil
}

func (s *streams) leave(places []place) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range places {
		if s.by[p]--; s.by[p] == 0 {
			delete(s.by, p)
		}
	}
}
