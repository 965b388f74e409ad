package writer

import (
	"context"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
)

// Dispatcher is the part of package dispatch that tracks the tasks of this gateway's workers.
type Dispatcher interface {
	Assigned(id string) *store.Task
	Observe(t *store.Task)
}

// Options configure a [Service].
type Options struct {
	Notices    *notify.Service
	Machine    *machine.Machine
	Dispatcher Dispatcher
	Events     *taskevent.Service
	Controls   *control.Controls
	Stats      *taskstats.Stats

	// The options of package task describe these fields.
	Store  store.Tasks
	Logger *slog.Logger
	Now    func() time.Time

	// Permit may reject a change that the state machine has accepted. It runs again after each revision conflict.
	Permit func(ctx context.Context, c *machine.Change) error
	// RunEffects follows each stored change, before its request returns.
	RunEffects func(c *machine.Change, w *store.TaskWrite)
}

// Service reads and changes stored tasks. It is safe for concurrent use, and must be closed.
type Service struct {
	o   Options
	ctx context.Context

	creates  batch.Queue[*store.TaskWrite]
	updates  batch.Queue[*store.TaskWrite]
	finishes batch.Queue[*store.TaskWrite] // the updates with output
	// taskUpdates has the updates of tasks that are not calls. They can wait for the row locks of heartbeats and
	// notices, which must not delay calls.
	taskUpdates batch.Queue[*store.TaskWrite]
	// launchUpdates need a statement of their own, so a group with other updates would not lock its rows in one order.
	launchUpdates batch.Queue[*store.TaskWrite]
	witnesses     witnesses
}

// New returns a service. ctx bounds the work that has no context of its own.
func New(ctx context.Context, o Options) *Service {
	s := &Service{o: o, ctx: ctx}
	s.creates.Flush, s.creates.Gather = s.flushSaves, gatherSaves
	s.updates.Flush, s.updates.Gather = s.flushSaves, gatherSaves
	s.finishes.Flush, s.finishes.Gather = s.flushSaves, gatherSaves
	s.taskUpdates.Flush, s.taskUpdates.Gather = s.flushSaves, gatherSaves
	s.launchUpdates.Flush, s.launchUpdates.Gather = s.flushSaves, gatherSaves
	s.witnesses.init()
	return s
}
