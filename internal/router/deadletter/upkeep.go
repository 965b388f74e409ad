package deadletter

import (
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// importInterval is how often a gateway imports the dead letters of other gateways, until the import is complete.
	importInterval = 10 * time.Second
	// A gateway tidies the table once in each tidyInterval, and also whenever it has stored 1/tidyShare of
	// [Options].MaxBytes, or 1/tidyShare of [Options].MaxAge has passed.
	tidyInterval = time.Minute
	tidyShare    = 16
	// maxRemoved bounds the rows of replayed and purged dead letters, which count against no limit.
	maxRemoved = 1 << 18
)

// Jobs returns the queue's periodic work. Every gateway runs it, because the elected one may be of the previous release.
func (q *Queue) Jobs() []maintenance.Job {
	every := tidyInterval
	if q.o.MaxAge > 0 {
		every = min(every, max(q.o.MaxAge/tidyShare, time.Second))
	}
	return []maintenance.Job{
		{Name: "import dead letters", Every: importInterval, AtStart: true, Wake: q.wakeImport, Run: q.importUntilComplete()},
		{Name: "tidy the dead letters", Every: every, Wake: q.wakeTidy, Run: q.tidy},
		{Name: "store lost dead letters again", Every: historyInterval, Run: q.restoreLost},
	}
}

// importUntilComplete returns the job that imports the stream. It also finishes the erasures of the previous release.
func (q *Queue) importUntilComplete() func(context.Context) error {
	done := false
	return func(ctx context.Context) error {
		if done {
			return nil
		}
		err := q.Erase(ctx)
		if err != nil {
			return err
		}
		mark, err := q.o.Store.DeadLetterMark(ctx)
		done = mark.Complete
		return err
	}
}

func signal(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}

// capped reports whether the dead letters of a workspace count against [Options].MaxBytes.
func (q *Queue) capped(workspace string) bool {
	return q.o.MaxBytes > 0 && (workspace == "" || !q.o.HasQuota)
}

// grew counts the bytes that this gateway has stored, and starts the job that tidies the table when that is due.
func (q *Queue) grew(list []store.DeadLetter) {
	for i := range list {
		if l := &list[i]; q.capped(l.Workspace) && q.untilTidy.Add(-l.Size()) < 0 {
			q.untilTidy.Store(q.o.MaxBytes / tidyShare)
			signal(q.wakeTidy)
		}
	}
}

// tidy deletes the dead letters that are too old, belong to a deleted workspace, or exceed [Options].MaxBytes.
func (q *Queue) tidy(ctx context.Context) error {
	counts, err := q.o.Store.DeadLetterCounts(ctx)
	if err != nil || len(counts) == 0 {
		return err
	}
	// The purge of a workspace misses the dead letters that arrive later, and that of the previous release misses all.
	for _, c := range counts {
		if q.deleted(c.Workspace, c.Era) {
			err = q.o.Store.DeleteDeadLettersOf(ctx, c.Workspace, c.Era)
			if err != nil {
				return err
			}
		}
	}
	var before time.Time
	if q.o.MaxAge > 0 {
		before = q.o.Now().Add(-q.o.MaxAge)
	}
	err = q.o.Store.ExpireDeadLetters(ctx, before, maxRemoved)
	if err != nil {
		return err
	}
	return q.trim(ctx)
}

// trim enforces [Options].MaxBytes. It takes the oldest dead letters of the workspaces that have the most.
func (q *Queue) trim(ctx context.Context) error {
	// A running import has not read all tombstones yet.
	_, err := q.catchUp(ctx, importInterval)
	if err != nil {
		return err
	}
	counts, err := q.o.Store.DeadLetterCounts(ctx)
	if err != nil {
		return err
	}
	sizes := map[string]int64{}
	for _, c := range counts {
		if q.capped(c.Workspace) {
			sizes[c.Workspace] += c.Bytes
		}
	}
	share := largestShare(slices.Sorted(maps.Values(sizes)), q.o.MaxBytes)
	for workspace, size := range sizes {
		if size <= share {
			continue
		}
		lost, err := q.o.Store.TrimDeadLetters(ctx, workspace, share)
		if lost > 0 {
			q.logLoss(workspace, lost)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// largestShare returns the size to which the larger of some sorted sizes must shrink, so that all fit into room.
func largestShare(sizes []int64, room int64) int64 {
	for i, size := range sizes {
		if share := room / int64(len(sizes)-i); size > share {
			return share
		}
		room -= size
	}
	return math.MaxInt64
}

func (q *Queue) logLoss(workspace string, letters int64) {
	q.o.Logger.Error("a size limit has removed dead letters", "workspace", workspace, "messages", letters, "setting", "streams.retention.max_bytes")
}
