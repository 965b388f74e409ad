package client

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// createNumbered begins creations in the order of their keys, from 0, and waits for none.
func createNumbered(ctx context.Context, c *Client, count, size int) {
	for i := range count {
		go func() {
			_, _ = c.CreateTask(ctx, TaskSpec{Pool: "p", Key: strconv.Itoa(i), Payload: make([]byte, size)}) // the gateway's side is checked
		}()
		synctest.Wait()
	}
}

func (p *peer) expectCreation(number int) *aetherv1.CreateTaskRequest {
	p.t.Helper()
	r := p.next().GetCreateTask()
	if r.GetIdempotencyKey() != strconv.Itoa(number) {
		p.t.Fatalf("got the creation %q, want %d", r.GetIdempotencyKey(), number)
	}
	return r
}

func (p *peer) created(r *aetherv1.CreateTaskRequest) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskResponse{
		RequestId: r.GetRequestId(), Success: true, TaskId: r.GetIdempotencyKey(),
	}}})
}

func TestCreationsStayInOrderBelowTheGatewaysBounds(t *testing.T) {
	for name, test := range map[string]struct{ count, size, window int }{
		"many":  {1000, 0, 96},
		"large": {12, 500_000, 6},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				c, p := g.connect(g.options(), g.welcomePatiently)
				createNumbered(t.Context(), c, test.count, test.size)
				var open []*aetherv1.CreateTaskRequest
				for i := range test.window {
					open = append(open, p.expectCreation(i))
				}
				p.quiet()
				for i := range test.count {
					p.created(open[i])
					if len(open) < test.count {
						open = append(open, p.expectCreation(len(open)))
					}
				}
				g.close(c, p)
			})
		})
	}
}

func TestCreationsAreRetriedInOrder(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		const count = 20
		c, p := g.connect(g.options(), g.welcomePatiently)
		createNumbered(t.Context(), c, count, 0)
		for i := range count {
			r := p.expectCreation(i)
			if i > 0 && r.GetFollowsKey() != strconv.Itoa(i-1) {
				t.Errorf("the creation %d follows %q", i, r.GetFollowsKey())
			}
			p.refusal(r.GetRequestId(), string(CodeRateLimited), true)
		}
		for i := range count {
			p.expectCreation(i)
		}
		g.cut()
		p = g.welcomeWithout(extensionOrder)
		for i := range count {
			r := p.expectCreation(i)
			if r.GetFollowsKey() != "" {
				t.Error("a gateway without the extension gets its field")
			}
			p.created(r)
		}
		g.close(c, p)
	})
}

func TestAnAbandonedCreationHoldsNoneBack(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		ctx, cancel := context.WithCancel(t.Context())
		createNumbered(ctx, c, 100, 0)
		for i := range roomUnits {
			p.expectCreation(i)
		}
		cancel()
		synctest.Wait()
		createNumbered(t.Context(), c, 1, 0)
		p.created(p.expectCreation(0))
		g.close(c, p)
	})
}
