package keeper

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// tally adds up losses by kind and workspace.
type tally map[store.Loss]*tallied

type tallied struct {
	messages int64
	example  string // one of the addresses
}

// add counts a message. sentFrom is the workspace in its envelope.
func (t tally) add(k *Keeper, c *consumer, sentFrom string) {
	key := store.Loss{Kind: store.LostUnread, Workspace: cmp.Or(c.workspace, sentFrom)}
	if k.isClosedWindow(c) {
		key.Kind = store.LostClosedWindow
	}
	t.count(key, c.key)
}

func (t tally) count(key store.Loss, example string) {
	if t[key] == nil {
		t[key] = &tallied{example: example}
	}
	t[key].messages++
}

func (t tally) losses() (all []store.Loss) {
	for loss, counted := range t {
		loss.Messages = counted.messages
		all = append(all, loss)
	}
	return all
}

func (t tally) log(logger *slog.Logger) {
	for loss, counted := range t {
		switch loss.Kind {
		case store.LostUnread:
			logger.Error("retention has removed unread messages",
				"workspace", loss.Workspace, "messages", counted.messages, "example", counted.example, "setting", "streams.retention")
		case store.LostClosedWindow:
			logger.Info("retention has removed the messages of closed windows", "workspace", loss.Workspace, "messages", counted.messages)
		case store.LostUnlisted:
			if counted.example != "" { // the indexer logs its own gap
				logger.Error("retention has removed replayed messages before they were read",
					"workspace", loss.Workspace, "example", counted.example, "setting", "streams.retention")
			}
		}
	}
}

// RecordLosses records the unfinished messages without a copy that the log has removed, as far as this gateway knows
// its first position. A consumer calls it before it skips such a message (rule U4). It does no I/O if nothing is new.
func (p *Partition) RecordLosses(ctx context.Context) error {
	err := p.recording.Acquire(ctx)
	if err != nil {
		return err
	}
	defer p.recording.Release()
	for {
		first := p.Log.First()
		if m := p.mark.Load(); first == 0 || m != nil && first <= m.RemovedBelow {
			return nil
		}
		m, err := p.loadMark(ctx)
		if err != nil || first <= m.RemovedBelow {
			return err
		}
		lost, err := p.findLosses(ctx, store.Range{First: m.RemovedBelow, Last: first - 1})
		if err != nil {
			return err
		}
		if p.Log.First() < first {
			continue // the log was recreated meanwhile
		}
		moved := *m
		moved.RemovedBelow = first
		replaced, err := p.replaceMark(ctx, *m, moved, lost.losses())
		if replaced {
			lost.log(p.k.o.Logger)
		}
		if replaced || err != nil {
			return err
		}
	}
}

// indexUpTo returns the mark of the stored index, once that covers a position.
func (p *Partition) indexUpTo(ctx context.Context, position int64) (store.IndexMark, error) {
	indexed, verified := p.Index.Mark()
	if verified && indexed.Position >= position {
		return indexed, nil
	}
	err := p.Index.Flush(ctx)
	if err != nil {
		return indexed, err
	}
	indexed, verified = p.Index.Mark()
	if !verified || indexed.Position < position {
		return indexed, backlog.ErrUnverified
	}
	return indexed, nil
}

func (p *Partition) findLosses(ctx context.Context, removed store.Range) (tally, error) {
	indexed, err := p.indexUpTo(ctx, removed.Last)
	if err != nil {
		return nil, err
	}
	lost, counted, at := tally{}, positionSet{}, p.now()
	replays, err := p.unlistedReplays(ctx, removed)
	if err != nil {
		return nil, err
	}
	for key := range replays {
		lost.count(store.Loss{Kind: store.LostUnlisted, Workspace: consumerOf(key, nil).workspace}, key)
	}
	if gap := indexed.Gap; gap.Reason == store.GapRetention && gap.Last >= removed.First && gap.Last <= removed.Last {
		lost.count(store.Loss{Kind: store.LostUnlisted}, "")
	}
	uncopied, err := p.uncopiedOutstanding(ctx, removed)
	if err != nil {
		return nil, err
	}
	for _, o := range uncopied {
		if counted.add(o.position) {
			lost.add(p.k, o.consumer, "")
		}
	}
	return lost, p.eachGroup(ctx, removed, func(group []*list) error {
		counted.forgetBelow(group[0].row.First)
		for _, l := range group {
			for m := range l.each {
				gone := !m.Copied && m.Position >= removed.First && m.Position <= removed.Last
				if gone && at.waits(l.consumer, m) && counted.add(m.Position) {
					lost.add(p.k, l.consumer, cmp.Or(m.Workspace, l.row.Workspace))
				}
			}
		}
		return nil
	})
}
