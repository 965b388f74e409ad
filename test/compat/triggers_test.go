//go:build release

package compat

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

// eventRun is two gateways on real servers, with the senders and the workers of package eventload.
type eventRun struct {
	t        *testing.T
	gateways []*testgateway.Gateway
	db       *pgx.Conn
	sender   *client.Client
	workers  []*testservices.Child
	// Each phase sends perPhase events for each key to each trigger. sent counts them.
	keys, perPhase, sent int
}

var eventTriggers = []string{eventload.Queue, eventload.Join}

// Two triggers run through a rolling upgrade from the newest release. Then gateways and workers are killed, while the sender
// repeats its events. The long form has 20,000 events for each trigger, and also kills the broker.
func TestTriggersThroughAnUpgradeAndKills(t *testing.T) {
	needTools(t)
	if !testtier.Long() { // the long form needs two cores to send a phase's events in time
		t.Parallel()
	}
	s := newServers(t)
	restartBroker := func() {}
	if testtier.Long() {
		broker := testservices.NewBroker(t)
		s.rabbitmq = broker.URL()
		restartBroker = func() {
			broker.Kill()
			broker.Start()
		}
	}
	next := testgateway.New(t, s.env()...).With("AETHER_STREAMS_PARTITIONS=2", "AETHER_TASKS_GRACE_WINDOW=2s")
	previous := next.With()
	previous.Program = try(newest().gateway()).or(t)
	r := &eventRun{t: t, gateways: previous.NewCluster(t), keys: testtier.Size(5, 200), perPhase: testtier.Size(4, 20)}
	r.db = try(pgx.Connect(t.Context(), s.postgres)).or(t)
	defer r.db.Close(context.Background())
	testgateway.StartAll(t, r.gateways...)
	r.sender = r.connect(client.Agent("w", "shop", "1"), auth.Claims{Kind: auth.KindAgent, Impl: "shop", Spec: "1"})
	r.replaceWorkers()
	check(t, eventload.Send(t.Context(), r.sender, eventload.Queue, 0, -1)) // it precedes the trigger

	for _, g := range r.gateways {
		g.Env = append(g.Env, "AETHER_TRIGGERS="+eventload.Setting(eventTriggers...))
		check(t, g.Restart(syscall.SIGTERM))
	}
	upgrade := func(g *testgateway.Gateway) {
		g.Program = next.Program
		check(t, g.Restart(syscall.SIGTERM))
	}
	r.phase(func() {
		r.await("true", len(eventTriggers)*r.keys) // the release has made calls
		next.Run(t, "migrate", "up")
		upgrade(r.gateways[0])
		upgrade(r.gateways[1])
		next.Run(t, "migrate", "finalize")
	})
	r.phase(r.killTriggerGateway)
	r.phase(r.replaceWorkers)
	r.phase(restartBroker)
	r.phase(func() {
		if testtier.Long() {
			r.killTriggerGateway()
			r.replaceWorkers()
		}
	})
	r.verify()
}

func (r *eventRun) token(c auth.Claims) string {
	c.Workspaces = []string{eventload.Workspace}
	return r.gateways[0].Token(r.t, c)
}

// connect prefers the first gateway.
func (r *eventRun) connect(id client.Identity, claims auth.Claims) *client.Client {
	o := client.Options{Identity: id, Addr: r.gateways[0].GRPC, Others: []string{r.gateways[1].GRPC}, Token: r.token(claims)}
	c := try(client.Connect(r.t.Context(), o)).or(r.t)
	r.t.Cleanup(func() { _ = c.Close(r.t.Context()) })
	return c
}

func (r *eventRun) replaceWorkers() {
	program := testservices.Program(r.t, "test/tools/eventload/worker")
	for _, worker := range r.workers {
		worker.Kill()
	}
	r.workers = nil
	for i, pool := range eventTriggers {
		env := []string{"AETHER_TOKEN=" + r.token(auth.Claims{Kind: auth.KindTask, Impl: pool})}
		r.workers = append(r.workers, testservices.Background(r.t, testservices.Command(scratch, env, program, pool, r.gateways[i].GRPC, r.gateways[1-i].GRPC)))
	}
}

func (r *eventRun) listTriggers() string {
	return r.gateways[0].Operator(r.t).Run(r.t, "triggers", "list", "--timeout", timeout.String())
}

// killTriggerGateway kills the gateway that runs the first trigger.
func (r *eventRun) killTriggerGateway() {
	g := r.gateways[0]
	if row := strings.Split(r.listTriggers(), "\n")[1]; strings.Contains(row, " b ") {
		g = r.gateways[1]
	}
	check(r.t, g.Restart(syscall.SIGKILL))
}

// phase sends further events and repeats earlier ones. The fault begins when half of them are sent, and once the
// triggers have begun with them.
func (r *eventRun) phase(fault func()) {
	var half, all sync.WaitGroup
	ctx, cancel := context.WithTimeout(r.t.Context(), 5*timeout)
	defer all.Wait()
	defer cancel()
	begun, first := make(chan struct{}), r.sent
	for key := range r.keys {
		half.Add(1)
		all.Go(func() {
			r.send(ctx, key, first, first+r.perPhase/2)
			half.Done()
			select {
			case <-begun:
				r.send(ctx, key, first+r.perPhase/2, first+r.perPhase)
			case <-ctx.Done():
			}
		})
	}
	half.Wait()
	r.await("true", len(eventTriggers)*r.keys*first)
	close(begun)
	r.t.Logf("a fault at %d calls, of which %d are open", r.count("true"), r.count("ended_at = 0"))
	fault()
	all.Wait()
	r.sent += r.perPhase
}

func (r *eventRun) send(ctx context.Context, key, from, to int) {
	for n := from; n < to; n++ {
		for _, trigger := range eventTriggers {
			for _, number := range []int{n, n / 2} {
				err := eventload.Send(ctx, r.sender, trigger, key, number)
				if err != nil {
					r.t.Error(err)
					return
				}
			}
		}
	}
}

// count counts the triggers' calls that meet a condition.
func (r *eventRun) count(condition string) (n int) {
	check(r.t, r.db.QueryRow(r.t.Context(), "select count(*) from tasks where task_type like 'trigger:%' and "+condition).Scan(&n))
	return n
}

// await waits until a count is reached, for as long as it grows.
func (r *eventRun) await(condition string, want int) {
	for n := r.count(condition); n < want; n = r.count(condition) {
		time.Sleep(testtier.Size(0, time.Second))
		testwait.Eventually(r.t, fmt.Sprintf("more than %d of %d calls have %s", n, want, condition), func() bool { return r.count(condition) > n })
	}
}

func (r *eventRun) verify() {
	r.await("ended_at > 0", len(eventTriggers)*r.keys*r.sent)
	for _, trigger := range eventTriggers {
		reader := r.connect(client.Service("trigger", trigger), auth.Claims{Kind: auth.KindService, Impl: "trigger", Spec: trigger})
		for key := range r.keys {
			equal(r.t, fmt.Sprint("the events of ", trigger, " for key ", key), try(eventload.Seen(r.t.Context(), reader, trigger, key)).or(r.t), eventload.Numbers(r.sent))
		}
		equal(r.t, "the calls of "+trigger, r.count("implementation = '"+trigger+"'"), r.keys*r.sent)
	}
	joined := r.count("turn = 0")
	r.t.Logf("%d calls have completed; other calls have read the events of %d", r.count("state = 'completed'"), joined)
	if joined == 0 {
		r.t.Error("no call has read an event")
	}
}
