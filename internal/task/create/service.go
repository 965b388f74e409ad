package create

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/search"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Grants gives authority to new tasks that run on behalf of another principal.
type Grants interface {
	// ForTask checks the grant that a request names, and derives the task's grant from it.
	ForTask(ctx context.Context, c *access.Caller, a *aetherv1.AuthorizationContext, t *store.Task, to address.Address) (store.TaskGrant, *wireerr.Error)
	// SubjectOf returns only the subject of the grant that a request names. It checks nothing, and an unknown grant has none.
	SubjectOf(ctx context.Context, a *aetherv1.AuthorizationContext) (store.TaskGrant, *wireerr.Error)
	// EndTask revokes a task's grant. It must be idempotent.
	EndTask(ctx context.Context, task string) error
}

// Options configure a [Service].
type Options struct {
	Errors        *taskwire.Errors
	Notices       *notify.Service
	Writer        *writer.Service
	Access        *access.Service
	Cascades      *cascade.Service
	Waits         *wait.Service
	Machine       *machine.Machine
	Dispatcher    *dispatch.Dispatcher
	Events        *taskevent.Service
	Conversations *conversation.Service
	Controls      *control.Controls
	Index         *search.Index // nil if search is off
	Traces        *calltrace.Recorder
	Stats         *taskstats.Stats

	// The options of package task describe these fields.
	Store        store.Tasks
	Files        *file.Service
	Grants       Grants
	Rules        acl.Rules
	Shares       store.Shares
	Audit        *audit.Recorder
	Logger       *slog.Logger
	Now          func() time.Time
	Decide       func(p *acl.Principal, to address.Address) acl.Decision
	MaxPayload   func() int
	Emit         notify.Emit
	NewToken     func() (token, hash string)
	PendingTrace func(ctx context.Context, a address.Address) string
	tasksettings.Settings
}

// Service creates tasks and calls. It is safe for concurrent use.
type Service struct {
	o Options

	open        openTasks
	fullCallers openTasks // by workspace and root caller; see checkOpenLimit
	someOpen    openTasks // see countSome
	delayed     openTasks // see countDelayed
	counting    singleflight.Group
	growing     growingTrees
	earlierKeys atomic.Pointer[earlierKeys]
	triggering  *permit.Pool // all triggers together use the store as much as one session

	warnings loglimit.Limiter // see mayWarn
}

// New returns a service.
func New(o Options) *Service {
	s := &Service{o: o}
	s.triggering = permit.NewPool(o.Shares.Session())
	return s
}

// mayWarn limits the warnings about one client's reused ids and keys.
func (s *Service) mayWarn(workspace, client string) bool {
	_, due := s.warnings.Allow(loglimit.ForRequests, s.o.Now(), workspace, client)
	return due
}
