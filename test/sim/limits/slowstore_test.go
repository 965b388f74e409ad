//go:build integration

package limits

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// A request that has begun must not wait behind the whole burst for its permit, or all of them time out.
func TestBurstOfChildrenIsMadeOnASlowDatabase(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		settings map[string]string
		want     string
	}{
		"default limit": {nil, "999 made, 501 over the limit"},
		"raised limit":  {map[string]string{"tasks.max_tree_calls": "2000"}, "1500 made, 0 over the limit"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: test.settings}, func(t *testing.T, w *world.World) {
				host, result := w.Host("planner"), make(chan string, 1)
				planner := host.MustConnect(client.Options{Identity: agent("1")})
				go planner.Serve(host.Context(), func(ctx context.Context, call *client.Call) error {
					result <- makeChildren(ctx, call, 1500)
					<-ctx.Done()
					return nil
				})
				user := w.Host("user").MustConnect(client.Options{Identity: client.User("alice", "1")})
				w.Gateways[0].SetLatency(20 * time.Millisecond)
				_, err := user.Call(t.Context(), planner.Address(), "")
				check(t, err)
				select {
				case got := <-result:
					if got != test.want {
						t.Errorf("%s; want %s", got, test.want)
					}
				case <-time.After(90 * time.Second):
					t.Error("the handler is still making its children")
				}
			})
		})
	}
}

func makeChildren(ctx context.Context, call *client.Call, n int) string {
	var made, limited atomic.Int32
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() {
			_, err := call.Call(ctx, "tb::"+world.Workspace+"::tool", strconv.Itoa(i))
			if err == nil {
				made.Add(1)
			} else if rejected, ok := errors.AsType[*client.Error](err); ok && rejected.Code == client.CodeCallLimit {
				limited.Add(1)
			}
		})
	}
	all.Wait()
	return fmt.Sprintf("%d made, %d over the limit", made.Load(), limited.Load())
}
