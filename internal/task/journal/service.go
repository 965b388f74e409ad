// Package journal stores and reads the ordered journals of resumable calls, and repairs the output of a run
// that differs from the earlier ones. It validates entries, but only the SDKs replay them;
// docs/internals/journal-specification.md is their specification. Package turn decides who owns a turn.
package journal

import (
	"context"
	"log/slog"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

const (
	storeTimeout = 5 * time.Second
	// gatherWrites is the group size beyond which a statement's fixed cost matters little.
	gatherWrites = 16
	// maxAssembling bounds the staged writes that are in memory at once; further ones wait.
	maxAssembling = 2
)

// Turn is the turn of a resumable call that the sender of a request claims to own.
type Turn interface {
	// Call returns the call, or an error unless the sender owns the turn. The revision may be outdated
	// unless current is set. A call that exists is returned with the error too.
	Call(ctx context.Context, current bool) (*store.Task, error)
	// Progress returns the update of the call's row that a write needs, which is usually nil. The caller
	// runs stored once that update is done.
	Progress(ctx context.Context, w *store.JournalWrite) (update *store.TaskWrite, stored func(), err error)
	// AwaitSends fails while a record postpones a step whose message waits for room in the storage quota.
	AwaitSends(ctx context.Context, record *aetherv1.JournalRecord) error
	// GoesOn precedes a write. onlyTries reports that its record only postpones steps.
	GoesOn(ctx context.Context, onlyTries bool) error
	// UsedState reports whether this gateway has seen the turn use its state, so that a further write can share a commit.
	UsedState() bool
	// Step attaches the file of a step, and returns the step's stored form.
	Step(ctx context.Context, call *store.Task, step *aetherv1.CallStep) (store.CallStep, error)
	// Attach attaches the files of output that is not appended yet.
	Attach(ctx context.Context, call *store.Task, output []*aetherv1.StoredEvent) error
	// AddEvents stores the numbered events that build returns, if any. build runs again after a conflict.
	AddEvents(ctx context.Context, build func(*taskevent.Journal) ([]store.TaskEvent, error)) error
	// Append numbers and publishes the worker's output. It does not call commit if all of it is stored already.
	Append(ctx context.Context, offset uint64, events []*aetherv1.StoredEvent, commit taskevent.CommitFunc) error
	// End applies the operation that ends the turn, and stores record with it unless that is nil.
	End(ctx context.Context, op *aetherv1.TaskOperation, record *store.JournalRecord) error
	// EndedBy reports whether the sender has applied that operation before.
	EndedBy(call *store.Task, op *aetherv1.TaskOperation) bool
	// CheckWritten ends the turn if the database has lost some of its first events.
	CheckWritten(ctx context.Context, call *store.Task, events int64) error
	// Lost ends the turn because the database has lost its writes, and returns the error for the sender.
	Lost(ctx context.Context) error
}

// Store is the part of the store that journals use.
type Store interface {
	store.CallJournals
	store.CallSteps
}

// Options configure a [Service]. All are required.
type Options struct {
	// Joined returns [store.JournalRecord.Joined] for a record of a call.
	Joined func(context.Context, *store.Task, *aetherv1.JournalRecord) (*store.Joined, error)
	// OnStep gets each step once it is stored. It does not block.
	OnStep     func(*store.Task, *store.CallStep)
	Store      Store
	Events     *taskevent.Service
	MaxPayload func() int
	MaxSteps   int
	Logger     *slog.Logger
}

// Service serves the journals on one gateway. It is safe for concurrent use. Its errors are those of the
// [Turn], a [*wireerr.Error], or a failure of the store.
type Service struct {
	o          Options
	writes     batch.Queue[*store.JournalWrite]
	assembling chan struct{}
}

// New returns a service whose shared writes end with ctx.
func New(ctx context.Context, o Options) *Service {
	s := &Service{o: o, assembling: make(chan struct{}, maxAssembling)}
	s.writes.Gather = gatherWrites
	s.writes.Flush = func(group []*store.JournalWrite) {
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		if err := o.Store.WriteJournals(ctx, group); err != nil {
			for _, w := range group {
				w.Err = err
			}
		}
	}
	return s
}

// Close waits for the writes in flight.
func (s *Service) Close() { s.writes.Wait() }
