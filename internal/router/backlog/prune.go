package backlog

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// Prune removes an address's finished messages in a range from the index, and deletes their copies. It serves a
// consumer whose position stays below them, because an earlier message is unfinished. The argument by names that
// consumer and its log. Prune leaves the messages in a replayed range, because readers find those without the index.
func (x *Index) Prune(ctx context.Context, by store.Commit, r store.Range, finished func(Sized) bool) error {
	if mark, _ := x.Mark(); mark.Position < r.Last {
		err := x.Flush(ctx)
		if err != nil {
			return err
		}
	}
	for after := r.First - 1; after < r.Last; {
		stored, err := x.o.Store.Backlog(ctx, x.o.Partition, by.Address, after, pageSegments)
		if err != nil || len(stored.Segments) == 0 {
			return err
		}
		holds := func(r *store.Range, position int64) bool {
			return r != nil && r.First <= position && position <= r.Last
		}
		var list []store.Pruning
		for _, s := range stored.Segments {
			messages, _ := Decode(s.Data, s.Sizes) // a malformed segment has none, and stays
			p := store.Pruning{Stored: s}
			rest := slices.DeleteFunc(messages, func(m Sized) bool {
				if !holds(&r, m.Position) || holds(stored.Range, m.Position) || !finished(m) {
					return false
				}
				if m.Copied {
					p.Copied = append(p.Copied, m.Position)
				}
				by.Position = uint64(m.Position)
				return true
			})
			if len(rest) < len(messages) {
				p.Rest = Encode(by.Address, rest)
				list = append(list, p)
			}
			after = s.Last
		}
		if len(list) == 0 {
			continue
		}
		err = x.o.Store.PruneBacklog(ctx, by, list)
		if err != nil {
			return err
		}
	}
	return nil
}
