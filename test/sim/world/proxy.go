package world

import (
	"context"
	"errors"
	"io"
	"net"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/emptypb"
)

const (
	// healthCheckDelay is how long a proxy still sends new streams to a frozen gateway.
	healthCheckDelay = 3 * time.Second
	// deadPeerDelay is how long the proxy's operating system takes to find that a client has vanished.
	deadPeerDelay = 25 * time.Second
	// maxProxied exceeds the largest frame, in bytes.
	maxProxied = 64 << 20
)

// proxy is a load balancer like that of deploy/haproxy.cfg. It terminates HTTP/2, so it answers the
// pings of both sides, and neither learns from them that the other is frozen. Each stream has its
// own connection to a gateway, and no timeout.
//
// Each gateway has a proxy that prefers it, so that a test can still place its clients.
type proxy struct {
	preferred *Gateway
	port      *listener
	server    *grpc.Server
}

func newProxy(preferred *Gateway) *proxy {
	p := &proxy{preferred: preferred, port: newListener(preferred.w.newNode())}
	p.server = grpc.NewServer(grpc.UnknownServiceHandler(p.forward), grpc.MaxRecvMsgSize(maxProxied))
	preferred.w.ending.Go(func() { _ = p.server.Serve(p.port) })
	return p
}

func (p *proxy) close() {
	p.port.closeAll(true)
	p.server.Stop()
}

// loseClient resets the connections of a vanished client once TCP has given up on them.
func (p *proxy) loseClient(client *node) {
	p.preferred.w.ending.Go(func() {
		await(p.port.closed, nil, time.Now().Add(deadPeerDelay))
		p.port.closeTo(client)
	})
}

// backend returns the port of the first gateway that passes the health check, or nil.
func (p *proxy) backend() *listener {
	for _, g := range append([]*Gateway{p.preferred}, p.preferred.w.Gateways...) {
		var port *listener
		g.change(func(current *process) {
			if !current.stalled || time.Since(current.stalledAt) < healthCheckDelay {
				port = current.port
			}
		})
		if port != nil {
			return port
		}
	}
	return nil
}

// forward relays one stream.
func (p *proxy) forward(_ any, front grpc.ServerStream) error {
	dial := func(ctx context.Context, _ string) (net.Conn, error) { return p.port.dial(ctx, p.backend()) }
	conn, err := grpc.NewClient(p.preferred.addr(), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithContextDialer(dial))
	if err != nil {
		return err
	}
	defer conn.Close()

	method, _ := grpc.MethodFromServerStream(front)
	headers, _ := metadata.FromIncomingContext(front.Context())
	ctx := metadata.NewOutgoingContext(front.Context(), headers)
	back, err := conn.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, method, grpc.MaxCallRecvMsgSize(maxProxied))
	if err != nil {
		return status.Error(codes.Unavailable, "the proxy reaches no gateway")
	}
	go func() { // it ends with the stream
		err := copyMessages(back.SendMsg, front.RecvMsg)
		if err == nil {
			_ = back.CloseSend()
		}
	}()
	err = copyMessages(front.SendMsg, back.RecvMsg)
	if front.Context().Err() == nil {
		front.SetTrailer(back.Trailer())
	}
	return err
}

// copyMessages returns nil at the clean end of its source.
func copyMessages(send, receive func(message any) error) error {
	for {
		message := new(emptypb.Empty) // it keeps all fields as unknown ones
		err := receive(message)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = send(message)
		}
		if err != nil {
			return err
		}
	}
}
