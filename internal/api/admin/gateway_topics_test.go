//go:build integration

package admin_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// An operator sees the size and age of each backlog, and the rate of each address.
func TestTopics(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.CacheBytes, o.Placement.Partitions = 64<<10, 1 })
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	topics := func(prefix string, size int32) map[string]*adminv1.Topic {
		t.Helper()
		all := map[string]*adminv1.Topic{}
		for r := (&adminv1.ListTopicsRequest{Prefix: prefix, PageSize: size}); ; {
			page, err := op.ListTopics(gatewaytest.Within(t, waitLimit), r)
			if err != nil {
				t.Fatal(err)
			}
			for _, x := range page.GetTopics() {
				if all[x.GetTopic()] != nil {
					t.Errorf("%s is listed twice", x.GetTopic())
				}
				all[x.GetTopic()] = x
			}
			r.PageToken = page.GetNextPageToken()
			if r.PageToken == "" {
				return all
			}
		}
	}
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	gatewaytest.SendNumbers(user, 1, 5)
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "there"))
	user.Send(gatewaytest.Chat("ag::w::echo::there", "x", "x"))
	user.Send(gatewaytest.Chat("ga::w", "x", "y"))
	user.Receipt()
	user.Receipt()
	agent.Message()
	for _, size := range []int32{0, 1, 2} {
		got := topics("", size)
		for topic, want := range map[string]struct {
			waits     uint64
			connected bool
		}{gatewaytest.Echo: {5, false}, "ag::w::echo::there": {1, true}, "us::u::1": {0, true}, "ga::w": {0, false}} {
			x := got[topic]
			if x.GetBacklog() != want.waits || !x.GetBacklogExact() || x.GetConnected() != want.connected || (x.GetOldestUnreadMs() > 0) != (want.waits > 0) {
				t.Errorf("%s in pages of %d: %v", topic, size, x)
			}
			if sent := topic != "us::u::1"; (x.GetRate() > 0) != sent {
				t.Errorf("%s: rate %v", topic, x.GetRate())
			}
		}
	}
	if got := topics("ag::w::echo::t", 0); len(got) != 1 {
		t.Errorf("by a prefix: %v", got)
	}

	// The count stays exact when the messages have left the cache of recent entries.
	for i := range 10 {
		user.Send(gatewaytest.Chat("ag::w::echo::there", string(make([]byte, 50_000)), fmt.Sprint("far", i)))
		user.Receipt()
	}
	for range 10 {
		last := agent.Message()
		agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: last.GetDeliveryId()})
	}
	if x := topics(gatewaytest.Echo, 0)[gatewaytest.Echo]; x.GetBacklog() != 5 || !x.GetBacklogExact() || x.GetOldestUnreadMs() == 0 {
		t.Errorf("far behind: %v", x)
	}
	if _, err := op.ListTopics(gatewaytest.Within(t, waitLimit), &adminv1.ListTopicsRequest{Prefix: "a\x00"}); status.Code(err) != codes.InvalidArgument {
		t.Errorf("a prefix that is not valid text: %v", err)
	}
}

// A listing must not store the backlog index, or an open console would cause a write per poll.
func TestListingTopicsStoresNothing(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.Placement.Partitions = 1 })
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	const polls = 30
	began := time.Now()
	for sent := uint64(1); sent <= polls; sent++ {
		user.Send(gatewaytest.Chat(gatewaytest.Echo, "x", fmt.Sprint(sent)))
		user.Receipt()
		testwait.Eventually(t, "the listing counts the message", func() bool {
			page, err := op.ListTopics(gatewaytest.Within(t, waitLimit), &adminv1.ListTopicsRequest{Prefix: gatewaytest.Echo})
			return err == nil && len(page.GetTopics()) == 1 && page.GetTopics()[0].GetBacklog() == sent
		})
	}
	if n := g.Router.Stats().Segments.Load(); n > 2+uint64(time.Since(began)/(2*time.Second)) { // the indexer stores one every 2 s, and a late one can be just before the next
		t.Errorf("%d listings stored %d segments in %v", polls, n, time.Since(began))
	}
}

// laggingLog delays every entry on its way to a consumer.
type laggingLog struct{ streams.Driver }

func (l laggingLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	return l.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		time.Sleep(100 * time.Millisecond)
		handle(e)
	})
}

func TestListingHasAnAddressAfterItsFirstReceipt(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) { o.Driver = laggingLog{o.Driver} })
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	gatewaytest.SendNumbers(user, 1, 1)
	began := time.Now()
	page, err := op.ListTopics(gatewaytest.Within(t, waitLimit), &adminv1.ListTopicsRequest{Prefix: gatewaytest.Echo})
	check(t, err)
	// A listing waits for the tail for at most a second, which a stalled machine may exceed.
	if len(page.GetTopics()) != 1 && time.Since(began) < time.Second {
		t.Errorf("got %v", page)
	}
}
