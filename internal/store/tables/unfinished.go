package tables

import (
	"context"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Unfinished = (*Tables)(nil)

// outstandingPage is the number of retries after which a page of [Tables.Outstanding] ends with its address.
const outstandingPage = 4096

const (
	listedColumns = `address, first_position, last_position, data, sizes`
	withinPage    = ` and first_position <= $3 and (first_position, address) > ($4, $5)`
	inPartition   = ` where part = $1 and last_position >= $2` + withinPage
	inLogOrder    = ` order by first_position, address limit $6`
	// withoutEvents is the condition of the index segments_by_position.
	withoutEvents = ` and substr(address, 1, 7) <> 'event::'`

	// wasRead holds for a position unless only operators and resets have stored it. A reset stores 0 with epoch 0.
	wasRead = `(positions.epoch <> positions.unread_epoch or positions.epoch = 0 and positions.position > 0)`
	// selectRanges omits the events for which no engine waits. The engine of all workspaces reads every partition.
	selectRanges = `select address, position, last_position from notes n where last_position is not null and (address not like 'event::%'
		or exists (select 1 from positions where positions.identity = n.address and positions.address = n.address and ` + wasRead + `)
		or exists (select 1 from positions where positions.address > 'event::*/' and positions.address < 'event::*0' and ` + wasRead + `))`

	// Only a workspace's own engine deletes the segments of its events, so most of them may be finished.
	// withAwaitedEvents steps through the event addresses in the primary key, and finds where the unfinished
	// segments of each begin.
	withAwaitedEvents = `with recursive event_addresses (name) as (
			select (select address from segments where address > 'event::' and address < 'event:;' order by address limit 1)
			union all select (select address from segments where address > name and address < 'event:;' order by address limit 1)
				from event_addresses where name is not null),
		engines as materialized (select name,
				(select max(position) from positions where identity = name and address = name or identity = $7 and address = $7
					having count(case when ` + wasRead + ` then 1 end) > 0) as consumed
			from event_addresses where name <> $7 and (select part from segments where address = name order by last_position limit 1) = $1),
		awaited as materialized (select name, case when consumed >= $2 then consumed + 1 else $2 end as low from engines where consumed is not null) `
	ofAwaited = ` address = name and last_position >= low`
	// Both forms read at most a page of each address. Its first segment may precede the page.
	awaitedEventsLateral = `awaited, lateral (select * from segments where` + ofAwaited + withinPage + ` order by last_position limit $6) s`
	awaitedEventsJoined  = `awaited cross join segments where` + ofAwaited + withinPage + ` and last_position <=
		coalesce((select last_position from segments where` + ofAwaited + ` order by last_position limit 1 offset $6), 9223372036854775807)`

	consumedColumns = `select k.a,
		(select position from positions p where p.identity = k.a and p.address = k.a),
		(select position from positions p where p.identity = $2 and p.address = $2 and k.a like 'event::%'),
		(select floor from pools p where p.address = k.a),
		(select position from forwarders f join positions p on p.identity = f.identity and p.address = f.position_key where f.address = k.a)`

	selectPageEnd = `select address from retries where address >= $1 and address <= $2 order by address limit 1 offset $3`
	// selectOutstanding is one statement, because a job moves between the claims and the retries in both directions.
	selectOutstanding = `select address, position, '' from retries where address >= $1 and address <= $2
			and (done_ahead = 0 or nacks + crashes + delivered > 0)
		union all select address, 0, members from pools where address >= $1 and address <= $2 and members <> ''`
)

var (
	// The key of selectSegmentsIn is [Options.Lateral].
	selectSegmentsIn = map[bool]string{true: segmentsInWith(awaitedEventsLateral), false: segmentsInWith(awaitedEventsJoined)}
	selectSegmentsOf = `select * from (select ` + listedColumns + `, workspace, false` + overlapping("segments") + ` limit $4) s
		union all select * from (select ` + listedColumns + `, '', true` + overlapping("listings") + ` limit $4) l order by last_position limit $4`
	selectConsumed = &Bulk{
		Row:  consumedColumns + ` from (select $1 as a) k`,
		Rows: consumedColumns + ` from unnest($1::text[]) as k (a)`,
	}
	setSegmentSizes, setListingSizes = setSizesIn("segments"), setSizesIn("listings")
)

// segmentsInWith returns the query of [Tables.SegmentsIn] for one way to select the unfinished events.
func segmentsInWith(awaitedEvents string) string {
	return withAwaitedEvents + `select * from (select ` + listedColumns + `, workspace, false from segments` + inPartition + withoutEvents + inLogOrder + `) s
		union all select * from (select ` + listedColumns + `, workspace, false from ` + awaitedEvents + inLogOrder + `) e
		union all select * from (select ` + listedColumns + `, '', true from listings` + inPartition + inLogOrder + `) l` + inLogOrder
}

// overlapping selects the rows of the address $1 from the position $2 on, up to the first that reaches $3.
func overlapping(table string) string {
	return ` from ` + table + ` where address = $1 and last_position >= $2 and last_position <=
		coalesce((select min(last_position) from ` + table + ` where address = $1 and last_position >= $3), $3) order by last_position`
}

// setSizesIn waits for no row, because a commit deletes segments in another order.
func setSizesIn(table string) *Bulk {
	return &Bulk{
		Row: `update ` + table + ` set sizes = $3 where address = $1 and last_position = $2 and data = $4`,
		Rows: `update ` + table + ` set sizes = free.z from (select u.a, u.l, u.z
				from unnest($1::text[], $2::bigint[], $3::bytea[], $4::bytea[]) as u (a, l, z, d)
				join ` + table + ` s on s.address = u.a and s.last_position = u.l and s.data = u.d for update of s skip locked) free
			where address = free.a and last_position = free.l`,
	}
}

// allEventsKey names the position of the engine for all workspaces.
func allEventsKey(partition int) string { return "event::*/" + strconv.Itoa(partition) }

func listedTargets(s *store.Segment) []any {
	return []any{&s.Address, &s.First, &s.Last, &s.Data, &s.Sizes, &s.Workspace, &s.Listing}
}

// SegmentsIn implements [store.Unfinished].
func (t *Tables) SegmentsIn(ctx context.Context, partition int, r store.Range, after store.Segment, limit int) ([]store.Segment, error) {
	args := []any{int64(partition), max(r.First, after.First), r.Last, after.First, after.Address, limit + 1, allEventsKey(partition)}
	list, err := readRows(ctx, t, "list unfinished messages", selectSegmentsIn[t.o.Lateral], args, listedTargets)
	// A segment and a listing can have the same place in the order, and the next page would skip the second.
	if len(list) > limit && (list[limit].First != list[limit-1].First || list[limit].Address != list[limit-1].Address) {
		list = list[:limit]
	}
	return list, err
}

// SegmentsOf implements [store.Unfinished].
func (t *Tables) SegmentsOf(ctx context.Context, address string, r store.Range, limit int) ([]store.Segment, error) {
	if err := checkTexts(address); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "read a backlog", selectSegmentsOf, []any{address, r.First, r.Last, limit}, listedTargets)
}

// SetSizes implements [store.Unfinished].
func (t *Tables) SetSizes(ctx context.Context, log store.LogRef, list []store.Segment) error {
	step := func(b *Bulk, listings bool) Step {
		rows := slices.DeleteFunc(slices.Clone(list), func(s store.Segment) bool { return s.Listing != listings })
		return Step{Bulk: b, N: len(rows), Args: []any{
			columnOf(rows, func(s *store.Segment) string { return s.Address }),
			columnOf(rows, func(s *store.Segment) int64 { return s.Last }),
			columnOf(rows, func(s *store.Segment) []byte { return s.Sizes }),
			columnOf(rows, func(s *store.Segment) []byte { return s.Data }),
		}}
	}
	return t.inLog(ctx, "store the sizes of messages", log, func(w Writer) error {
		return w.Pipeline(step(setSegmentSizes, false), step(setListingSizes, true))
	})
}

// Consumed implements [store.Unfinished].
func (t *Tables) Consumed(ctx context.Context, partition int, addresses []string) (consumed map[string]int64, err error) {
	if err := checkTexts(addresses...); err != nil || len(addresses) == 0 {
		return nil, err
	}
	err = t.db.Read(ctx, "read consumed positions", func(r Reader) error {
		consumed = map[string]int64{}
		_, err := r.Bulk(selectConsumed, len(addresses), func(scan Scan) error {
			var key string
			var own, ofAllEvents, floor, ofForwarder *int64
			err := scan(&key, &own, &ofAllEvents, &floor, &ofForwarder)
			for _, position := range []*int64{own, ofAllEvents, floor, ofForwarder} {
				if position != nil {
					consumed[key] = max(consumed[key], *position)
				}
			}
			return err
		}, addresses, allEventsKey(partition))
		return err
	})
	return consumed, err
}

// Outstanding implements [store.Unfinished].
func (t *Tables) Outstanding(ctx context.Context, first, last string) (page store.Outstanding, next string, err error) {
	err = t.db.Read(ctx, "list retries and claims", func(r Reader) error {
		page, next = store.Outstanding{Retries: map[string][]int64{}}, ""
		end := last
		if first != last {
			limited, err := one(r, selectPageEnd, []any{first, last, outstandingPage}, &end)
			if err != nil {
				return err
			}
			if limited {
				next = end + "\x01" // no address has a control character
			}
		}
		return r.Query(selectOutstanding, []any{first, end}, func(scan Scan) error {
			var key, members string
			var position int64
			if err := scan(&key, &position, &members); err != nil {
				return err
			}
			if members == "" {
				page.Retries[key] = append(page.Retries[key], position)
				return nil
			}
			state := store.PoolState{Address: key}
			err := json.Unmarshal([]byte(members), &state.Members)
			page.Pools = append(page.Pools, state)
			return err
		})
	})
	return page, next, err
}

// Ranges implements [store.Unfinished].
func (t *Tables) Ranges(ctx context.Context) (map[string]store.Range, error) {
	rows, err := readRows(ctx, t, "list ranges", selectRanges, nil, func(s *store.Segment) []any { return []any{&s.Address, &s.First, &s.Last} })
	ranges := map[string]store.Range{}
	for _, row := range rows {
		ranges[row.Address] = store.Range{First: row.First, Last: row.Last}
	}
	return ranges, err
}
