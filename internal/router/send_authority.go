package router

import (
	"context"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Authorities checks the grants of messages that are sent on another's behalf. It is safe for
// concurrent use.
type Authorities interface {
	// Authorize checks a grant against the cache, without blocking. The sender's own permission has
	// been checked. onBehalf is the subject as an encoded, immutable PrincipalRef, or nil if the
	// sender acts for itself. unknown reports that an outdated cache may be the cause of err.
	Authorize(p *acl.Principal, session string, a *aetherv1.AuthorizationContext, to address.Address, workspace string) (onBehalf []byte, unknown bool, err *wireerr.Error)
	// CheckReplay decides whether p may repeat such a send, which it made at the time sent. It may block.
	CheckReplay(ctx context.Context, p *acl.Principal, onBehalf []byte, to address.Address, workspace string, sent time.Time) *wireerr.Error
	// Lookup refreshes the cache. It fails if the store is unavailable.
	Lookup(ctx context.Context) error
}

// SetAuthorities enables grants. It is called before the first sender exists.
func (r *Router) SetAuthorities(a Authorities) { r.authorities = a }

// pendingGrant is the authorisation of a send whose grant is not in the cache. Another gateway may
// have just issued it. The send is queued during the lookup.
type pendingGrant struct {
	lookup *grantLookup
	// principal is the sender at the time of the send.
	principal acl.Principal
	context   *aetherv1.AuthorizationContext
	to        address.Address
	workspace string
}

// authorize checks a send's grant and stamps its subject. It returns a pendingGrant if that needs a
// lookup.
func (s *Sender) authorize(msg *aetherv1.SendMessage, to address.Address, e *envelope.Envelope) (*pendingGrant, *wireerr.Error) {
	a := msg.GetAuthorization()
	if a == nil {
		return nil, nil
	}
	if s.r.authorities == nil {
		if a.GetGrantId() == "" && a.GetSubject() == nil {
			return nil, nil
		}
		// A send on another's behalf must never count as the sender's own.
		return nil, wireerr.New(wireerr.NotImplemented, "authority grants are not supported")
	}
	onBehalf, unknown, err := s.r.authorities.Authorize(s.principal, s.lease.SessionID, a, to, e.Workspace)
	if err != nil && !unknown {
		return nil, err
	}
	e.OnBehalf = onBehalf
	if err == nil {
		return nil, nil
	}
	return &pendingGrant{
		lookup: s.nextLookup(), principal: *s.principal, to: to, workspace: e.Workspace,
		// Keep only the fields that the check needs.
		context: &aetherv1.AuthorizationContext{AuthorityMode: a.GetAuthorityMode(), Subject: a.GetSubject(), GrantId: a.GetGrantId()},
	}, nil
}

// reauthorize checks a send's grant again after the lookup. The partition's lock is held.
func (s *Sender) reauthorize(d *draft) *wireerr.Error {
	a := d.grant
	d.grant = nil
	if err := a.lookup.outcome(); err != nil {
		return wireerr.New(wireerr.Unavailable, "the grant could not be looked up; the message is not stored").Because(err)
	}
	onBehalf, _, err := s.r.authorities.Authorize(&a.principal, s.lease.SessionID, a.context, a.to, a.workspace)
	if err != nil {
		if s.onDenied != nil {
			s.onDenied(d.envelope.Topic, err)
		}
		return err
	}
	d.envelope.OnBehalf = onBehalf
	if d.byClient {
		d.digest = dedup.DigestOf(&d.envelope)
	}
	return nil
}

// OnDenied sets the callback for queued sends that their grant or a quota rejects. f runs with
// a lock held and must not block. OnDenied is called before the first Send.
func (s *Sender) OnDenied(f func(target string, err *wireerr.Error)) { s.onDenied = f }

// grantLookups are a sender's lookups: one that runs, and one for all sends that arrive meanwhile.
// A client that names random grants therefore costs one goroutine.
type grantLookups struct {
	mu   sync.Mutex
	next *grantLookup // has not begun; may be nil
	busy bool
}

// grantLookup is one refresh of the grants. It has a precondition in each partition where sends
// wait for it.
type grantLookup struct {
	mu            sync.Mutex // a leaf
	done          bool
	err           error
	preconditions map[*partition]*precondition
}

// nextLookup returns a lookup that begins after the call.
func (s *Sender) nextLookup() *grantLookup {
	s.lookups.mu.Lock()
	defer s.lookups.mu.Unlock()
	if s.lookups.next == nil {
		s.lookups.next = &grantLookup{preconditions: map[*partition]*precondition{}}
	}
	l := s.lookups.next
	if !s.lookups.busy {
		s.lookups.busy = s.r.spawn(s.runLookups)
		if !s.lookups.busy {
			s.lookups.next = nil
			l.done, l.err = true, context.Canceled // no send waits for it yet
		}
	}
	return l
}

func (s *Sender) runLookups(ctx context.Context) {
	for {
		s.lookups.mu.Lock()
		l := s.lookups.next
		s.lookups.next = nil
		if l == nil {
			s.lookups.busy = false
			s.lookups.mu.Unlock()
			return
		}
		s.lookups.mu.Unlock()
		bounded, cancel := context.WithTimeout(ctx, s.r.opts.PublishTimeout/2)
		l.finish(s.r.authorities.Lookup(bounded))
		cancel()
	}
}

// finish continues the waiting sends.
func (l *grantLookup) finish(err error) {
	l.mu.Lock()
	l.done, l.err = true, err
	preconditions := l.preconditions
	l.preconditions = nil
	l.mu.Unlock()
	for p, pre := range preconditions {
		p.mu.Lock()
		p.satisfy(pre)
		p.mu.Unlock()
	}
}

func (l *grantLookup) outcome() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.err
}

// precondition returns the lookup's precondition in a partition, or nil if it has finished. The
// partition's lock is held.
func (l *grantLookup) precondition(p *partition) *precondition {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.done {
		return nil
	}
	pre := l.preconditions[p]
	if pre == nil {
		pre = new(precondition)
		l.preconditions[p] = pre
	}
	return pre
}
