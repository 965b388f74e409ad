// Package rest serves calls, questions, conversations and schedules as JSON and server-sent events, for callers
// that have no SDK. The table in operations.go gives the routes, the checks of their input and the OpenAPI document.
//
// It keeps no state, so any gateway can answer any request. Package httpapi authenticates the caller.
//
// A gateway that is shutting down may respond with 202 before a wait is over. A request counts as one message in the
// rate limits, and as one session while it is open. If Accept lists application/json beside text/event-stream, the
// response is JSON.
package rest

import (
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// Path begins the paths that [New] serves.
	Path = "/v1/"
	// workspacePath begins the path of each operation.
	workspacePath = Path + "ws/{workspace}"
	documentPath  = Path + "openapi.json"
)

// request is an admitted request whose parameters are valid, with its response.
type request struct {
	*http.Request
	w      http.ResponseWriter
	caller *httpapi.Caller
}

// New returns the handler of [Path]. It is safe for concurrent use.
func New(f *httpapi.Frontend) http.Handler {
	byPath := map[string][]operation{"/": nil} // an unknown path of a workspace has the same guards
	for _, op := range operations() {
		byPath[op.path] = append(byPath[op.path], op)
	}
	mux := http.NewServeMux()
	for path, methods := range byPath {
		mux.Handle(workspacePath+path, resource{f, methods})
	}
	mux.Handle(input.Path, callbacks{f})
	mux.Handle(hook.Path, hooks{f})
	mux.HandleFunc(documentPath, func(w http.ResponseWriter, r *http.Request) {
		f.Serve(w, r, httpapi.Route{Public: true, Reject: reject}, http.HandlerFunc(serveDocument))
	})
	mux.HandleFunc(Path, func(w http.ResponseWriter, r *http.Request) {
		f.Reject(w, r, httpapi.Route{Reject: reject}, errNoRoute())
	})
	return mux
}

func errNoRoute() error {
	return wireerr.New(wireerr.NotFound, "there is no such route; %s lists them", documentPath)
}

// resource serves the operations of one path.
type resource struct {
	frontend   *httpapi.Frontend
	operations []operation
}

func (s resource) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	route := httpapi.Route{Workspace: r.PathValue("workspace"), LinksOnly: true, Decoded: transcript.Cost, Reject: reject}
	s.frontend.ServeJSON(w, r, route, func(w http.ResponseWriter, r *http.Request) error {
		return s.dispatch(&request{Request: r, w: w, caller: httpapi.CallerOf(r.Context())})
	})
}

// dispatch runs the operation of a request's method. It returns an error only if it has not responded.
func (s resource) dispatch(r *request) error {
	var allowed []string
	for _, op := range s.operations {
		if op.method != r.Method {
			allowed = append(allowed, op.method)
			continue
		}
		if err := r.checkParameters(op.parameters); err != nil {
			return err
		}
		return op.serve(r)
	}
	if len(allowed) == 0 {
		return errNoRoute()
	}
	rejectMethod(r.w, r.Request, allowed...)
	return nil
}

func rejectMethod(w http.ResponseWriter, r *http.Request, allowed ...string) {
	w.Header().Set("Allow", strings.Join(allowed, ", "))
	reject(w, r, &httpapi.Rejection{Status: http.StatusMethodNotAllowed, Err: wireerr.InvalidField("method", "it must be %s", strings.Join(allowed, " or "))})
}

// errorResponse is the body of each response with an error, and the data of the event "error".
type errorResponse struct {
	Error errorDetail `json:"error"`
}

type errorDetail struct {
	Code      string `json:"code" example:"ERR_INVALID_ARGUMENT"`
	Message   string `json:"message"`
	Field     string `json:"field,omitempty" doc:"The member of the body, the parameter or the header that is wrong."`
	Retryable bool   `json:"retryable" doc:"The same request may succeed later."`
}

func errorOf(e *wireerr.Error) errorResponse {
	return errorResponse{errorDetail{Code: string(e.Code), Message: e.Message, Field: e.Field(), Retryable: e.Retryable}}
}

// reject writes an error. An EventSource stops for good at any status but 200, so it gets a retryable error as an event.
func reject(w http.ResponseWriter, r *http.Request, x *httpapi.Rejection) {
	if x.Err.Retryable && r.Pattern == workspacePath+eventsPath && wantsEvents(r) {
		stream := httpapi.NewEventStream(w)
		defer stream.Close()
		sendError(stream, x.Err)
		return
	}
	httpapi.WriteJSON(w, x.Status, errorOf(x.Err))
}
