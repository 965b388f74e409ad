package httpapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/propagation"
	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// recheckEvery is how often an open response checks its credential.
const recheckEvery = time.Second

// Caller is the authenticated sender of one request. Its methods are safe for concurrent use, and
// their errors are [wireerr.Error]s.
type Caller struct {
	Identity  string
	Principal acl.Principal
	// Trace has the request's valid traceparent and tracestate.
	Trace map[string]string

	s          *Services
	credential *auth.Credential
	task       *access.Caller
	workspace  string
	baseURL    string // of the links in its responses
	linksOnly  bool   // see Route
	lossyBody  bool   // decoding the body replaces invalid characters with U+FFFD
	generation uint32
	accounts   []*limits.Account // one for each operation
	charge     *charge
	card       atomic.Pointer[card.Entry] // see knownCard
	started    atomic.Pointer[started]

	ended chan struct{} // closed when the response has to end
	why   *wireerr.Error
}

type callerKey struct{}

// CallerOf returns the caller of a request that [Frontend.Serve] has admitted, or nil.
func CallerOf(ctx context.Context) *Caller {
	c, _ := ctx.Value(callerKey{}).(*Caller)
	return c
}

// admit authenticates a request into a workspace. An open request counts as a session in the limits.
func (s *Services) admit(r *http.Request, workspace string) (*Caller, error) {
	c := &Caller{s: s, workspace: workspace, ended: make(chan struct{})}
	transport := transportOf(r)
	if err := c.login(r, transport); err != nil {
		s.record(transport.Peer.String(), "http request", workspace, err)
		return nil, err
	}
	c.generation, _ = s.Router.Workspaces().Check(workspace)
	if err := c.check(); err != nil {
		return nil, c.denied("http request", workspace, err)
	}
	endUser, err := c.endUserOf(r)
	if err != nil {
		return nil, c.denied("http request", workspace, err)
	}
	if err := c.openAccount(r.Context()); err != nil {
		return nil, c.denied("http request", workspace, err)
	}
	trace := propagation.MapCarrier{}
	propagation.TraceContext{}.Inject(propagation.TraceContext{}.Extract(context.Background(), propagation.HeaderCarrier(r.Header)), trace)
	c.Principal.EndUser = endUser
	c.Trace, c.task = trace, c.asTaskCaller()
	return c, nil
}

func (c *Caller) asTaskCaller() *access.Caller {
	isReplica := c.credential.CoversReplicas()
	return &access.Caller{
		Identity: c.Identity, Session: uuid.NewString(), Principal: c.Principal, Implementation: c.credential.Impl,
		HTTPService: c.Principal.Kind == acl.Service, Apps: isReplica, Replica: isReplica, EndUser: c.Principal.EndUser, Files: true,
		Credential: c.credential,
	}
}

// EndUserHeader names the person for whom a service makes a request.
const EndUserHeader = "Aether-End-User"

// endUserOf returns the end user that a request names, or "". It rejects an empty name, because all
// people for whom a backend has failed to fill it in would share their calls.
func (c *Caller) endUserOf(r *http.Request) (string, *wireerr.Error) {
	switch names := r.Header.Values(EndUserHeader); {
	case len(names) == 0:
		return "", nil
	case c.Principal.Kind != acl.Service:
		return "", wireerr.InvalidField(EndUserHeader, "only a service may name an end user")
	case len(names) > 1 || names[0] == "":
		return "", wireerr.InvalidField(EndUserHeader, "the header must have one value, which is not empty")
	default:
		return names[0], wireerr.From(CheckName(EndUserHeader, names[0]))
	}
}

// ActFor makes a service's request act for an end user whom a field of its body names. It must not run beside
// another method of the caller.
func (c *Caller) ActFor(field, endUser string) error {
	if c.lossyBody && strings.Contains(endUser, "\ufffd") { // different people would share one name
		return wireerr.InvalidField(field, "it is not valid Unicode")
	}
	if err := CheckName(field, endUser); err != nil {
		return err
	}
	c.Principal.EndUser, c.task.Principal.EndUser, c.task.EndUser = endUser, endUser, endUser
	return nil
}

// Workspace returns the workspace that the request's URL names.
func (c *Caller) Workspace() string { return c.workspace }

// IsPerson reports whether the caller is one user, or a service that acts for one end user.
func (c *Caller) IsPerson() bool { return c.Principal.Kind == acl.User || c.task.EndUser != "" }

// Dismissed reports whether the gateway has ended the response, because it stops or the credential has ended.
func (c *Caller) Dismissed() bool {
	select {
	case <-c.ended:
		return true
	default:
		return false
	}
}

// openAccount counts one more operation as a session.
func (c *Caller) openAccount(ctx context.Context) *wireerr.Error {
	account, err := c.s.Limits.Open(ctx, limits.Party{
		Identity: c.Identity, Source: c.credential.Source(&c.Principal), Workspace: c.Principal.Workspace, User: c.Principal.Kind == acl.User, Request: true,
	})
	if crowd, ok := errors.AsType[*limits.SessionsError](err); ok {
		return wireerr.New(wireerr.RateLimited, "%v; an open request counts as a session", crowd).After(time.Second)
	} else if err != nil {
		return wireerr.New(wireerr.Unavailable, "cannot check the limits shared with other gateways; retry").After(time.Second)
	}
	c.accounts = append(c.accounts, account)
	return nil
}

func (c *Caller) closeAccounts() {
	for _, account := range c.accounts {
		account.Close()
	}
}

// account counts each operation of a body as a message and as a session, and charges their memory.
func (c *Caller) account(ctx context.Context, body []byte, opaque bool) *wireerr.Error {
	shape := budget.JSON(body, budget.AllLevels)
	operations, err := shape.Operations()
	if err == nil {
		err = c.charge.claim.Grow(int64(operations-1) * operationCost)
	}
	if err == nil && !opaque {
		err = c.charge.hold(decodedCopies*int64(len(body)) + shape.Overhead)
	}
	for err == nil && len(c.accounts) < operations {
		err = c.openAccount(ctx)
	}
	for i := 0; err == nil && i < operations; i++ {
		err = router.Throttled(c.accounts[i].Take(c.workspace, len(body)/operations))
	}
	return err
}

// login verifies the credential and binds the identity. Failures count against the network address.
func (c *Caller) login(r *http.Request, t auth.Transport) *wireerr.Error {
	throttled := func(wait time.Duration) *wireerr.Error {
		return wireerr.New(wireerr.RateLimited, "too many failed logins from this address").After(wait)
	}
	if wait := c.s.Failures.Admit(t.Peer); wait > 0 {
		return throttled(wait)
	}
	err := c.bind(r.Context(), auth.Request{Authorization: r.Header.Values("Authorization"), Transport: t})
	code := wireerr.Unauthenticated
	switch auth.Code(err) {
	case codes.OK:
		c.s.Failures.Succeeded(t.Peer)
		return nil
	case codes.Unavailable, codes.Internal:
		return wireerr.New(wireerr.Unavailable, "the credential cannot be checked now; retry").After(time.Second).Because(err)
	case codes.PermissionDenied:
		code = wireerr.PermissionDenied
	}
	// A client may ask without a credential first, to get the challenge.
	if !errors.Is(err, auth.ErrNoCredential) {
		if wait, _ := c.s.Failures.Failed(t.Peer); wait > 0 {
			return throttled(wait)
		}
	}
	return wireerr.New(code, "%v", err).Because(err)
}

func (c *Caller) bind(ctx context.Context, request auth.Request) (err error) {
	c.credential, err = c.s.Verifier.VerifyRequest(ctx, request)
	if errors.Is(err, auth.ErrNoCredential) {
		id := auth.AnonymousIdentity(c.workspace)
		c.Identity = id.String()
		c.Principal, c.credential, err = c.s.Verifier.Authenticate(ctx, request, id)
		return err
	}
	if err != nil {
		return err
	}
	return c.bindIdentity()
}

// bindIdentity sets the identity and the principal of a verified credential.
func (c *Caller) bindIdentity() (err error) {
	if c.credential.IsStaff() {
		return fmt.Errorf("%w: a viewer's or an operator's credential cannot make calls", auth.ErrNotCovered)
	}
	id := c.credential.Identity(c.workspace)
	// An operator may have added the user to a workspace that the credential does not name.
	added := id.Kind == acl.User && c.s.Router.Members().Added(id.UserID, c.workspace)
	c.Identity = id.String()
	if added {
		id.Workspace = ""
	}
	c.Principal, err = c.credential.Bind(id)
	if added {
		c.Principal.Workspace = c.workspace
	}
	if err != nil {
		return err
	}
	return c.revoked()
}

func (c *Caller) revoked() error {
	if c.credential.Withdrawn() {
		return auth.ErrRevoked
	}
	err := c.s.Revocations.Revoked(c.credential, c.Identity)
	// A request acts in one workspace, so it goes on if its credential loses another.
	if deleted, ok := errors.AsType[*auth.DeletedError](err); ok && !deleted.Last && !slices.Contains(deleted.Workspaces, c.workspace) {
		return nil
	}
	return err
}

// check returns why the caller may not, or may no longer, be served. It reads only memory.
func (c *Caller) check() *wireerr.Error {
	if at := c.credential.ExpiresAt; !at.IsZero() && !c.s.Now().Before(at) {
		return wireerr.New(wireerr.Unauthenticated, "the credential has expired")
	}
	if err := c.revoked(); err != nil {
		return wireerr.New(wireerr.Unauthenticated, "%v", err)
	}
	p := &c.Principal
	if !acl.CoversWorkspace(p, c.workspace) || p.Kind == acl.User && !c.s.Router.Members().MayEnter(p.Address.UserID(), c.workspace, c.credential.Scope()) {
		return wireerr.New(wireerr.PermissionDenied, "the caller has no access to workspace %.64q", c.workspace)
	}
	// Generation 0 is a workspace that will be created on first use.
	if generation, exists := c.s.Router.Workspaces().Check(c.workspace); !exists || c.generation != 0 && generation != c.generation {
		return wireerr.New(wireerr.NotFound, "workspace %.64q does not exist", c.workspace)
	}
	return nil
}

// watch ends the response when the caller may no longer be served or the gateway stops. The handler
// has lastWords to report that. stop waits for the watcher.
func (c *Caller) watch(parent context.Context, closing <-chan struct{}, w *writer, lastWords time.Duration) (ctx context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(context.WithValue(parent, callerKey{}, c))
	var watcher sync.WaitGroup
	watcher.Go(func() {
		tick := time.NewTicker(recheckEvery)
		defer tick.Stop()
		for c.why == nil {
			select {
			case <-ctx.Done():
				return
			case <-closing:
				c.why = errStopping()
			case <-tick.C:
				c.why = c.check()
			}
		}
		close(c.ended)
		w.limit(lastWords, true)
		if delay.Sleep(ctx, lastWords) {
			cancel(c.why)
		}
	})
	return ctx, func() {
		cancel(nil)
		watcher.Wait()
		w.limit(w.timeout, true) // for the server's last flush
	}
}

// denied records a rejection in the audit, and returns it.
func (c *Caller) denied(action, target string, err *wireerr.Error) error {
	c.s.record(c.Identity, action, target, err)
	return err
}

// RecordTool records in the audit that a joined server has got the caller's request for a tool, or that this was denied.
func (c *Caller) RecordTool(server, tool string, denied bool) {
	e := audit.Event{Kind: audit.Task, Actor: c.Identity, Action: "call tool", Target: server, Outcome: audit.OK, Detail: "at the MCP URL"}
	e.Tool = audit.ToolFor(tool, cmp.Or(c.s.Tasks.Access.Person(c.task), c.Identity))
	if denied {
		e.Kind, e.Outcome, e.Reason = audit.Refusal, audit.Refused, string(wireerr.PermissionDenied)
	}
	c.s.Audit.Record(e)
}

func (s *Services) record(actor, action, target string, err *wireerr.Error) {
	if err.Code != wireerr.Unavailable {
		s.Audit.Record(audit.Event{Kind: audit.Refusal, Actor: actor, Action: action, Target: target, Outcome: audit.Refused, Reason: string(err.Code), Detail: err.Message})
	}
}
