// Package overload fills a gateway with waiting work through the Go SDK: backlogs, dead letters and
// queued tasks. Tests and screenshots of what an operator sees use it.
package overload

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// The workspace of the work, and the addresses that stand out in it.
const (
	Workspace = "acme"
	Largest   = "ag::acme::billing::eu"
	Oldest    = "ag::acme::archive::1"
	Failing   = "ag::acme::invoices::1"
)

// Environ is what the gateway needs. With it, the first nack makes a dead letter.
var Environ = []string{"AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_RETRY_MAX_ATTEMPTS=1"}

// Size is the amount of work. Addresses includes Largest, which gets LargestBacklog messages. The
// other addresses get one.
type Size struct{ Addresses, LargestBacklog, DeadLetters, Tasks int }

// Full is the size at which every list must answer within a second.
var Full = Size{Addresses: 100_000, LargestBacklog: 5_000, DeadLetters: 10_000, Tasks: 50_000}

// Messages returns the number of pending messages.
func (s Size) Messages() int { return s.Addresses - 1 + s.LargestBacklog }

// creators is how many sessions create tasks. A session creates one at a time.
const creators = 50

// Fill adds the work to the gateway at addr. token returns a token for all agents of an
// implementation in [Workspace]; it runs on the caller's goroutine.
func Fill(ctx context.Context, addr string, token func(implementation string) string, s Size) error {
	tokens := map[string]string{"shop": token("shop"), "invoices": token("invoices"), "planner": token("planner")}
	as := func(implementation, specifier string, handler client.Handler, do func(*client.Client) error) error {
		c, err := client.Connect(ctx, client.Options{
			Addr: addr, Token: tokens[implementation], Identity: client.Agent(Workspace, implementation, specifier), Handler: handler,
		})
		if err != nil {
			return err
		}
		return errors.Join(do(c), c.Close(ctx))
	}
	var failed atomic.Int64
	allFailed := make(chan struct{})
	fail := func(_ context.Context, m *client.Message) error {
		if failed.Add(1) == int64(s.DeadLetters) {
			close(allFailed)
		}
		return fmt.Errorf("invoice %s has no VAT number", m.ID)
	}
	err := as("shop", "1", nil, func(shop *client.Client) error {
		if _, err := shop.Send(ctx, Oldest, []byte(`{"archive":"2024"}`)); err != nil {
			return err
		}
		time.Sleep(2 * time.Millisecond) // ages have a resolution of 1 ms
		return errors.Join(
			send(ctx, shop, s.Addresses-2, "order", func(i int) string { return fmt.Sprintf("ag::acme::assistant::customer-%06d", i) }),
			send(ctx, shop, s.LargestBacklog, "payment", func(int) string { return Largest }),
			as("invoices", "1", fail, func(*client.Client) error {
				if err := send(ctx, shop, s.DeadLetters, "invoice", func(int) string { return Failing }); err != nil {
					return err
				}
				select {
				case <-allFailed:
					return nil
				case <-ctx.Done():
					return ctx.Err()
				}
			}))
	})
	if err != nil {
		return err
	}
	errs := make([]error, creators)
	var all sync.WaitGroup
	for n := range creators {
		all.Go(func() {
			errs[n] = as("planner", fmt.Sprint(n), nil, func(c *client.Client) (err error) {
				for i := n; i < s.Tasks && err == nil; i += creators {
					pool := [...]string{"render", "render", "render", "translate", "review"}[i%5]
					_, err = c.CreateTask(ctx, client.TaskSpec{Pool: pool, Type: pool + "-document", Metadata: map[string]string{"document": fmt.Sprint(i)}})
				}
				return err
			})
		})
	}
	all.Wait()
	return errors.Join(errs...)
}

// send sends n messages, with the ids kind-0 and so on, and waits for their receipts.
func send(ctx context.Context, c *client.Client, n int, kind string, to func(i int) string) error {
	pending := make([]*client.Pending, n)
	for i := range pending {
		var err error
		pending[i], err = c.SendAsync(ctx, to(i), fmt.Appendf(nil, `{%q:%d}`, kind, i), client.WithMessageID(fmt.Sprint(kind, "-", i)))
		if err != nil {
			return err
		}
	}
	for _, p := range pending {
		if _, err := p.Wait(ctx); err != nil {
			return err
		}
	}
	return nil
}
