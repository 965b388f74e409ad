package query

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/search"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors        *taskwire.Errors
	Writer        *writer.Service
	Access        *access.Service
	Waits         *wait.Service
	Machine       *machine.Machine
	Dispatcher    *dispatch.Dispatcher
	Events        *taskevent.Service
	Conversations *conversation.Service
	Controls      *control.Controls
	Index         *search.Index // nil if search is off
	Traces        *calltrace.Recorder

	// The options of package task describe these fields.
	Store    store.Tasks
	Peers    dispatch.Peers
	Presence dispatch.Presence
	Now      func() time.Time
	Grace    time.Duration
	tasksettings.Settings
}

// Service serves the requests that read tasks. It is safe for concurrent use.
type Service struct {
	o Options
}

// New returns a service.
func New(o Options) *Service {
	s := &Service{o: o}
	o.Peers.Handle(kindFollow, s.handleFollow)
	return s
}
