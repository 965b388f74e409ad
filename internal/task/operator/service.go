package operator

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors        *taskwire.Errors
	Writer        *writer.Service
	Access        *access.Service
	Cascades      *cascade.Service
	Waits         *wait.Service
	Queries       *query.Service
	Turns         *turn.Service
	Dispatcher    *dispatch.Dispatcher
	Events        *taskevent.Service
	Journals      *journal.Service
	Conversations *conversation.Service
	Controls      *control.Controls

	// The options of package task describe these fields.
	Store store.Tasks
}

// Service serves an operator's requests. It is safe for concurrent use.
type Service struct {
	o Options
}

// New returns a service.
func New(o Options) *Service { return &Service{o: o} }
