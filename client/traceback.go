package client

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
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

// handlerFailure describes a handler's error for operators. An error has no stack in Go, so the traceback has the
// handler's position and the wrapped errors. The verb %+v adds the stacks of error packages that record one.
func handlerFailure(handler any, err error) *aetherv1.HandlerFailure {
	var text strings.Builder
	if f := runtime.FuncForPC(reflect.ValueOf(handler).Pointer()); f != nil {
		file, line := f.FileLine(f.Entry())
		fmt.Fprintf(&text, "returned by %s\n\t%s:%d\n", f.Name(), file, line)
	}
	if e, ok := errors.AsType[*Error](err); ok && e.Code == CodeStepFailed {
		fmt.Fprintf(&text, "in the step %q\n", e.Details["step"])
	}
	for n, cause := 0, err; cause != nil && n < maxTracedErrors; n, cause = n+1, errors.Unwrap(cause) {
		fmt.Fprintf(&text, "%T: %+v\n", cause, cause)
	}
	failure := &aetherv1.HandlerFailure{Traceback: diagnostic.CleanEnds(text.String(), diagnostic.MaxReason)}
	switch err.(type) { //nolint:errorlint // a wrapper can add text that was not meant for the caller
	case *finalError, *dropError:
		failure.Chosen = true
	}
	return failure
}
