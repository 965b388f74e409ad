package client

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// Code identifies an error. Codes that begin with ERR_ come from the gateway, or from
// the client's own validation, such as an invalid option or an oversized payload.
// Codes that begin with CLIENT_ describe client-side conditions.
type Code string

// The most common codes; the gateway has more.
const (
	CodeInvalidTopic     Code = "ERR_INVALID_TOPIC"
	CodeInvalidArgument  Code = "ERR_INVALID_ARGUMENT"
	CodeInvalidPrincipal Code = "ERR_INVALID_PRINCIPAL"
	CodePermissionDenied Code = "ERR_PERMISSION_DENIED"
	CodeUnauthenticated  Code = "ERR_UNAUTHENTICATED"
	CodePayloadTooLarge  Code = "ERR_PAYLOAD_TOO_LARGE"
	CodeRateLimited      Code = "ERR_RATE_LIMITED"
	CodeWorkspaceLimited Code = "ERR_WORKSPACE_RATE_LIMITED"
	CodeQuotaExceeded    Code = "ERR_QUOTA_EXCEEDED"
	CodeUnavailable      Code = "ERR_UNAVAILABLE"
	CodePublishFailed    Code = "ERR_PUBLISH_FAILED"
	CodeInternal         Code = "ERR_INTERNAL"
	CodeNotFound         Code = "ERR_NOT_FOUND"
	CodeSwitchFailed     Code = "ERR_WORKSPACE_SWITCH_FAILED"
	CodeTurnEnded        Code = "ERR_TURN_ENDED"
	CodeOutputTooLarge   Code = "ERR_OUTPUT_TOO_LARGE"
	CodeKeyReused        Code = "ERR_KEY_REUSED"
	CodeStaleQuestion    Code = "ERR_STALE_QUESTION"
	CodeOutOfRange       Code = "ERR_OUT_OF_RANGE"
	CodeConversationBusy Code = "ERR_CONVERSATION_BUSY"
	CodeCallLimit        Code = "ERR_CALL_LIMIT"
	CodeBudgetExceeded   Code = "ERR_BUDGET_EXCEEDED"
	CodeNotImplemented   Code = "ERR_NOT_IMPLEMENTED"

	// CodeConversationChanged: a replacement would remove a later call than that of [LastSeen].
	CodeConversationChanged Code = "ERR_CONVERSATION_CHANGED"

	codeKV Code = "KV_ERROR"

	// CodeDuplicateIdentity: another session holds this identity.
	CodeDuplicateIdentity Code = "CLIENT_DUPLICATE_IDENTITY"
	// CodeDisconnected: an operator, or a later session that resumed this one, ended the
	// session permanently.
	CodeDisconnected Code = "CLIENT_DISCONNECTED"
	// CodeTokenSource: the TokenSource returned an error, which is in the chain.
	CodeTokenSource Code = "CLIENT_TOKEN_SOURCE"
	// CodeConnection: the connection broke, or no gateway listens at the address. A
	// gateway that responds but is not ready returns CodeUnavailable.
	CodeConnection Code = "CLIENT_CONNECTION"
	// CodeNotSent: the call ended before the message was handed to the gateway.
	CodeNotSent Code = "CLIENT_NOT_SENT"
	// CodeUnknownOutcome: the call ended before the gateway responded; the message may
	// have been stored.
	CodeUnknownOutcome Code = "CLIENT_UNKNOWN_OUTCOME"
	// CodeGaveUp: the context of a blocking call ended: Receive, Pending.Wait, Config,
	// SendFrame or Close. The context's error is in the chain. Connect and sends return
	// more specific codes.
	CodeGaveUp Code = "CLIENT_GAVE_UP"
	// CodeClosed: the client was closed by [Client.Close].
	CodeClosed Code = "CLIENT_CLOSED"
	// CodeCallFailed and CodeCallCancelled: a call ended without completing. Message is
	// the reason.
	CodeCallFailed    Code = "CLIENT_CALL_FAILED"
	CodeCallCancelled Code = "CLIENT_CALL_CANCELLED"
	// CodeNeedsInput: a call waits for [Answer.Reply]. Message is the question's text.
	CodeNeedsInput Code = "CLIENT_NEEDS_INPUT"
	// CodeStepFailed: the function of [RunStep] failed, in this run or an earlier one.
	// Message is the text of its error. The detail "step" is the step's name, and "type" is the
	// error's type, such as *fs.PathError.
	CodeStepFailed Code = "CLIENT_STEP_FAILED"
	// CodeQuestionExpired: [Call.Ask] got no reply in time.
	CodeQuestionExpired Code = "CLIENT_QUESTION_EXPIRED"
	// CodeReleased: a resumable call has released its worker, and continues in a later run
	// of the handler. The handler should return; its result is ignored.
	CodeReleased Code = "CLIENT_RELEASED"
	// CodeDiverged: a resumable handler differs from its earlier runs, and cannot continue safely.
	CodeDiverged Code = "CLIENT_DIVERGED"
)

// ErrClosed is in the chain of errors of calls on a closed client.
var ErrClosed = errors.New("client is closed")

// Error is the only error type of this package. Get it with errors.As. It is
// read-only.
type Error struct {
	Code    Code
	Message string // human-readable
	// Retryable: the same call may succeed later, unchanged. See [SafeToRetry] for
	// whether a send may be retried.
	Retryable bool
	// RetryAfter is the delay that the gateway suggests before a retry; 0 if none.
	RetryAfter time.Duration
	// Details are machine-readable values, such as "limit", "size" and "topic".
	Details map[string]string
	// MessageID is the id of the failed send. Retry with it, so that the gateway
	// deduplicates the message.
	MessageID string
	// To is the address of the failed send.
	To string
	// Question is the open question of an error with CodeNeedsInput. It is nil if the call
	// was paused.
	Question *Question

	notStored  bool // a send: surely not stored
	idempotent bool // a send: a retry with the same id is deduplicated
	terminal   bool // a connection: the failure is permanent
	cause      error
	stack      string // a step: where the handler ran it
}

// Error implements error.
func (e *Error) Error() string {
	s := "client: "
	if e.To != "" {
		s += "send to " + diagnostic.Clean(e.To, maxShownAddress) + ": "
	}
	s += string(e.Code)
	if e.Message != "" {
		s += ": " + e.Message
	}
	return s
}

// maxShownAddress bounds the address in the text of an error, in bytes. Every valid
// address fits.
const maxShownAddress = 1024

// Unwrap returns the cause: a gRPC status error for connection errors, the context's
// error for cancelled calls, [ErrClosed] on a closed client, or nil.
func (e *Error) Unwrap() error { return e.cause }

// CodeOf is the code of the *Error in err's chain, or "".
func CodeOf(err error) Code {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return ""
}

// NotStored reports whether err comes from a send that was definitely not stored. If the log has
// failed, a connected receiver may still have got the message, so retry with the same message id.
// It is false for errors of other calls, such as Connect.
func NotStored(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.notStored
}

// SafeToRetry reports whether a retry of the send may succeed and creates no
// duplicate. The retry must follow within minutes and have the same address, the same
// payload and, through [WithMessageID], the error's MessageID. It is false for
// permanent rejections.
func SafeToRetry(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Retryable && (e.notStored || e.idempotent)
}

// IsPermission reports whether the gateway denied permission: for a send, or for an
// identity that the credential does not cover.
func IsPermission(err error) bool { return CodeOf(err) == CodePermissionDenied }

// IsUnauthenticated reports whether the credential is missing, invalid or expired.
func IsUnauthenticated(err error) bool { return CodeOf(err) == CodeUnauthenticated }

// IsDuplicateIdentity reports whether another session holds the identity.
func IsDuplicateIdentity(err error) bool { return CodeOf(err) == CodeDuplicateIdentity }

// unknownIfSeen are rejections after which the message may still be stored.
var unknownIfSeen = []Code{CodePublishFailed, CodeInternal}

// fromResponse converts the gateway's rejection of one frame.
func fromResponse(r *aetherv1.ErrorResponse) *Error {
	e := &Error{
		Code: Code(r.GetCode()), Message: r.GetMessage(), Retryable: r.GetRetryable(),
		RetryAfter: milliseconds(r.GetRetryAfterMs()), Details: r.GetDetails(),
	}
	// A key-value failure has its specific code in the details.
	if why := r.GetDetails()["code"]; e.Code == codeKV && why != "" {
		e.Code = Code(why)
	}
	e.notStored = !slices.Contains(unknownIfSeen, e.Code)
	return e
}

// fromStatus is the end of a stream, or a failed attempt to open one.
func fromStatus(err error) *Error {
	s := status.Convert(err)
	e := &Error{Code: CodeConnection, Message: s.Message(), Retryable: true, cause: err}
	switch s.Code() {
	case codes.Unauthenticated:
		e.Code, e.Retryable, e.terminal = CodeUnauthenticated, false, true
	case codes.PermissionDenied:
		e.Code, e.Retryable, e.terminal = CodePermissionDenied, false, true
	case codes.InvalidArgument, codes.FailedPrecondition, codes.OutOfRange:
		e.Code, e.Retryable, e.terminal = CodeInvalidArgument, false, true
		if text, ok := strings.CutPrefix(e.Message, string(CodeInvalidFilter)+": "); ok {
			e.Code, e.Message = CodeInvalidFilter, text
		}
	case codes.Unimplemented, codes.NotFound:
		e.Retryable, e.terminal = false, true
		e.Message = "no gateway at this address: " + s.Message()
		if text, ok := strings.CutPrefix(s.Message(), string(CodeNotImplemented)+": "); ok {
			e.Code, e.Message = CodeNotImplemented, text
		}
	case codes.Aborted: // superseded by a session that resumed this one (delivery rule L5)
		e.Code, e.Retryable, e.terminal = CodeDisconnected, false, true
	case codes.AlreadyExists:
		e.Code = CodeDuplicateIdentity
	case codes.Unavailable:
		if !transportFailed(e.Message) {
			e.Code = CodeUnavailable
		}
		if strings.Contains(e.Message, "first record does not look like a TLS handshake") {
			e.Message += " (the gateway speaks plaintext; Options.AllowPlaintext permits that)"
			e.terminal = true
		}
	case codes.ResourceExhausted:
		e.Code = CodeRateLimited
	}
	for _, d := range s.Details() {
		if r, ok := d.(*errdetails.RetryInfo); ok && r.GetRetryDelay().IsValid() {
			e.RetryAfter = max(r.GetRetryDelay().AsDuration(), 0)
		}
	}
	return e
}

// transportFailed reports whether an Unavailable status comes from gRPC itself and not from a
// gateway. Only the status text shows that.
func transportFailed(text string) bool {
	for _, prefix := range []string{"connection error: ", "error reading from server: ", "name resolver error: "} {
		if strings.HasPrefix(text, prefix) {
			return true
		}
	}
	return false
}

// broken is the error of a connection that the client abandoned.
func broken(format string, args ...any) *Error {
	return &Error{Code: CodeConnection, Message: fmt.Sprintf(format, args...), Retryable: true}
}

// refused is the error of a send that the client rejects as the gateway would.
func refused(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...), notStored: true}
}

func closedError() *Error {
	return &Error{Code: CodeClosed, Message: ErrClosed.Error(), cause: ErrClosed}
}

// gaveUp is the error of a call whose context ended; what names the awaited event.
func gaveUp(what string, cause error) *Error {
	return &Error{Code: CodeGaveUp, Message: what + ": " + cause.Error(), Retryable: true, cause: cause}
}

func milliseconds(ms int64) time.Duration {
	if ms <= 0 {
		return 0
	}
	return time.Duration(min(ms, int64(1<<63-1)/int64(time.Millisecond))) * time.Millisecond
}
