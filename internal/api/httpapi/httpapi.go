// Package httpapi serves callers over HTTP that have no session. It checks a request's host, origin,
// credential, limits and body, and gives the handler a [Caller], which makes and reads calls with
// the same permissions as a session.
//
// It knows no protocol: packages a2a, mcp, rest and openai build on it.
package httpapi

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// KeepAlive is how often a silent event stream sends a keep-alive.
const KeepAlive = 15 * time.Second

// Options configure a [Frontend].
type Options struct {
	// PublicURL is the URL at which clients reach the port. It is required.
	PublicURL string
	// OtherHosts are further names of the port, in lower case. A request with one gets URLs with its own host.
	OtherHosts []string
	// PublicURLIsDefault reports that no operator has chosen PublicURL. Each request then gets URLs with its own host.
	PublicURLIsDefault bool
	// NoCallbacks reports that other systems may be unable to reach PublicURL, so that it is no base for callbacks.
	NoCallbacks bool
	// AllowsOrigin reports whether pages of an origin may call a host. Nil allows no page.
	AllowsOrigin func(origin, host string) bool
	// Challenge returns the WWW-Authenticate header for a request that is not authenticated, or whose
	// token lacks a scope; default "Bearer". base is the result of [Frontend.BaseURL].
	Challenge func(r *http.Request, base string, lacks *auth.ScopeError) string
	// ReadTimeout is how long each 4 MiB of a body may take to arrive; default 10 s. WriteTimeout is how long a
	// client may read nothing; default 60 s.
	ReadTimeout, WriteTimeout time.Duration
	// EndTimeout is how long a handler may write after its response has to end; default 1 s.
	EndTimeout time.Duration
}

// Services are the parts of the gateway behind a [Frontend]. Failures, Limits, Memory, Audit, Refusals and Now may be nil.
type Services struct {
	Verifier    *auth.Verifier
	Revocations interface {
		Revoked(c *auth.Credential, identity string) error
	}
	Failures  *auth.Failures
	Limits    *limits.Limiter
	Memory    *budget.Budget
	Audit     *audit.Recorder
	Refusals  wireerr.Counter
	Router    *router.Router
	Tasks     *task.Service
	Events    store.TaskEvents
	Cards     *card.Registry
	Files     *file.Service
	Schedules *schedule.Service
	Hooks     []hook.Hook
	// HookRejections also gets the requests for hooks that are not configured.
	HookRejections *hook.Rejections
	// Targets returns the agents and pools of a workspace that are connected or can be launched.
	Targets func(ctx context.Context, workspace string) ([]address.Address, error)
	Now     func() time.Time
}

// Frontend admits requests. It is safe for concurrent use.
type Frontend struct {
	o        Options
	host     string // of the public URL
	services atomic.Pointer[Services]
	posting  chan struct{} // a semaphore of maxPosting
	activity activity

	mu      sync.Mutex
	closing chan struct{} // closed under mu
	open    sync.WaitGroup
}

// New returns a front that rejects requests until [Frontend.Use].
func New(o Options) *Frontend {
	if o.ReadTimeout <= 0 {
		o.ReadTimeout = 10 * time.Second
	}
	if o.WriteTimeout <= 0 {
		o.WriteTimeout = time.Minute
	}
	if o.EndTimeout <= 0 {
		o.EndTimeout = time.Second
	}
	o.PublicURL = strings.TrimRight(o.PublicURL, "/")
	f := &Frontend{o: o, closing: make(chan struct{}), posting: make(chan struct{}, maxPosting)}
	if u, err := url.Parse(o.PublicURL); err == nil {
		f.host = u.Hostname()
	}
	return f
}

// Use connects the front to a gateway that is ready. A nil front ignores it.
func (f *Frontend) Use(s Services) {
	if s.Now == nil {
		s.Now = time.Now
	}
	if f != nil {
		f.services.Store(&s)
	}
}

// PublicURL returns the base of all URLs, without a final slash.
func (f *Frontend) PublicURL() string { return f.o.PublicURL }

// Close rejects new requests, ends the open responses, and waits for them until ctx ends. Their
// calls continue. A nil front ignores it.
func (f *Frontend) Close(ctx context.Context) {
	if f == nil {
		return
	}
	f.mu.Lock()
	select {
	case <-f.closing:
	default:
		close(f.closing)
	}
	f.mu.Unlock()
	done := make(chan struct{})
	go func() {
		defer close(done)
		f.open.Wait()
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// enter counts a request as open, unless the front is closed.
func (f *Frontend) enter() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	select {
	case <-f.closing:
		return false
	default:
		f.open.Add(1)
		return true
	}
}

// Route is what a protocol knows about a request before [Frontend.Serve] admits it.
type Route struct {
	// Workspace is the one that the URL names.
	Workspace string
	// Public admits the request without a credential. It then has no [Caller].
	Public bool
	// Opaque reports that the handler does not decode the body, or charges that itself with [Hold].
	Opaque bool
	// MaxBody raises the limit of the body, for a request that is not stored.
	MaxBody int64
	// Decoded returns the memory that the handler needs for a stored event, beyond copies of its data. It
	// may be nil.
	Decoded func(*aetherv1.StoredEvent) int64
	// LinksOnly leaves the files that an agent writes out of the events. They have only their links.
	LinksOnly bool
	// Reject writes the status and the body of a rejection; nil writes plain text.
	Reject func(http.ResponseWriter, *http.Request, *Rejection)

	// streams leaves the body to the handler, which bounds its size and time.
	streams bool
}

// Rejection is why a request was not admitted.
type Rejection struct {
	Status int
	Err    *wireerr.Error
}

var statuses = map[wireerr.Code]int{
	wireerr.Unauthenticated: http.StatusUnauthorized, wireerr.PermissionDenied: http.StatusForbidden, wireerr.NotFound: http.StatusNotFound,
	wireerr.PayloadTooLarge: http.StatusRequestEntityTooLarge, wireerr.OutputTooLarge: http.StatusRequestEntityTooLarge, wireerr.InvalidArgument: http.StatusBadRequest,
	wireerr.RateLimited: http.StatusTooManyRequests, wireerr.WorkspaceRateLimited: http.StatusTooManyRequests,
	wireerr.QuotaExceeded: http.StatusTooManyRequests, wireerr.Unavailable: http.StatusServiceUnavailable, wireerr.NotImplemented: http.StatusNotImplemented,
	wireerr.KeyReused: http.StatusConflict, wireerr.StaleQuestion: http.StatusConflict, wireerr.ConversationBusy: http.StatusConflict,
	wireerr.TurnEnded: http.StatusConflict, wireerr.CallLimit: http.StatusConflict, wireerr.OutOfRange: http.StatusBadRequest,
	wireerr.BudgetExceeded: http.StatusTooManyRequests, wireerr.ConversationChanged: http.StatusConflict,
}

// RejectionOf returns an error of this package with its HTTP status.
func RejectionOf(err error) *Rejection {
	x := &Rejection{Status: http.StatusInternalServerError, Err: wireerr.From(err)}
	if status, ok := statuses[x.Err.Code]; ok {
		x.Status = status
	}
	// A daily budget's error is not retryable, so that no SDK waits for hours. HTTP clients still expect the delay.
	if resetsAt, invalid := time.Parse(time.RFC3339, x.Err.Details["resets_at"]); invalid == nil {
		delayed := *x.Err
		delayed.RetryAfter = max(time.Until(resetsAt), time.Second)
		x.Err = &delayed
	}
	if errors.Is(err, errSlowBody) {
		x.Status = http.StatusRequestTimeout
	}
	return x
}

// SetRetryAfter sets the header Retry-After to a delay, rounded up to seconds, unless it is 0.
func SetRetryAfter(h http.Header, delay time.Duration) {
	if delay > 0 {
		h.Set("Retry-After", strconv.FormatInt(int64((delay+time.Second-1)/time.Second), 10))
	}
}

// Reject answers a request with an error of this package, as [Frontend.Serve] does.
func (f *Frontend) Reject(w http.ResponseWriter, r *http.Request, route Route, err error) {
	x := RejectionOf(err)
	if s := f.services.Load(); s != nil {
		CountRefusal(r.Context(), s.Refusals, x.Err.Code)
	}
	if lacks, _ := errors.AsType[*auth.ScopeError](err); lacks != nil || x.Status == http.StatusUnauthorized {
		challenge := "Bearer"
		if f.o.Challenge != nil {
			challenge = f.o.Challenge(r, f.BaseURL(r), lacks)
		}
		w.Header().Set("WWW-Authenticate", challenge)
	}
	SetRetryAfter(w.Header(), x.Err.RetryAfter)
	if route.Reject == nil {
		http.Error(w, x.Err.Error(), x.Status)
		return
	}
	route.Reject(w, r, x)
}

// Serve admits a request and passes it to next, or rejects it.
//
// The request of next has its whole body in memory, no Authorization or Cookie header, and a
// [Caller] in its context. That context ends shortly after the credential does, and when the
// gateway stops. The response has no time limit as long as the client reads.
//
// The request is charged for its body and for the decoded form of that, for each operation of a batch,
// for the calls and cards that the handler reads, and for a write that the client has not read.
func (f *Frontend) Serve(w http.ResponseWriter, r *http.Request, route Route, next http.Handler) {
	if err := f.serve(w, r, route, next); err != nil {
		f.rejectUnread(w, r, route, err)
	}
}

// rejectUnread is [Frontend.Reject] without a wait for the rest of the body.
func (f *Frontend) rejectUnread(w http.ResponseWriter, r *http.Request, route Route, err error) {
	if r.ProtoMajor == 1 && r.ContentLength != 0 {
		w.Header().Set("Connection", "close")
	}
	f.Reject(w, r, route, err)
}

func (f *Frontend) serve(w http.ResponseWriter, r *http.Request, route Route, next http.Handler) error {
	if preflight, err := f.checkSite(w, r); preflight || err != nil {
		return err
	}
	s := f.services.Load()
	if s == nil {
		return wireerr.New(wireerr.Unavailable, "the gateway is starting; retry in a moment").After(time.Second)
	}
	if !f.enter() {
		return errStopping()
	}
	defer f.open.Done()
	defer f.activity.begin(r.Method)()
	held := &charge{decoded: route.Decoded}
	r = r.WithContext(context.WithValue(r.Context(), chargeKey{}, held))
	if route.Public {
		held.claim = s.Memory.Claim("")
		defer held.claim.Release()
		if err := held.claim.Grow(headCost(r)); err != nil {
			return err
		}
		next.ServeHTTP(w, admitted(r.Context(), r, nil))
		return nil
	}
	c, err := s.admit(r, route.Workspace)
	if err != nil {
		return err
	}
	defer c.closeAccounts()
	c.charge, held.claim = held, s.Memory.Claim(c.credential.Source(&c.Principal))
	defer held.claim.Release()
	held.unread = held.claim.Unread()
	defer held.unread.Release()
	out := &writer{ResponseWriter: w, control: http.NewResponseController(w), timeout: f.o.WriteTimeout, charge: held}
	c.baseURL, c.linksOnly = f.BaseURL(r), route.LinksOnly
	body, rejected := f.bodyOf(c, out, r, route)
	if rejected != nil {
		return rejected
	}
	if err := c.account(r.Context(), body, route.Opaque); err != nil {
		return c.denied("http request", route.Workspace, err)
	}
	c.lossyBody = !route.Opaque && !input.IsUnicodeJSON(body)
	ctx, stop := c.watch(r.Context(), f.closing, out, f.o.EndTimeout)
	defer stop()
	in := admitted(ctx, r, body)
	if route.streams {
		in.Body, in.ContentLength = r.Body, r.ContentLength
	}
	next.ServeHTTP(out, in)
	return nil
}

func errStopping() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "the gateway is shutting down; retry").After(time.Second)
}
