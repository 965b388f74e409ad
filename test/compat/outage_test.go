package compat

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// ticker is an agent of testdata/ticker.
type ticker struct {
	address, effectsFile string
	waits                bool // its SDK waits for the log
}

func (k ticker) effects(t *testing.T) []string {
	t.Helper()
	return lines(string(try(os.ReadFile(k.effectsFile)).or(t)))
}

func (g *gateway) startTickers(t *testing.T, v version, commands shopCommands, waits bool) (tickers []ticker) {
	t.Helper()
	for sdk, line := range commands {
		s, name := g.newShop(t, v), sdk
		if !waits {
			name += "-released"
		}
		start(t, line[0], append(s.envWithToken(t, agentClaims(name)), "NAME="+name, fmt.Sprint("WAITS=", waits)), line[1:]...)
		for _, mode := range []string{"post", "send"} {
			tickers = append(tickers, ticker{client.Agent(workspace, name, mode).Address(), s.effectsFile + mode, waits})
		}
	}
	return tickers
}

// In each current SDK, posts and a handler's sends outlast an outage of the broker. The SDKs of 0.7.0,
// which take a throttled send as not stored, get their errors at once.
func TestSendsAcrossABrokerOutage(t *testing.T) {
	slow(t)
	released := releases[slices.IndexFunc(releases, func(r *release) bool { return r.name == "0.7.0" })]
	broker, program := testservices.NewBroker(t), try(current.gateway()).or(t)
	s := &servers{
		rabbitmq: broker.URL(), postgres: testservices.Postgres(t).URL(), redis: testservices.Redis(t).URL(),
		keyFile: testkey.File(t, testkey.New()),
	}
	// The receiver has a gateway of its own, so it gets only what the log has stored.
	sending, receiving := s.serve(t, program, "AETHER_INSTANCE_ID=a"), s.serve(t, program, "AETHER_INSTANCE_ID=b")
	front := &gateway{grpc: firstOpen(t, sending.grpc, receiving.grpc), http: firstOpen(t, sending.http, receiving.http), keyFile: s.keyFile}
	tickers := slices.Concat(
		front.startTickers(t, current, try(currentApplication("ticker")()).or(t), true),
		front.startTickers(t, released.version, try(released.application("ticker")()).or(t), false),
	)
	var lasts time.Duration // CI ends an outage as soon as the released SDKs have reported it
	if testtier.Long() {
		lasts = 15 * time.Second
	}
	t.Run("frozen", func(t *testing.T) { receiving.tickThrough(t, tickers, broker.Stop, broker.Cont, lasts) })
	t.Run("killed", func(t *testing.T) {
		testtier.OnlyLong(t, "the frozen broker")
		receiving.tickThrough(t, tickers, broker.Kill, broker.Start, lasts)
	})
	t.Run("moved", func(t *testing.T) {
		testtier.OnlyLong(t, "the frozen broker")
		moveAndContinue := func() {
			defer broker.Cont()
			t.Log("the senders' gateway has stopped:", sending.Stop(syscall.SIGTERM))
			<-time.After(lasts / 2) // the senders meet the outage on the other gateway too
		}
		receiving.tickThrough(t, tickers, broker.Stop, moveAndContinue, 0)
	})
}

// firstOpen returns an address that forwards each connection to the first target that accepts it.
func firstOpen(t *testing.T, targets ...string) string {
	t.Helper()
	l := try(net.Listen("tcp", "127.0.0.1:0")).or(t)
	testservices.Accept(t, l, func(from net.Conn) {
		defer from.Close()
		for _, target := range targets {
			if to, err := net.Dial("tcp", target); err == nil {
				go func() {
					io.Copy(to, from)
					to.Close()
				}()
				io.Copy(from, to)
				return
			}
		}
	})
	return l.Addr().String()
}

// tickThrough receives the tickers' numbers before, during and after one outage.
func (g *gateway) tickThrough(t *testing.T, tickers []ticker, begin, end func(), lasts time.Duration) {
	var mu sync.Mutex
	numbers := map[string][]string{}
	received := func(k ticker) []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(numbers[k.address])
	}
	receiver := try(g.connect(t, client.Options{
		Identity: client.Agent(workspace, "receiver", filepath.Base(t.Name())), Token: g.token(t, agentClaims("receiver")),
		Handler: func(_ context.Context, m *client.Message) error {
			mu.Lock()
			defer mu.Unlock()
			numbers[m.Source] = append(numbers[m.Source], string(m.Payload))
			return nil
		},
	})).or(t)
	stopFile := filepath.Join(t.TempDir(), "stop")
	for _, k := range tickers {
		check(t, os.WriteFile(k.effectsFile, nil, 0o600))
		try(receiver.Send(receiver.ctx, k.address, []byte(stopFile))).or(t)
		testwait.Eventually(t, k.address+" sends", func() bool { return len(received(k)) > 0 })
	}

	begin()
	over := time.After(lasts)
	end = sync.OnceFunc(end)
	defer end()
	for _, k := range tickers {
		testwait.Eventually(t, k.address+" reports the outage", func() bool { return k.waits || len(k.effects(t)) > 1 })
	}
	<-over
	end()
	for _, k := range tickers {
		before := len(received(k))
		testwait.Eventually(t, k.address+" continues", func() bool { return len(received(k)) > before+1 })
	}
	check(t, os.WriteFile(stopFile, nil, 0o600))

	for _, k := range tickers {
		var effects []string
		testwait.Eventually(t, k.address+" ends", func() bool {
			effects = k.effects(t)
			return slices.ContainsFunc(effects, func(line string) bool { return strings.HasPrefix(line, "end ") })
		})
		if !k.waits {
			if code := effects[1]; code != "ERR_UNAVAILABLE" && code != "ERR_PUBLISH_FAILED" {
				t.Errorf("%s failed with %s", k.address, code)
			}
			t.Logf("%s: %d failures", k.address, len(effects)-2)
			continue
		}
		if len(effects) != 2 {
			t.Errorf("%s must run once and without a failure: %v", k.address, slices.Compact(effects))
			continue
		}
		var want []string
		for n := range try(strconv.Atoi(strings.TrimPrefix(effects[1], "end "))).or(t) {
			want = append(want, strconv.Itoa(n))
		}
		testwait.Eventually(t, "the last number of "+k.address, func() bool { return slices.Contains(received(k), want[len(want)-1]) })
		equal(t, k.address, received(k), want)
		t.Logf("%s: %d messages", k.address, len(want))
	}
}
