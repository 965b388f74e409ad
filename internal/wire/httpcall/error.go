package httpcall

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// The kinds of failure.
const (
	DialFailed  = aetherv1.ProxyError_KIND_DIAL_FAILED
	Timeout     = aetherv1.ProxyError_KIND_TIMEOUT
	Reset       = aetherv1.ProxyError_KIND_UPSTREAM_RESET
	Denied      = aetherv1.ProxyError_KIND_ACL_DENIED
	Unavailable = aetherv1.ProxyError_KIND_SIDECAR_UNAVAILABLE
	TooLarge    = aetherv1.ProxyError_KIND_PAYLOAD_TOO_LARGE
	Invalid     = aetherv1.ProxyError_KIND_DECODE_FAILED
)

// maxMessage bounds the text of an error, in bytes.
const maxMessage = 1024

// Error says why a call has no complete response.
type Error struct {
	Kind    aetherv1.ProxyError_Kind
	Message string
	// RetryAfter is set if a limit refused the call.
	RetryAfter time.Duration
	// Offline reports that the target was not connected, and so has not seen the call. It is not on
	// the wire: only callers inside the gateway get it.
	Offline bool
}

// Errorf returns an error with a formatted message.
func Errorf(kind aetherv1.ProxyError_Kind, format string, args ...any) *Error {
	return &Error{Kind: kind, Message: diagnostic.Clean(fmt.Sprintf(format, args...), maxMessage)}
}

// KindName returns the name of the kind, such as ACL_DENIED.
func (e *Error) KindName() string { return strings.TrimPrefix(e.Kind.String(), "KIND_") }

// Error implements error.
func (e *Error) Error() string { return e.KindName() + ": " + e.Message }

// Status returns the HTTP status with which a proxy reports the error.
func (e *Error) Status() int {
	switch {
	case e.RetryAfter > 0:
		return http.StatusTooManyRequests
	case e.Kind == Denied:
		return http.StatusForbidden
	case e.Kind == Invalid:
		return http.StatusBadRequest
	case e.Kind == TooLarge:
		return http.StatusRequestEntityTooLarge
	case e.Kind == Unavailable:
		return http.StatusServiceUnavailable
	case e.Kind == Timeout:
		return http.StatusGatewayTimeout
	}
	return http.StatusBadGateway
}

// Response returns the frame that ends the call with an id.
func (e *Error) Response(id string) *aetherv1.ProxyHttpResponse {
	retryAfter := (e.RetryAfter + time.Millisecond - 1).Milliseconds()
	return &aetherv1.ProxyHttpResponse{RequestId: id, Error: &aetherv1.ProxyError{Kind: e.Kind, Message: e.Message, RetryAfterMs: retryAfter}}
}

func errorOf(p *aetherv1.ProxyError) *Error {
	e := Errorf(p.GetKind(), "%s", p.GetMessage())
	e.RetryAfter = time.Duration(p.GetRetryAfterMs()) * time.Millisecond
	return e
}
