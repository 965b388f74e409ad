package redis

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// A pool with the address A that remains to be imported has these keys:
//
//	tb      zset  the addresses
//	tb:g:A  hash  floor; left and back bound a period without consumers
//	tb:o:A  hash  position -> "attempts:owner" of the open claims
//	tb:f:A  zset  the open claims without an owner
//	tb:m:A  hash  the gateways

// oldForever is the value of back while no consumer has returned.
const oldForever = 1<<53 - 1

var _ presence.PoolImport = (*Presence)(nil)

// Pools implements [presence.PoolImport].
func (p *Presence) Pools(ctx context.Context) ([]presence.OldPool, error) {
	if err := p.Status(); err != nil {
		return nil, err
	}
	addresses, err := p.client.ZRange(ctx, p.base+"tb", 0, -1).Result()
	if err != nil {
		return nil, p.wrapError(err)
	}
	var list []presence.OldPool
	for _, address := range addresses {
		var state, open *goredis.MapStringStringCmd
		// One transaction, because another gateway may be deleting the pool.
		_, err := p.client.TxPipelined(ctx, func(tx goredis.Pipeliner) error {
			state, open = tx.HGetAll(ctx, p.base+"tb:g:"+address), tx.HGetAll(ctx, p.base+"tb:o:"+address)
			return nil
		})
		if err != nil {
			return nil, p.wrapError(err)
		}
		if len(state.Val()) == 0 {
			continue
		}
		old, err := parseOldPool(address, state.Val(), open.Val())
		if err != nil {
			return nil, fmt.Errorf("pool %s in Redis: %w", address, err)
		}
		list = append(list, old)
	}
	return list, nil
}

func parseOldPool(address string, state, open map[string]string) (presence.OldPool, error) {
	var errs []error
	number := func(text string) int64 {
		n, err := strconv.ParseInt(text, 10, 64)
		errs = append(errs, err)
		return n
	}
	old := presence.OldPool{Address: address, Floor: number(state["floor"]), Open: map[uint64]int{}}
	if left, found := state["left"]; found {
		old.SkipFrom, old.SkipTo = number(left), number(state["back"])
		if old.SkipTo == oldForever {
			old.SkipTo = -1
		}
	}
	for position, claim := range open {
		attempts, _, _ := strings.Cut(claim, ":")
		old.Open[uint64(number(position))] = int(number(attempts))
	}
	return old, errors.Join(errs...)
}

// DeletePool implements [presence.PoolImport].
func (p *Presence) DeletePool(ctx context.Context, address string) error {
	_, err := p.client.TxPipelined(ctx, func(tx goredis.Pipeliner) error {
		for _, kind := range []string{"g", "o", "f", "m"} {
			tx.Del(ctx, p.base+"tb:"+kind+":"+address)
		}
		tx.ZRem(ctx, p.base+"tb", address)
		return nil
	})
	if err != nil {
		return p.wrapError(err)
	}
	return nil
}
