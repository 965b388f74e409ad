package redis

import (
	"context"
	"fmt"
	"strconv"
	"time"

	goredis "github.com/redis/go-redis/v9"
)

// Facts describe a Redis server that can hold leases.
type Facts struct {
	Version string
	// Replica is set if the server accepts no writes, and Evicts if it may discard leases.
	Replica, Evicts bool
	Replicas        int
	// NeedsReplica is set if a master that is cut off from its replicas stops accepting writes.
	NeedsReplica bool
	// Sentinels lists why Sentinels could not carry out a failover now.
	Sentinels []error
	// Gateways lists the [Options.ID] of the gateways with a current heartbeat.
	Gateways []string
}

// Inspect makes the checks of a starting gateway, and reads the facts. It touches no lease.
func Inspect(ctx context.Context, o Options) (Facts, error) {
	p, err := New(o)
	if err != nil {
		return Facts{}, err
	}
	defer p.Close(ctx)
	info, err := p.firstContact(ctx)
	if err != nil {
		return Facts{}, err
	}
	f := Facts{
		Version: info.field("redis_version"), Replica: info.field("role") == "slave", Evicts: info.evicts(),
		NeedsReplica: info.field("min_slaves_good_slaves") != "",
	}
	f.Replicas, _ = strconv.Atoi(info.field("connected_slaves")) // 0 if the server omits the field
	now, err := p.client.Time(ctx).Result()
	if err != nil {
		return Facts{}, p.wrapError(err)
	}
	beats, err := p.client.ZRangeWithScores(ctx, p.base+"boots", 0, -1).Result()
	if err != nil {
		return Facts{}, p.wrapError(err)
	}
	for _, beat := range beats {
		if now.Sub(time.UnixMilli(int64(beat.Score))) < p.o.TTL {
			f.Gateways = append(f.Gateways, fmt.Sprint(beat.Member))
		}
	}
	for _, o := range p.server.sentinels {
		sentinel := goredis.NewSentinelClient(o)
		if err := sentinel.CkQuorum(ctx, p.server.master).Err(); err != nil {
			f.Sentinels = append(f.Sentinels, fmt.Errorf("%s: %w", o.Addr, p.wrapError(err)))
		}
		_ = sentinel.Close()
	}
	return f, nil
}
