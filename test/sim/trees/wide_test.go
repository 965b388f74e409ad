//go:build integration

package trees

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/client"
)

// gather returns a handler that makes n children, reads all at once, and joins their answers.
func gather(name string, n int) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		var readers errgroup.Group
		texts := make([]string, n)
		for i := range n {
			readers.Go(func() error {
				child, err := call.Call(ctx, pool(name), fmt.Sprint(i))
				if err == nil {
					texts[i], err = child.Text(ctx)
				}
				return err
			})
		}
		err := readers.Wait()
		return say(call, strings.Join(texts, ""), err)
	}
}

// The parents read more children than a session may otherwise have subscriptions.
func TestWideTreesOnOneReplicaEnd(t *testing.T) {
	inScene(t, func(s *scene) {
		const children = 400
		s.serve("tool", func(_ context.Context, call *client.Call) error { return say(call, "x", nil) })
		allRead := time.Now().Add(5 * time.Second)
		s.serve("agent", func(ctx context.Context, call *client.Call) error {
			if call.ParentID == "" {
				return gather("agent", children)(ctx, call)
			}
			time.Sleep(time.Until(allRead))
			return gather("tool", 1)(ctx, call)
		})
		for _, answer := range []*client.Answer{s.call("agent"), s.call("agent"), s.call("agent")} {
			s.wantText(answer, strings.Repeat("x", children))
		}
	})
}

func TestParentOfManyChildrenReleasesItsSlot(t *testing.T) {
	inScene(t, func(s *scene) {
		const children = 100
		s.serveWith("front", func(ctx context.Context, call *client.Call) error {
			if call.Text != "" {
				return say(call, call.Text, nil)
			}
			readers := client.Branches[string]{}
			for i := range children {
				readers[fmt.Sprint(i)] = func(ctx context.Context) (string, error) {
					child, err := call.Call(ctx, pool("nap"), fmt.Sprint(i))
					if err != nil {
						return "", err
					}
					return child.Text(ctx)
				}
			}
			texts, err := client.All(ctx, call, readers)
			return say(call, strings.Join(slices.Collect(maps.Values(texts)), ""), err)
		}, client.ServeResumable(), client.ServeConcurrency(1))
		s.serve("nap", func(ctx context.Context, call *client.Call) error {
			return say(call, "z", call.Sleep(ctx, 30*time.Second))
		})
		wide := s.call("front")
		time.Sleep(time.Second)
		greeting, err := s.user("bob").Call(s.ctx, pool("front"), "hi", client.WithCallDeadline(20*time.Second))
		s.check(err)
		s.wantText(greeting, "hi")
		s.wantText(wide, strings.Repeat("z", children))
	})
}
