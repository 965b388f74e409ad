// Package a2a lets A2A clients call the gateway's agents: version 1.0 by JSON-RPC and HTTP+JSON, and
// version 0.3 by JSON-RPC. An A2A task is a view of a call.
//
// It uses only the transports and types of the A2A library, and keeps no state between requests.
// Package httpapi authenticates the callers.
//
// A call's metadata has the message's id in a2a.message_id, and its metadata in a2a.metadata. A task is WORKING while
// its call runs, is queued again, is paused, sleeps, or waits for other calls. An approver's ListTasks omits the task,
// and her GetTask shows only the question.
//
// A stream ends when its credential expires, when the gateway stops, or when the client reads nothing for
// session.write_timeout. The task continues, and the client subscribes again; it cannot resume from an event's id. An
// error after the start of a stream is its last event.
//
// A task that waits for authority is AUTH_REQUIRED. Several text parts reach the handler joined by line breaks, and the
// keys of a data part may be reordered. A joined server always gets further messages to a running task.
package a2a

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"
	"github.com/a2aproject/a2a-go/v2/a2asrv"
	"github.com/a2aproject/a2a-go/v2/log"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// Path begins the paths that a [Server] serves.
const Path = "/a2a/"

// cardPath is where an agent's card is, below its URL.
const cardPath = ".well-known/agent-card.json"

// quiet takes the library's log, which reports every client that hangs up.
var quiet = slog.New(slog.DiscardHandler)

// Server serves the A2A URLs of all agents. It is safe for concurrent use.
type Server struct {
	frontend          *httpapi.Frontend
	rpc, legacy, rest http.Handler
}

// New returns a server behind a frontend. It logs only panics.
func New(f *httpapi.Frontend, logger *slog.Logger) *Server {
	h := &a2asrv.InterceptedHandler{Handler: handler{}, Interceptors: []a2asrv.CallInterceptor{refusalCounter{}}, Logger: quiet} // it checks the version
	options := []a2asrv.TransportOption{
		a2asrv.WithTransportKeepAlive(httpapi.KeepAlive),
		a2asrv.WithTransportPanicHandler(func(r any) error {
			logger.Error("an A2A request panicked", "panic", r)
			return a2a.ErrInternalError
		}),
	}
	return &Server{
		frontend: f, rpc: a2asrv.NewJSONRPCHandler(h, options...), legacy: a2av0.NewJSONRPCHandler(h, options...), rest: a2asrv.NewRESTHandler(h, options...),
	}
}

// agentRequest is one request to an agent's URL, and its response.
type agentRequest struct {
	http.ResponseWriter
	caller *httpapi.Caller
	target address.Address
	// extensions are those that the request asks for. badStatus is the error of a list's filter.
	extensions       string
	badStatus        error
	isREST, isLegacy bool
	// raw is dropped before the request begins to wait.
	raw *rawValues

	// failure, if set, replaces the status of the response.
	failure atomic.Pointer[httpapi.Rejection]
	// streaming is set at a stream's first event, and snapshot while that is not written yet.
	streaming, snapshot atomic.Bool
	// replaced reports that the library's body is dropped: an HTTP+JSON error repeats its status, and
	// a failure is no event stream.
	started, replaced bool
}

type requestKey struct{}

func requestOf(ctx context.Context) *agentRequest { return ctx.Value(requestKey{}).(*agentRequest) }

func (x *agentRequest) isStream() bool { return x.Header().Get("Content-Type") == "text/event-stream" }

// WriteHeader postpones the header of a stream, which the transport of version 0.3 writes before it
// calls the handler.
func (x *agentRequest) WriteHeader(status int) {
	if !x.isStream() {
		x.begin(status)
	}
}

func (x *agentRequest) begin(status int) {
	if failure := x.failure.Load(); failure != nil {
		status = failure.Status
		httpapi.SetRetryAfter(x.Header(), failure.Err.RetryAfter)
		x.replaced = x.isREST || x.isStream()
	}
	x.started = true
	if x.replaced {
		writeError(x.ResponseWriter, !x.isREST, status, errorOf(x.failure.Load().Err))
		return
	}
	x.ResponseWriter.WriteHeader(status)
}

func (x *agentRequest) Write(p []byte) (int, error) {
	if !x.started {
		x.begin(http.StatusOK)
	}
	if x.replaced {
		return len(p), nil
	}
	if string(p) == httpapi.KeepAliveComment { // the library gives each event a random id
		_, err := io.WriteString(x.ResponseWriter, httpapi.KeepAliveClearingID)
		return len(p), err
	}
	// The library writes the data of an event at once. A stream holds no task after its first event.
	if bytes.HasPrefix(p, []byte("data:")) && x.snapshot.Swap(false) {
		defer x.caller.Release()
	}
	return x.ResponseWriter.Write(p)
}

// Flush implements [http.Flusher].
func (x *agentRequest) Flush() { _ = http.NewResponseController(x.ResponseWriter).Flush() }

// ServeHTTP implements [http.Handler].
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	target, rest, err := card.ParsePath(strings.TrimPrefix(r.URL.EscapedPath(), Path))
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	isRPC := rest == "" && !reads
	route := httpapi.Route{Workspace: target.Workspace(), Decoded: transcript.Cost, Reject: func(w http.ResponseWriter, _ *http.Request, x *httpapi.Rejection) {
		writeError(w, isRPC, x.Status, errorOf(x.Err))
	}}
	switch {
	case err != nil:
		s.frontend.Reject(w, r, route, err)
	case reads && (rest == "" || rest == cardPath):
		s.serveCard(w, r, route, target)
	default:
		s.frontend.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.dispatch(w, r, target, rest) }))
	}
}

// dispatch passes an admitted request to the transport of its binding and version.
func (s *Server) dispatch(w http.ResponseWriter, r *http.Request, target address.Address, rest string) {
	if name, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); r.ContentLength > 0 && name != "application/json" && name != "application/a2a+json" {
		writeError(w, rest == "", http.StatusUnsupportedMediaType,
			a2a.NewError(a2a.ErrUnsupportedContentType, fmt.Sprintf("the content type must be application/json, not %.64q", name)))
		return
	}
	x := &agentRequest{ResponseWriter: w, caller: httpapi.CallerOf(r.Context()), target: target, isREST: rest != "", extensions: extensionsOf(r)}
	r = r.WithContext(log.AttachLogger(context.WithValue(r.Context(), requestKey{}, x), quiet))
	version := versionOf(r)
	r.Header.Set(a2a.SvcParamVersion, string(version))
	r.Header.Add("Accept", "application/json") // so that an error before a stream's first event is a plain response
	acceptAnyBase64(r, x.isREST, version == a2av0.Version)
	x.raw = readRawValues(r, x.isREST)
	switch {
	case rest != "" && version != a2a.Version:
		writeError(w, false, http.StatusBadRequest, a2a.NewError(a2a.ErrVersionNotSupported, fmt.Sprintf("HTTP+JSON is not served in version %.16q; %s", version, versionHint)))
	case rest != "":
		path, _ := url.PathUnescape("/" + rest) // the server has parsed it before
		r.URL = &url.URL{Path: path, RawPath: "/" + rest, RawQuery: withStandardTime(r.URL)}
		x.badStatus = checkStatus(r.URL.Query().Get("status"))
		s.rest.ServeHTTP(x, r)
	case version == a2av0.Version:
		if x.isLegacy = true; !rejectNewMethod(w, readHead(r)) {
			s.legacy.ServeHTTP(x, r)
		}
	default:
		if params := readHead(r).Params; params != nil {
			x.badStatus = checkStatus(params.Status)
		}
		s.rpc.ServeHTTP(x, r)
	}
}

// versionOf returns the protocol version of a request, without a patch number.
func versionOf(r *http.Request) a2a.ProtocolVersion {
	version := cmp.Or(r.Header.Get(a2a.SvcParamVersion), r.URL.Query().Get(a2a.SvcParamVersion), string(a2av0.Version))
	numbers := strings.SplitN(version, ".", 3)
	return a2a.ProtocolVersion(strings.Join(numbers[:min(len(numbers), 2)], "."))
}
