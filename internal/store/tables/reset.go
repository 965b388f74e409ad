package tables

import (
	"context"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// holdReset locks the mark for one step of a reset. endReset is the last step.
	whileResetting = ` where part = $1 and generation = $2 and resetting = 1`
	holdReset      = `update index_marks set resetting = 1` + whileResetting
	endReset       = `update index_marks set resetting = 0` + whileResetting
	// A segment that is only partly valid becomes a range.
	rangeStraddlers = insertRange + `select address, min(first_position), cast($2 as bigint), min(workspace), cast($3 as bigint)
		from segments where part = $1 and first_position <= $2 and last_position > $2 group by address` + widenRange
	dropCopiesAbove = `delete from message_copies where ` + someCopies + `part = $1 and position > $2 limit $3)`

	selectSegmentsAbove  = `select distinct address from segments where part = $1 and last_position > $2 and address > $3 order by address limit $4`
	selectPositionsAbove = `select address from positions where position > $1 and address > $2 order by address limit $3`
	selectRetriesAbove   = `select distinct address from retries where position > $1 and address > $2 order by address limit $3`
	selectPoolAddresses  = `select address from pools where address > $1 order by address limit $2`
)

var (
	dropSegments = &Bulk{
		Row:  `delete from segments where address = $1 and last_position > $2`,
		Rows: `delete from segments where address = any($1::text[]) and last_position > $2`,
	}
	lowerPositions = &Bulk{
		Row:  `update positions set position = $2 where address = $1 and position > $2`,
		Rows: `update positions set position = $2 where address = any($1::text[]) and position > $2`,
	}
	dropRetries = &Bulk{
		Row:  `delete from retries where address = $1 and position > $2`,
		Rows: `delete from retries where address = any($1::text[]) and position > $2`,
	}
)

// ResetIndex implements [store.Backlogs].
func (t *Tables) ResetIndex(ctx context.Context, mark store.IndexMark, owns func(address string) bool, lower func(*store.PoolState, int64) error) error {
	partition, valid := int64(mark.Partition), mark.Gap.First-1
	err := t.resetStep(ctx, holdReset, mark, func(w Writer) error {
		for _, query := range []string{dropIDsAbove, cutIDsAbove} {
			if _, err := w.Exec(query, partition, valid); err != nil {
				return err
			}
		}
		if _, err := w.Exec(dropWitnesses, partition); err != nil {
			return err
		}
		_, err := w.Exec(rangeStraddlers, partition, valid, t.now())
		if err != nil {
			return err
		}
		return cutListings(w, "part", partition, valid)
	})
	for dropped := int64(expireBatch); err == nil && dropped == expireBatch; {
		err = t.resetStep(ctx, holdReset, mark, func(w Writer) (err error) {
			dropped, err = w.Exec(dropCopiesAbove, partition, valid, expireBatch)
			return err
		})
	}
	if err != nil {
		return err
	}
	err = t.resetPages(ctx, mark, selectSegmentsAbove, []any{partition, valid}, func(w Writer, page []string) error {
		var losers []store.Commit
		for _, address := range page {
			if !strings.HasPrefix(address, "tb::") {
				losers = append(losers, store.Commit{Identity: address, Address: address})
			}
		}
		if err := t.commit(losers)(w); err != nil { // changes no stored position
			return err
		}
		_, err := w.Bulk(dropSegments, len(page), nil, page, valid)
		return err
	})
	if err != nil {
		return err
	}
	if err := t.lowerOwned(ctx, mark, owns, lower); err != nil {
		return err
	}
	return t.resetStep(ctx, endReset, mark, func(Writer) error { return nil })
}

// lowerOwned lowers the positions, pools and retries of a partition. The retries come last, because
// the claims of a pool may become retries until the pool is lowered.
func (t *Tables) lowerOwned(ctx context.Context, mark store.IndexMark, owns func(string) bool, lower func(*store.PoolState, int64) error) error {
	valid := mark.Gap.First - 1
	owned := func(page []string) []string {
		return slices.DeleteFunc(slices.Clone(page), func(address string) bool { return !owns(address) })
	}
	apply := func(b *Bulk, position int64) func(Writer, []string) error {
		return func(w Writer, page []string) error {
			page = owned(page)
			_, err := w.Bulk(b, len(page), nil, page, position)
			return err
		}
	}
	if err := t.resetPages(ctx, mark, selectPositionsAbove, []any{max(valid, 0)}, apply(lowerPositions, max(valid, 0))); err != nil {
		return err
	}
	err := t.resetPages(ctx, mark, selectPoolAddresses, nil, func(w Writer, page []string) error {
		for _, address := range owned(page) {
			if _, err := t.changePool(w, address, nil, func(p *store.PoolState, _ store.PoolRetries) error { return lower(p, valid) }); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return t.resetPages(ctx, mark, selectRetriesAbove, []any{valid}, apply(dropRetries, valid))
}

// resetPages runs a step of a reset for each page of the addresses that query selects. The query
// takes args, the address after which the page begins, and the size of a page.
func (t *Tables) resetPages(ctx context.Context, mark store.IndexMark, query string, args []any, step func(w Writer, page []string) error) error {
	for after := ""; ; {
		var page []string
		err := t.resetStep(ctx, holdReset, mark, func(w Writer) error {
			page = nil
			if err := w.Query(query, append(slices.Clip(args), after, expireBatch), appendText(&page)); err != nil {
				return err
			}
			return step(w, page)
		})
		if err != nil || len(page) < expireBatch {
			return err
		}
		after = page[len(page)-1]
	}
}

// resetStep runs step in a transaction that begins with guard, so that a slow gateway
// changes nothing after another one has finished the reset.
func (t *Tables) resetStep(ctx context.Context, guard string, mark store.IndexMark, step func(Writer) error) error {
	var held int64
	err := t.db.Transact(ctx, "reset the backlog index", func(w Writer) (err error) {
		if held, err = w.Exec(guard, int64(mark.Partition), mark.Generation); err != nil || held == 0 {
			return err
		}
		return step(w)
	})
	if err == nil && held == 0 {
		return store.ErrMarkMoved
	}
	return err
}
