package deadletter

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// A gateway looks for losses at each lossInterval, and whenever it has appended a wakeShare of the stream's size.
	// So it has normally indexed a dead letter before the size limit removes that.
	lossInterval = time.Minute
	wakeShare    = 16
	// A dead letter that is removed within the last ageShare of its retention has expired, by the broker's clock.
	ageShare = 100
)

// lostLetters are the dead letters that the size limit has removed, until the store has counted them. Beyond maxHeld,
// further ones are not counted.
type lostLetters struct {
	letters []held
	mark    store.DeadLetterMark // covers all of them
}

func (q *Queue) reportsLosses() bool { return q.o.Losses != nil && q.exists() }

// Jobs returns the queue's periodic work.
func (q *Queue) Jobs() []maintenance.Job {
	if !q.reportsLosses() {
		return nil
	}
	return []maintenance.Job{{Name: "report lost dead letters", Every: lossInterval, AtStart: true, Wake: q.wake, Timeout: lossInterval, Run: q.reportLosses}}
}

// grew takes the size of each dead letter that this gateway appends.
func (q *Queue) grew(size int) {
	if q.o.MaxBytes > 0 && q.untilWake.Add(-int64(size)) < 0 {
		q.untilWake.Store(q.o.MaxBytes / wakeShare)
		q.signal()
	}
}

func (q *Queue) signal() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// releaseRemoved forgets the dead letters before the first position of the stream.
func (q *Queue) releaseRemoved(first uint64) {
	for _, h := range q.index.held[:q.index.search(first)] {
		q.noteLost(h, first)
	}
	q.index.release(0, first)
}

// noteLost keeps a removed dead letter for the report, unless it has expired or its workspace is deleted.
func (q *Queue) noteLost(h held, first uint64) {
	now := q.o.Now()
	expired := q.o.MaxAge > 0 && now.Sub(time.UnixMilli(h.atMS)) >= q.o.MaxAge-q.o.MaxAge/ageShare
	if expired || !q.reportsLosses() || !q.candidate(h, &Filter{}) || len(q.lost.letters) == maxHeld {
		return
	}
	q.lost.letters = append(q.lost.letters, h)
	q.lost.mark = store.DeadLetterMark{Below: first, AtMS: max(now.UnixMilli(), h.atMS, q.lost.mark.AtMS)}
	q.signal()
}

// reportLosses counts and logs the lost dead letters that no other gateway has reported. The queue stays usable
// while it waits for the store.
func (q *Queue) reportLosses(ctx context.Context) error {
	_, err := q.Count(ctx)
	if err != nil {
		return err
	}
	done, err := q.admit(ctx)
	if err != nil {
		return err
	}
	lost := q.lost // others only append
	done()
	if len(lost.letters) == 0 {
		return nil
	}
	var losses []store.Loss
	err = q.o.Losses.AddDeadLetterLosses(ctx, lost.mark, func(counted store.DeadLetterMark) []store.Loss {
		losses = lost.after(counted)
		return losses
	})
	if err != nil {
		return err
	}
	for _, loss := range losses {
		q.o.Logger.Error("the size limit of their stream has removed dead letters",
			"workspace", loss.Workspace, "messages", loss.Messages, "setting", "streams.retention.max_bytes")
	}
	done, err = q.admit(ctx)
	if err != nil {
		return err
	}
	defer done()
	q.lost.letters = slices.Clone(q.lost.letters[len(lost.letters):])
	return nil
}

// after adds up the dead letters that a mark does not cover.
func (l lostLetters) after(counted store.DeadLetterMark) (losses []store.Loss) {
	byWorkspace := map[string]int64{}
	for _, h := range l.letters {
		if h.position >= counted.Below || h.atMS > counted.AtMS {
			byWorkspace[h.workspace.Value()]++
		}
	}
	for workspace, n := range byWorkspace {
		losses = append(losses, store.Loss{Kind: store.LostDeadLetter, Workspace: workspace, Messages: n})
	}
	return losses
}
