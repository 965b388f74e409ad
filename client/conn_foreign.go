package client

import (
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// errorMark is the trailer that a gateway adds to its errors.
const errorMark = "aether-gateway"

// unlessForeign takes the error of a stream that has ended. After a first session the address
// is known to be right, so an error stays permanent only if the gateway sent it.
func (l *link) unlessForeign(e *Error) *Error {
	if !e.terminal || l.c.accepted == nil || l.fromGateway(status.Code(e.cause)) {
		return e
	}
	foreign := broken("no gateway responded: %s", status.Convert(e.cause).Message())
	foreign.cause = e.cause
	return foreign
}

func (l *link) fromGateway(code codes.Code) bool {
	if l.stream == nil {
		return false
	}
	trailer := l.stream.Trailer()
	if len(trailer.Get(errorMark)) > 0 {
		return true
	}
	if l.c.accepted.GetMarksErrors() || code == codes.Unimplemented || code == codes.NotFound {
		return false
	}
	// A status that gRPC derived from an HTTP response has no metadata.
	header, _ := l.stream.Header()
	return len(header)+len(trailer) > 0
}
