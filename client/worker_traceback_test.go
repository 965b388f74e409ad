package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
)

func panickingHandler(_ context.Context, call *Call) (err error) {
	defer func() { err = call.crashed(recover(), "call handler") }()
	panic("a secret")
}

func TestOnlyTheTracebackHasAPanic(t *testing.T) {
	t.Parallel()
	call := &Call{c: &Client{}}
	call.c.opts.Logger = slog.New(slog.DiscardHandler)
	err := panickingHandler(t.Context(), call)
	traceback := handlerFailure(panickingHandler, err).GetTraceback()
	if strings.Contains(callReason(err), "secret") || !strings.Contains(traceback, "panic: a secret") || !strings.Contains(traceback, t.Name()) {
		t.Errorf("the reason is %q, and the traceback\n%s", callReason(err), traceback)
	}
}

func TestOnlyAnUnwrappedTextIsChosenForTheCaller(t *testing.T) {
	t.Parallel()
	sorry := errors.New("sorry")
	for err, want := range map[error]bool{
		Drop(sorry): true, new(Call).Fail("sorry"): true, sorry: false, RetryAfter(sorry, 0): false, fmt.Errorf("a secret: %w", Drop(sorry)): false,
	} {
		if got := handlerFailure(panickingHandler, err).GetChosen(); got != want {
			t.Errorf("%T: chosen is %v", err, got)
		}
	}
}
