// Package conversation orders, reads, lists and deletes the calls that share a context id.
//
// The calls of a conversation to one target are a thread. This package stores a new call under the lock
// of its conversation, where package machine decides whether it runs, waits, or ends others (gate.go). It also
// folds calls into a history (history.go), which stays the same for each run of a resumable handler (pinned.go).
//
// It does not decide whose conversation a request names: package query passes the key. Its errors are a
// [*wireerr.Error] for the client, or those of the store.
package conversation

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// The default and the largest number of entries in a page.
const DefaultPage, MaxPage = 20, 100

const (
	// maxPageBytes keeps a page below the clients' message size limit.
	maxPageBytes = 2 << 20
	// sweepPage is the number of calls that a sweep or a deletion reads at once.
	sweepPage = 200
	// maxID bounds the id of a call, in bytes.
	maxID = 128
)

// Tasks is what conversations need from the service that owns their calls. It is safe for concurrent use.
type Tasks interface {
	// Info returns a call as clients see it.
	Info(t *store.Task) *aetherv1.TaskInfo
	// OpenQuestion returns the status event of a call's open question, or else the zero event.
	OpenQuestion(ctx context.Context, id string) (store.TaskEvent, error)
	// Arrange decides which calls of a thread may run, and which end. It does no I/O.
	Arrange(view *store.ThreadView) ([]*machine.Change, error)
	// Commit stores a write, in the transaction that calls share.
	Commit(ctx context.Context, w *store.TaskWrite) error
	// RunEffects follows a change that this package has stored.
	RunEffects(c *machine.Change, w *store.TaskWrite)
	// CheckWait soon resumes a call whose wait is over. It does not block.
	CheckWait(id string)
	// EraseTrees cancels and deletes calls with all their children.
	EraseTrees(ctx context.Context, ids []string) error
}

// Store is the part of [store.Tasks] that conversations use.
type Store interface {
	store.Conversations
	store.CallHistories
	DeleteSchedules(ctx context.Context, f store.ScheduleFilter) (int64, error)
	Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) ([]store.Task, error)
	TaskPayload(ctx context.Context, id string) ([]byte, error)
}

// Options configure a [Service]. All but Audit are required.
type Options struct {
	Store   Store
	Machine *machine.Machine
	Events  *taskevent.Service
	Inputs  input.Lists
	// Chores runs the background work.
	Chores *chore.Queue
	Audit  *audit.Recorder
	// LogFailure gets the result of background work, which may be nil.
	LogFailure func(what string, err error)
	Now        func() time.Time
}

// Service manages conversations on one gateway. It is safe for concurrent use, and has no goroutines.
type Service struct {
	o     Options
	tasks Tasks

	arrangeLater func(store.Thread)
	touchLater   func(store.ConversationKey)
	sweptThread  store.Thread // where Sweep continues; only it uses this
}

// New returns a service.
func New(tasks Tasks, o Options) *Service {
	s := &Service{o: o, tasks: tasks}
	s.arrangeLater = chore.Define(o.Chores, func(ctx context.Context, thread store.Thread) {
		o.LogFailure("admitting the calls of a conversation failed", s.arrange(ctx, thread))
	})
	s.touchLater = chore.Define(o.Chores, func(ctx context.Context, key store.ConversationKey) {
		o.LogFailure("recording the use of a conversation failed", o.Store.TouchConversation(ctx, key))
	})
	return s
}
