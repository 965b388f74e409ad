package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// raisePruned also locks the position, which keeps commits and replays out.
	raisePruned = `update positions set pruned_to = case when pruned_to > $4 then pruned_to else $4 end, moved_at = $5
		where identity = $1 and address = $2 and epoch <= $3`

	whereSegmentIs = ` where address = $1 and last_position = $2 and (sizes is null or sizes = $3)`
	dropSegment    = `delete from segments` + whereSegmentIs
	shrinkSegment  = `update segments set first_position = $4, last_position = $5, messages = $6, data = $7, sizes = $8` + whereSegmentIs

	prunedSince = ` where exists (select 1 from positions where identity = s.a and address = s.a and pruned_to > position and moved_at >= $2)`
)

var selectPruned = &Bulk{
	Row:  `select 1 from (select cast($1 as text) as a) as s` + prunedSince,
	Rows: `select 1 from unnest($1::text[]) as s (a)` + prunedSince + ` limit 1`,
}

// PruneBacklog implements [store.Backlogs].
func (t *Tables) PruneBacklog(ctx context.Context, upTo store.Commit, list []store.Pruning) error {
	_, err := roundsOf([]store.Commit{upTo})
	if err != nil {
		return err
	}
	return t.db.Transact(ctx, "prune a backlog", func(w Writer) error {
		raised, err := w.Exec(raisePruned, upTo.Identity, upTo.Address, int64(upTo.Epoch), int64(upTo.Position), t.now())
		if err != nil {
			return err
		}
		if raised == 0 {
			return store.ErrFenced
		}
		err = vouch(w, upTo.Log)
		for i := 0; i < len(list) && err == nil; i++ {
			err = pruneSegment(w, upTo.Address, &list[i])
		}
		return err
	})
}

func pruneSegment(w Writer, address string, p *store.Pruning) error {
	query, args := dropSegment, []any{address, p.Stored.Last, append([]byte{}, p.Stored.Sizes...)}
	if rest := &p.Rest; rest.Messages > 0 {
		query, args = shrinkSegment, append(args, rest.First, rest.Last, rest.Messages, rest.Data, rest.Sizes)
	}
	changed, err := w.Exec(query, args...)
	if err == nil && changed == 0 {
		return store.ErrMarkMoved
	}
	if err == nil && len(p.Copied) > 0 {
		_, err = w.Bulk(deleteCopies, len(p.Copied), nil, address, p.Copied)
	}
	return err
}

// PrunedSince implements [store.Backlogs].
func (t *Tables) PrunedSince(ctx context.Context, addresses []string, since time.Time) (pruned bool, err error) {
	err = checkTexts(addresses...)
	if err != nil || len(addresses) == 0 {
		return false, err
	}
	err = t.db.Read(ctx, "look for pruned backlogs", func(r Reader) error {
		_, err := r.Bulk(selectPruned, len(addresses), func(Scan) error {
			pruned = true
			return nil
		}, addresses, since.UnixMilli())
		return err
	})
	return pruned, err
}
