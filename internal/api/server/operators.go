package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
)

// Gate authenticates and authorises calls to the admin service.
type Gate interface {
	// Open checks a call's credential. It returns the call's context and its cancel function, or a
	// gRPC status error.
	Open(ctx context.Context, request auth.Request) (context.Context, context.CancelFunc, error)
}

// forParticipants are the methods that need no operator. Those of aether.v1 authenticate their callers
// themselves, and the others are public. Any other method needs an operator, so a new one fails closed.
var forParticipants = []string{
	aetherv1.AetherGateway_Connect_FullMethodName, aetherv1.AetherBrowser_Subscribe_FullMethodName, aetherv1.AetherBrowser_Send_FullMethodName,
	aetherv1.AetherFiles_Upload_FullMethodName, aetherv1.AetherFiles_Download_FullMethodName, aetherv1.AetherLiveness_Pulse_FullMethodName,
	"/grpc.health.v1.Health/", "/grpc.reflection.",
}

func needsOperator(method string) bool {
	return !slices.ContainsFunc(forParticipants, func(open string) bool {
		return method == open || strings.HasPrefix(open, "/grpc.") && strings.HasPrefix(method, open)
	})
}

// registrar registers each unary method as a server stream, which is the same on the wire. Every call thus passes
// [Server.guard] before its request is read.
type registrar struct{ grpc *grpc.Server }

func (r registrar) RegisterService(d *grpc.ServiceDesc, impl any) {
	service := *d
	service.Methods, service.Streams = nil, slices.Clone(d.Streams)
	for _, method := range d.Methods {
		service.Streams = append(service.Streams, grpc.StreamDesc{StreamName: method.MethodName, ServerStreams: true, Handler: func(srv any, ss grpc.ServerStream) error {
			response, err := method.Handler(srv, ss.Context(), ss.RecvMsg, nil)
			if errors.Is(err, io.EOF) {
				return status.Error(codes.Internal, "the call has no request")
			} else if err != nil {
				return err
			}
			return ss.SendMsg(response)
		}})
	}
	r.grpc.RegisterService(&service, impl)
}

// admit passes a call that needs an operator to the gate.
func (s *Server) admit(ctx context.Context) (context.Context, context.CancelFunc, error) {
	if s.o.Gate == nil {
		return nil, nil, status.Error(codes.PermissionDenied, "this gateway has no admin API")
	}
	return s.o.Gate.Open(ctx, auth.Request{Authorization: metadata.ValueFromIncomingContext(ctx, "authorization"), Transport: transportOf(ctx)})
}

// expired replaces a call's error with Unauthenticated if the operator's credential expired during
// the call.
func expired(admitted context.Context, err error) error {
	if err == nil || !errors.Is(context.Cause(admitted), auth.ErrExpired) {
		return err
	}
	return status.Error(codes.Unauthenticated, "the credential expired during the call")
}

// guard intercepts every call. It admits operators, meters the frames, and turns a panic into an
// error.
func (s *Server) guard(srv any, ss grpc.ServerStream, info *grpc.StreamServerInfo, next grpc.StreamHandler) (err error) {
	defer markError(ss.Context(), &err)
	defer s.recovered(info.FullMethod, &err)
	if needsOperator(info.FullMethod) {
		admitted, cancel, err := s.admit(ss.Context())
		if err != nil {
			return err
		}
		defer cancel()
		return expired(admitted, next(srv, s.meter(admitted, ss, info)))
	}
	return next(srv, s.meter(ss.Context(), ss, info))
}

// errorMark is the trailer by which clients distinguish the gateway's errors from a proxy's.
const errorMark = "aether-gateway"

// statusCopy is a trailer with the status's number, a space and its message. HAProxy resets a stream
// that the gateway ends first, and gRPC's C library then replaces the status but keeps the trailers.
const statusCopy = "aether-status-bin"

func markError(ctx context.Context, err *error) {
	if *err != nil {
		s := status.Convert(*err)
		copied := fmt.Sprintf("%d %.512s", s.Code(), s.Message())
		_ = grpc.SetTrailer(ctx, metadata.Pairs(errorMark, "1", statusCopy, copied)) // it fails only if the call has ended
	}
}

// recovered converts a panic to an Internal error. The caller defers it.
func (s *Server) recovered(method string, err *error) {
	if r := recover(); r != nil {
		s.o.Logger.Error("a call panicked", "method", method, "panic", r)
		*err = status.Error(codes.Internal, "internal error")
	}
}
