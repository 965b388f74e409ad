// Package census counts the work that is waiting in a deployment: backlogs, queued tasks and dead
// letters. It also finds the workspaces that are near a limit. The admin API, the metrics and the
// log share its counts.
//
// It counts only on request and reuses each count, so any number of requests costs the store about
// as much as one. It changes nothing, and is not on the path of a message or a task.
package census

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

var (
	errClosed   = errors.New("census: closed")
	errReplayed = errors.New("the replayed messages are too many to count")
)

// Options configure a [Census]. All but HasTrigger are required.
type Options struct {
	Store       store.Census
	Inspector   *inspect.Inspector
	DeadLetters *deadletter.Queue
	// Storage returns what each workspace stores.
	Storage func(context.Context) (map[string]store.WorkspaceUsage, error)
	// EstimateStorage is a cheaper Storage for the periodic check, which is exact only near the quota.
	EstimateStorage func(context.Context) (map[string]store.WorkspaceUsage, error)
	Limits          Limits
	// Addresses returns the last count of each workspace's addresses.
	Addresses func() map[string]int64
	// Losses is [store.Losses.Losses].
	Losses func(context.Context) ([]store.Loss, error)
	// Holder returns the session that reads an address. It does not block.
	Holder func(address string) (sessionID string, held bool)
	// Unserved reports whether an identity or a pool has neither a worker nor a launcher.
	Unserved func(context.Context, address.Address) bool
	// HeldBack reports whether an operator's pause or limit holds back all work of a queue.
	HeldBack func(context.Context, store.CallQueue) bool
	// HasTrigger reports whether a trigger reads an address. Its events are no backlog unless an engine reads them too.
	HasTrigger func(address string) bool
}

// Census is safe for concurrent use, and must be closed. Callers must not change its results.
type Census struct {
	backlogs    reused[*Ranking]
	queues      reused[[]store.TaskQueue]
	deadLetters reused[int]
	calls       reused[[]store.CallCount]
	storage     reused[map[string]store.WorkspaceUsage]
	openTasks   reused[[]store.OpenTaskCount]
	webhooks    reused[[]store.WebhookCount]
	failures    reused[Failures]
	unserved    reused[[]Unserved]
	losses      reused[[]store.Loss]
	uses        reused[[]NearLimit]
	limits      Limits

	estimateStorage func(context.Context) (map[string]store.WorkspaceUsage, error)

	mu      sync.Mutex // orders start and Close
	closing context.Context
	close   context.CancelFunc
	counts  sync.WaitGroup
}

// New returns a census. It starts nothing.
func New(o Options) *Census {
	c := &Census{limits: o.Limits, estimateStorage: o.EstimateStorage}
	c.closing, c.close = context.WithCancel(context.Background())
	c.backlogs.owner, c.queues.owner, c.deadLetters.owner = c, c, c
	c.storage.owner, c.storage.count = c, o.Storage
	c.losses.owner, c.losses.count = c, o.Losses
	c.uses.owner = c
	c.uses.count = func(ctx context.Context) ([]NearLimit, error) { return o.Limits.Uses(ctx, o.Store, o.Addresses()) }
	c.openTasks.owner, c.webhooks.owner = c, c
	c.openTasks.count = func(ctx context.Context) ([]store.OpenTaskCount, error) { return o.Store.CountOpenTasks(ctx) }
	c.webhooks.count = func(ctx context.Context) ([]store.WebhookCount, error) { return o.Store.CountWebhooks(ctx) }
	c.calls.owner, c.failures.owner, c.unserved.owner = c, c, c
	c.unserved.count = func(ctx context.Context) ([]Unserved, error) { return c.countUnserved(ctx, &o) }
	c.failures.count = func(ctx context.Context) (Failures, error) { return countFailures(ctx, o.Store) }
	c.calls.count = func(ctx context.Context) ([]store.CallCount, error) {
		return o.Store.CallCounts(ctx, time.Now().Add(-Recent))
	}
	c.backlogs.count = func(ctx context.Context) (*Ranking, error) {
		r := &Ranking{limit: maxRanked}
		exact, err := o.Inspector.Survey(ctx, o.Store, func(b inspect.Surveyed) {
			if onlyTriggers := b.NoEngine && o.HasTrigger != nil && o.HasTrigger(b.Address); !onlyTriggers {
				r.add(b)
				r.addByReader(b, o.isClosedWindow(b.Address))
			}
		})
		if err != nil {
			return nil, err
		}
		if !exact {
			r.Incomplete, r.uncounted = true, errReplayed
		}
		r.sort()
		return r, nil
	}
	c.queues.count = func(ctx context.Context) ([]store.TaskQueue, error) {
		queues, err := o.Store.TaskQueues(ctx)
		slices.SortFunc(queues, LongestFirst)
		return queues, err
	}
	c.deadLetters.count = o.DeadLetters.Count
	return c
}

func (o *Options) isClosedWindow(name string) bool {
	a, err := address.Parse(name)
	if err != nil || a.UserID() == "" {
		return false
	}
	_, online := o.Holder(name)
	return !online
}

// start runs a count, unless the census is closed.
func (c *Census) start(count func(context.Context)) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closing.Err() != nil {
		return false
	}
	c.counts.Go(func() { count(c.closing) })
	return true
}

// Close ends the running counts and waits for them.
func (c *Census) Close() {
	c.mu.Lock()
	c.close()
	c.mu.Unlock()
	c.counts.Wait()
}

// Backlogs returns the ranked backlogs, and when they were counted.
func (c *Census) Backlogs(ctx context.Context) (*Ranking, time.Time, error) {
	return c.backlogs.get(ctx)
}

// TaskQueues returns the task queues in the order of [LongestFirst], and when they were counted.
func (c *Census) TaskQueues(ctx context.Context) ([]store.TaskQueue, time.Time, error) {
	return c.queues.get(ctx)
}

// Storage returns what each workspace stores, and when that was counted.
func (c *Census) Storage(ctx context.Context) (map[string]store.WorkspaceUsage, time.Time, error) {
	return c.storage.get(ctx)
}

// OpenTasks returns the open tasks of each workspace, the fullest first, and when they were counted.
func (c *Census) OpenTasks(ctx context.Context) ([]store.OpenTaskCount, time.Time, error) {
	return c.openTasks.get(ctx)
}

// Webhooks returns the backlog of each endpoint that has one, and when it was counted.
func (c *Census) Webhooks(ctx context.Context) ([]store.WebhookCount, time.Time, error) {
	return c.webhooks.get(ctx)
}

// Losses returns the totals of lost messages, the latest loss first, and when they were read.
func (c *Census) Losses(ctx context.Context) ([]store.Loss, time.Time, error) {
	return c.losses.get(ctx)
}

// LongestFirst orders task queues by their length, and then by their names.
func LongestFirst(a, b store.TaskQueue) int {
	return cmp.Or(cmp.Compare(b.Tasks, a.Tasks), cmp.Compare(a.Workspace, b.Workspace), cmp.Compare(a.Implementation, b.Implementation),
		cmp.Compare(a.Target, b.Target), cmp.Compare(a.Mode, b.Mode))
}

// Total is the sum of one kind of waiting work.
type Total struct {
	// Items counts the messages, tasks or dead letters, and Queues the addresses or queues that hold them.
	Items, Queues int64
	// OldestMS is since when the oldest item has been waiting; 0 if there is none or that is unknown.
	OldestMS int64
	// At is the time of the count. If Err is set, the other fields are zero.
	At  time.Time
	Err error
}

func (t *Total) add(items, oldestMS int64) {
	t.Items, t.Queues = t.Items+items, t.Queues+1
	if oldestMS > 0 && (t.OldestMS == 0 || oldestMS < t.OldestMS) {
		t.OldestMS = oldestMS
	}
}

// Totals are the sums of a whole deployment.
type Totals struct {
	Backlog, Tasks, DeadLetters Total
	// Awaited and ClosedWindows are the parts of Backlog that [Ranking] describes.
	Awaited, ClosedWindows Total
	// Calls is nil if its count has failed.
	Calls *Calls
}

// Totals returns all sums. Each can fail by itself.
func (c *Census) Totals(ctx context.Context) (t Totals) {
	var all sync.WaitGroup
	all.Go(func() { t.Calls = c.allCalls(ctx) })
	all.Go(func() {
		var r *Ranking
		r, t.Backlog.At, t.Backlog.Err = c.Backlogs(ctx)
		if t.Backlog.Err != nil {
			return
		}
		t.Backlog.Err = r.uncounted
		if t.Backlog.Err == nil {
			t.Backlog.Items, t.Backlog.Queues, t.Backlog.OldestMS = r.Total.Items, r.Total.Queues, r.Total.OldestMS
			t.Awaited, t.ClosedWindows = r.Awaited, r.ClosedWindows
		}
	})
	all.Go(func() {
		var queues []store.TaskQueue
		queues, t.Tasks.At, t.Tasks.Err = c.TaskQueues(ctx)
		for _, q := range queues {
			t.Tasks.add(q.Tasks, q.OldestMS)
		}
	})
	var n int
	n, t.DeadLetters.At, t.DeadLetters.Err = c.deadLetters.get(ctx)
	t.DeadLetters.Items = int64(n)
	all.Wait()
	t.Awaited.At, t.Awaited.Err = t.Backlog.At, t.Backlog.Err
	t.ClosedWindows.At, t.ClosedWindows.Err = t.Backlog.At, t.Backlog.Err
	return t
}
