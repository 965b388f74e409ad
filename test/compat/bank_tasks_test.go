//go:build integration

package compat

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func (g *gateway) service(t *testing.T, impl string, identity client.Identity) *peer {
	t.Helper()
	token := g.token(t, claims{"kind": "service", "workspaces": []string{workspace}, "impl": impl, "spec": "*"})
	return try(g.connect(t, client.Options{Identity: identity, Token: token})).or(t)
}

// keyOwners share the keys of their tasks among their processes. Each has a pool that works for it.
var keyOwners = []string{"pool", "service", "user"}

// processOf connects a process of a key's owner. Only a user's window can return to its address.
func (g *gateway) processOf(t *testing.T, owner, window string) *peer {
	t.Helper()
	switch owner {
	case "pool":
		return g.worker(t, "billing")
	case "service":
		return g.service(t, "billing", client.ServiceReplica("billing"))
	}
	return try(g.connect(t, client.Options{Identity: client.User("vera", window), Workspace: workspace, Token: g.token(t, userClaims("vera"))})).or(t)
}

// keyedTask returns the request for one of an owner's tasks. Its key is its name up to a space, so "twin a" and
// "twin b" are different tasks under one key.
func keyedTask(owner, name string) client.TaskSpec {
	key, _, _ := strings.Cut(name, " ")
	spec := client.TaskSpec{
		Workspace: workspace, Pool: "for-" + owner, Type: "invoice", Key: key, Payload: []byte(name), Metadata: map[string]string{"k": "ü"},
	}
	if delay, delayed := map[string]time.Duration{"soon": time.Hour, "late": 24 * time.Hour}[name]; delayed {
		spec.StartAt = time.Now().Add(delay)
	}
	return spec
}

func (p *peer) createKeyed(t *testing.T, owner, name string) string {
	t.Helper()
	return try(p.CreateTask(p.ctx(), keyedTask(owner, name))).or(t)
}

// leaveKeyedTasks has two processes of each owner create tasks with keys.
func (g *gateway) leaveKeyedTasks(t *testing.T, open openCalls) {
	t.Helper()
	for _, owner := range keyOwners {
		first, second, worker := g.processOf(t, owner, "1"), g.processOf(t, owner, "2"), g.worker(t, "for-"+owner)
		create := func(p *peer, name string) string {
			open.IDs[owner+": "+name] = p.createKeyed(t, owner, name)
			return open.IDs[owner+": "+name]
		}
		for name, end := range map[string]func(id string) (*client.TaskInfo, error){
			"completed": func(id string) (*client.TaskInfo, error) { return worker.CompleteTask(worker.ctx(), id) },
			"failed":    func(id string) (*client.TaskInfo, error) { return worker.FailTask(worker.ctx(), id, "no paper") },
			"replaced":  func(id string) (*client.TaskInfo, error) { return worker.FailTask(worker.ctx(), id, "no paper") },
			"cancelled": func(id string) (*client.TaskInfo, error) { return first.CancelTask(first.ctx(), id, "not needed") },
		} {
			id := create(first, name)
			worker.claimNext(t, id)
			try(end(id)).or(t)
		}
		check(t, worker.Close(worker.ctx()))

		// The release lets another process create an equal task under the key of one that has failed.
		open.IDs[owner+": failed and replaced"] = open.IDs[owner+": replaced"]
		create(second, "replaced")
		for _, name := range []string{"queued", "soon", "late", "twin a"} {
			create(first, name)
		}
		create(second, "twin b")
		equal(t, "the task of a second creator", second.createKeyed(t, owner, "queued"), open.IDs[owner+": queued"])
		equal(t, "the tasks of the "+owner, len(g.list(t, "tasks list --to "+poolOf("for-"+owner))), 10)
		check(t, first.Close(first.ctx()))
		check(t, second.Close(second.ctx()))
	}

	open.IDs["named"], open.IDs["notifying"], _ = g.createWithUnsharedKeys(t)
}

// createWithUnsharedKeys requests the tasks whose keys the release stores with one address: that of a service with a
// specifier, and that of a window which has asked for the message about the end.
func (g *gateway) createWithUnsharedKeys(t *testing.T) (named, notifying string, window *peer) {
	t.Helper()
	service, window := g.service(t, "billing", client.Service("billing", "main")), g.processOf(t, "user", "notified")
	spec := keyedTask("one-address", "notifying")
	spec.Notify = true
	return service.createKeyed(t, "one-address", "named"), try(window.CreateTask(window.ctx(), spec)).or(t), window
}

// finishKeyedTasks repeats the requests, and expects that each open task runs once.
func (g *gateway) finishKeyedTasks(t *testing.T, open openCalls) {
	t.Helper()
	for _, owner := range keyOwners {
		id := func(name string) string { return open.IDs[owner+": "+name] }
		newcomer := g.processOf(t, owner, "3")
		for _, name := range []string{"completed", "replaced", "queued", "soon", "late", "twin a", "twin b"} {
			equal(t, "the repeat of "+name+" by a new process of the "+owner, newcomer.createKeyed(t, owner, name), id(name))
		}
		if owner == "user" {
			first := g.processOf(t, owner, "1")
			for _, name := range []string{"failed", "cancelled"} {
				equal(t, "the repeat of "+name+" by the first window", first.createKeyed(t, owner, name), id(name))
			}
		}

		g.operate(t, "tasks retry "+id("failed"))
		worker := g.startTaskWorker(t, "for-"+owner)
		worker.expectRuns(t, "failed", "queued", "replaced", "soon", "twin a", "twin b")
		want := map[string]string{id("late"): "queued", id("cancelled"): "cancelled", id("failed and replaced"): "failed"}
		for _, name := range []string{"completed", "failed", "queued", "replaced", "soon", "twin a", "twin b"} {
			want[id(name)] = "completed"
		}
		equal(t, "the tasks of the "+owner, g.statuses(t, "for-"+owner), want)
		equal(t, "the start of the late task", time.Until(try(newcomer.Task(newcomer.ctx(), id("late"))).or(t).StartAt).Round(time.Hour), 24*time.Hour-upgradeTime)
	}

	named, notifying, window := g.createWithUnsharedKeys(t)
	equal(t, "the repeats from one address", []string{named, notifying}, []string{open.IDs["named"], open.IDs["notifying"]})
	g.startTaskWorker(t, "for-one-address").expectRuns(t, "named", "notifying")
	equal(t, "the message about the end", window.awaitEnd(t, notifying), "task.completed")
}

// statuses returns the status of each task and call of a pool, by id.
func (g *gateway) statuses(t *testing.T, impl string) map[string]string {
	t.Helper()
	statuses := map[string]string{}
	for _, row := range g.list(t, "tasks list --to "+poolOf(impl)) {
		statuses[fmt.Sprint(row["task_id"])] = fmt.Sprint(row["status"])
	}
	return statuses
}

// taskWorker completes the tasks and answers the calls of a pool, and notes the payload or the text of each.
type taskWorker struct {
	*peer
	mu   sync.Mutex
	runs []string
}

func (g *gateway) startTaskWorker(t *testing.T, impl string) *taskWorker {
	t.Helper()
	w := &taskWorker{}
	w.peer = try(g.connect(t, client.Options{
		Identity: client.Task(workspace, impl), Token: g.token(t, workerClaims(impl)),
		TaskHandler: func(_ context.Context, task *client.TaskRun) error {
			w.note(string(task.Payload))
			return nil
		},
	})).or(t)
	return w
}

func (w *taskWorker) serveCalls() {
	go w.Serve(w.owner.Context(), func(_ context.Context, call *client.Call) error {
		w.note(call.Text)
		_, err := fmt.Fprint(call, "done")
		return err
	})
}

func (w *taskWorker) note(run string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.runs = append(w.runs, run)
}

func (w *taskWorker) sortedRuns() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Sorted(slices.Values(w.runs))
}

// expectRuns waits for that many runs, and closes the worker, which stores their results.
func (w *taskWorker) expectRuns(t *testing.T, want ...string) {
	t.Helper()
	testwait.Eventually(t, fmt.Sprintf("%s runs %q", w.Address(), want), func() bool { return len(w.sortedRuns()) >= len(want) })
	check(t, w.Close(w.ctx()))
	equal(t, "the runs of "+w.Address(), w.sortedRuns(), want)
}

// pausedPools have a queued call and a queued task each. The value says whether the pause covers tasks.
var pausedPools = map[string]bool{"audit": true, "survey": false}

const pauseReason = "stocktaking"

func (g *gateway) leavePoolsPaused(t *testing.T, open openCalls) {
	t.Helper()
	creator := g.agent(t, "sender")
	for impl, coversTasks := range pausedPools {
		line := "agents pause " + poolOf(impl) + " --reason " + pauseReason
		if coversTasks {
			line += " --tasks"
		} else {
			line += " --no-tasks"
		}
		g.operate(t, line)
		open.IDs[impl+": call"] = try(creator.Call(creator.ctx(), poolOf(impl), "call")).or(t).ID
		open.IDs[impl+": task"] = try(creator.CreateTask(creator.ctx(), client.TaskSpec{Pool: impl, Payload: []byte("task")})).or(t)
	}
	check(t, creator.Close(creator.ctx()))
}

func (g *gateway) resumePools(t *testing.T, open openCalls) {
	t.Helper()
	creator := g.agent(t, "sender")
	for impl, coversTasks := range pausedPools {
		worker := g.startTaskWorker(t, impl)
		worker.serveCalls()
		held := []string{"call"}
		if coversTasks {
			held = append(held, "task")
		}
		for _, name := range held {
			task := try(creator.Task(creator.ctx(), open.IDs[impl+": "+name])).or(t)
			if task.Status != client.TaskQueued || !strings.Contains(task.QueueReason, pauseReason) {
				t.Errorf("the %s of %s is %s because of %q, want it queued because of the pause", name, impl, task.Status, task.QueueReason)
			}
		}
		g.operate(t, "agents resume "+poolOf(impl))
		equal(t, "the answer of "+impl, read(creator, try(creator.Attach(creator.ctx(), open.IDs[impl+": call"])).or(t)), outcome{Text: "done"})
		worker.expectRuns(t, "call", "task")
		equal(t, "the work of "+impl, g.statuses(t, impl), map[string]string{open.IDs[impl+": call"]: "completed", open.IDs[impl+": task"]: "completed"})
	}
}

// leaveTasksOfRemovedMember removes a user who has a queued and a delayed task.
func (g *gateway) leaveTasksOfRemovedMember(t *testing.T, open openCalls) {
	t.Helper()
	mallory := try(g.user(t, "mallory")).or(t)
	for _, name := range []string{"queued", "soon"} {
		open.IDs["mallory: "+name] = mallory.createKeyed(t, "mallory", name)
	}
	check(t, mallory.Close(mallory.ctx()))
	g.operate(t, "workspace members acme --remove mallory")
}

// finishTasksOfRemovedMember expects that the upgrade has neither undone the removal nor cancelled the task that the
// removal had left queued. The gateway checks the creator of a delayed task when that becomes due.
func (g *gateway) finishTasksOfRemovedMember(t *testing.T, open openCalls) {
	t.Helper()
	if _, err := g.user(t, "mallory"); !client.IsPermission(err) {
		t.Errorf("connecting as a removed member: got %v, want a permission error", err)
	}
	queued, delayed := open.IDs["mallory: queued"], open.IDs["mallory: soon"]
	testwait.Eventually(t, "her delayed task fails", func() bool { return g.statuses(t, "for-mallory")[delayed] == "failed" })
	g.startTaskWorker(t, "for-mallory").expectRuns(t, "queued")
	equal(t, "her tasks", g.statuses(t, "for-mallory"), map[string]string{queued: "completed", delayed: "failed"})
}
