//go:build integration

package state

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestACallChangesItsAgentsStateOnceInAStep(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var runs list[bool]
		p := s.start(newBank().Agent)
		go p.Run(s.t.Context(), func(ctx context.Context, call *client.Call) error {
			runs.add(call.Client() == p.Client)
			balance, err := client.RunStep(ctx, call, "deposit", func(ctx context.Context, call *client.Call) (int, error) {
				return agent.Request[int](ctx, call.Client(), call.Client().Address(), "deposit", 5)
			})
			if err != nil {
				return err
			}
			err = call.Sleep(ctx, time.Minute) // the handler is replayed after it
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(call, balance)
			return err
		})
		time.Sleep(settled)
		ctx, cancel := context.WithTimeout(s.t.Context(), 5*time.Minute)
		defer cancel()
		answer, err := s.sender.Call(ctx, ann, "")
		s.check(err)
		text, err := answer.Text(ctx)
		s.check(err)
		s.want("the answer, and the runs that had the client", []any{text, runs.all()}, "[5 [true true]]")
		s.wantAccount(`{"balance":5}`)
	})
}
