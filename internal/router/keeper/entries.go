package keeper

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// readAttempts is how often an entry must fail, while the log responds, before it is skipped.
	readAttempts = 2
	// An unreadable entry is tried again after skipTime. More than maxUnreadable of them mean an outage.
	skipTime, maxUnreadable = time.Minute, 256
)

// need is a message whose envelope is needed.
type need struct {
	list    *list
	message *backlog.Sized
}

func (n need) measure(v *envelope.View) {
	*n.message, n.list.changed = backlog.Describe(v, n.message.Position), true
}

// read passes visit the envelopes of some messages, in the order of the log. It skips those that are removed or
// unreadable. They are recorded as lost when the log's first position has passed them.
func (p *Partition) read(ctx context.Context, needs []need, visit func(need, *envelope.View) error) error {
	slices.SortFunc(needs, func(a, b need) int { return cmp.Compare(a.message.Position, b.message.Position) })
	for len(needs) > 0 {
		offset := streams.Position(needs[0].message.Position).Offset()
		e, err := p.entry(ctx, offset)
		if err != nil {
			return err
		}
		history.ScanEntry(e, needs[0].message.Position, func(v *envelope.View, position int64) bool {
			for ; err == nil && len(needs) > 0 && needs[0].message.Position <= position; needs = needs[1:] {
				if needs[0].message.Position == position {
					err = visit(needs[0], v)
				}
			}
			return err == nil && len(needs) > 0 && needs[0].message.Position <= history.EndOf(offset)
		})
		if err != nil {
			return err
		}
		for ; len(needs) > 0 && needs[0].message.Position <= history.EndOf(offset); needs = needs[1:] {
			if e.Data != nil {
				p.reportUnreadable(offset, errCorrupt)
			}
		}
	}
	return nil
}

var errCorrupt = errors.New("an envelope is corrupt")

// entry returns an entry without data if the log has removed it, or returns other entries but not this one. A broker
// shows a damaged entry only by ending the connection.
func (p *Partition) entry(ctx context.Context, offset uint64) (e streams.Entry, err error) {
	if p.unreadable.has(offset) {
		return e, nil
	}
	for range readAttempts {
		e, err = p.Log.Entry(ctx, offset)
		if err == nil || errors.Is(err, history.ErrGone) {
			return e, nil
		}
		_, outage := p.Log.Overtaken(ctx, offset)
		if outage != nil {
			return e, err
		}
	}
	skipped := p.unreadable.add(offset)
	if !skipped {
		return e, err
	}
	p.reportUnreadable(offset, err)
	return streams.Entry{}, nil
}

func (p *Partition) reportUnreadable(offset uint64, cause error) {
	if leftOut, due := p.k.warnings.Allow(loglimit.Rate{Every: time.Minute}, p.k.o.Now(), "unreadable"); due {
		p.k.o.Logger.Error("skipping an unreadable entry that has unread messages", "partition", p.id, "offset", offset, "error", cause, "others", leftOut)
	}
}

// storeSizes writes the changed sizes of some lists.
func (p *Partition) storeSizes(ctx context.Context, log store.LogRef, group []*list) error {
	var rows []store.Segment
	for _, l := range group {
		if l.changed {
			l.row.Sizes = backlog.Encode(l.key, l.messages).Sizes
			rows = append(rows, l.row)
		}
	}
	if len(rows) == 0 {
		return nil
	}
	return p.k.o.Store.SetSizes(ctx, log, rows)
}

// unreadableEntries remembers when entries were skipped, by offset. It is safe for concurrent use.
type unreadableEntries struct {
	mu        sync.Mutex
	skippedAt map[uint64]time.Time
}

func (u *unreadableEntries) has(offset uint64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	at, skipped := u.skippedAt[offset]
	return skipped && time.Since(at) < skipTime
}

// add reports false if there are too many.
func (u *unreadableEntries) add(offset uint64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	maps.DeleteFunc(u.skippedAt, func(_ uint64, at time.Time) bool { return time.Since(at) >= skipTime })
	if len(u.skippedAt) == maxUnreadable {
		return false
	}
	if u.skippedAt == nil {
		u.skippedAt = map[uint64]time.Time{}
	}
	u.skippedAt[offset] = time.Now()
	return true
}
