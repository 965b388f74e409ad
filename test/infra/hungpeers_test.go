//go:build release

package infra

import (
	"context"
	"net/http"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// TestHungPeersAndLostCommits disturbs the calls of Python workers, on two gateways with the default
// timeouts behind HAProxy. It logs the longest stall of each fault: the time that a call took beyond
// its own work. test/sim/liveness checks the time limits.
func TestHungPeersAndLostCommits(t *testing.T) {
	begin(t)
	shared := site{database: testservices.NewPostgres(t), broker: testservices.NewBroker(t), python: installPython(t)}
	d := deploy(t, "AETHER_POSTGRES_URL="+shared.database.URL(), "AETHER_RABBITMQ_STREAM_URL="+shared.broker.URL(),
		"AETHER_REDIS_URL="+testservices.Redis(t).URL())
	a, b := d.pair()
	shared.gateways, shared.proxy = []*gateway{a, b}, haproxy(t, a, b)
	for _, fault := range []struct {
		name string
		run  func(*site) (longestStall time.Duration)
	}{
		{"blocked-loop", blockedLoop},
		{"frozen-worker", frozenWorker},
		{"thawed-worker", thawedWorker},
		{"frozen-gateway", frozenGateway},
		{"lost-question", lostQuestion},
		{"lost-commits", lostCommits},
		{"absent-broker", absentBroker},
	} {
		a.awaitReady()
		b.awaitReady()
		t.Run(fault.name, func(t *testing.T) {
			s := shared
			s.deployment, s.pool = &deployment{t: t, Deployment: d.Deployment}, fault.name
			s.caller = s.agent("caller-of-"+fault.name, s.proxy.grpc)
			stall := fault.run(&s)
			t.Logf("longest stall: %v", stall.Round(100*time.Millisecond))
		})
	}
}

func blockedLoop(s *site) time.Duration {
	blocked := s.replica()
	held := s.call("block", 1)[0]
	s.awaitOutput(blocked, "effect: block")
	s.replica()
	began := time.Now()
	s.wantAnswers("done", s.call("hello", 10))
	stall := time.Since(began)

	<-time.After(time.Minute) // longer than a frozen worker keeps its calls
	info, err := held.Task(bounded(s.t))
	must(s.t, err)
	if info.Status != client.TaskRunning {
		s.t.Errorf("the blocked worker's call is %s", info.Status)
	}
	s.wantEffects("block", 1)
	_, metrics := get("http://" + s.gatewayOfFirstReplica.ops + "/metrics")
	wantText(s.t, "the metrics", metrics, "aether_calls_unresponsive 1\n", "aether_workers_frozen_total 0\n")
	must(s.t, held.Cancel(bounded(s.t)))
	return stall
}

func frozenWorker(s *site) time.Duration {
	frozen := s.replica("FREEZE=1")
	answers := s.call("buy", 1)
	s.awaitOutput(frozen, "effect: freeze")
	began := time.Now()
	s.replica()
	s.wantAnswers("done", answers)
	stall := time.Since(began)
	s.thaw(frozen)
	s.wantEffects("reserve", 1)
	s.wantEffects("charge", 1)
	return stall
}

// thawedWorker returns the longest time from a thaw to the end of the cancelled call's handler.
func thawedWorker(s *site) (longest time.Duration) {
	for range 5 {
		frozen := s.replica("FREEZE=1")
		answer := s.call("buy", 1)[0]
		s.awaitOutput(frozen, "effect: freeze")
		must(s.t, answer.Cancel(bounded(s.t)))
		<-time.After(2 * time.Second)
		began := time.Now()
		s.thaw(frozen)
		longest = max(longest, time.Since(began))
		s.stop(frozen)
	}
	s.wantEffects("charge", 0)
	return longest
}

// The answer to "count", and the time that it takes undisturbed.
const counted, countingTime = "0123456789done", 10 * time.Second

func frozenGateway(s *site) time.Duration {
	worker := s.replica()
	began := time.Now()
	answers := s.call("count", 10)
	s.awaitOutput(worker, "effect: count")
	s.gatewayOfFirstReplica.Signal(syscall.SIGSTOP)
	defer s.gatewayOfFirstReplica.Signal(syscall.SIGCONT)
	s.wantAnswers(counted, answers)
	s.wantEffects("count", 100)
	return time.Since(began) - countingTime
}

func lostQuestion(s *site) time.Duration {
	answer := s.call("pay", 1)[0]
	failOver := s.database.LaggingReplica()
	cheap := s.replica("PRICE=10")
	lost := s.awaitQuestion("Pay 10?")
	s.stop(cheap)
	s.replica("PRICE=9000")
	began := time.Now()
	failOver()
	current := s.awaitQuestion("Pay 9000?")
	stall := time.Since(began)
	if lost.ID != current.ID {
		s.t.Errorf("the questions have the ids %d and %d, so the reply tests nothing", lost.ID, current.ID)
	}
	err := lost.Reply(bounded(s.t), "yes")
	if client.CodeOf(err) != client.CodeStaleQuestion {
		s.t.Fatalf("the reply to the lost question returned %v", err)
	}
	must(s.t, current.Reply(bounded(s.t), "no"))
	s.wantAnswers("done", []*client.Answer{answer})
	s.wantEffects("pay", 0)
	return stall
}

func lostCommits(s *site) time.Duration {
	worker := s.replica()
	began := time.Now()
	answers := s.call("count", 10)
	s.awaitOutput(worker, "effect: count")
	// The worker pauses for the copy, which could otherwise outlast the calls.
	paused := time.Now()
	worker.Signal(syscall.SIGSTOP)
	failOver := s.database.LaggingReplica()
	worker.Signal(syscall.SIGCONT)
	copying := time.Since(paused)
	<-time.After(3 * time.Second)
	failOver()
	s.wantAnswers(counted, answers)
	return time.Since(began) - copying - countingTime
}

func absentBroker(s *site) (longest time.Duration) {
	first := s.replica()
	s.broker.Kill()
	for _, g := range s.gateways {
		g.awaitReadiness(http.StatusServiceUnavailable, "log partition")
		status, body := get("http://" + g.ops + "/readyz?exclude=postgres&exclude=log")
		if status != http.StatusOK {
			s.t.Errorf("Helm's probe gets the status %d:\n%s", status, body)
		}
	}
	sleepForAMinute := func() {
		for end := time.Now().Add(time.Minute); time.Now().Before(end); {
			began := time.Now()
			s.wantAnswers("done", s.call("sleep", 1))
			longest = max(longest, time.Since(began)-time.Second)
		}
	}
	sleepForAMinute()
	s.replica() // a deploy needs no broker either
	s.stop(first)
	sleepForAMinute()
	return longest
}

// site is a deployment with one pool of Python workers, and their caller.
type site struct {
	*deployment
	database *testservices.Database
	broker   *testservices.Broker
	gateways []*gateway
	proxy    *proxy
	python   string

	pool                  string
	caller                *client.Client
	replicas              []*testservices.Daemon
	gatewayOfFirstReplica *gateway
}

func (s *site) replica(env ...string) *testservices.Daemon {
	sdk, err := filepath.Abs("../../sdk/python/src")
	must(s.t, err)
	worker := testservices.StartDaemon(s.t, testservices.DaemonOptions{
		Program: s.python, Args: []string{"-c", shipped(s.t, "test/infra/testdata/hanging_worker.py")},
		Env: append(env, "PYTHONPATH="+sdk, "AETHER_ADDR="+s.proxy.grpc, "AETHER_IDENTITY=tb::"+workspace+"::"+s.pool,
			"AETHER_TOKEN="+s.token(auth.Claims{Kind: auth.KindTask, Impl: s.pool})),
	})
	s.awaitOutput(worker, "serving")
	for _, g := range s.gateways {
		if len(s.replicas) == 0 && strings.Contains(g.Output(), "ta::"+workspace+"::"+s.pool) {
			s.gatewayOfFirstReplica = g
		}
	}
	s.replicas = append(s.replicas, worker)
	return worker
}

func (s *site) awaitOutput(worker *testservices.Daemon, text string) {
	s.t.Helper()
	testwait.Eventually(s.t, "a worker to print "+text, func() bool { return strings.Contains(worker.Output(), text) })
}

func (s *site) thaw(worker *testservices.Daemon) {
	worker.Signal(syscall.SIGCONT)
	s.awaitOutput(worker, "the handler has ended")
}

func (s *site) stop(worker *testservices.Daemon) {
	worker.Signal(syscall.SIGTERM)
	testwait.Eventually(s.t, "a worker to exit", func() bool { ended, _ := worker.Ended(); return ended })
}

func (s *site) call(text string, times int) (answers []*client.Answer) {
	s.t.Helper()
	for range times {
		answer, err := s.caller.Call(bounded(s.t), "tb::"+workspace+"::"+s.pool, text)
		must(s.t, err)
		answers = append(answers, answer)
	}
	return answers
}

func (s *site) awaitQuestion(text string) (found *client.Question) {
	s.t.Helper()
	testwait.Eventually(s.t, "the question "+text, func() bool {
		for question, err := range s.caller.Questions(bounded(s.t), workspace) {
			if err == nil && question.Text == text {
				found = question
			}
		}
		return found != nil
	})
	return found
}

func (s *site) wantAnswers(want string, answers []*client.Answer) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), 2*timeout)
	defer cancel()
	for _, answer := range answers {
		text, err := answer.Text(ctx)
		if err != nil || text != want {
			s.t.Fatalf("the answer is %q, %v; want %q", text, err, want)
		}
	}
}

func (s *site) wantEffects(name string, want int) {
	s.t.Helper()
	got := 0
	for _, worker := range s.replicas {
		got += strings.Count(worker.Output(), "effect: "+name+"\n")
	}
	if got != want {
		s.t.Errorf("the side effect %q happened %d times, want %d", name, got, want)
	}
}
