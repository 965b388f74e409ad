//go:build release

package compat

import (
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// ticker is an agent of testdata/ticker.
type ticker struct {
	address, effectsFile string
	waits                bool // it waits for the log
}

func (k ticker) effects(t *testing.T) []string {
	t.Helper()
	return lines(string(try(os.ReadFile(k.effectsFile)).or(t)))
}

var tickerCommands = currentApplication("ticker")

func (g *gateway) startTickers(t *testing.T) (tickers []ticker) {
	t.Helper()
	for sdk, line := range try(tickerCommands()).or(t) {
		s := g.newShop(t, current)
		start(t, line[0], append(s.envWithToken(t, agentClaims(sdk)), "NAME="+sdk), line[1:]...)
		for mode, waits := range map[string]bool{"post": true, "send": true, "try": false} {
			tickers = append(tickers, ticker{client.Agent(workspace, sdk, mode).Address(), s.effectsFile + mode, waits})
		}
	}
	return tickers
}

// outageRun is two gateways on a broker of their own, and the tickers.
type outageRun struct {
	broker *testservices.Broker
	// The receiver has a gateway of its own, so it gets only what the log has stored.
	sending, receiving *gateway
	tickers            []ticker
}

func startOutageRun(t *testing.T) outageRun {
	t.Helper()
	r, program := outageRun{broker: testservices.NewBroker(t)}, testservices.Gateway(t)
	s := &servers{
		rabbitmq: r.broker.URL(), postgres: testservices.Postgres(t).URL(), redis: testservices.Redis(t).URL(),
		keyFile: testkey.File(t, testkey.New()),
	}
	r.sending, r.receiving = s.serve(t, program, "AETHER_INSTANCE_ID=a"), s.serve(t, program, "AETHER_INSTANCE_ID=b")
	front := &gateway{grpc: firstOpen(t, r.sending.grpc, r.receiving.grpc), http: firstOpen(t, r.sending.http, r.receiving.http), keyFile: s.keyFile}
	r.tickers = front.startTickers(t)
	return r
}

// In each SDK, posts and the sends that wait for the log outlast an outage of the broker. The outage ends as soon as
// the other sends have failed.
func TestSendsAcrossABrokerOutage(t *testing.T) {
	slow(t)
	r := startOutageRun(t)
	r.receiving.tickThrough(t, r.tickers, r.broker.Stop, r.broker.Cont, 0)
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
		try(receiver.Send(receiver.ctx(), k.address, []byte(stopFile))).or(t)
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
