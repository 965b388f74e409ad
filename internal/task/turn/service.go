package turn

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/roomwait"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors        *taskwire.Errors
	Notices       *notify.Service
	Writer        *writer.Service
	Access        *access.Service
	Cascades      *cascade.Service
	Waits         *wait.Service
	Creation      *create.Service
	Queries       *query.Service
	Machine       *machine.Machine
	Dispatcher    *dispatch.Dispatcher
	Events        *taskevent.Service
	Journals      *journal.Service
	Conversations *conversation.Service
	RoomWaits     *roomwait.Waits
	Inputs        input.Lists
	Traces        *calltrace.Recorder
	Stats         *taskstats.Stats
	// CheckRetry returns why a client must not retry an ended call, although it has the permission.
	CheckRetry func(context.Context, *store.Task) error

	// The options of package task describe these fields.
	Store      store.Tasks
	OnServe    func(*access.Caller, aetherv1.WhenBusy)
	Now        func() time.Time
	MaxPayload func() int
	MaxSteps   int
}

// Service serves the operations and the writes of a turn. It is safe for concurrent use.
type Service struct {
	o Options

	heartbeats heartbeats
}

// New returns a service.
func New(o Options) *Service { return &Service{o: o} }
