package client

import (
	"google.golang.org/grpc/status"
)

// errorMark is the trailer that a gateway adds to its errors.
const errorMark = "aether-gateway"

// unlessForeign takes the error of a stream that has ended. After a first session the address
// is known to be right, so an error stays permanent only if the gateway sent it.
func (l *link) unlessForeign(e *Error) *Error {
	if !e.terminal || l.c.accepted == nil || l.fromGateway() {
		return e
	}
	foreign := broken("no gateway responded: %s", status.Convert(e.cause).Message())
	foreign.cause = e.cause
	return foreign
}

func (l *link) fromGateway() bool {
	return l.stream != nil && len(l.stream.Trailer().Get(errorMark)) > 0
}
