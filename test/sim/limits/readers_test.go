//go:build integration

package limits

import (
	"context"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// A session has 1,024 subscriptions.
func TestClientThatAwaitsManyCallsReadsAnotherAnswer(t *testing.T) {
	inWorldWith(t, world.Options{}, func(t *testing.T, w *world.World) {
		serve := func(name string) {
			host := w.Host(name)
			go host.MustConnect(client.Options{Identity: agent(name)}).Serve(host.Context(), func(_ context.Context, call *client.Call) error {
				_, err := call.WriteString(call.Text)
				return err
			}, client.ServeConcurrency(256))
		}
		user := w.Host("user").MustConnect(client.Options{Identity: client.User("alice", "1")})
		ask := func(name, text string, patience time.Duration) {
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			var got string
			answer, err := user.Call(ctx, agent(name).String(), text)
			if err == nil {
				got, err = answer.Text(ctx)
			}
			if got != text || err != nil {
				t.Errorf("%s answered %q with %q, %v", name, text, got, err)
			}
		}
		serve("quick")
		var gathered sync.WaitGroup
		for i := range 1100 {
			gathered.Go(func() { ask("late", strconv.Itoa(i), time.Minute) })
		}
		time.Sleep(5 * time.Second)
		ask("quick", "now", time.Second)
		serve("late")
		gathered.Wait()
	})
}
