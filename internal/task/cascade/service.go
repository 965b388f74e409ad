package cascade

import (
	"context"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Options configure a [Service].
type Options struct {
	Errors   *taskwire.Errors
	Writer   *writer.Service
	Machine  *machine.Machine
	Controls *control.Controls
	Chores   *chore.Queue
	Stats    *taskstats.Stats

	// The options of package task describe these fields.
	Store   store.Tasks
	Audit   *audit.Recorder
	Logger  *slog.Logger
	Now     func() time.Time
	Removed func() []workspace.Removal
}

// Service ends and erases calls together with their descendants. It is safe for concurrent use, and must be closed.
type Service struct {
	o Options

	alarm               alarm
	sweepDeadlinesLater func()
	parentChore         func(id string)
	sweptParent         string                                 // where SweepParents continues; only it uses this
	removals            map[workspace.Removal]removal          // only CancelWorkOfRemoved uses it
	sweptControls       [2]map[store.Pool][]store.AgentControl // of the last two runs of SweepChangedBudgets
}

// New returns a service.
func New(o Options) *Service {
	s := &Service{o: o}
	s.parentChore = chore.Define(o.Chores, func(ctx context.Context, id string) {
		o.Errors.LogFailure("checking the parent of a call failed", s.checkParent(ctx, id))
	})
	s.sweepDeadlinesLater = chore.DefineSingle(o.Chores, func(ctx context.Context) {
		o.Errors.LogFailure("failing overdue calls failed", s.SweepDeadlines(ctx))
	})
	return s
}
