package deadletter

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// A gateway updates its index and reports losses once in each lossInterval, and also whenever it has appended
	// 1/wakeShare of the stream's size limit. So it has normally indexed a dead letter before the limit removes that.
	lossInterval = time.Minute
	wakeShare    = 16
	// The broker's clock may be ahead, so a dead letter counts as expired within the last 1/ageShare of its retention.
	ageShare = 100
)

// lostLetters are the dead letters that the size limit has removed, until the store has counted them. Beyond
// [Options].MaxIndexed, further ones are not counted.
type lostLetters struct {
	letters []indexed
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

// grew counts the bytes that this gateway appends, and starts the report of losses when that is due.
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

// forgetBefore drops the dead letters before the first position of the stream, and notes the losses among them.
func (q *Queue) forgetBefore(first uint64) {
	for _, letters := range [][]indexed{q.index.samples, q.index.letters} {
		for _, l := range letters[:search(letters, first)] {
			q.noteLost(l, first)
		}
	}
	q.index.forget(0, first)
}

// noteLost keeps a dead letter that retention has removed for the report, unless it has expired or its workspace is deleted.
func (q *Queue) noteLost(l indexed, first uint64) {
	now := q.o.Now()
	expired := q.o.MaxAge > 0 && now.Sub(time.UnixMilli(l.atMS)) >= q.o.MaxAge-q.o.MaxAge/ageShare
	if expired || !q.reportsLosses() || q.inDeletedWorkspace(l) || len(q.lost.letters) == q.o.MaxIndexed {
		return
	}
	q.lost.letters = append(q.lost.letters, l)
	q.lost.mark = store.DeadLetterMark{Below: first, AtMS: max(now.UnixMilli(), l.atMS, q.lost.mark.AtMS)}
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
	lost := q.lost // other operations only append to its list, so this copy stays valid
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
	for _, letter := range l.letters {
		if letter.position >= counted.Below || letter.atMS > counted.AtMS {
			byWorkspace[letter.workspace.Value()]++
		}
	}
	for workspace, n := range byWorkspace {
		losses = append(losses, store.Loss{Kind: store.LostDeadLetter, Workspace: workspace, Messages: n})
	}
	return losses
}
