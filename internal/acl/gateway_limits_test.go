//go:build integration

package acl_test

import (
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func limited(o limits.Options) gatewaytest.Option {
	return func(g *gateway.Options) { g.Limits = o }
}

// limitedPair is two gateways on one log, one store and one Redis.
func limitedPair(t *testing.T, o limits.Options) (a, b *gatewaytest.Gateway) {
	t.Helper()
	redis, shared := redistest.Aged(t), gatewaytest.Shared(t)
	var starting sync.WaitGroup
	starting.Go(func() { a = gatewaytest.Start(t, shared, gatewaytest.WithRedis(t, redis.URL()), limited(o)) })
	starting.Go(func() { b = gatewaytest.Start(t, shared, gatewaytest.WithRedis(t, redis.URL()), limited(o)) })
	starting.Wait()
	if a == nil || b == nil {
		t.FailNow()
	}
	return a, b
}

// outcome is the result of one send.
type outcome struct {
	stored bool
	err    *aetherv1.ErrorResponse
}

// sendSome sends n messages and waits for the result of each.
func sendSome(p *gatewaytest.Peer, to string, n int) []outcome {
	for i := range n {
		p.Send(gatewaytest.Chat(to, fmt.Sprint(i), fmt.Sprint(i)))
	}
	list := make([]outcome, n)
	for range n {
		m := p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetReceipt() != nil || m.GetError() != nil })
		if r := m.GetReceipt(); r != nil {
			i, _ := strconv.Atoi(r.GetRequestId())
			list[i].stored = true
		} else {
			i, _ := strconv.Atoi(m.GetError().GetRequestId())
			list[i].err = m.GetError()
		}
	}
	return list
}

// The rate limit holds across two gateways. Only the offender is throttled, with a code and a retry
// delay, and no throttled message is stored.
func TestLimitOverTwoGateways(t *testing.T) {
	t.Parallel()
	const rate = 100
	a, b := limitedPair(t, limits.Options{Source: limits.Rate{Messages: rate}})
	const sink = "ag::w::sink::1"
	var senders sync.WaitGroup
	var mu sync.Mutex
	var (
		stored  int
		refused [2]time.Time  // when each sender began its last throttled batch
		stalled time.Duration // time in which the senders may have left the rate unused
	)
	stop := make(chan struct{})
	stopSenders := sync.OnceFunc(func() {
		close(stop)
		senders.Wait()
	})
	defer stopSenders()
	for i, g := range []*gatewaytest.Gateway{a, b} {
		window := gatewaytest.MustDial(t, g.Addr, g.UserToken("noisy", "w"), gatewaytest.UserInit("noisy", fmt.Sprint(i)))
		senders.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
				}
				const batch = 10
				began, ok := time.Now(), 0
				for _, o := range sendSome(window, sink, batch) {
					if o.stored {
						ok++
						continue
					}
					if e := o.err; e.GetCode() != "ERR_RATE_LIMITED" || !e.GetRetryable() || e.GetRetryAfterMs() < 1 || e.GetRetryAfterMs() > 10_000 ||
						e.GetDetails()["scope"] != "credential" || e.GetDetails()["unit"] != "messages" || e.GetDetails()["limit"] != fmt.Sprint(rate) {
						t.Errorf("refused with %v", e)
					}
				}
				mu.Lock()
				if stored += ok; ok < batch {
					if gap := time.Since(refused[i]); gap > time.Second && !refused[i].IsZero() {
						stalled += gap
					}
					refused[i] = began
				}
				mu.Unlock()
			}
		})
	}
	// spent waits until both senders are throttled, so that no unused burst enters the measurement.
	type reading struct {
		asked, at time.Time
		stored    int
		stalled   time.Duration
	}
	spent := func() reading {
		r := reading{asked: time.Now()}
		testwait.Eventually(t, "a refusal of both senders", func() bool {
			mu.Lock()
			defer mu.Unlock()
			r.at, r.stored, r.stalled = time.Now(), stored, stalled
			return refused[0].After(r.asked) && refused[1].After(r.asked)
		})
		return r
	}
	quiet := gatewaytest.MustDial(t, a.Addr, a.UserToken("quiet", "w"), gatewaytest.UserInit("quiet", "1"))
	spent()
	// Wait until the initial bursts of both gateways are paid back.
	settled := time.Now().Add(3 * time.Second)
	for n := 0; time.Now().Before(settled); n++ {
		if n < rate {
			if o := sendSome(quiet, sink, 1)[0]; !o.stored {
				t.Errorf("another client is throttled: %v", o.err)
			}
			mu.Lock()
			stored++
			mu.Unlock()
		}
		quiet.Heartbeat()
	}
	from := spent()
	<-time.After(5 * time.Second)
	to := spent()
	stopSenders()
	steady := to.stored - from.stored
	least, most := (to.asked.Sub(from.at) - (to.stalled - from.stalled)).Seconds(), to.at.Sub(from.asked).Seconds()
	if got := float64(steady); got < 0.9*rate*least-20 || got > 1.1*rate*most+20 {
		t.Errorf("%d messages were stored in %.2f to %.2f s, at a limit of %d per second", steady, least, most, rate)
	}
	t.Logf("%d messages in %.2f to %.2f s, %d in all", steady, least, most, stored)

	init := gatewaytest.AgentInit("w", "sink", "1")
	init.Delivery.MaxUnacked = 10_000
	reader := gatewaytest.MustDial(t, b.Addr, b.AgentToken("w", "sink"), init)
	quiet.Send(gatewaytest.Chat(sink, "last", "last"))
	got := 0
	for {
		m := reader.Message()
		if string(m.GetPayload()) == "last" {
			break
		}
		got++
	}
	if got != stored {
		t.Errorf("%d messages arrived, %d were stored", got, stored)
	}
}

// A workspace's rate limit has its own error code, and reconnecting on the other gateway does not
// reset it.
func TestWorkspaceRate(t *testing.T) {
	t.Parallel()
	a, b := limitedPair(t, limits.Options{Workspace: limits.Rate{Messages: 10}})
	try := func(g *gatewaytest.Gateway, user, workspace string) (stored int) {
		p := gatewaytest.MustDial(t, g.Addr, g.UserToken(user, workspace), gatewaytest.UserInit(user, "1"))
		for _, o := range sendSome(p, "ag::"+workspace+"::i::s", 30) {
			if o.stored {
				stored++
			} else if e := o.err; e.GetCode() != "ERR_WORKSPACE_RATE_LIMITED" || e.GetRetryAfterMs() < 1 || e.GetDetails()["scope"] != "workspace" {
				t.Errorf("refused with %v", e)
			}
		}
		if err := p.Leave(); status.Code(err) != codes.Unknown && err.Error() != "EOF" {
			t.Errorf("the stream ended with %v", err)
		}
		return stored
	}
	began := time.Now()
	total := try(a, "one", "w") + try(b, "two", "w") + try(a, "three", "w")
	// Usage that one gateway has not reported yet may pass again on the other. It is paid back
	// later.
	const unreported = 10
	if most := 20 + 10*time.Since(began).Seconds()*1.1 + unreported; float64(total) > most || total < 20 {
		t.Errorf("%d messages passed, at most %.0f should", total, most)
	}
	if n := try(b, "four", "other"); n < 20 {
		t.Errorf("another workspace is limited to %d", n)
	}
}

// Sessions are counted over both gateways.
func TestSessionsOverTwoGateways(t *testing.T) {
	t.Parallel()
	a, b := limitedPair(t, limits.Options{WorkspaceSessions: 4, SourceSessions: 3})
	var peers []*gatewaytest.Peer
	for i, g := range []*gatewaytest.Gateway{a, b, a} {
		peers = append(peers, gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", fmt.Sprint(i))))
	}
	refused := func(g *gatewaytest.Gateway, user string) {
		t.Helper()
		_, err := gatewaytest.Dial(t, g.Addr, g.UserToken(user, "w"), gatewaytest.UserInit(user, "x"))
		if status.Code(err) != codes.ResourceExhausted {
			t.Errorf("got %v", err)
		}
	}
	refused(b, "u")
	peers = append(peers, gatewaytest.MustDial(t, b.Addr, b.UserToken("v", "w"), gatewaytest.UserInit("v", "1")))
	refused(a, "w")
	if n := b.Sessions.Stats().OverSessionLimit.Load() + a.Sessions.Stats().OverSessionLimit.Load(); n != 2 {
		t.Errorf("%d are counted as rejected", n)
	}
	// A resumed session takes its predecessor's place in the count.
	init := gatewaytest.UserInit("v", "1")
	init.ResumeSessionId = peers[3].SessionID()
	gatewaytest.MustDial(t, a.Addr, a.UserToken("v", "w"), init)
	_ = peers[0].Leave()
	deadline := time.Now().Add(waitLimit)
	for {
		_, err := gatewaytest.Dial(t, b.Addr, b.UserToken("w", "w"), gatewaytest.UserInit("w", "x"))
		if err == nil {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("rejected below the limit: %v", err)
		}
	}
}
