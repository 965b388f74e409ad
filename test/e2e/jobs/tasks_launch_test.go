//go:build integration

package jobs

import (
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"

	"github.com/aether-gateway/gateway/client"
)

// launcher is an orchestrator that launches workers inside the test.
type launcher struct {
	*peer
	d        *deployment
	launched int
}

// newLauncher registers an implementation in the test's workspace and connects an
// orchestrator for it.
func newLauncher(d *deployment, implementation string) *launcher {
	d.t.Helper()
	_, err := d.admin().RegisterImplementation(bounded(d.t), &adminv1.RegisterImplementationRequest{Implementation: &adminv1.Implementation{
		Implementation: implementation, Workspace: d.ws, Profile: d.ws, LaunchParams: map[string]string{"model": "small"}, Overridable: []string{"model"},
	}})
	must(d.t, err)
	return &launcher{d: d, peer: d.connect(client.Options{Identity: client.Orchestrator("test", d.ws, d.ws)})}
}

// launch waits for the next assignment and connects its worker.
func (l *launcher) launch() (*peer, *client.Assignment) {
	l.d.t.Helper()
	waits.Await(l.d.t, "a launch", func() bool { return len(noticesOf[client.Assigned](l.peer)) > l.launched })
	a := noticesOf[client.Assigned](l.peer)[l.launched].Assignment
	l.launched++
	identity := client.Agent(a.Workspace, a.Implementation, a.Specifier)
	if a.Specifier == "" {
		identity = client.Task(a.Workspace, a.Implementation)
	}
	return l.d.connect(client.Options{Identity: identity, TaskToken: a.Token}), a
}

func TestResumedTaskOfAClosedWorkerLaunchesItAgain(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, l := d.connect(client.Options{Identity: d.agent("boss")}), newLauncher(d, "lazy")
		for name, separate := range map[string]bool{"bound": false, "separate": true} {
			id := createTask(t, boss, client.TaskSpec{For: client.Agent(d.ws, "lazy", name).Address(), SeparateLaunch: separate})
			worker, _ := l.launch()
			awaitAssigned(t, worker, id, 1)
			_, err := worker.ClaimTask(bounded(t), id)
			must(t, err)
			_, err = worker.PauseTask(bounded(t), id, "needs approval")
			must(t, err)
			must(t, worker.Close(bounded(t)))

			info, err := boss.ResumeTask(bounded(t), id)
			if must(t, err); info.Status != client.TaskQueued {
				t.Fatalf("%s: the resumed task is %s", name, info.Status)
			}
			worker, _ = l.launch()
			awaitAssigned(t, worker, id, 1)
			completeTask(t, worker, id)
			wantTask(t, boss, id, client.TaskCompleted, 1)
		}
	})
}

func TestSeparateLaunchOutlivesTheFirstOfTwoTasks(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, l := d.connect(client.Options{Identity: d.agent("boss")}), newLauncher(d, "lazy")
		spec := client.TaskSpec{For: client.Agent(d.ws, "lazy", "1").Address(), SeparateLaunch: true, Attempts: 2}
		first, second := createTask(t, boss, spec), createTask(t, boss, spec)
		agent, launch := l.launch()
		for _, id := range []string{first, second} {
			awaitAssigned(t, agent, id, 1)
			_, err := agent.ClaimTask(bounded(t), id)
			must(t, err)
		}
		completeTask(t, agent, first)
		agent.resetAndResume(t) // its token is still valid
		wantTask(t, agent, second, client.TaskRunning, 1)

		must(t, agent.Close(bounded(t)))
		wantTask(t, boss, launch.TaskID, client.TaskCompleted, 1)
		wantTask(t, boss, second, client.TaskRunning, 1) // until the grace window ends
	})
}

func TestBoundLaunchEndsWithItsTaskAndItsWorker(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, l := d.connect(client.Options{Identity: d.agent("boss")}), newLauncher(d, "lazy")
		spec := client.TaskSpec{For: client.Agent(d.ws, "lazy", "1").Address()}
		id := createTask(t, boss, spec)
		agent, launch := l.launch()
		if launch.TaskID != id {
			t.Fatalf("task %s is launched by task %s", id, launch.TaskID)
		}
		must(t, agent.Close(bounded(t)))
		wantTask(t, boss, id, client.TaskCompleted, 1)

		id = createTask(t, boss, spec)
		agent, _ = l.launch()
		completeTask(t, agent, id)
		await(t, "the end of the agent's session", agent.Done())
	})
}

func TestDurablePoolLaunchesAWorkerForItsBacklog(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		sender, l := d.connect(client.Options{Identity: d.agent("sender")}), newLauncher(d, "worker")
		must(t, d.connect(client.Options{Identity: d.worker(), Durable: true}).Close(bounded(t)))
		for _, job := range []string{"first", "second"} {
			_, err := sender.Send(bounded(t), d.pool(), []byte(job))
			must(t, err)
			worker, launch := l.launch()
			m, err := worker.Receive(bounded(t))
			if must(t, err); string(m.Payload) != job || worker.Address() != launch.Identity {
				t.Fatalf("%s, launched as %s, received %q", worker.Address(), launch.Identity, m.Payload)
			}
			m.Ack()
			must(t, worker.Close(bounded(t)))
		}
	})
}
