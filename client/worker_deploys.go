package client

import (
	"cmp"
	"errors"
	"math"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// ServeVersion sets the [Call.Version] of the calls that the handler begins, from 1, which is the default. The handler
// gets no call of a higher version. It needs [ServeResumable].
func ServeVersion(n int) ServeOption { return func(s *callServer) { s.version = n } }

// ServeOldest sets the lowest [Call.Version] that the handler takes; by default it takes all. Older calls stay on the
// replicas that take them, and are held if there is none. It needs [ServeResumable].
func ServeOldest(n int) ServeOption { return func(s *callServer) { s.oldest = n } }

// OnError is what an error or a panic of a resumable handler does to a call that has a question, a sleep, a wait for input
// or an approved tool.
type OnError string

const (
	// FailOnError fails the call. It is the default of [Client.Serve].
	FailOnError OnError = "fail"
	// HoldOnError holds it until a fix, or if a step has failed, until `gateway calls retry`. [Drop], [Call.Fail],
	// an expiry and a child's failure still fail the call. It needs [ServeResumable].
	//
	// An oversized step result and a step's final failure fail the call too.
	HoldOnError OnError = "hold"
)

// ServeOnError sets the handler's [OnError].
func ServeOnError(o OnError) ServeOption { return func(s *callServer) { s.onError = o } }

// Version returns the [ServeVersion] of the handler that began the call, so that new code can take the old path for
// an old call. It is 0 if the call is not resumable, or if an SDK before 1.1.0 began it without [ServeStrict].
// Such a call keeps the rules with which it began.
func (call *Call) Version() int {
	if call.turn.resumption == nil {
		return 0
	}
	return call.turn.resumption.Version()
}

func (s *callServer) checkDeployOptions() *Error {
	switch {
	case s.version < 1 || s.version > math.MaxInt32:
		return refused(CodeInvalidArgument, "the version must be 1 to %d", math.MaxInt32)
	case s.version > 1 && !s.resumable:
		return refused(CodeInvalidArgument, "ServeVersion needs ServeResumable")
	case s.oldest < 0 || s.oldest > s.version:
		return refused(CodeInvalidArgument, "the oldest version must be 0 to %d", s.version)
	case s.onError != "" && s.onError != FailOnError && s.onError != HoldOnError:
		return refused(CodeInvalidArgument, "ServeOnError takes FailOnError or HoldOnError, not %q", s.onError)
	case (s.oldest > 0 || s.onError == HoldOnError) && !s.resumable:
		return refused(CodeInvalidArgument, "ServeOldest and HoldOnError need ServeResumable")
	}
	return nil
}

// mayHold reports whether a handler's result is an error that a deploy could mend.
func (s *callServer) mayHold(result error) bool {
	code := CodeOf(result)
	return s.onError == HoldOnError && result != nil && code != CodeQuestionExpired && code != CodeCallFailed && code != CodeCallCancelled
}

// strictVersion returns the version of the calls that the server begins. s may be nil.
func (s *callServer) strictVersion() int {
	if s == nil || !s.strict {
		return 0
	}
	return s.version
}

// reportHold adds the traceback to a report, and logs it. The handler's result may be the real cause, if a deferred
// function has begun a step while an error or a panic was leaving the handler.
func (r *resumption) reportHold(report *aetherv1.HoldReport, cause, result error) {
	if err := cmp.Or(cause, result); err != nil && CodeOf(err) != CodeReleased {
		report.Traceback = handlerFailure(r.turn.server.handler, err).GetTraceback()
	}
	if p, ok := errors.AsType[*panicError](cause); ok { // only operators read the report, so it may have the value
		value, _, _ := strings.Cut(p.stack, "\n")
		report.Description = diagnostic.Clean(report.GetDescription()+"; "+value, diagnostic.MaxReason)
	}
	text := "a call is held until a handler fits it"
	if report.GetUntilRetry() {
		text = "a call is held until `gateway calls retry`"
	}
	r.Logger.Warn(text, "task", r.turn.call.ID, "reason", report.GetDescription())
}
