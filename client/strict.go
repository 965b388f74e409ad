package client

import (
	"cmp"
	"math"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// ServeStrict makes deploys safe for the open calls of a resumable handler. A run starts, stores and shows nothing
// until it has repeated the operations of the earlier runs. If it needs something else first, returns or panics, the
// call is held until a handler fits it, for example after a rollback. The handler sees a hold as a release.
//
// Retries then happen inside each step, and a key of the [State] belongs to the running step that has changed it.
// A call keeps the rules under which it began. ServeStrict needs [ServeResumable], and a gateway of 0.4.0 or later.
func ServeStrict() ServeOption { return func(s *callServer) { s.strict = true } }

// ServeWithoutStrict keeps the default rules for a resumable handler, without the log line that recommends [ServeStrict].
func ServeWithoutStrict() ServeOption {
	return func(s *callServer) { s.strict, s.declinesStrict = false, true }
}

// ServeVersion sets the [Call.Version] of the calls that the handler begins, from 1, which is the default. The handler
// holds each call of a higher version. It needs [ServeStrict].
func ServeVersion(n int) ServeOption { return func(s *callServer) { s.version = n } }

// Version returns the [ServeVersion] of the handler that began the call, so that new code can take the old path for
// an old call. It is 0 unless the call is strict.
func (call *Call) Version() int {
	if call.turn.resumption == nil {
		return 0
	}
	return call.turn.resumption.Version()
}

func (s *callServer) checkStrict() *Error {
	switch {
	case s.strict && !s.resumable:
		return refused(CodeInvalidArgument, "ServeStrict needs ServeResumable")
	case s.version < 1 || s.version > math.MaxInt32:
		return refused(CodeInvalidArgument, "the version must be 1 to %d", math.MaxInt32)
	case s.version > 1 && !s.strict:
		return refused(CodeInvalidArgument, "ServeVersion needs ServeStrict")
	}
	return nil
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
	r.Logger.Warn("a call is held until a handler fits it", "task", r.turn.call.ID, "reason", report.GetDescription())
}
