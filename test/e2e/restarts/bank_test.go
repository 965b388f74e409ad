//go:build release

package restarts

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var (
	accountCount = flag.Int("accounts", 1000, "the number of accounts that pass money to each other")
	onlyFaults   = flag.String("faults", "", "expose the accounts only to the faults whose description contains this text")
)

const (
	outage = 15 * time.Second
	// bankPatience bounds a wait, which can include several grace windows and the launch of every account.
	bankPatience = 5 * time.Minute
)

// bank is a deployment with two hosts of accounts, and a teller who orders payments.
type bank struct {
	testgateway.Deployment
	t        *testing.T
	began    time.Time
	gateways []*testgateway.Gateway
	hosts    [2]*testservices.Child
	releases [2]int // of the hosts
	// idle is how long an account stays without work. The hosts reach each gateway through its proxy.
	idle    time.Duration
	proxies [2]*faultproxy.Proxy
	shop    shop
	teller  *client.Client
	random  *rand.Rand
	// want has the accounts of an undisturbed run.
	want    []account
	sending sync.WaitGroup
}

// The gateways have their default settings.
func TestAccountsKeepTheirMoneyOrderAndTimersThroughAllFaults(t *testing.T) {
	broker, database, redis := testservices.NewBroker(t), testservices.NewPostgres(t), testservices.Redis(t)
	b := newBank(t, agent.DefaultIdle, "AETHER_RABBITMQ_STREAM_URL="+broker.URL(), "AETHER_POSTGRES_URL="+database.URL(), "AETHER_REDIS_URL="+redis.URL())
	b.during("no fault", func() {})
	b.during("a host gets the second release", func() { b.deploy(0, 2) })
	b.during("the other host is deployed again", func() { b.deploy(1, 1) })
	b.during("a host is killed", func() {
		b.hosts[0].Kill()
		b.startHost(0)
	})
	for _, g := range b.gateways {
		b.during("a gateway is killed", func() { must(t, g.Restart(syscall.SIGKILL)) })
	}
	b.during("a host is frozen until the other has its agents", func() {
		b.hosts[1].Signal(syscall.SIGSTOP)
		time.Sleep(75 * time.Second)
		b.hosts[1].Signal(syscall.SIGCONT)
	})
	for _, server := range []struct {
		name        string
		kill, start func()
	}{{"RabbitMQ", broker.Kill, broker.Start}, {"PostgreSQL", database.Kill, database.Start}, {"Redis", redis.Kill, redis.Start}} {
		b.during(server.name+" is unavailable", func() {
			server.kill()
			time.Sleep(outage)
			server.start()
		})
	}
	b.during("the second release is rolled back", func() { b.deploy(0, 1) })
	b.during("both hosts crash five times", b.crashWhileTimersAreDue)
	b.deploy(0, 2)
	b.deploy(1, 2)
	b.during("no fault", func() {})
	b.shop.summarise(t)
	b.wantNoDeadLetters()
}

// Most messages launch their account, so each fault meets launches in all their steps.
func TestAccountsThatKeepFallingIdleSurviveKillsAndCutConnections(t *testing.T) {
	b := newBank(t, 200*time.Millisecond, testgateway.Servers(t)...)
	b.during("the hosts' connections are cut", func() {
		for range 3 {
			b.proxies[0].Cut()
			b.proxies[1].Cut()
			time.Sleep(2 * time.Second)
		}
	})
	b.during("a host is killed", func() {
		b.hosts[0].Kill()
		b.startHost(0)
	})
	for _, g := range b.gateways {
		b.during("a gateway is killed", func() { must(t, g.Restart(syscall.SIGKILL)) })
	}
	b.wantNoDeadLetters()
}

func (b *bank) wantNoDeadLetters() {
	if letters := b.gateways[0].Operator(b.t).Run(b.t, "dead-letters", "list", "--timeout", "1m"); strings.Contains(letters, "ag::") {
		b.t.Errorf("there are dead letters:\n%s", letters)
	}
}

func newBank(t *testing.T, idle time.Duration, servers ...string) *bank {
	b := &bank{Deployment: testgateway.New(t, servers...), t: t, idle: idle, random: rand.New(rand.NewPCG(1, 2)), began: time.Now(), releases: [2]int{1, 1}}
	b.gateways = b.NewCluster(t)
	testgateway.StartAll(t, b.gateways...)
	for i, g := range b.gateways {
		b.proxies[i] = faultproxy.New(t, g.GRPC)
	}
	operator := b.gateways[0].Operator(t)
	operator.Run(t, "workspace", "create", workspace, "--timeout", "1m")
	operator.Run(t, "impl", "register", "--impl", accounts, "--hosted", "--timeout", "1m")
	b.startHost(0)
	b.startHost(1)
	var err error
	b.teller, err = client.Connect(t.Context(), client.Options{
		Addr: b.gateways[0].GRPC, Others: []string{b.gateways[1].GRPC}, Identity: client.Agent(workspace, "teller", "1"), WaitForLog: true,
		Token:    b.Token(t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: "teller", Spec: "1"}),
		OnNotice: func(client.Notice) {}, // it ignores late replies
	})
	must(t, err)
	t.Cleanup(func() { _ = b.teller.Close(t.Context()) })
	t.Cleanup(b.sending.Wait)
	for range *accountCount {
		b.want = append(b.want, account{Received: map[string]int{}})
	}
	return b
}

// startHost starts a host that prefers the gateway with its own index.
func (b *bank) startHost(i int) {
	program, err := os.Executable()
	must(b.t, err)
	token := b.Token(b.t, auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{workspace}, Impl: accounts, Spec: "*"})
	env := []string{
		"AETHER_TOKEN=" + token, "AETHER_ADDR=" + b.proxies[i].Addr() + "," + b.proxies[1-i].Addr(),
		fmt.Sprint("RELEASE=", b.releases[i]), fmt.Sprint("IDLE=", b.idle),
	}
	b.hosts[i] = testservices.Background(b.t, testservices.Command(b.Dir, env, program, accounts))
}

// deploy replaces a host with one of a release. Its agents continue on either host.
func (b *bank) deploy(i, release int) {
	b.hosts[i].Signal(syscall.SIGTERM)
	<-b.hosts[i].Done()
	b.releases[i] = release
	b.startHost(i)
}

// during causes a fault while payments are in flight, and then checks every account.
func (b *bank) during(what string, fault func()) {
	if !strings.Contains(what, *onlyFaults) {
		return
	}
	b.orderPayments(4 * time.Second)
	orders := b.placeOrders(4 * time.Second)
	time.Sleep(2 * time.Second)
	fault()
	b.sending.Wait()
	b.repeatPayments(orders)
	b.audit(what)
}

// crashWhileTimersAreDue sets each account's timer. Both hosts then die five times, each time in a timer's handler.
func (b *bank) crashWhileTimersAreDue() {
	marker := filepath.Join(b.Dir, crashFile)
	must(b.t, os.WriteFile(marker, nil, 0o600))
	b.sending.Wait()
	due := time.Now().Add(45 * time.Second)
	for i := range b.want {
		order := b.number(i, transfer{Due: due})
		b.sending.Go(func() { b.send(i, "plan", order) })
	}
	b.sending.Wait()
	time.Sleep(time.Until(due))
	b.orderPayments(time.Minute)
	for crashes := 1; crashes <= 5; crashes++ {
		for _, host := range b.hosts {
			select {
			case <-host.Done():
			case <-time.After(bankPatience):
				b.t.Fatalf("a host has got no timer after %d crashes", crashes-1)
			}
		}
		b.t.Logf("%v: crash %d", time.Since(b.began).Round(time.Second), crashes)
		if crashes == 5 {
			must(b.t, os.Remove(marker))
		}
		b.startHost(0)
		b.startHost(1)
	}
	for i := range b.want {
		b.want[i].Balance += interest
		b.want[i].Firings++
	}
}

// number gives an order the teller's next sequence number for an account.
func (b *bank) number(i int, t transfer) transfer {
	b.want[i].Received[b.teller.Address()]++
	t.Sequence = b.want[i].Received[b.teller.Address()]
	return t
}

// orderPayments lets each account pay a neighbour twice, at a random moment of the period.
func (b *bank) orderPayments(period time.Duration) {
	for from := range b.want {
		to, wait := (from+1+b.random.IntN(3))%len(b.want), time.Duration(b.random.Int64N(int64(period)))
		var orders []transfer
		for range 2 {
			order := b.number(from, transfer{To: accountAddress(to), Amount: 1 + b.random.IntN(1000)})
			orders = append(orders, order)
			b.want[from].Balance -= order.Amount
			b.want[to].Balance += order.Amount
		}
		b.sending.Go(func() {
			time.Sleep(wait)
			for _, order := range orders {
				b.send(from, "pay", order)
			}
		})
	}
}

// send retries under one message id.
func (b *bank) send(i int, subject string, t transfer) {
	b.persist(func(ctx context.Context) error {
		_, err := agent.Send(ctx, b.teller, accountAddress(i), subject, t, client.WithMessageID(fmt.Sprint(t.Sequence)))
		return err
	})
}

// persist repeats a request until it succeeds.
func (b *bank) persist(request func(context.Context) error) {
	ctx, cancel := context.WithTimeout(b.t.Context(), bankPatience)
	defer cancel()
	for {
		err := request(ctx)
		if err == nil {
			return
		}
		if !delay.Sleep(ctx, time.Second) {
			b.t.Error(err)
			return
		}
	}
}

// audit waits until each account equals that of an undisturbed run.
func (b *bank) audit(after string) {
	ctx, cancel := context.WithTimeout(b.t.Context(), bankPatience)
	defer cancel()
	var reading errgroup.Group
	for i, want := range b.want {
		reading.Go(func() error {
			for {
				got, err := agent.Request[stored[secondArchive]](ctx, b.teller, accountAddress(i), "read", nil)
				settled, wrong := b.shop.check(i, &got, b.releases == [2]int{2, 2})
				if err == nil && wrong != nil {
					cancel()
					return fmt.Errorf("%s: account %d: %w", after, i, wrong)
				}
				if err == nil && settled && got.Balance == want.Balance && got.Firings == want.Firings && got.Disorders == nil &&
					got.Received[b.teller.Address()] == want.Received[b.teller.Address()] {
					return nil
				}
				if got.Disorders != nil || !delay.Sleep(ctx, 3*time.Second) {
					cancel()
					return fmt.Errorf("%s: account %d is %+v, %v; want %+v", after, i, got, err, want)
				}
			}
		})
	}
	if err := reading.Wait(); err != nil {
		b.t.Fatalf("%v\n%s", err, b.gateways[0].Operator(b.t).Run(b.t, "dead-letters", "list", "--timeout", "1m"))
	}
	b.t.Logf("%v: %s; all %d accounts are right", time.Since(b.began).Round(time.Second), after, len(b.want))
}
