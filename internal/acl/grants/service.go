package grants

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Presence reports which identities and sessions are connected.
type Presence interface {
	// Held is the method of [presence.Directory].
	Held(name string) (held, certain bool)
	// Find is the method of [presence.Registry].
	Find(ctx context.Context, sessionID string) (presence.SessionInfo, error)
}

// Options configure [New]. Store, Decide, Members and Presence are required.
type Options struct {
	Store store.Grants
	// Feed triggers refreshes of the cache. If it is nil, the cache refreshes once a second.
	Feed store.Feed
	// Decide reports whether a principal may send to an address on its own behalf. Decide,
	// Rules and Members must answer from memory.
	Decide   func(p *acl.Principal, to address.Address) acl.Decision
	Rules    acl.Rules
	Members  acl.Members
	Presence Presence
	// Revoked reports whether the credential that issued a grant has been revoked for the
	// identity. It must answer from memory. Nil means that no credential is revoked.
	Revoked func(p *Proof, identity string) bool
	// TaskEnded reports whether a task has ended or does not exist. Nil disables the sweep of
	// task grants.
	TaskEnded func(ctx context.Context, id string) (bool, error)
	Audit     *audit.Recorder // nil records nothing
	Logger    *slog.Logger
	Now       func() time.Time

	// MaxPerSubject limits the grants of one subject, including those that ended in the last
	// hour. The default is 1000.
	MaxPerSubject int
	// Lifetime is the validity of a grant that requests no expiry; the default is an hour.
	// MaxLifetime limits the validity, including renewals; the default is 30 days.
	Lifetime, MaxLifetime time.Duration
}

// Service issues and checks grants. It is safe for concurrent use, and must be closed.
type Service struct {
	o         Options
	refresher *cache.Cache
	cache     grantCache
	lookups   *cache.Lookups

	ctx    context.Context // cancelled by Close
	cancel context.CancelFunc
	wg     sync.WaitGroup
	jobs   fifo.Queue[func(context.Context)] // drops jobs beyond maxJobs; the sweep makes up for them

	mu        sync.Mutex
	onRevoked func([]Revoked)
}

const maxJobs = 1024

// New returns a Service and starts loading its cache.
func New(o Options) *Service {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.MaxPerSubject <= 0 {
		o.MaxPerSubject = 1000
	}
	if o.Lifetime <= 0 {
		o.Lifetime = time.Hour
	}
	if o.MaxLifetime <= 0 {
		o.MaxLifetime = 30 * 24 * time.Hour
	}
	s := &Service{o: o}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.lookups = cache.NewLookups(lookupInterval, s.refresh)
	s.refresher = cache.Start(cache.Options{
		Name: "grants", Feed: o.Feed, Subjects: []store.Subject{store.SubjectGrants}, Refresh: s.refresh, Logger: o.Logger,
	})
	return s
}

// Known is closed after the first successful load of the cache.
func (s *Service) Known() <-chan struct{} { return s.refresher.Known() }

// Close stops the background work. It does not close the store. A nil Service ignores it.
func (s *Service) Close() {
	if s == nil {
		return
	}
	s.lookups.Close()
	s.jobs.Close()
	s.cancel()
	s.refresher.Close()
	s.wg.Wait()
}

// Revoked describes a revoked grant, for the notices to its subject and delegate.
type Revoked struct {
	ID, RootID, Reason string
	At                 time.Time
	// Subject and Delegate are identities, or bare user ids that cover all windows. Session is
	// the session to which the grant was bound, if any.
	Subject, Delegate, Session string
}

// OnRevoked sets the callback for cached grants that a refresh finds revoked. Calls do not
// overlap. The callback must not block.
func (s *Service) OnRevoked(f func([]Revoked)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.onRevoked = f
}

func (s *Service) notifyRevoked(list []*entry) {
	s.mu.Lock()
	f := s.onRevoked
	s.mu.Unlock()
	if f == nil {
		return
	}
	revoked := make([]Revoked, 0, len(list))
	for _, e := range list {
		r := Revoked{ID: e.ID, RootID: e.RootID, Reason: e.RevokeReason, At: e.RevokedAt, Subject: e.SubjectID, Delegate: e.DelegateID}
		if e.AudienceType == audienceSession {
			r.Session = e.AudienceID
		}
		revoked = append(revoked, r)
	}
	f(revoked)
}

// enqueue schedules a store operation in the background.
func (s *Service) enqueue(job func(context.Context)) {
	_ = s.jobs.Put(job, maxJobs, func() { s.wg.Go(s.runJobs) })
}

const (
	sweepInterval = 15 * time.Second
	jobTimeout    = 5 * time.Second
	// keepEnded is how long the store keeps a grant that has ended.
	keepEnded = 7 * 24 * time.Hour
)

// Jobs returns the service's periodic work.
func (s *Service) Jobs() []maintenance.Job {
	return []maintenance.Job{
		{Name: "sweep grants", Every: sweepInterval, Run: s.sweep},
		{Name: "expire grants", Every: time.Hour, Elected: true, Timeout: jobTimeout, Run: s.expire},
	}
}

func (s *Service) runJobs() {
	for job := range s.jobs.All() {
		withTimeout(s.ctx, job)
	}
}

func withTimeout(ctx context.Context, job func(context.Context)) {
	ctx, cancel := context.WithTimeout(ctx, jobTimeout)
	defer cancel()
	job(ctx)
}

func (s *Service) expire(ctx context.Context) error {
	_, err := s.o.Store.ExpireGrants(ctx, s.o.Now().Add(-keepEnded))
	return err
}

// sweep revokes the grants of revoked credentials, ended tasks and ended sessions. It covers
// the revocations that a gateway crash or a store outage has prevented.
func (s *Service) sweep(ctx context.Context) error {
	s.Recheck()
	s.sweepTasks(ctx)
	s.cache.mu.RLock()
	sessions := slices.Collect(maps.Keys(s.cache.bySession))
	s.cache.mu.RUnlock()
	for _, id := range sessions {
		withTimeout(ctx, func(ctx context.Context) {
			at, err := s.o.Presence.Find(ctx, id)
			if errors.Is(err, presence.ErrNotFound) || err == nil && (at.Ended || at.SessionID != id) {
				s.endSession(ctx, id)
			}
		})
	}
	return nil
}

// SessionEnded revokes, in the background, the grants that end with the session.
func (s *Service) SessionEnded(id string) {
	if s == nil {
		return
	}
	s.cache.mu.RLock()
	_, bound := s.cache.bySession[id]
	s.cache.mu.RUnlock()
	if bound {
		s.enqueue(func(ctx context.Context) { s.endSession(ctx, id) })
	}
}

func (s *Service) endSession(ctx context.Context, id string) {
	s.cache.mu.RLock()
	gone := slices.Collect(maps.Keys(s.cache.bySession[id]))
	s.cache.mu.RUnlock()
	s.revokeAll(ctx, gone, "its session has ended")
}
