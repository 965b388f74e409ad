//go:build integration

package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The studio has running tasks with stored reports, launches that wait, and a route that lags.

const studioRoute = `AETHER_ROUTES=[{name: archive, from: "ag::acme::inbox::1", to: "ag::acme::archive::1", principal: "sv::router::main"}]`

// The grace window outlasts the upgrade, so that the workers return in time.
var studioSettings = []string{studioRoute, "AETHER_TASKS_GRACE_WINDOW=12h"}

var studioFixture = openFixtureKind{
	name: "studio", release: "0.7.0", fill: leaveStudioOpen, finish: finishStudio, before: studioSettings, after: studioSettings,
}

// runningTasks are the tasks that run during the upgrade. Each key is the implementation of the task's worker.
var runningTasks = map[string]struct {
	attempt       int
	reportTimeout time.Duration
}{
	"painter": {attempt: 1},
	"retrier": {attempt: 2},
	"watched": {attempt: 1, reportTimeout: upgradeTime / 2}, // An outage of the gateway stops this clock.
}

// leaveStudioOpen fills a gateway of the release, and returns the manifest.
func leaveStudioOpen(t *testing.T, _ *release, g *gateway) any {
	t.Helper()
	open := openCalls{IDs: map[string]string{}}
	g.leaveRouteBehind(t)
	g.leaveTasksRunning(t, open)
	g.leaveLaunchesWaiting(t, open)
	g.leaveCustomerWaiting(t)
	open.Written = time.Now().UTC().Truncate(time.Second)
	return open
}

func TestReleasedTasksLaunchesAndRoutesContinue(t *testing.T) {
	slow(t)
	studioFixture.expectContinues(t, "dev")
}

func finishStudio(t *testing.T, g *gateway, open openCalls) {
	g.expectRouteCatchesUp(t)
	g.finishRunningTasks(t, open)
	g.finishLaunches(t, open)
	g.serveWaitingCustomer(t)
}

func (p *peer) send(t *testing.T, to string, payloads ...string) {
	t.Helper()
	for _, payload := range payloads {
		try(p.Send(p.ctx(), to, []byte(payload))).or(t)
	}
}

// leaveRouteBehind lets the route forward two messages, of which the target acknowledges one. It then restarts the
// gateway without the route, so that the route's position stays before two further messages.
func (g *gateway) leaveRouteBehind(t *testing.T) {
	t.Helper()
	testwait.Eventually(t, "the route runs", func() bool { return strings.Contains(g.Log(), "forwarding started") })
	sender, archive := g.agent(t, "sender"), g.agent(t, "archive")
	sender.send(t, agentAddress("inbox"), "acknowledged", "forwarded")
	archive.next(t)
	try(archive.Receive(archive.ctx())).or(t)
	check(t, archive.Close(archive.ctx()))
	check(t, sender.Close(sender.ctx()))

	g.terminate(t)
	g.host.Env = missing(g.host.Env, []string{studioRoute})
	*g = *runGateway(t, g.host, g.keyFile)
	g.agent(t, "sender").send(t, agentAddress("inbox"), "behind 1", "behind 2")
}

func (g *gateway) expectRouteCatchesUp(t *testing.T) {
	t.Helper()
	g.agent(t, "sender").send(t, agentAddress("inbox"), "after the upgrade")
	archive := g.agent(t, "archive")
	var got []string
	for !slices.Contains(got, "after the upgrade") {
		got = append(got, string(archive.next(t).Payload))
	}
	equal(t, "copies of the route", got, []string{"forwarded", "behind 1", "behind 2", "after the upgrade"})
}

// frameReport is the report of a task that has drawn some of its four frames.
func frameReport(id string, frames int) client.Progress {
	return client.Progress{
		TaskID: id, State: "drawing", Summary: fmt.Sprint("frame № ", frames), Completion: float64(frames) / 4,
		Step: client.Step{Name: "colour"}, Metadata: map[string]string{"frame": fmt.Sprint(frames)},
	}
}

// reportAndWait sends a report, and waits until the gateway has stored it.
func (p *peer) reportAndWait(t *testing.T, report client.Progress) {
	t.Helper()
	check(t, p.Report(p.ctx(), report))
	testwait.Eventually(t, "the report is stored", func() bool {
		last := try(p.Task(p.ctx(), report.TaskID)).or(t).LastReport
		return last != nil && last.Summary == report.Summary
	})
}

func (p *peer) claimNext(t *testing.T, id string) {
	t.Helper()
	equal(t, "assigned task", await[client.TaskAssigned](t, p).ID, id)
	try(p.ClaimTask(p.ctx(), id)).or(t)
}

func (g *gateway) leaveTasksRunning(t *testing.T, open openCalls) {
	t.Helper()
	director := g.agent(t, "director")
	for impl, task := range runningTasks {
		worker := g.agent(t, impl)
		spec := client.TaskSpec{For: worker.Address(), Type: "draw", Attempts: task.attempt, ReportTimeout: task.reportTimeout}
		id := try(director.CreateTask(director.ctx(), spec)).or(t)
		worker.claimNext(t, id)
		for range task.attempt - 1 {
			try(worker.FailTask(worker.ctx(), id, "out of paint")).or(t)
			worker.claimNext(t, id)
		}
		worker.reportAndWait(t, frameReport(id, 1))
		open.IDs[impl] = id
	}
}

func (g *gateway) finishRunningTasks(t *testing.T, open openCalls) {
	t.Helper()
	director := g.agent(t, "director")
	for impl, want := range runningTasks {
		id := open.IDs[impl]
		task := try(director.Task(director.ctx(), id)).or(t)
		equal(t, "task of "+impl, []any{task.Status, task.Attempt, task.ReportTimeout}, []any{client.TaskRunning, want.attempt, want.reportTimeout})
		last := task.LastReport
		if last == nil || last.Age < upgradeTime-time.Minute || last.Age > 2*upgradeTime {
			t.Fatalf("last report of %s: got %+v, want one from before the upgrade", impl, last)
		}
		equal(t, "attempt of the report of "+impl, last.Attempt, want.attempt)
		equal(t, "report of "+impl, client.Progress{
			TaskID: last.TaskID, State: last.State, Summary: last.Summary, Completion: last.Completion, Step: last.Step, Metadata: last.Metadata,
		}, frameReport(id, 1))

		worker := g.agent(t, impl)
		worker.reportAndWait(t, frameReport(id, 2))
		task = try(worker.CompleteTask(worker.ctx(), id)).or(t)
		equal(t, "end of the task of "+impl, []any{task.Status, task.Attempt}, []any{client.TaskCompleted, want.attempt})
	}
}

// sandbox returns an identity of the implementation that an orchestrator launches.
func sandbox(specifier string) client.Identity { return client.Agent(workspace, "sandbox", specifier) }

// leaveLaunchesWaiting causes a launch in each of three ways, while no orchestrator is connected. The specifiers name the ways.
func (g *gateway) leaveLaunchesWaiting(t *testing.T, open openCalls) {
	t.Helper()
	g.operate(t, "impl register --impl sandbox --profile vm --param image=sandbox:1")
	producer := g.agent(t, "producer")
	producer.send(t, sandbox("message").Address(), "wake up")
	for _, way := range []string{"task", "separate"} {
		spec := client.TaskSpec{For: sandbox(way).Address(), Type: "build", SeparateLaunch: way == "separate"}
		open.IDs[way] = try(producer.CreateTask(producer.ctx(), spec)).or(t)
	}
	open.IDs["launch by task"] = open.IDs["task"]
	for _, way := range []string{"message", "separate"} {
		testwait.Eventually(t, "the launch by "+way+" waits", func() bool {
			for _, row := range g.list(t, "tasks list --status queued --type start") {
				if row["target_topic"] == sandbox(way).Address() {
					open.IDs["launch by "+way] = row["task_id"].(string)
					return true
				}
			}
			return false
		})
	}
}

func orchestratorClaims(impl string) claims {
	return claims{"kind": "orchestrator", "workspaces": []string{workspace}, "impl": impl, "spec": "*"}
}

func (g *gateway) finishLaunches(t *testing.T, open openCalls) {
	t.Helper()
	options := client.Options{Identity: client.Orchestrator("local", "1", "vm"), Token: g.token(t, orchestratorClaims("local"))}
	orchestrator := try(g.connect(t, options)).or(t)
	for range 3 {
		launch := await[client.Assigned](t, orchestrator).Assignment
		way := launch.Specifier
		equal(t, "launch by "+way, []string{launch.TaskID, launch.Params["image"]}, []string{open.IDs["launch by "+way], "sandbox:1"})
		agent := try(g.connect(t, client.Options{Identity: sandbox(way), TaskToken: launch.Token})).or(t)
		switch way {
		case "message":
			equal(t, "backlog of the launched agent", string(agent.next(t).Payload), "wake up")
		case "separate":
			agent.claimNext(t, open.IDs[way])
			try(agent.CompleteTask(agent.ctx(), open.IDs[way])).or(t)
		}
		check(t, agent.Close(agent.ctx()))
		testwait.Eventually(t, "the launch by "+way+" is completed", func() bool {
			return slices.ContainsFunc(g.list(t, "tasks list --status completed"), func(row map[string]any) bool { return row["task_id"] == launch.TaskID })
		})
	}
}

// customer returns an identity that a launcher with a pattern serves.
func customer(name string) client.Identity { return client.Agent(workspace, "concierge", name) }

// launchCustomer starts a launcher for all customers. Its processes only write down their task tokens, and the
// test connects with that of one customer.
func (g *gateway) launchCustomer(t *testing.T, name, replicas string) *peer {
	t.Helper()
	const script = `echo "$AETHER_TASK_TOKEN" >"$AETHER_SPECIFIER"; exec sleep 600`
	dir := t.TempDir()
	env := []string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + g.token(t, orchestratorClaims("concierge"))}
	testservices.Background(t, testservices.Command(dir, env, g.program,
		"run", "--as", "ag::acme::concierge::*", "--replicas", replicas, "--timeout", timeout.String(), "--", "/bin/sh", "-c", script))
	var token string
	testwait.Eventually(t, "the launcher starts the process of "+name, func() (complete bool) {
		line, _ := os.ReadFile(filepath.Join(dir, name))
		token, complete = strings.CutSuffix(string(line), "\n")
		return complete
	})
	return try(g.connect(t, client.Options{Identity: customer(name), TaskToken: token})).or(t)
}

// leaveCustomerWaiting keeps a launcher's only process busy, and sends a message to a second customer.
func (g *gateway) leaveCustomerWaiting(t *testing.T) {
	t.Helper()
	reception := g.agent(t, "reception")
	reception.send(t, customer("busy").Address(), "never acknowledged")
	busy := g.launchCustomer(t, "busy", "0..1")
	try(busy.Receive(busy.ctx())).or(t)
	reception.send(t, customer("waiting").Address(), "my turn")
	time.Sleep(5 * time.Second) // The release indexes the backlog in the background.
}

func (g *gateway) serveWaitingCustomer(t *testing.T) {
	t.Helper()
	waiting := g.launchCustomer(t, "waiting", "0..2")
	equal(t, "backlog of the customer that waited", string(waiting.next(t).Payload), "my turn")
}
