package proxy

import (
	"context"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Caller is the authenticated principal that makes a call.
type Caller struct {
	Principal *acl.Principal
	// Person is the value of [httpcall.UserHeader]. A user needs none.
	Person string
	// Session is the id of its session; empty if it has none.
	Session string
	// Account is charged one message per call; nil charges nothing.
	Account *limits.Account
	// MayGrow is [httpcall.Options.MayGrow] for [Service.RoundTrip].
	MayGrow func(bytes int) bool
}

// lookupTimeout bounds the wait for a grant and for other gateways' instances of a service.
const lookupTimeout = 3 * time.Second

// errLookup reports that routing must wait for the store or for other gateways.
var errLookup = new(httpcall.Error)

// request is a call that is being routed.
type request struct {
	call      *call
	frame     *aetherv1.ProxyHttpRequest
	from      acl.Principal
	person    string
	session   string
	workspace string // in which the caller acts; may be empty
	// The target is either an address, or any instance of a service.
	to      address.Address
	service string
}

// Request starts a call or refuses it, without blocking. It takes m over.
func (p *Port) Request(from Caller, m *aetherv1.ProxyHttpRequest) {
	r := p.r
	q := &request{frame: m, from: *from.Principal, person: from.Person, session: from.Session}
	err := q.check(from.Account)
	r.mu.Lock()
	if err == nil {
		q.call, err = r.begin(p, q.from.Name(), m)
	}
	if err != nil {
		r.stats.Failed.Add(1)
		p.refuse(diagnostic.Clean(m.GetRequestId(), 4*maxID), err)
	}
	r.unlock()
	if err != nil {
		r.record(q.from.Name(), m.GetTargetTopic(), err)
		return
	}
	if err = r.route(r.ctx, q, false); err != errLookup {
		r.routed(q, err)
		return
	}
	r.mu.Lock()
	defer r.unlock()
	if !r.closed {
		r.workers.Go(func() {
			ctx, cancel := context.WithTimeout(r.ctx, lookupTimeout)
			defer cancel()
			r.routed(q, r.route(ctx, q, true))
		})
	}
}

// Reject answers a request with an error, in place of [Port.Request].
func (p *Port) Reject(m *aetherv1.ProxyHttpRequest, err *httpcall.Error) {
	p.r.mu.Lock()
	defer p.r.unlock()
	p.r.stats.Failed.Add(1)
	p.refuse(diagnostic.Clean(m.GetRequestId(), 4*maxID), err)
}

// check makes the checks that need no target, and charges the caller's rates.
func (q *request) check(account *limits.Account) *httpcall.Error {
	m := q.frame
	if err := checkRequest(m); err != nil {
		return err
	}
	if err := q.parseTarget(); err != nil {
		return err
	}
	app := m.GetAppWorkspace()
	if app != "" && !acl.CoversWorkspace(&q.from, app) {
		return httpcall.Errorf(httpcall.Denied, "app_workspace is not a workspace of the caller")
	}
	q.workspace = q.from.Workspace
	if q.workspace == "" {
		q.workspace = q.to.Workspace()
		if q.workspace == "" {
			q.workspace = app
		}
	}
	charged := q.workspace
	if !acl.CoversWorkspace(&q.from, charged) { // the call may be denied, and must not cost that workspace
		charged = ""
	}
	if v := account.Take(charged, len(m.GetPath())+len(m.GetBody())); v.Throttled {
		err := httpcall.Errorf(httpcall.Unavailable, "over the %s's limit of %d %s per second", v.Scope, int64(v.Limit), v.Unit)
		err.RetryAfter = max(v.RetryAfter, time.Millisecond)
		return err
	}
	return nil
}

func (q *request) parseTarget() *httpcall.Error {
	text := q.frame.GetTargetTopic()
	if impl, ok := strings.CutPrefix(text, "sv::"); ok && !strings.Contains(impl, "::") {
		if _, err := address.Service(impl, "any"); err != nil {
			return httpcall.Errorf(httpcall.Invalid, "the target is invalid: %v", err)
		}
		q.service = impl
		return nil
	}
	var err error
	q.to, err = address.Parse(text)
	if err != nil {
		return httpcall.Errorf(httpcall.Invalid, "the target is invalid: %v", err)
	}
	if !callable(q.to) {
		return httpcall.Errorf(httpcall.Invalid, "the target must be a service (sv), an agent (ag) or a unique task (tu)")
	}
	return nil
}

// route checks permission and hands the request to its target. Without wait it returns errLookup
// instead of blocking.
func (r *Service) route(ctx context.Context, q *request, wait bool) *httpcall.Error {
	to := q.to
	if q.service != "" {
		var err *httpcall.Error
		if to, err = r.pickInstance(ctx, q, wait); err != nil {
			return err
		}
	}
	needs, err := r.permit(&q.from, to)
	if err != nil {
		return err
	}
	authority, err := r.authorize(ctx, q, to, wait)
	if err != nil {
		return err
	}
	m := q.frame
	stamp(m, &q.from, q.person, q.workspace, authority)
	m.TargetTopic = to.String()
	m.ProxyChainDepth++
	if entry, ok := r.o.Network.Lookup(m.TargetTopic); ok && entry.Instance != r.o.Network.Self().ID {
		return r.forward(q.call, m, needs, entry.Instance)
	}
	return r.deliver(q.call, m, needs)
}

// permit decides whether p may call an address. If needs is not empty, p may call the service only
// if that serves HTTP and its credential covers the workspace needs. Only the service's gateway knows
// that.
func (r *Service) permit(p *acl.Principal, to address.Address) (needs string, err *httpcall.Error) {
	if to.Prefix() != address.PrefixService {
		if d := acl.DecideWith(p, to, nil, r.o.Rules); !d.Allowed {
			return "", httpcall.Errorf(httpcall.Denied, "%s", d.Message(p, to))
		}
		return "", nil
	}
	switch effect := r.o.Rules.Effect(p, acl.ActionSend, to); {
	case effect == acl.Deny:
		return "", httpcall.Errorf(httpcall.Denied, "an access rule denies calls to %s", to)
	case effect == acl.Allow:
		return "", nil
	case p.Kind == acl.Agent || p.Kind == acl.UniqueTask || p.Kind == acl.Task:
		return p.Workspace, nil
	}
	return "", errNeedsRule(to.String())
}

// errOffline is the refusal of a call whose target has not seen it. [Service.RoundTrip] recognises it by
// its text, also when it comes from another gateway.
func errOffline(target string) *httpcall.Error {
	return httpcall.Errorf(httpcall.Unavailable, "%s is not connected", target)
}

func errNeedsRule(target string) *httpcall.Error {
	return httpcall.Errorf(httpcall.Denied, "the caller needs an access rule that allows it to send to %s", target)
}

// authorize checks a request's grant. The result is nil if the caller acts for itself.
func (r *Service) authorize(ctx context.Context, q *request, to address.Address, wait bool) (*aetherv1.AuthorizationContext, *httpcall.Error) {
	a := q.frame.GetAuthorization()
	authority, unknown, err := r.o.Grants.AuthorizeHTTP(&q.from, q.session, a, to, q.workspace)
	if unknown {
		if !wait {
			return nil, errLookup
		}
		if r.o.Grants.Lookup(ctx) != nil {
			return nil, httpcall.Errorf(httpcall.Unavailable, "the grant could not be looked up")
		}
		authority, _, err = r.o.Grants.AuthorizeHTTP(&q.from, q.session, a, to, q.workspace)
	}
	if err != nil {
		return nil, httpcall.Errorf(httpcall.Denied, "%s", err.Message)
	}
	return authority, nil
}

// deliver hands a stamped request to a session of this gateway.
func (r *Service) deliver(c *call, m *aetherv1.ProxyHttpRequest, needs string) *httpcall.Error {
	m.RequestId = c.wireID
	buf := encodeRequest(m)
	r.mu.Lock()
	defer r.unlock()
	var err *httpcall.Error
	switch target := r.targets[m.GetTargetTopic()]; {
	case c.ended:
	case target == nil:
		err = errOffline(m.GetTargetTopic())
	case needs != "" && (!target.Serves || !target.Workspaces.Covers(needs)):
		err = errNeedsRule(m.GetTargetTopic())
	case !target.takesCalls():
		err = httpcall.Errorf(httpcall.Unavailable, "%s does not serve HTTP", m.GetTargetTopic())
	case len(target.serving) >= targetShare*r.o.MaxCalls:
		err = busy("%s has %d open calls (proxy.max_calls)", m.GetTargetTopic(), len(target.serving))
	default:
		target.served++
		r.connect(c, target, buf)
		return nil
	}
	bufpool.Frames.Put(buf)
	return err
}

// routed ends a call if its routing failed.
func (r *Service) routed(q *request, err *httpcall.Error) {
	if err != nil {
		r.reject(q.call, err)
		r.record(q.from.Name(), q.frame.GetTargetTopic(), err)
	}
}

// reject ends a call that no target has seen.
func (r *Service) reject(c *call, err *httpcall.Error) {
	r.mu.Lock()
	defer r.unlock()
	if !c.ended {
		r.finish(c, &r.stats.Failed)
		c.caller.refuse(c.callerID, err)
	}
}

// record audits a refusal, unless the target's absence caused it.
func (r *Service) record(caller, target string, err *httpcall.Error) {
	var code wireerr.Code
	switch {
	case err.RetryAfter > 0:
		code = wireerr.RateLimited
	case err.Kind == httpcall.Denied:
		code = wireerr.PermissionDenied
	case err.Kind == httpcall.TooLarge:
		code = wireerr.PayloadTooLarge
	case err.Kind == httpcall.Invalid:
		code = wireerr.InvalidArgument
	default:
		return
	}
	r.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: caller, Action: "http", Target: target, Outcome: audit.Refused, Reason: string(code), Detail: err.Message,
	})
}
