// Package webhook tells an operator's endpoints that a call has ended or asks, in the format of Standard Webhooks.
//
// The store keeps each delivery from the transaction of its transition until an endpoint accepts it. Every
// gateway claims and sends deliveries, so each arrives at least once, in any order.
//
// Each endpoint has its own queue, and a deployment can have 64 endpoints. The deliveries of an endpoint that was
// removed or renamed stay for seven days, and are sent if its name returns. A question that is reassigned gets another
// delivery. Erasing a person deletes the deliveries of her calls.
package webhook

import (
	"cmp"
	"context"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	pollEvery = time.Second
	// maxBacklog bounds the deliveries of an endpoint. Every trimEvery, the oldest beyond it are dropped with a warning.
	maxBacklog = 100_000
	trimEvery  = 10 * time.Second
	// retention removes the deliveries of an endpoint that is no longer configured.
	retention   = 7 * 24 * time.Hour
	expireEvery = 10 * time.Minute
)

// Store keeps the deliveries.
type Store interface {
	store.Webhooks
	CountWebhooks(ctx context.Context) ([]store.WebhookCount, error)
}

// Options configure a [Service]. Only Store is required.
type Options struct {
	// Endpoints have passed [Endpoint.Check].
	Endpoints []Endpoint
	// Transport replaces the network.
	Transport http.RoundTripper
	Store     Store
	Logger    *slog.Logger
	Now       func() time.Time
}

// Service sends the webhooks of one gateway. It is safe for concurrent use.
type Service struct {
	o       Options
	client  *http.Client
	senders []*sender

	// Delivered and Failed count tries. Dropped counts the deliveries that get no further one.
	Delivered, Failed, Dropped atomic.Uint64
}

// New returns a service, and makes the store keep its deliveries. It must precede the gateway's first change of a task.
func New(o Options) *Service {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Transport == nil {
		o.Transport = &http.Transport{
			Proxy: http.ProxyFromEnvironment, DialContext: (&net.Dialer{Timeout: tryTimeout}).DialContext, TLSHandshakeTimeout: tryTimeout,
			MaxIdleConnsPerHost: maxInFlight, IdleConnTimeout: time.Minute, MaxResponseHeaderBytes: maxResponse,
		}
	}
	noRedirects := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	s := &Service{o: o, client: &http.Client{Transport: o.Transport, CheckRedirect: noRedirects}}
	for _, e := range o.Endpoints {
		s.senders = append(s.senders, &sender{Endpoint: e, s: s})
	}
	if len(s.senders) > 0 {
		o.Store.SetAnnouncer(s.announce)
	}
	return s
}

// Jobs returns the periodic work. Each endpoint has its own, so that a dead one delays no other.
func (s *Service) Jobs() []maintenance.Job {
	jobs := []maintenance.Job{
		{Name: "expire webhooks", Every: expireEvery, Elected: true, Run: s.expire},
		// Each gateway checks its own configuration, because the elected one may be the last to get a new one.
		{Name: "check the endpoints of webhooks", Every: expireEvery, AtStart: true, Run: s.warnOfUnconfigured},
	}
	for _, to := range s.senders {
		jobs = append(jobs,
			maintenance.Job{Name: "send the webhooks of " + to.Name, Every: pollEvery, Jitter: pollEvery / 10, Run: to.sendDue},
			maintenance.Job{Name: "trim the webhooks of " + to.Name, Every: trimEvery, Elected: true, Run: to.trim})
	}
	return jobs
}

// expire removes old deliveries.
func (s *Service) expire(ctx context.Context) error {
	expired, err := s.o.Store.ExpireWebhooks(ctx, s.o.Now().Add(-retention))
	if expired > 0 {
		s.Dropped.Add(uint64(expired))
		s.o.Logger.Warn("dropped the webhooks that have waited for seven days", "count", expired)
	}
	return err
}

// HasEndpoint reports whether an endpoint is configured.
func (s *Service) HasEndpoint(name string) bool {
	return slices.ContainsFunc(s.o.Endpoints, func(e Endpoint) bool { return e.Name == name })
}

// warnOfUnconfigured logs the backlogs of endpoints that are no longer configured.
func (s *Service) warnOfUnconfigured(ctx context.Context) error {
	backlogs, err := s.o.Store.CountWebhooks(ctx)
	for _, b := range backlogs {
		if !s.HasEndpoint(b.Endpoint) {
			s.o.Logger.Warn("webhooks wait for an endpoint that is not configured; restore its name, or they expire after seven days",
				"endpoint", b.Endpoint, "count", b.Deliveries)
		}
	}
	return err
}

// OldestAge returns how long the oldest delivery of any endpoint has waited, or 0. It does not block.
func (s *Service) OldestAge() (age time.Duration) {
	for _, to := range s.senders {
		if oldest := to.oldestMS.Load(); oldest != 0 {
			age = max(age, s.o.Now().Sub(time.UnixMilli(oldest)))
		}
	}
	return age
}

// Close closes the connections. The jobs must have ended.
func (s *Service) Close() { s.client.CloseIdleConnections() }
