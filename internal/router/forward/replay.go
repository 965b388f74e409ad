package forward

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// maxReplayed bounds the events of a page. Their calls are made one by one, which keeps the order of each key.
const maxReplayed = 256

// ReplayRange is the part of the log that a replay has yet to read: the positions behind After, up to End.
type ReplayRange struct {
	After, End int64
	// SinceMS is the time of the message at After, or that at which the replay begins.
	SinceMS int64
}

// Replayed counts the matching events of a page, as the admin API's ReplayTriggerResponse does.
type Replayed struct {
	Handled, Missed, Rejected, Pending int64
	LastRejection                      string
}

// ReplayRangeSince returns the range from a time until now. If retention has cut that short, logBeginsMS says where.
func (t *Trigger) ReplayRangeSince(ctx context.Context, since time.Time) (r ReplayRange, logBeginsMS int64, err error) {
	partition := t.o.Placement.Of(t.From.String())
	r.SinceMS = since.UnixMilli()
	if r.End, err = t.o.Router.Barrier(ctx, partition); err != nil {
		return r, 0, err
	}
	if r.After, err = t.positionBefore(ctx, partition, since, r.End); err != nil {
		return r, 0, err
	}
	first, err := t.o.Driver.First(ctx, partition)
	if oldest := history.OldestTimestamp(first); first.Offset > 0 && oldest > r.SinceMS {
		logBeginsMS = oldest
	}
	return r, logBeginsMS, err
}

// ReplayPage counts the next events of a range that match this gateway's definition, and takes them off the range,
// also those before an error. If confirmed, it makes their missing calls. It needs no lease, because they are idempotent.
func (t *Trigger) ReplayPage(ctx context.Context, r *ReplayRange, confirmed bool) (counts Replayed, _ error) {
	if err := t.calls.AwaitReady(ctx); err != nil {
		return counts, err
	}
	passed, err := t.passed(ctx, t.From.String())
	if err != nil {
		return counts, err
	}
	list, rest, err := t.readPage(ctx, *r)
	if err != nil {
		return counts, err
	}
	by := t.Trigger
	if by.WhenBusy == topology.BusyInterrupt { // the key's open call may be that of a newer event
		by.WhenBusy = topology.BusyQueue
	}
	for i := range list {
		p := t.pendingOf(&by, &list[i].view, list[i].position)
		id, err := t.findCall(ctx, t.From.String(), p.IdempotencyKey)
		if id == "" && err == nil && p.position <= passed {
			if err = p.invalid; confirmed {
				_, err = t.call(ctx, &p)
			}
		}
		switch {
		case err != nil && !liesInEvent(err):
			return counts, err
		case err != nil:
			counts.Rejected++
			counts.LastRejection = fmt.Sprintf("%q: %s", p.MessageID, err.Message)
		case id != "":
			counts.Handled++
		case p.position > passed:
			counts.Pending++
		default:
			counts.Missed++
		}
		r.After, r.SinceMS = p.position, p.TimestampMS
	}
	*r = rest
	return counts, nil
}

// readPage returns the first matches of a range without their repeats, and the range behind them.
func (t *Trigger) readPage(ctx context.Context, r ReplayRange) (list []match, rest ReplayRange, err error) {
	rest = r
	seen, size, full := map[string]bool{}, 0, false
	complete, err := t.o.Router.Inspector().Scan(ctx, t.From.String(), r.After+1, func(v *envelope.View, position int64) bool {
		if position > r.End {
			return false
		}
		if v.Kind == envelope.Message && t.Mismatch(v.Topic, v.Source, v.Subject) == "" && !t.obsolete(v) && !seen[v.Key()] {
			seen[v.Key()] = true
			list, size = append(list, match{view: v.Clone(), position: position}), size+len(v.Raw())
		}
		rest.After, rest.SinceMS = position, v.TimestampMS
		full = len(list) >= maxReplayed || size >= maxQueuedBytes
		return !full
	})
	if complete && !full {
		rest.After = r.End
	} else if rest.After == r.After {
		err = cmp.Or(err, history.ErrIdle)
	}
	return list, rest, err
}
