//go:build integration

package restarts

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// This file runs examples/reviewer.

const (
	changedFiles = 500
	githubSecret = "a-secret-for-tests"
	allLinters   = "tb::*::lint"
)

// installations each have a workspace.
var installations = []int{1, 2}

// reviewer is a deployment with two hosts of coordinators and two replicas of the service. Those with index i prefer gateway i.
type reviewer struct {
	testgateway.Deployment
	t               *testing.T
	began           time.Time
	checkout        string
	database        *pgx.Conn
	gateways        []*testgateway.Gateway
	hosts, services [2]*testservices.Child
}

type review struct {
	Commit   string
	Verdicts []string
}

// lintTasks counts the tasks of the service in all workspaces.
type lintTasks struct{ all, open, completed, cancelled int }

func TestCoordinatorsJoinEachFanOutOnceThroughKills(t *testing.T) {
	t.Parallel()
	r, fanOut := newReviewer(t), changedFiles*len(installations)

	// At one task at a time, the first reviews would take minutes.
	r.operate(0, "agents", "limit", allLinters, "--running", "1", "--tasks")
	r.push("older", changedFiles)
	r.awaitTasks("the beginning of the first fan-out", func(n lintTasks) bool { return n.all > 0 })
	r.replaceHosts()
	r.awaitTasks("the first fan-out", func(n lintTasks) bool { return n.all >= fanOut && n.completed > 0 })
	r.push("newer", changedFiles)
	before := r.awaitTasks("the second fan-out", func(n lintTasks) bool { return n.all >= 2*fanOut && n.open <= fanOut })
	r.operate(1, "agents", "limit", allLinters, "--running", "0")

	for i, fault := range []struct {
		name  string
		cause func()
	}{
		{"the kill of a service", func() { r.replaceService(0) }},
		{"the kill of the first gateway", func() { r.replaceGateway(0) }},
		{"the kill of both hosts", r.replaceHosts},
		{"the kill of the other service", func() { r.replaceService(1) }},
		{"the kill of the second gateway", func() { r.replaceGateway(1) }},
	} {
		r.awaitTasks("the time for "+fault.name, func(n lintTasks) bool { return n.open <= before.open-(i+1)*fanOut/8 })
		fault.cause()
	}
	r.awaitTasks("the end of all tasks", func(n lintTasks) bool { return n.open == 0 })
	r.awaitReviews(1)

	// GitHub delivers a push again. The review of a last push without files shows that nothing else was pending.
	r.push("newer", changedFiles)
	r.push("empty", 0)
	for i, got := range r.awaitReviews(2) {
		want := []review{{Commit: "newer"}, {Commit: "empty"}}
		for _, path := range changedPaths(changedFiles) {
			want[0].Verdicts = append(want[0].Verdicts, fmt.Sprintf("%s is fine at newer in gh-%d", path, installations[i]))
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the reviews of installation %d differ:\n%s", installations[i], diff)
		}
	}
	if n := r.countTasks(); n.all != 2*fanOut || n.cancelled == 0 || n.completed+n.cancelled != n.all {
		t.Errorf("the tasks are %+v", n)
	}
}

func newReviewer(t *testing.T) *reviewer {
	testservices.DependOn(t, "examples/reviewer", "sdk/python/src")
	checkout, err := filepath.Abs("../../..")
	must(t, err)
	databaseURL := testservices.Postgres(t).URL()
	r := &reviewer{t: t, checkout: checkout, Deployment: testgateway.New(t,
		"AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL(), "AETHER_POSTGRES_URL="+databaseURL, "AETHER_REDIS_URL="+testservices.Redis(t).URL(),
		"AETHER_CONFIG=gateway.yaml", "AETHER_TASKS_GRACE_WINDOW=5s")}
	configuration, err := os.ReadFile(filepath.Join(checkout, "examples/reviewer/gateway.yaml"))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(r.Dir, "gateway.yaml"), configuration, 0o600))
	must(t, os.WriteFile(filepath.Join(r.Dir, "github.secret"), []byte(githubSecret), 0o600))
	r.gateways = r.NewCluster(t)
	testgateway.StartAll(t, r.gateways...)
	r.database, err = pgx.Connect(t.Context(), databaseURL)
	must(t, err)
	t.Cleanup(func() { _ = r.database.Close(context.WithoutCancel(t.Context())) })
	for _, installation := range installations {
		r.operate(0, "workspace", "create", fmt.Sprint("gh-", installation))
	}
	r.operate(0, "impl", "register", "--impl", "repo", "--hosted")
	for i := range r.gateways {
		r.startHost(i)
		r.startService(i)
	}
	r.began = time.Now()
	return r
}

func (r *reviewer) operate(gateway int, args ...string) string {
	return r.gateways[gateway].Operator(r.t).Run(r.t, append(args, "--timeout", "1m")...)
}

// start runs a program with a credential for all workspaces.
func (r *reviewer) start(i int, claims auth.Claims, program string, args ...string) *testservices.Child {
	claims.Workspaces, claims.Spec = []string{"*"}, "*"
	env := []string{
		"AETHER_TOKEN=" + r.Token(r.t, claims), "AETHER_ADDR=" + r.gateways[i].GRPC + "," + r.gateways[1-i].GRPC,
		"PYTHONPATH=" + filepath.Join(r.checkout, "sdk/python/src"),
	}
	return testservices.Background(r.t, testservices.Command(r.Dir, env, program, args...))
}

func (r *reviewer) startHost(i int) {
	r.hosts[i] = r.start(i, auth.Claims{Kind: auth.KindOrchestrator, Impl: "repo"}, testservices.Program(r.t, "examples/reviewer"))
}

func (r *reviewer) startService(i int) {
	script := filepath.Join(r.checkout, "examples/reviewer/lint.py")
	r.services[i] = r.start(i, auth.Claims{Kind: auth.KindService, Impl: "lint"}, testservices.NeedPython(r.t), script)
}

// replaceHosts kills both, because either may have the coordinators.
func (r *reviewer) replaceHosts() {
	for _, host := range r.hosts {
		host.Kill()
	}
	for i := range r.hosts {
		r.startHost(i)
	}
}

func (r *reviewer) replaceService(i int) {
	r.services[i].Kill()
	r.startService(i)
}

// replaceGateway pauses the service while the gateway starts, so that tasks remain for the later faults.
func (r *reviewer) replaceGateway(i int) {
	r.gateways[i].Kill()
	r.operate(1-i, "agents", "pause", allLinters)
	testgateway.StartAll(r.t, r.gateways[i])
	r.operate(i, "agents", "resume", allLinters)
}

func changedPaths(n int) (paths []string) {
	for i := range n {
		paths = append(paths, fmt.Sprintf("%03d.go", i))
	}
	return paths
}

// push delivers a push to a repository of each installation, through different gateways. It repeats a failed delivery.
func (r *reviewer) push(commit string, files int) {
	type object = map[string]any
	for i, installation := range installations {
		body, err := json.Marshal(object{
			"installation": object{"id": installation}, "repository": object{"id": 7},
			"after": commit, "commits": []object{{"modified": changedPaths(files)}},
		})
		must(r.t, err)
		signature := hmac.New(sha256.New, []byte(githubSecret))
		signature.Write(body)
		r.await(fmt.Sprint("the push of ", commit, " in installation ", installation), func() bool {
			request, err := http.NewRequestWithContext(r.t.Context(), http.MethodPost, "http://"+r.gateways[i].HTTP+"/v1/hooks/github", bytes.NewReader(body))
			must(r.t, err)
			request.Close = true // the gateway may be killed before the next one
			request.Header.Set("X-Hub-Signature-256", fmt.Sprintf("sha256=%x", signature.Sum(nil)))
			request.Header.Set("X-GitHub-Event", "push")
			request.Header.Set("X-GitHub-Delivery", fmt.Sprint(commit, installation))
			response, err := http.DefaultClient.Do(request)
			must(r.t, err)
			defer response.Body.Close()
			return response.StatusCode == http.StatusOK
		})
	}
}

func (r *reviewer) await(what string, holds func() bool) {
	r.t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			r.t.Fatalf("still waiting for %s; the tasks are %+v", what, r.countTasks())
		}
	}
	r.t.Logf("%v: %s; the tasks are %+v", time.Since(r.began).Round(100*time.Millisecond), what, r.countTasks())
}

// countTasks reads the database, which responds also while a gateway is down.
func (r *reviewer) countTasks() (n lintTasks) {
	const query = `select count(*), count(*) filter (where ended_at = 0), count(*) filter (where state = 'completed'),
		count(*) filter (where state = 'cancelled') from tasks where implementation = 'lint'`
	must(r.t, r.database.QueryRow(r.t.Context(), query).Scan(&n.all, &n.open, &n.completed, &n.cancelled))
	return n
}

func (r *reviewer) awaitTasks(what string, holds func(lintTasks) bool) (n lintTasks) {
	r.t.Helper()
	r.await(what, func() bool {
		n = r.countTasks()
		return holds(n)
	})
	return n
}

// awaitReviews returns the reviews of each installation's coordinator, once it has at least n.
func (r *reviewer) awaitReviews(n int) (all [][]review) {
	r.t.Helper()
	for _, installation := range installations {
		var printed struct{ State struct{ Reviews []review } }
		coordinator := fmt.Sprintf("ag::gh-%d::repo::7", installation)
		r.await(fmt.Sprint("review ", n, " of ", coordinator), func() bool {
			must(r.t, json.Unmarshal([]byte(r.operate(0, "agents", "state", coordinator, "--output", "json")), &printed))
			return len(printed.State.Reviews) >= n
		})
		all = append(all, printed.State.Reviews)
	}
	return all
}
