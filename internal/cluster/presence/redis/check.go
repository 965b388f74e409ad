package redis

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"strings"

	goredis "github.com/redis/go-redis/v9"
)

//go:embed lua/rights.lua
var rightsSource string

var rightsScript = goredis.NewScript(rightsSource)

// ACL holds the rules that a Redis user needs, in the form of ACL SETUSER.
const ACL = "~{aether}:* &{aether}:* +@read +@write +@scripting +@pubsub +@transaction -@dangerous +info +time +ping +select"

func permanentError(format string, args ...any) error {
	return &redisError{text: fmt.Sprintf(format, args...), permanent: true}
}

// checkServer checks that the server can hold leases, and that the user has all rights for that.
// Otherwise the gateway would start and fail later. It returns the server's INFO.
func (p *Presence) checkServer(ctx context.Context) (serverInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*p.server.timeout)
	defer cancel()
	text, err := p.beatClient.Info(ctx).Result()
	if err != nil {
		return "", p.checkFailure(ctx, "run INFO, by which the gateway detects a restart or a failover", err)
	}
	info := serverInfo(text)
	if err := p.checkMode(ctx, info); err != nil {
		return "", err
	}
	missing, err := rightsScript.Run(ctx, p.beatClient, []string{p.base}).StringSlice()
	if err != nil {
		return "", p.checkFailure(ctx, "run scripts on the gateway's keys", err)
	}
	subscription := p.client.Subscribe(ctx)
	defer subscription.Close()
	if err = subscription.Subscribe(ctx, p.base+"probe"); err == nil {
		_, err = subscription.Receive(ctx)
	}
	if err != nil {
		return "", p.checkFailure(ctx, "subscribe to the gateway's channels", err)
	}
	if len(missing) > 0 {
		return "", missingRights("run " + strings.Join(missing, ", ") + " on the gateway's keys and channels")
	}
	return info, nil
}

// checkMode rejects a Sentinel and a sharded cluster. A cluster with one shard has every slot, and
// works.
func (p *Presence) checkMode(ctx context.Context, info serverInfo) error {
	if info.field("redis_mode") == "sentinel" || info.field("server_mode") == "sentinel" {
		return permanentError("the server is a Sentinel: list it in redis.sentinel_urls, and put the master's name in redis.url")
	}
	if info.field("cluster_enabled") != "1" {
		return nil
	}
	text, err := p.beatClient.ClusterInfo(ctx).Result()
	if err != nil && !isPermanent(err) {
		return p.wrapError(err)
	}
	if serverInfo(text).field("cluster_size") != "1" {
		return permanentError("Redis Cluster is not supported: use a single server, or Sentinel for failover (redis.sentinel_urls)")
	}
	return nil
}

func missingRights(action string) error {
	return permanentError("the user may not %s; give it the ACL rules %s", action, ACL)
}

// checkFailure returns the error for a failed step of checkServer.
func (p *Presence) checkFailure(ctx context.Context, action string, err error) error {
	switch {
	case goredis.HasErrorPrefix(err, "NOPERM"), goredis.HasErrorPrefix(err, "unknown command"):
		return missingRights(action)
	case len(p.server.sentinels) > 0 && errors.Is(err, goredis.Nil):
		return &redisError{text: fmt.Sprintf("the Sentinels monitor no master named %q: put its name in redis.url", p.server.master), permanent: p.unknownMaster(ctx)}
	}
	return p.wrapError(err)
}

// unknownMaster reports whether every Sentinel answers, and none knows the master.
func (p *Presence) unknownMaster(ctx context.Context) bool {
	for _, o := range p.server.sentinels {
		own := *o
		sentinel := goredis.NewSentinelClient(&own)
		err := sentinel.GetMasterAddrByName(ctx, p.server.master).Err()
		_ = sentinel.Close()
		if !errors.Is(err, goredis.Nil) {
			return false
		}
	}
	return true
}

// serverInfo is the response to INFO.
type serverInfo string

// field returns one value, or "".
func (i serverInfo) field(name string) string {
	_, rest, _ := strings.Cut("\n"+string(i), "\n"+name+":")
	value, _, _ := strings.Cut(rest, "\r\n")
	return value
}

// evicts reports whether the server would discard leases when its memory is full.
func (i serverInfo) evicts() bool { return strings.HasPrefix(i.field("maxmemory_policy"), "allkeys-") }
