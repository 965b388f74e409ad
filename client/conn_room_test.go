package client

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// putNumbered begins writes in the order of their keys, from 0. The channel gets their outcomes.
func putNumbered(ctx context.Context, c *Client, count, size int) <-chan error {
	outcomes := make(chan error, count)
	for i := range count {
		go func() { outcomes <- c.Keys(KeySpace{}).Put(ctx, strconv.Itoa(i), make([]byte, size), 0) }()
		synctest.Wait()
	}
	return outcomes
}

func (p *peer) expectPuts(from, to int) (puts []*aetherv1.KVOperation) {
	p.t.Helper()
	for i := from; i < to; i++ {
		op := p.next().GetKvOp()
		if op.GetKey() != strconv.Itoa(i) {
			p.t.Fatalf("got the write of %q, want %d", op.GetKey(), i)
		}
		puts = append(puts, op)
	}
	p.quiet()
	return puts
}

func (p *peer) confirmPut(op *aetherv1.KVOperation) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Kv{Kv: &aetherv1.KVResponse{RequestId: op.GetRequestId(), Success: true}}})
}

func TestConcurrentWritesStayBelowTheGatewaysBounds(t *testing.T) {
	for name, test := range map[string]struct{ count, size, atOnce int }{
		"many":  {300, 0, 96},
		"large": {12, 500_000, 6},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				c, p := g.connect(g.options(), g.welcomePatiently)
				outcomes := putNumbered(t.Context(), c, test.count, test.size)
				puts := p.expectPuts(0, test.atOnce)
				for i := range test.count {
					p.confirmPut(puts[i])
					if err := <-outcomes; err != nil {
						t.Fatal(err)
					}
					puts = append(puts, p.expectPuts(len(puts), min(len(puts)+1, test.count))...)
				}
				g.close(c, p)
			})
		})
	}
}

func TestCreationsAndWritesShareTheRoom(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		ctx, cancel := context.WithCancel(t.Context())
		createNumbered(ctx, c, roomUnits, 0)
		first := p.expectCreation(0)
		for i := 1; i < roomUnits; i++ {
			p.expectCreation(i)
		}
		putNumbered(ctx, c, 2, 0)
		p.quiet()
		p.created(first)
		p.expectPuts(0, 1)
		cancel()
		g.close(c, p)
	})
}

func TestAnAbandonedRequestLeavesTheRoom(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		ctx, cancel := context.WithCancel(t.Context())
		outcomes := putNumbered(ctx, c, 5, 900_000) // the fourth gets a part of its units
		p.expectPuts(0, 3)
		cancel()
		codes := map[Code]int{}
		for range 5 {
			codes[CodeOf(<-outcomes)]++
		}
		if codes[CodeUnknownOutcome] != 3 || codes[CodeGaveUp] != 2 {
			t.Errorf("the writes have ended with %v", codes)
		}
		putNumbered(t.Context(), c, roomUnits, 0)
		for _, op := range p.expectPuts(0, roomUnits) {
			p.confirmPut(op)
		}
		g.close(c, p)
	})
}
