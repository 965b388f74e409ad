package inspect

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// surveyPage is the largest page of segments that a survey reads.
	surveyPage = 8192
	// A survey of the whole deployment counts some addresses one by one: up to surveyRanges with a
	// replayed range, and up to surveyUnstored with new messages.
	surveyRanges, surveyUnstored = 1024, 64
	// A survey looks indexPolls times, indexPoll apart, whether the index has become complete.
	indexPolls, indexPoll = 60, 50 * time.Millisecond
	// lastAddress sorts after every address.
	lastAddress = "\x7f"
)

// ErrIndexIncomplete reports that the backlog index lacks a part of the log, so that a survey would
// count too little.
var ErrIndexIncomplete = errors.New("the backlog index is being rebuilt")

// Surveyed is a backlog as a survey finds it.
type Surveyed struct {
	Backlog
	// Retrying counts the messages that wait for a retry. Count includes them.
	Retrying uint64
	// Workers is the number of a pool's workers.
	Workers int
	// NoEngine marks an event address for which no workflow engine has a position.
	NoEngine bool
}

// Survey passes visit every backlog of an address or a pool that has a message, in no order. It
// reads the whole stored index. The messages of the last few seconds, which that does not list yet,
// count only for a limited number of addresses. exact is false if older messages are missing as
// well, because the replayed ranges are too many or too long.
func (x *Inspector) Survey(ctx context.Context, from store.Census, visit func(Surveyed)) (exact bool, err error) {
	if err := x.awaitIndex(ctx); err != nil {
		return false, err
	}
	s := &survey{x: x, from: from, last: lastAddress, page: surveyPage, pools: map[string]*store.PoolState{}, singles: map[string]bool{}}
	s.visit = func(b Surveyed) {
		exact = exact && b.Exact
		visit(b)
	}
	x.AwaitOwn(ctx)
	unstored := x.Unstored()
	err = x.o.Pools.Each(ctx, func(state *store.PoolState) error {
		s.pools[state.Address] = new(*state)
		return nil
	})
	if err != nil {
		return false, err
	}
	ranges, err := from.RangeAddresses(ctx, "", surveyRanges+1)
	if err != nil {
		return false, err
	}
	for _, key := range slices.Concat(ranges, unstored) {
		if len(s.singles) < len(ranges)+surveyUnstored {
			s.singles[key] = true
		}
	}
	exact = len(ranges) <= surveyRanges
	if err = s.run(ctx); err == nil && !x.indexComplete() {
		err = ErrIndexIncomplete
	}
	return exact, err
}

func (x *Inspector) indexComplete() bool {
	return !slices.ContainsFunc(x.o.Partitions, func(p *Partition) bool { return !p.Index.Complete() })
}

// awaitIndex waits briefly for a complete index, which a gateway lacks for a moment after its start.
func (x *Inspector) awaitIndex(ctx context.Context) error {
	for polls := 0; !x.indexComplete(); polls++ {
		if polls == indexPolls {
			return ErrIndexIncomplete
		}
		if !delay.Sleep(ctx, indexPoll) {
			return ctx.Err()
		}
	}
	return nil
}

// AdjacentBacklogs is [Inspector.Backlogs] for a sorted page of the list of all addresses. It needs
// a few queries for the page, instead of a few for each address. An empty backlog may be missing.
// The caller has called [Inspector.AwaitOwn] before it made the list.
func (x *Inspector) AdjacentBacklogs(ctx context.Context, from store.Census, list []address.Address) (map[string]Backlog, error) {
	if len(list) == 0 || !x.indexComplete() {
		return x.Backlogs(ctx, list)
	}
	found, asked := map[string]Backlog{}, map[string]bool{}
	for _, a := range list {
		asked[a.String()] = true
	}
	s := &survey{
		x: x, from: from, first: list[0].String(), last: list[len(list)-1].String(), page: 2 * len(list), singles: map[string]bool{},
		visit: func(b Surveyed) { found[b.Address] = b.Backlog },
	}
	unstored := x.Unstored() // memory comes first: the indexer may move an address to the store meanwhile
	ranges, err := from.RangeAddresses(ctx, s.first, len(list))
	if err != nil {
		return nil, err
	}
	for _, key := range slices.Concat(ranges, unstored) {
		if asked[key] {
			s.singles[key] = true
		}
	}
	return found, s.run(ctx)
}

// survey counts the backlogs of the addresses from first to last.
type survey struct {
	x           *Inspector
	from        store.Census
	first, last string
	page        int
	pools       map[string]*store.PoolState // the pools to count
	singles     map[string]bool             // addresses with messages that the stored segments do not list
	visit       func(Surveyed)

	retries     map[string]store.RetryCount // of the addresses that were not visited yet
	generations map[*Partition]int64
	allEvents   map[string]uint64 // the positions of the engine for all workspaces
	noEngine    map[string]bool   // by event address
}

func (s *survey) run(ctx context.Context) error {
	if err := s.prepare(ctx); err != nil {
		return err
	}
	if err := s.countSegments(ctx); err != nil {
		return err
	}
	deadline := time.Now().Add(countTimeout)
	for key := range s.singles {
		t := counter{Backlog: Backlog{Address: key}, limit: math.MaxUint64, deadline: deadline}
		committed, known, err := s.x.o.Store.Position(ctx, key, key)
		if err != nil {
			return err
		}
		if after, ok := s.begin(&t, committed, known); ok {
			if err := s.x.count(ctx, &t, after); err != nil {
				return err
			}
			s.finish(t.Backlog)
		}
	}
	for _, key := range slices.Collect(maps.Keys(s.retries)) {
		if s.counts(key) {
			s.finish(Backlog{Address: key, Exact: true})
		}
	}
	return nil
}

func (s *survey) prepare(ctx context.Context) error {
	s.retries, s.generations, s.allEvents = map[string]store.RetryCount{}, map[*Partition]int64{}, map[string]uint64{}
	s.noEngine = map[string]bool{}
	for _, p := range s.x.o.Partitions {
		mark, err := p.Index.Verify(ctx)
		if err != nil {
			return fmt.Errorf("backlog index: %w", err)
		}
		s.generations[p] = mark.Generation
	}
	engines, err := s.x.o.Store.PositionsUnder(ctx, address.AllEvents)
	if err != nil {
		return err
	}
	for _, p := range engines {
		s.allEvents[p.Address] = p.Position
	}
	retries, err := s.from.CountRetries(ctx, s.first, s.last)
	s.dateRetries(ctx, retries)
	for _, c := range retries {
		s.retries[c.Address] = c
	}
	return err
}

// counts reports whether a key of the index is a backlog of this survey. The index lists events a
// second time, under the keys of the engine for all workspaces.
func (s *survey) counts(key string) bool {
	return !strings.HasPrefix(key, address.AllEvents) && (!address.IsPool(key) || s.pools[key] != nil)
}

// begin returns the position after which a backlog begins, given the position that its address has
// committed. ok is false if the survey does not count the address.
func (s *survey) begin(t *counter, committed uint64, known bool) (after int64, ok bool) {
	if !s.counts(t.Address) {
		return 0, false
	}
	if state := s.pools[t.Address]; state != nil {
		t.omit = store.Range{First: state.SkipFrom + 1, Last: state.SkipTo}
		return state.Floor, true
	}
	if address.IsEvent(t.Address) {
		all, has := s.allEvents[backlog.AllEventsKey(s.x.o.Placement.Of(t.Address))]
		committed, known = max(committed, all), known || has
		s.noEngine[t.Address] = !known
	}
	return backlog.ConsumedUpTo(committed, known, s.generations[s.x.partitionOf(t.Address)]), true
}

// countSegments counts the addresses that the stored index lists, apart from the singles.
func (s *survey) countSegments(ctx context.Context) error {
	var (
		t        counter
		add      func(backlog.Message) // nil while the segments of an address are passed over
		after    int64
		messages []backlog.Message
	)
	finish := func() {
		if add != nil {
			s.finish(t.Backlog)
		}
	}
	for at, limit := (store.PendingSegment{Address: s.first, Last: backlog.None}), s.page; ; limit = min(4*limit, surveyPage) {
		page, err := s.from.PendingSegments(ctx, at, limit)
		if err != nil {
			return err
		}
		for _, at = range page {
			if at.Address > s.last {
				break
			}
			if at.Address != t.Address {
				finish()
				t, add = counter{Backlog: Backlog{Address: at.Address, Exact: true}}, nil
				if from, ok := s.begin(&t, uint64(max(at.Committed, 0)), at.Committed >= 0); ok && !s.singles[at.Address] {
					after, add = from, s.x.adder(&t)
				}
			}
			if add == nil {
				continue
			}
			if messages, err = backlog.AppendMessages(messages[:0], at.Data, at.Sizes, after, math.MaxInt64); err != nil {
				return fmt.Errorf("backlog of %s: %w", at.Address, err)
			}
			for _, m := range messages {
				add(m)
			}
		}
		if len(page) < limit || at.Address > s.last {
			finish()
			return nil
		}
	}
}

// finish adds its retries to a backlog, and passes it on.
func (s *survey) finish(counted Backlog) {
	b := Surveyed{Backlog: counted, NoEngine: s.noEngine[counted.Address]}
	if r, ok := s.retries[b.Address]; ok {
		delete(s.retries, b.Address)
		b.Count, b.Retrying = b.Count+uint64(r.Retries), uint64(r.Retries)
		if sent := time.UnixMilli(r.OldestMS); b.Oldest.IsZero() || sent.Before(b.Oldest) {
			b.Oldest = sent
		}
	}
	if state := s.pools[b.Address]; state != nil {
		b.Workers = pool.Workers(state)
	}
	if b.Count > 0 || !b.Exact {
		s.visit(b)
	}
}
