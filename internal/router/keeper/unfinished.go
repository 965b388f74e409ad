package keeper

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// segmentPage bounds a read of segments. groupMessages and groupBytes bound the decoded segments that are
	// handled together, apart from the last one.
	segmentPage               = 1024
	groupMessages, groupBytes = 16 << 10, 64 << 20
	// lastAddress sorts after every address.
	lastAddress = "\x7f"
)

// consumer is an address, a pool or a forwarder that waits for messages.
type consumer struct {
	key string
	// workspace and user are those in its address, or empty.
	workspace, user string
	// forwards is true for a route or a trigger.
	forwards bool
	// consumed is its stored position, or [backlog.None].
	consumed int64
}

// consumerOf describes the consumer with a key. consumed is a result of [store.Unfinished.Consumed], or nil.
func consumerOf(key string, consumed map[string]int64) *consumer {
	c := &consumer{key: key, forwards: strings.HasPrefix(key, backlog.RoutePrefix), consumed: positionIn(consumed, key)}
	if a, err := address.Parse(key); err == nil {
		c.workspace, c.user = a.Workspace(), a.UserID()
	}
	return c
}

// positionIn returns a consumer's position, or [backlog.None]. A reset of the index stores 0 for a consumer that has
// finished nothing, so 0 counts as none.
func positionIn(consumed map[string]int64, key string) int64 {
	return cmp.Or(consumed[key], backlog.None)
}

// moment holds the time and the first position of the log, so that one pass judges all its messages by the same values.
type moment struct {
	k            *Keeper
	nowMS, first int64
}

func (p *Partition) now() moment { return moment{p.k, p.k.o.Now().UnixMilli(), p.first()} }

// waits reports whether a consumer would still receive a message, provided that the message exists. It is the one rule
// for an unfinished message: copies, counts, losses and gap notices all follow it.
func (at moment) waits(c *consumer, m *backlog.Sized) bool {
	expired := m.ExpiresMS != 0 && at.nowMS > m.ExpiresMS
	if m.Position <= c.consumed || m.Duplicate || expired {
		return false
	}
	owner := c.workspace
	if c.user != "" || c.forwards {
		owner = m.Workspace
	}
	erased := c.user != "" && at.k.o.Workspaces.ErasedSince(c.user, time.UnixMilli(m.TimeMS))
	return !erased && (owner == "" || !at.k.o.Workspaces.Deleted([]byte(owner), m.Era))
}

// charges reports whether an unfinished message counts against the quota. One to a removed member does not, because
// her windows skip it. It keeps its copy, because she gets it if she is added again before the window connects.
func (at moment) charges(c *consumer, m *backlog.Sized) bool {
	return at.exists(&m.Message) && at.waits(c, m) && (c.user == "" || !at.k.o.Workspaces.Removed(c.user, m.Workspace))
}

// aged reports whether a message is older than the retention.
func (at moment) aged(m *backlog.Message) bool {
	return at.k.o.MaxAge > 0 && m.TimeMS < at.nowMS-at.k.o.MaxAge.Milliseconds()
}

// exists reports whether the log or the store has a message.
func (at moment) exists(m *backlog.Message) bool {
	return m.Position >= at.first || m.Copied && !at.aged(m)
}

// Existing returns a test whether the log or the store still has a message of the backlog index.
func (p *Partition) Existing() func(backlog.Message) bool {
	at := p.now()
	return func(m backlog.Message) bool { return at.exists(&m) }
}

// list is a decoded segment or listing.
type list struct {
	*consumer
	row      store.Segment
	messages []backlog.Sized
	// changed reports that a message was measured or copied, so that the row must be stored again.
	changed bool
}

// each yields the messages within the row's bounds. A listing that was cut short still has the others in its data.
func (l *list) each(yield func(*backlog.Sized) bool) {
	for i := range l.messages {
		m := &l.messages[i]
		if m.Position >= l.row.First && m.Position <= l.row.Last && !yield(m) {
			return
		}
	}
}

// eachGroup passes visit the unconsumed lists that overlap a range, ordered by their first positions.
func (p *Partition) eachGroup(ctx context.Context, r store.Range, visit func([]*list) error) error {
	for after := (store.Segment{First: backlog.None}); ; {
		rows, err := p.k.o.Store.SegmentsIn(ctx, p.id, r, after, segmentPage)
		if err == nil {
			err = p.visitRows(ctx, rows, visit)
		}
		if err != nil || len(rows) < segmentPage {
			return err
		}
		after = rows[len(rows)-1]
	}
}

// visitRows decodes the rows that their consumers have not passed, and passes them to visit in bounded groups.
func (p *Partition) visitRows(ctx context.Context, rows []store.Segment, visit func([]*list) error) error {
	consumers := map[string]*consumer{}
	for i := range rows {
		consumers[rows[i].Address] = nil
	}
	consumed, err := p.k.o.Store.Consumed(ctx, p.id, slices.Collect(maps.Keys(consumers)))
	if err != nil {
		return err
	}
	for key := range consumers {
		consumers[key] = consumerOf(key, consumed)
	}
	rows = slices.DeleteFunc(slices.Clone(rows), func(row store.Segment) bool { return row.Last <= consumers[row.Address].consumed })
	for len(rows) > 0 {
		var group []*list
		for count, size := 0, 0; len(rows) > 0 && count < groupMessages && size < groupBytes; rows = rows[1:] {
			l := &list{consumer: consumers[rows[0].Address], row: rows[0]}
			l.messages, err = backlog.Decode(l.row.Data, l.row.Sizes)
			if err != nil {
				p.k.o.Logger.Error("skipping a malformed segment of the backlog index", "address", l.key, "position", l.row.First)
			}
			for m := range l.each {
				count, size = count+1, size+m.Bytes
			}
			group = append(group, l)
		}
		err = visit(group)
		if err != nil {
			return err
		}
	}
	return nil
}

// outstanding is a retry or a claimed job. Its consumer's position does not apply to it.
type outstanding struct {
	*consumer
	position int64
}

// readOutstanding returns the retries and claims of the addresses from first to last, ordered by position.
func (k *Keeper) readOutstanding(ctx context.Context, first, last string) (all []outstanding, err error) {
	for more := true; more; more = first != "" {
		var page store.Outstanding
		page, first, err = k.o.Store.Outstanding(ctx, first, last)
		if err != nil {
			return nil, err
		}
		for i := range page.Pools {
			state := &page.Pools[i]
			page.Retries[state.Address] = append(page.Retries[state.Address], pool.Claimed(state)...)
		}
		for key, positions := range page.Retries {
			c := consumerOf(key, nil)
			for _, position := range positions {
				all = append(all, outstanding{c, position})
			}
		}
	}
	slices.SortFunc(all, func(a, b outstanding) int { return cmp.Compare(a.position, b.position) })
	return all, nil
}

// uncopiedOutstanding returns the retries and claims in a range of the partition that have no copy.
func (p *Partition) uncopiedOutstanding(ctx context.Context, r store.Range) (uncopied []outstanding, err error) {
	all, err := p.k.readOutstanding(ctx, "", lastAddress)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(o outstanding) bool { return o.position < r.First || o.position > r.Last || !p.Owns(o.key) })
	for page := range slices.Chunk(all, segmentPage) {
		positions := make([]int64, len(page))
		for i, o := range page {
			positions[i] = o.position
		}
		copies, err := p.k.o.Store.CopiesAt(ctx, p.id, positions)
		if err != nil {
			return nil, err
		}
		copied := positionSet{}
		for _, c := range copies {
			// A retry cannot rely on a forwarder's copy, which is deleted as soon as the forwarder has passed it.
			if !strings.HasPrefix(c.Address, backlog.RoutePrefix) {
				copied.add(c.Position)
			}
		}
		uncopied = append(uncopied, slices.DeleteFunc(page, func(o outstanding) bool { return copied.has(o.position) })...)
	}
	return uncopied, nil
}

// positionSet is a set of positions, with 64 neighbours in each word.
type positionSet map[int64]uint64

func (s positionSet) has(position int64) bool { return s[position/64]&(1<<(position%64)) != 0 }

// add reports whether the position is new.
func (s positionSet) add(position int64) bool {
	known := s.has(position)
	s[position/64] |= 1 << (position % 64)
	return !known
}

// forgetBelow frees the memory of the positions that no later list can have.
func (s positionSet) forgetBelow(position int64) {
	maps.DeleteFunc(s, func(word int64, _ uint64) bool { return word < position/64 })
}
