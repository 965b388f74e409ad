package admin

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/schedule"
)

// Sessions manages the sessions of this gateway.
type Sessions interface {
	// Tally counts the sessions by kind and workspace.
	Tally() map[session.Place]int
	// List returns up to limit sessions in the order of their keys, and
	// whether there are more.
	List(f session.Filter, limit int) (list []session.Info, more bool)
	// Kick ends the sessions with an id or an identity, and returns them.
	Kick(target, reason string, reconnect bool) []session.Info
}

// Router provides the message counters, the deliveries that take long, and the way in which the quota counts.
type Router interface {
	Stats() *router.Stats
	SlowDeliveries(age time.Duration, n int) []inspect.Open
	QuotaFallback() string
}

// Leases locks an address while an operator moves its position.
type Leases interface {
	Acquire(ctx context.Context, sessionID string, names ...string) (presence.Lease, error)
	Release(ctx context.Context, lease presence.Lease) error
	// Holder returns the session that holds a name, as far as is known.
	Holder(name string) (sessionID string, held bool)
}

// Mailboxes reads the addresses and their backlogs from the store.
type Mailboxes interface {
	store.Mailboxes
	store.Census
}

// Options configure a [Service]. Sessions, Router, Leases, Mailboxes, Census, Storage, Rules, Spaces, Members,
// Finder and Peers are required.
type Options struct {
	Sessions    Sessions
	Router      Router
	Inspector   *inspect.Inspector
	DeadLetters *deadletter.Queue
	Leases      Leases
	Mailboxes   Mailboxes
	Census      *census.Census
	Storage     *quota.Meter
	Rules       Rules
	Spaces      Spaces
	Schedules   *schedule.Service
	// Triggers are those of the configuration.
	Triggers []*forward.Trigger
	// Forwarder runs the routes; it may be nil.
	Forwarder *forward.Forwarder
	// HasEndpoint reports whether the configuration has a webhook endpoint.
	HasEndpoint func(name string) bool
	// UserAgents is the setting auth.user_agents.
	UserAgents policy.UserAgents
	// Store and Files hold the data of users.
	Store store.Store
	Files *file.Service
	// LogRetention is how long the log keeps messages; 0 is no limit. LogSegments reports that the log
	// removes only whole, closed segments, so that a message can stay longer.
	LogRetention time.Duration
	LogSegments  bool
	// DatabaseCopies lists the files with copies of the store, which an erasure does not reach. It may be nil.
	DatabaseCopies func() []string
	// Keep says how long audit records are kept; nil is no limit.
	Keep store.RetentionSource
	// Tasks manages the tasks of all clients. If it is nil, task calls fail.
	Tasks *task.Service
	// Grants manages authority grants. If it is nil, grant calls fail.
	Grants Grants
	// Credentials creates and revokes API keys, and revokes tokens. If it is nil, those calls fail.
	Credentials Credentials
	// Revoked checks an operator's credential for revocation; nil: all are valid until they expire.
	Revoked func(*auth.Credential) error
	Members acl.Members
	// Implementations is the registry for on-demand launch; nil: this gateway launches nothing.
	Implementations Implementations
	// Demand adds calls and launchers to the lists of pools and implementations; it may be nil.
	Demand Demand
	// Cards holds the cards of agents.
	Cards  *card.Registry
	Finder *locate.Finder
	// State returns this gateway's readiness and the last known state of its dependencies; nil: it is
	// ready and has none.
	State func() (ready bool, parts []*adminv1.Dependency)
	// Console stores credentials for browsers. Nil disables the console.
	Console Console
	// Name identifies this gateway to operators.
	Name  string
	Peers *rpc.Peers
	// Audit records the operators' actions, and Records reads the audit log. Both may be nil.
	Audit   *audit.Recorder
	Records store.Audit
	Logger  *slog.Logger
	Version string
	Now     func() time.Time
}

// Service implements aether.admin.v1.Admin. It is safe for concurrent use.
type Service struct {
	adminv1.UnimplementedAdminServer
	o     Options
	reads reads
	began time.Time
	// summing admits one sum of usage at a time, because each holds a database connection for long. Others wait.
	summing chan struct{}
	// done and failed count the operators' actions.
	done, failed atomic.Uint64
	// closing ends when [Service.Close] is called, which ends the streams.
	closing context.Context
	close   context.CancelFunc
}

var _ adminv1.AdminServer = (*Service)(nil)

// New returns the service and registers its RPC handlers.
func New(o Options) *Service {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Keep == nil {
		o.Keep = store.Retention{}.Fixed
	}
	if o.Revoked == nil {
		o.Revoked = func(*auth.Credential) error { return nil }
	}
	s := &Service{o: o, began: o.Now(), summing: make(chan struct{}, 1)}
	s.closing, s.close = context.WithCancel(context.Background())
	o.Peers.Handle(kindSessions, s.serveSessions)
	o.Peers.Handle(kindState, s.serveState)
	s.reads.at = fifo.New[[3]string, time.Time](maxReads)
	o.Peers.Handle(kindReplicas, s.serveReplicas)
	o.Peers.Handle(kindRouteWaits, s.serveRouteWaits)
	o.Peers.Handle(kindTrigger, s.serveTrigger)
	o.Peers.Handle(kindKick, s.serveKick)
	return s
}

// Close ends the operators' streams. Unary calls continue.
func (s *Service) Close() { s.close() }

// ServerInfo implements the service.
func (s *Service) ServerInfo(ctx context.Context, _ *adminv1.ServerInfoRequest) (*adminv1.ServerInfoResponse, error) {
	return &adminv1.ServerInfoResponse{
		Version: s.o.Version, Instance: s.o.Name, UptimeMs: s.o.Now().Sub(s.began).Milliseconds(), Viewer: isViewer(ctx),
	}, nil
}

// Actions returns how many operator actions succeeded, and how many failed.
func (s *Service) Actions() (done, failed uint64) { return s.done.Load(), s.failed.Load() }

// recordAction audits, logs and counts an operator's action. err is its result.
func (s *Service) recordAction(ctx context.Context, kind audit.Kind, action, target string, err error) {
	s.recordActionDetail(ctx, kind, action, target, "", err)
}

// recordActionDetail is recordAction with a detail for the audit record.
func (s *Service) recordActionDetail(ctx context.Context, kind audit.Kind, action, target, detail string, err error) {
	e := audit.Event{Kind: kind, Actor: operatorOf(ctx).Name, Action: action, Target: target, Outcome: audit.OK, Detail: detail}
	if err == nil {
		s.done.Add(1)
	} else {
		s.failed.Add(1)
		st := status.Convert(ended(ctx, err))
		e.Outcome, e.Reason, e.Detail = audit.Failed, st.Code().String(), st.Message()
	}
	s.o.Audit.Record(e)
	s.o.Logger.Info("operator action", "operator", e.Actor, "action", action, "target", target, "outcome", e.Outcome)
}
