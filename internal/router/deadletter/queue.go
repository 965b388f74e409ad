// Package deadletter is the dead-letter queue (delivery rule S8), which is a table of the store. The package does not
// decide when a message becomes a dead letter.
//
// Release 1.0.0 keeps its dead letters in a stream behind the partitions. Until the upgrade from it is final, gateways
// append new dead letters to that stream, and import it into the table before they read. Afterwards they write to the
// table. A dead letter that came from the stream always gets a tombstone there when it is removed, so that it does not
// return after a rollback.
package deadletter

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// The reasons why a message becomes a dead letter.
const (
	// Rejected: its receiver nacked its last attempt.
	Rejected = "rejected"
	// Unfinished: a worker nacked or abandoned its last attempt.
	Unfinished = "unfinished"
	// Unclaimed: no worker connected in time. Only stored dead letters have this reason; new ones never get it.
	Unclaimed = "unclaimed"
	// Crashed: its consumers died while they handled it.
	Crashed = "crashed"
	// Trigger: the trigger that FailedBy names cannot make a call of it.
	Trigger = "trigger"
)

var (
	// ErrNotFound reports that a position holds no dead letter, or no longer does.
	ErrNotFound = errors.New("deadletter: there is no such dead letter")
	// ErrReplayed reports that a dead letter was already replayed.
	ErrReplayed = errors.New("deadletter: the dead letter was already replayed")
)

// Store is the part of the store that a [Queue] needs.
type Store interface {
	store.DeadLetters
	store.Losses
	// History is [store.Store.History].
	History() string
}

// Options configure a [Queue].
type Options struct {
	Store  Store
	Driver streams.Driver
	// Partition is the stream of release 1.0.0. The driver may lack it.
	Partition int
	// Producer and Origin identify this process in the log.
	Producer string
	Origin   uint64
	// Timeout bounds the wait for a confirmation of the log.
	Timeout time.Duration
	// Workspaces hides the dead letters of deleted workspaces.
	Workspaces *workspace.Registry
	// MaxAge is how long a dead letter stays; 0 is no limit.
	MaxAge time.Duration
	// MaxBytes bounds the dead letters that no storage quota bounds; 0 is no limit. With HasQuota, those are only the
	// ones without a workspace.
	MaxBytes int64
	HasQuota bool
	// Republish serves [Queue.Replay].
	Republish Republisher
	Now       func() time.Time
	Logger    *slog.Logger
}

// Queue is this gateway's access to the dead-letter queue. It is safe for concurrent use, and must
// be closed.
type Queue struct {
	o        Options
	triggers Triggers
	stream   stream
	recent   recent

	// ctx is that of the appended dead letters.
	ctx          context.Context
	cancel       context.CancelFunc
	appends      batch.Queue[*pending]
	pendingBytes atomic.Int64
	warnings     loglimit.Limiter
	// closing guards closed. Append holds it for reading.
	closing sync.RWMutex
	closed  bool

	// importing is a semaphore that admits one import. It guards importedAt, which is when the last good one began.
	importing  chan struct{}
	importedAt time.Time

	// wakeImport and wakeTidy start the jobs. untilTidy counts down the stored bytes before the next wakeTidy.
	wakeImport, wakeTidy chan struct{}
	untilTidy            atomic.Int64
}

// New returns a queue. It connects on first use.
func New(o Options) *Queue {
	q := &Queue{o: o, importing: make(chan struct{}, 1), wakeImport: make(chan struct{}, 1), wakeTidy: make(chan struct{}, 1)}
	q.ctx, q.cancel = context.WithCancel(context.Background())
	q.stream.o, q.appends.Flush = &q.o, q.flush
	return q
}

// Close stores what was appended, as long as ctx allows.
func (q *Queue) Close(ctx context.Context) error {
	q.closing.Lock()
	q.closed = true
	q.closing.Unlock()
	defer context.AfterFunc(ctx, q.cancel)()
	q.appends.Wait()
	return q.stream.close(ctx)
}

// deleted reports whether a generation of a workspace is deleted. Its dead letters are gone with it.
func (q *Queue) deleted(workspace string, era uint32) bool {
	return q.o.Workspaces.Deleted([]byte(workspace), era)
}
