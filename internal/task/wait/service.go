package wait

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors     *taskwire.Errors
	Writer     *writer.Service
	Access     *access.Service
	Cascades   *cascade.Service
	Machine    *machine.Machine
	Dispatcher *dispatch.Dispatcher
	Events     *taskevent.Service
	Journals   *journal.Service
	Inputs     input.Lists
	Chores     *chore.Queue
	Stats      *taskstats.Stats

	// The options of package task describe these fields.
	Store        store.Tasks
	Files        *file.Service
	Audit        *audit.Recorder
	Now          func() time.Time
	MaxPayload   func() int
	Exists       func(workspace string) bool
	CallbackBase string
	tasksettings.Settings
}

// Service begins and ends the waits of tasks. It is safe for concurrent use.
type Service struct {
	o Options

	callbacks input.Tokens
	waitChore func(id string)
}

// New returns a service.
func New(o Options) *Service {
	s := &Service{o: o}
	s.waitChore = chore.Define(o.Chores, s.checkWait)
	s.callbacks.Store = o.Store
	return s
}
