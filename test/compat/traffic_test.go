//go:build integration

package compat

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// traffic is steady work on a pair of gateways: chats, approvals, messages and schedules. Its clients
// have the SDK's default settings and retry nothing themselves, so any error fails the test.
type traffic struct {
	t       *testing.T
	ctx     context.Context
	stop    chan struct{}
	callers sync.WaitGroup
	agents  sync.WaitGroup

	mu sync.Mutex
	// rounds counts the finished rounds of each caller.
	rounds map[string]int
	// wanted has each side effect that a caller has asked for, and happened counts those of the agents.
	wanted, happened map[string]int
	// slowest is the longest round since the last call of advance.
	slowest time.Duration
}

// startTraffic connects the agents to one gateway, and the callers to both. Each fails over to the other.
func startTraffic(t *testing.T, a, b *gateway) *traffic {
	ctx, cancel := context.WithCancel(context.Background())
	tr := &traffic{t: t, ctx: ctx, stop: make(chan struct{}), rounds: map[string]int{}, wanted: map[string]int{}, happened: map[string]int{}}
	connect := func(first, second *gateway, o client.Options, c claims) *client.Client {
		o.Addr, o.Others, o.Token = first.grpc, []string{second.grpc}, first.token(t, c)
		connected := try(client.Connect(ctx, o)).or(t)
		t.Cleanup(func() {
			cancel()
			_ = connected.Close(ctx)
		})
		return connected
	}
	user := func(first, second *gateway, name string) *client.Client {
		return connect(first, second, client.Options{Identity: client.User(name, "main"), Workspace: workspace}, userClaims(name))
	}
	t.Cleanup(func() {
		cancel()
		tr.callers.Wait()
		tr.agents.Wait()
	})

	// The worker has fewer slots than there are callers, so that calls also pass its queue.
	worker := connect(b, a, client.Options{Identity: client.Agent(workspace, "busy", "1")}, agentClaims("busy"))
	tr.agents.Go(func() {
		tr.report("serve", worker.Serve(ctx, tr.answer, client.ServeResumable(), client.ServeConcurrency(2)))
	})
	reader := connect(b, a, client.Options{Identity: client.Agent(workspace, "reader", "1")}, agentClaims("reader"))
	tr.agents.Go(func() {
		for m := range reader.Messages(ctx) {
			tr.count(tr.happened, string(m.Payload))
			m.Ack()
		}
	})
	for name, c := range map[string]*client.Client{"ann": user(a, b, "ann"), "bob": user(b, a, "bob")} {
		tr.repeat("chat of "+name, func(request string, round int) error { return tr.chat(c, request, round) })
		tr.repeat("approval of "+name, func(request string, _ int) error { return tr.approve(c, request) })
		tr.repeat("message of "+name, func(request string, _ int) error {
			_, err := c.Send(ctx, agentAddress("reader"), []byte(request))
			return err
		})
	}
	return tr
}

func (tr *traffic) report(what string, err error) {
	if err != nil && tr.ctx.Err() == nil {
		tr.t.Errorf("%s: %v", what, err)
	}
}

func (tr *traffic) count(counts map[string]int, name string) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	counts[name]++
}

// repeat runs a caller's rounds in the background. Each request must have one side effect of its name.
func (tr *traffic) repeat(name string, do func(request string, round int) error) {
	tr.count(tr.rounds, name)
	tr.callers.Go(func() {
		for round := 0; ; round++ {
			select {
			case <-tr.stop:
				return
			case <-time.After(100 * time.Millisecond):
			}
			request, began := fmt.Sprint(name, " ", round), time.Now()
			tr.count(tr.wanted, request)
			if err := do(request, round); err != nil {
				tr.report(request, err)
				return
			}
			tr.mu.Lock()
			tr.rounds[name]++
			tr.slowest = max(tr.slowest, time.Since(began))
			tr.mu.Unlock()
		}
	})
}

const busyPool = "tb::" + workspace + "::busy"

// answer has the side effect of a request. It then asks for an approval, or says how many turns the
// conversation's state remembers.
func (tr *traffic) answer(ctx context.Context, call *client.Call) error {
	effect := func(name string) error {
		_, err := client.RunStep(ctx, call, name, func(context.Context, *client.Call) (bool, error) {
			tr.count(tr.happened, name)
			return true, nil
		})
		return err
	}
	if err := effect(call.Text); err != nil {
		return err
	}
	if strings.HasPrefix(call.Text, "approval") {
		reply, err := call.Ask(ctx, "Pay?")
		if err != nil {
			return err
		}
		return effect(reply.Text)
	}
	turns, _, err := call.State().Get(ctx, "turns")
	if err != nil {
		return err
	}
	if _, err := call.WriteString(strconv.Itoa(len(turns))); err != nil {
		return err
	}
	return call.State().Put(ctx, "turns", append(turns, '.'))
}

func (tr *traffic) chat(c *client.Client, request string, round int) error {
	const turnsPerChat = 200
	answer, err := c.Call(tr.ctx, busyPool, request, client.InConversation(strconv.Itoa(round/turnsPerChat)))
	if err != nil {
		return err
	}
	text, err := answer.Text(tr.ctx)
	if err == nil && text != strconv.Itoa(round%turnsPerChat) {
		return fmt.Errorf("the agent remembers %q turns", text)
	}
	return err
}

func (tr *traffic) approve(c *client.Client, request string) error {
	answer, err := c.Call(tr.ctx, busyPool, request)
	if err != nil {
		return err
	}
	_, err = answer.Text(tr.ctx)
	if client.CodeOf(err) != client.CodeNeedsInput {
		return fmt.Errorf("no question: %w", err)
	}
	tr.count(tr.wanted, "yes to "+request)
	if err := answer.ReplyTo(tr.ctx, answer.Question(), "yes to "+request); err != nil {
		return err
	}
	_, err = answer.Text(tr.ctx)
	return err
}

// schedule has a gateway store a call for the near future, when other gateways may be running.
func (tr *traffic) schedule(g *gateway) {
	name := fmt.Sprint("schedule-", time.Now().UnixNano())
	tr.count(tr.wanted, name)
	for lead := 5 * time.Second; ; lead *= 2 {
		at := time.Now().Add(lead).Truncate(time.Millisecond)
		definition := fmt.Sprintf(`{"at": %q, "call": {"to": "busy", "text": %q}}`, at.Format(time.RFC3339Nano), name)
		status, body := g.asCaller(tr.t, "PUT", apiPath+"/schedules/"+name, "", definition)
		if status == http.StatusOK {
			return
		}
		if status != http.StatusBadRequest || time.Now().Before(at) { // on a slow machine, the time can pass during the request
			tr.t.Fatalf("schedule %s: %d %s", name, status, body)
		}
	}
}

// await waits for a condition on the counts, and ends the test if a client has failed.
func (tr *traffic) await(what string, holds func() bool) {
	tr.t.Helper()
	testwait.Eventually(tr.t, what, func() bool {
		if tr.t.Failed() {
			tr.t.FailNow()
		}
		tr.mu.Lock()
		defer tr.mu.Unlock()
		return holds()
	})
}

// advance waits until each caller has finished further rounds. It returns the longest round since its last call.
func (tr *traffic) advance(after string) (slowest time.Duration) {
	tr.t.Helper()
	tr.mu.Lock()
	before := maps.Clone(tr.rounds)
	tr.mu.Unlock()
	tr.await("all callers go on after "+after, func() bool {
		for name, done := range tr.rounds {
			if done < before[name]+testtier.Size(3, 50) {
				return false
			}
		}
		slowest, tr.slowest = tr.slowest, 0
		return true
	})
	return slowest
}

// finish stops the callers, and checks that each side effect has happened once.
func (tr *traffic) finish() {
	tr.t.Helper()
	close(tr.stop)
	tr.callers.Wait()
	tr.await("the last messages and schedules arrive", func() bool { return len(tr.happened) >= len(tr.wanted) })
	tr.mu.Lock()
	defer tr.mu.Unlock()
	equal(tr.t, "side effects", tr.happened, tr.wanted)
	tr.t.Logf("%d side effects; rounds: %v", len(tr.wanted), tr.rounds)
}
