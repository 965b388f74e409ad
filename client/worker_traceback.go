package client

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"runtime/debug"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// maxTracedErrors bounds the wrapped errors in a traceback.
const maxTracedErrors = 32

// callReason returns the reason with which a handler's error fails its call. The caller's own error says that
// a call has failed, so the failure of a step or a child adds no code.
func callReason(err error) string {
	reason := err.Error()
	if e, ok := errors.AsType[*Error](err); ok && (e.Code == CodeStepFailed || e.Code == CodeCallFailed) {
		return strings.Replace(reason, e.Error(), e.Message, 1)
	}
	return reason
}

// handlerFailure describes a handler's error for operators. Only a panic and a failed step have a stack, so it
// also has the handler's position and the wrapped errors. The verb %+v adds the stacks of error packages that record one.
func handlerFailure(handler any, err error) *aetherv1.HandlerFailure {
	var text strings.Builder
	if f := runtime.FuncForPC(reflect.ValueOf(handler).Pointer()); f != nil {
		name, isMethod := strings.CutSuffix(f.Name(), "-fm")
		fmt.Fprintf(&text, "in the handler %s\n", name)
		if file, line := f.FileLine(f.Entry()); !isMethod { // a method value has no position
			fmt.Fprintf(&text, "\t%s:%d\n", file, line)
		}
	}
	if e, ok := errors.AsType[*Error](err); ok && e.Code == CodeStepFailed {
		fmt.Fprintf(&text, "in the step %q\n%s", e.Details["step"], e.stack)
	}
	if p, ok := errors.AsType[*panicError](err); ok {
		text.WriteString(p.stack)
	}
	for n, cause := 0, err; cause != nil && n < maxTracedErrors; n, cause = n+1, errors.Unwrap(cause) {
		fmt.Fprintf(&text, "%T: %+v\n", cause, cause)
	}
	return &aetherv1.HandlerFailure{Traceback: diagnostic.CleanEnds(text.String(), diagnostic.MaxReason), Chosen: isChosen(err)}
}

// panicError keeps a panic's value and stack for operators. Its text has neither.
type panicError struct {
	error
	stack string
}

func (p *panicError) Unwrap() error { return p.error }

// crashed logs that code of a call's handler did not return, and gives the error that fails the attempt.
func (call *Call) crashed(recovered any, what string) error {
	err := crashed(call.c.opts.failureLog(), recovered, what, "task", call.ID)
	return &panicError{err, fmt.Sprintf("panic: %v\n%s", recovered, debug.Stack())}
}
