//go:build integration

package restarts

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// patience bounds a wait, which can include a start deadline and a grace window.
const patience = 3 * testtier.HangGuard

var users = []string{"alice", "bob"}

// studio is a deployment with its clients. The launcher and the user with index i prefer gateway i.
type studio struct {
	testgateway.Deployment
	t         *testing.T
	gateways  []*testgateway.Gateway
	launchers [2]*testservices.Child // of the workers
	viewers   map[string]*client.Client
	clients   sync.WaitGroup
}

// newEmptyStudio starts the gateways, without clients.
func newEmptyStudio(t *testing.T, brokerURL string, settings ...string) *studio {
	s := &studio{t: t, viewers: map[string]*client.Client{}}
	s.Deployment = testgateway.New(t, "AETHER_RABBITMQ_STREAM_URL="+brokerURL,
		"AETHER_POSTGRES_URL="+testservices.Postgres(t).URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL()).With(settings...)
	must(t, os.WriteFile(filepath.Join(s.Dir, diaryFile), nil, 0o600))
	s.gateways = s.NewCluster(t)
	testgateway.StartAll(t, s.gateways...)
	s.gateways[0].Operator(t).Run(t, "workspace", "create", workspace, "--timeout", "1m")
	t.Cleanup(s.clients.Wait)
	return s
}

func newStudio(t *testing.T, brokerURL string, settings ...string) *studio {
	s := newEmptyStudio(t, brokerURL, settings...)
	s.launch(0, creators, []string{"--as", creatorAddress("*"), "--idle", "500ms"})
	for i := range s.gateways {
		s.launchWorkers(i)
		s.connectViewer(i)
	}
	return s
}

func creatorAddress(specifier string) string {
	return "ag::" + workspace + "::" + creators + "::" + specifier
}

// launch starts a launcher whose replicas are the test program.
func (s *studio) launch(i int, implementation string, flags []string, args ...string) *testservices.Child {
	program, err := os.Executable()
	must(s.t, err)
	token := s.Token(s.t, auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{workspace}, Impl: implementation, Spec: "*"})
	run := []string{"run", "--addr", s.gateways[i].GRPC + "," + s.gateways[1-i].GRPC, "--timeout", "1m"}
	args = slices.Concat(run, flags, []string{"--", program, implementation}, args)
	return testservices.Background(s.t, testservices.Command(s.Dir, []string{"AETHER_TOKEN=" + token}, s.Program, args...))
}

// launchWorkers starts a launcher of the pool. A batch exceeds the slots of one launcher, so it occupies both.
func (s *studio) launchWorkers(i int) {
	slots := testtier.Size(3, client.DefaultMaxTasks)
	s.launchers[i] = s.launch(i, workers, []string{"--as", "tb::" + workspace + "::" + workers}, fmt.Sprint(i), fmt.Sprint(slots))
}

// connect returns the client of an agent that runs in the test's process.
func (s *studio) connect(implementation, specifier string, handler func(context.Context, *client.TaskRun) error) *client.Client {
	c, err := client.Connect(s.t.Context(), client.Options{
		Addr: s.gateways[0].GRPC, Others: []string{s.gateways[1].GRPC}, Identity: client.Agent(workspace, implementation, specifier), TaskHandler: handler,
		Token: s.Token(s.t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: implementation, Spec: specifier}),
	})
	must(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(s.t.Context()) })
	return c
}

// wantOneRunEach waits for the end of a creator's tasks. Each must complete after one run.
func (s *studio) wantOneRunEach(creator *client.Client, ids []string) {
	for _, id := range ids {
		task, err := creator.Task(s.t.Context(), id)
		if err == nil && !task.Status.Over() {
			s.await("the end of task "+id, func(diary) bool {
				task, err = creator.Task(s.t.Context(), id)
				return err != nil || task.Status.Over()
			})
		}
		if err != nil || task.Status != client.TaskCompleted {
			s.t.Fatalf("the task is %+v, %v", task, err)
		}
	}
	d := readDiary(s.t, s.Dir)
	for _, id := range ids {
		if runs := d[began][id]; len(runs) != 1 {
			s.t.Errorf("task %s ran %d times: %+v", id, len(runs), runs)
		}
	}
}

// order sends jobs in the background. Each user has a creator for each batch.
func (s *studio) order(jobs []job) {
	for _, j := range jobs {
		payload, err := json.Marshal(j)
		must(s.t, err)
		s.clients.Go(func() {
			ctx, cancel := context.WithTimeout(s.t.Context(), patience)
			defer cancel()
			for {
				_, err := s.viewers[j.User].Send(ctx, creatorAddress(fmt.Sprint(j.User, j.Batch)), payload)
				if err == nil {
					return
				}
				// An outage and the broker's start can outlast the SDK's retries.
				if !delay.Sleep(ctx, time.Second) {
					s.t.Errorf("sending job %d: %v", j.Number, err)
					return
				}
			}
		})
	}
}

// await returns the first diary that meets a condition.
func (s *studio) await(what string, holds func(diary) bool) diary {
	s.t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		d := readDiary(s.t, s.Dir)
		if holds(d) {
			return d
		}
		if time.Now().After(deadline) || s.t.Failed() {
			s.t.Errorf("still waiting for %s; tasks created: %d, begun: %d, finished: %d, handled: %d, viewed: %d",
				what, len(d[created]), len(d[began]), len(d[finished]), len(d[handled]), len(d[viewed]))
			s.t.Fatal(s.gateways[0].Operator(s.t).Run(s.t, "tasks", "list", "--timeout", "1m"))
		}
	}
}

// A fault interrupts a part of the deployment. begin gets the running tasks by their launcher, and end
// returns when the part has started again.
type fault struct {
	name  string
	begin func(running map[string][]event)
	end   func()
}

// play runs one batch of tasks through each fault, and returns when the creators and the viewers know all ends.
// The users order the next batch during the fault. adjust completes each job.
func (s *studio) play(faults []fault, adjust func(*job)) diary {
	total, start := testtier.Size(4*len(faults), 300), time.Now()
	batches := make([][]job, len(faults)+1) // the last one is empty
	for n := range total {
		j := job{Number: n, Batch: n * len(faults) / total, User: users[n%len(users)], Length: testtier.Size(2*time.Second, 5*time.Second)}
		adjust(&j)
		batches[j.Batch] = append(batches[j.Batch], j)
	}
	s.order(batches[0])
	for batch, f := range faults {
		running := s.await("stopped creators and busy workers before "+f.name, func(d diary) bool {
			unattended := 0
			for task, events := range d[created] {
				if events[0].Job.Batch == batch && d.creatorStopped(task) {
					unattended++
				}
			}
			return unattended >= len(batches[batch]) && len(d.running(batch)) == len(s.launchers)
		}).running(batch)
		s.t.Logf("%v: %s, while the workers run %d and %d tasks", time.Since(start).Round(time.Second), f.name, len(running["0"]), len(running["1"]))
		f.begin(running)
		must(s.t, os.WriteFile(filepath.Join(s.Dir, releaseFile(batch)), nil, 0o600))
		s.order(batches[batch+1])
		f.end()
	}
	d := s.await("all ends", func(d diary) bool { return len(d[handled]) >= total && len(d[viewed]) >= total })
	if len(d[created]) != total {
		s.t.Errorf("%d jobs have made %d tasks", total, len(d[created]))
	}
	s.t.Logf("%d tasks in %v: %d runs, %d ends handled, %d ends viewed, %d stops of creators",
		total, time.Since(start).Round(time.Second), d.count(began), d.count(handled), d.count(viewed), d.count(stopped))
	return d
}
