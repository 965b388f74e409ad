package a2a

import (
	"context"
	"errors"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2asrv"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// refusalCounter counts the errors with which the handler answers, in all bindings and versions.
type refusalCounter struct {
	a2asrv.PassthroughCallInterceptor
}

// After implements [a2asrv.CallInterceptor]. A stream that has had an event was not refused.
func (refusalCounter) After(ctx context.Context, _ *a2asrv.CallContext, response *a2asrv.Response) error {
	if x := requestOf(ctx); response.Err != nil && !x.streaming.Load() {
		x.caller.CountRefusal(ctx, codeOf(response.Err))
	}
	return nil
}

// codeOf returns the gateway's code for an A2A error.
func codeOf(err error) wireerr.Code {
	switch code := wireerr.CodeIn(err.Error()); {
	case code != "":
		return code
	case errors.Is(err, a2a.ErrTaskNotFound):
		return wireerr.NotFound
	case errors.Is(err, a2a.ErrTaskNotCancelable):
		return wireerr.TurnEnded
	}
	return wireerr.InvalidArgument
}
