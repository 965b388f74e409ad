// Package redistest starts Redis servers for tests of gateways.
package redistest

import (
	"context"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// aged records an incarnation as the first heartbeat would, but with its grace period over.
const aged = `
local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')
redis.call('HSET', KEYS[1], 'id', ARGV[1], 'run', run, 'until', '0')`

// Aged starts a Redis like [testservices.Redis], in which gateways can take leases at once. On an
// empty Redis they would first wait one TTL for other gateways to register their leases. They also
// do so on this one after a restart.
func Aged(tb testing.TB) *testservices.RedisServer {
	tb.Helper()
	server := testservices.Redis(tb)
	client := goredis.NewClient(&goredis.Options{Addr: server.Addr()})
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := client.Eval(ctx, aged, []string{"{aether}:0:inc"}, "aged").Err(); err != nil && err != goredis.Nil { //nolint:errorlint // a nil answer
		tb.Fatalf("redistest: %v", err)
	}
	return server
}
