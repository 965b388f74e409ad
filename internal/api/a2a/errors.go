package a2a

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/errordetails"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// kinds are the A2A errors for the gateway's codes. Any other code is a server error.
var kinds = map[wireerr.Code]error{
	wireerr.Unauthenticated: a2a.ErrUnauthenticated, wireerr.PermissionDenied: a2a.ErrUnauthorized,
	wireerr.InvalidArgument: a2a.ErrInvalidParams, wireerr.KeyReused: a2a.ErrInvalidParams, wireerr.StaleQuestion: a2a.ErrInvalidParams,
	wireerr.NotFound: a2a.ErrInvalidRequest, wireerr.PayloadTooLarge: a2a.ErrInvalidRequest, wireerr.OutputTooLarge: a2a.ErrInvalidRequest,
	wireerr.TurnEnded: a2a.ErrUnsupportedOperation, wireerr.ConversationBusy: a2a.ErrUnsupportedOperation, wireerr.Internal: a2a.ErrInternalError,
}

// rpcCodes are the JSON-RPC codes of the errors that writeError is given. The library keeps its
// table private.
var rpcCodes = map[error]int{
	a2a.ErrUnauthenticated: -31401, a2a.ErrUnauthorized: -31403, a2a.ErrInvalidParams: -32602, a2a.ErrInvalidRequest: -32600,
	a2a.ErrInternalError: -32603, a2a.ErrServerError: -32000, a2a.ErrUnsupportedContentType: -32005,
}

// restStatuses are the names of HTTP statuses in an error of the HTTP+JSON binding.
var restStatuses = map[int]string{
	http.StatusUnauthorized: "UNAUTHENTICATED", http.StatusForbidden: "PERMISSION_DENIED", http.StatusNotFound: "NOT_FOUND",
	http.StatusRequestTimeout: "DEADLINE_EXCEEDED", http.StatusTooManyRequests: "RESOURCE_EXHAUSTED",
	http.StatusInternalServerError: "INTERNAL", http.StatusServiceUnavailable: "UNAVAILABLE",
}

// errorOf returns the A2A error for one of the gateway. Its message begins with the gateway's code.
func errorOf(e *wireerr.Error) *a2a.Error {
	kind, ok := kinds[e.Code]
	if !ok {
		kind = a2a.ErrServerError
	}
	return a2a.NewError(kind, e.Error())
}

func invalid(format string, args ...any) error {
	return a2a.NewError(a2a.ErrInvalidParams, fmt.Sprintf(format, args...))
}

// failed returns the A2A error for an error of the frontend. An error that A2A does not define also
// sets the HTTP status, unless a stream has had an event.
func (x *agentRequest) failed(err error) error {
	rejection := httpapi.RejectionOf(err)
	if kind := kinds[rejection.Err.Code]; !x.streaming.Load() && !errors.Is(kind, a2a.ErrInvalidParams) && !errors.Is(kind, a2a.ErrUnsupportedOperation) {
		x.failure.Store(rejection)
	}
	return errorOf(rejection.Err)
}

// taskFailed is failed for an operation on a task.
func (x *agentRequest) taskFailed(id a2a.TaskID, err error) error {
	if wireerr.From(err).Code == wireerr.NotFound {
		return noTask(id)
	}
	return x.failed(err)
}

func noTask(id a2a.TaskID) error {
	return a2a.NewError(a2a.ErrTaskNotFound, fmt.Sprintf("this agent has no task %.64q of the caller", id))
}

// writeError answers a request that does not reach a transport, in the form of its binding.
func writeError(w http.ResponseWriter, isRPC bool, status int, e *a2a.Error) {
	details := []*errordetails.Typed{e.ErrorInfo()}
	body := map[string]any{"jsonrpc": "2.0", "id": nil, "error": map[string]any{"code": rpcCodes[e.Err], "message": e.Message, "data": details}}
	if !isRPC {
		name, ok := restStatuses[status]
		if errors.Is(e.Err, a2a.ErrVersionNotSupported) {
			name = "FAILED_PRECONDITION"
		} else if !ok {
			name = "INVALID_ARGUMENT"
		}
		body = map[string]any{"error": map[string]any{"code": status, "status": name, "message": e.Message, "details": details}}
	}
	writeJSON(w, status, body)
}

const versionHint = `send the header "A2A-Version: 1.0"`

func writeJSON(w http.ResponseWriter, status int, body map[string]any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // the client may have left
}
