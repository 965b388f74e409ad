package server

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/health"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/reflection"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/base/socket"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Sessions serves the streams and uploads that the server accepts.
type Sessions interface {
	Serve(session.Stream) error
	Upload(ctx context.Context, c session.Requester, u session.Upload) ([]byte, error)
}

// Options configure a [Server]. Sessions is required.
type Options struct {
	Sessions Sessions
	Logger   *slog.Logger
	// KeepaliveTime is the idle time before the server pings a connection. KeepaliveTimeout is how
	// long it waits for the response. Both default to 10 s.
	KeepaliveTime, KeepaliveTimeout time.Duration
	// Reflection serves the gRPC reflection service.
	Reflection bool
	// Admin is the admin service; if it is nil, the server has none. Gate admits its callers, and a
	// nil Gate denies them all.
	Admin adminv1.AdminServer
	Gate  Gate
	// Claim returns the claim that holds the large requests of a call; nil sets no limit.
	Claim func(context.Context, session.Requester) *budget.Claim
	// Files serves uploads and downloads; if it is nil, the server has none.
	Files *file.Service
	// Refusals counts the rejected transfers of files. It may be nil.
	Refusals wireerr.Counter
	// Pulse takes a proof of life, and returns its status; if it is nil, the server takes none.
	Pulse func(ctx context.Context, ticket string) error
	// TLS encrypts connections; nil serves in plain text.
	TLS *tls.Config
}

// maxReceive is the size of the largest frame that gets a typed response. A larger frame ends its
// stream.
const maxReceive = 4 << 20

// The most bytes that one system call reads or writes. The buffers are pooled, but a connection
// whose client does not read keeps its write buffer. So does each connection in a burst of small
// frames, because gRPC yields before it writes them.
const (
	pooledReadBuffer = 288 << 10
	writeBuffer      = 64 << 10
)

// keptReadBuffer is the read buffer of a connection that keeps it while idle, as one with TLS
// does. It holds some twenty small frames, and large ones bypass it.
const keptReadBuffer = 8 << 10

// receiveWindow bounds the bytes that a client may send ahead of the receive loop. A fixed
// window also turns off gRPC's bandwidth probe, which answers each lone frame with a ping.
const receiveWindow = 1 << 20

// minPing is the shortest allowed interval between a client's pings. It leaves a margin below the
// documented 10 s.
const minPing = 5 * time.Second

// maxStreams bounds the streams of a connection; a client needs few, but a proxy needs many. At the
// bound, a new stream waits. An ended stream counts until the client has read its end, which also
// bounds a client that never reads.
const maxStreams = 1024

// maxHeaders bounds a call's metadata, which includes a token of up to 16 KiB. The server holds it
// before authentication and for the life of the stream.
const maxHeaders = 64 << 10

// maxHandshake bounds a connection's TLS and HTTP/2 handshakes.
const maxHandshake = 20 * time.Second

// Server is the gRPC server.
type Server struct {
	aetherv1.UnimplementedAetherGatewayServer
	o      Options
	grpc   *grpc.Server
	health *health.Server

	calls    webCalls
	streams  streamCounts
	segments segmentCache
}

// New returns a server. Its health service reports NOT_SERVING until [Server.SetServing].
func New(o Options) *Server {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.KeepaliveTime <= 0 {
		o.KeepaliveTime = 10 * time.Second
	}
	if o.KeepaliveTimeout <= 0 {
		o.KeepaliveTimeout = 10 * time.Second
	}
	s := &Server{o: o, health: health.NewServer()}
	transport := insecure.NewCredentials()
	if o.TLS != nil {
		transport = credentials.NewTLS(o.TLS)
	}
	readBuffer := keptReadBuffer
	if socket.PooledReads && o.TLS == nil {
		readBuffer = pooledReadBuffer
	}
	s.grpc = grpc.NewServer(
		grpc.Creds(transport),
		grpc.ConnectionTimeout(maxHandshake),
		grpc.ForceServerCodecV2(newCodec()),
		experimental.BufferPool(bufpool.Frames),
		grpc.MaxRecvMsgSize(maxReceive),
		grpc.MaxHeaderListSize(maxHeaders),
		grpc.ReadBufferSize(readBuffer),
		grpc.WriteBufferSize(writeBuffer),
		grpc.StaticStreamWindowSize(receiveWindow),
		grpc.StaticConnWindowSize(receiveWindow),
		grpc.MaxConcurrentStreams(maxStreams),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: o.KeepaliveTime, Timeout: o.KeepaliveTimeout}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: minPing, PermitWithoutStream: true}),
		grpc.StreamInterceptor(s.guard),
	)
	services := registrar{s.grpc}
	aetherv1.RegisterAetherGatewayServer(services, s)
	services.RegisterService(&browserService, s)
	if o.Files != nil {
		aetherv1.RegisterAetherFilesServer(services, fileService{files: o.Files, refusals: o.Refusals})
	}
	if o.Pulse != nil {
		aetherv1.RegisterAetherLivenessServer(services, livenessService{pulse: o.Pulse})
	}
	if o.Admin != nil {
		adminv1.RegisterAdminServer(services, o.Admin)
	}
	healthpb.RegisterHealthServer(services, s.health)
	s.SetServing(false)
	if o.Reflection {
		reflection.Register(s.grpc)
	}
	return s
}

// SetServing sets the status that the gRPC health service reports.
func (s *Server) SetServing(serving bool) {
	state := healthpb.HealthCheckResponse_NOT_SERVING
	if serving {
		state = healthpb.HealthCheckResponse_SERVING
	}
	s.health.SetServingStatus("", state)
	s.health.SetServingStatus(aetherv1.AetherGateway_ServiceDesc.ServiceName, state)
}

// Serve accepts connections until the server stops. It closes l.
func (s *Server) Serve(l net.Listener) error {
	if err := s.grpc.Serve(listener{l}); err != nil && !errors.Is(err, grpc.ErrServerStopped) {
		return err
	}
	return nil
}

// Stop stops accepting connections and waits for the streams to end. When ctx ends, it aborts the
// remaining ones.
func (s *Server) Stop(ctx context.Context) {
	s.health.Shutdown()
	// GracefulStop would abort the gRPC-Web calls, so they drain first.
	s.calls.drain(ctx)
	done := make(chan struct{})
	go func() {
		s.grpc.GracefulStop()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		s.grpc.Stop()
		<-done
	}
}

// Connect implements the AetherGateway service.
func (s *Server) Connect(st grpc.BidiStreamingServer[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]) error {
	return s.o.Sessions.Serve(newStream(st, &s.segments))
}
