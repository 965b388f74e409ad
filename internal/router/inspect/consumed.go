package inspect

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ErrNoBacklog reports that an address is not exclusive, so it has no backlog of its own.
var ErrNoBacklog = errors.New("inspect: the address has no backlog")

// consumed is where an address's backlog begins, according to the store. A connected session may be
// a second further.
type consumed struct {
	from    int64          // the first position that may be pending
	retries []store.Retry  // the pending messages before from
	done    map[int64]bool // by position: acknowledged beyond an open message
}

func (x *Inspector) consumed(ctx context.Context, a address.Address) (consumed, error) {
	all, err := x.consumedOfEach(ctx, []address.Address{a})
	if err != nil {
		return consumed{}, err
	}
	return all[0], nil
}

// consumedOfEach reads the store once for all addresses, and once more for each that has retries.
func (x *Inspector) consumedOfEach(ctx context.Context, list []address.Address) ([]consumed, error) {
	var keys []string
	marks := make([]store.IndexMark, len(list))
	for i, a := range list {
		if a.Mode() != address.Exclusive {
			return nil, ErrNoBacklog
		}
		var err error
		marks[i], err = x.partitionOf(a.String()).Index.Verify(ctx)
		if err != nil {
			return nil, fmt.Errorf("backlog index of %s: %w", a, err)
		}
		keys = append(keys, x.consumersOf(a)...)
	}
	stored, err := x.o.Store.Consumptions(ctx, keys)
	if err != nil {
		return nil, fmt.Errorf("committed positions: %w", err)
	}
	all := make([]consumed, len(list))
	for i, a := range list {
		position, known := x.highestPosition(a, stored)
		all[i].from = backlog.ConsumedUpTo(position, known, marks[i].Generation) + 1
		if !stored[a.String()].HasRetries {
			continue
		}
		rows, err := x.o.Store.Retries(ctx, a.String())
		if err != nil {
			return nil, fmt.Errorf("retries of %s: %w", a, err)
		}
		all[i].addRetries(rows)
	}
	return all, nil
}

func (c *consumed) addRetries(rows []store.Retry) {
	c.done = map[int64]bool{}
	for _, row := range rows {
		c.done[int64(row.Position)] = retry.MarksDone(&row, c.from-1)
	}
	c.retries = slices.DeleteFunc(rows, func(row store.Retry) bool { return int64(row.Position) >= c.from })
}

// CommittedUpTo returns the committed position of an exclusive address. For an event address, that
// of an engine for all workspaces counts too.
func (x *Inspector) CommittedUpTo(ctx context.Context, a address.Address) (position uint64, ok bool, err error) {
	stored, err := x.o.Store.Consumptions(ctx, x.consumersOf(a))
	position, ok = x.highestPosition(a, stored)
	return position, ok, err
}

// consumersOf returns the keys of the positions that count for an exclusive address.
func (x *Inspector) consumersOf(a address.Address) []string {
	key := a.String()
	if address.IsEvent(key) {
		return []string{key, backlog.AllEventsKey(x.o.Placement.Of(key))}
	}
	return []string{key}
}

func (x *Inspector) highestPosition(a address.Address, stored map[string]store.Consumption) (position uint64, known bool) {
	for _, key := range x.consumersOf(a) {
		position, known = max(position, stored[key].Position), known || stored[key].Known
	}
	return position, known
}
