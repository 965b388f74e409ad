//go:build integration

package limits

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const creationWindow = 64

func poolTask(int) *newTask {
	return &newTask{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "a"}
}

func targetedTask(int) *newTask {
	return &newTask{AssignmentMode: gatewaytest.Targeted, TargetAgentId: agent("worker").String()}
}

// createAtOnce keeps creationWindow requests in flight, and returns the responses in the order of their arrival. The
// type of each task is its number.
func (p *peer) createAtOnce(n int, request func(i int) *newTask) (responses []*aetherv1.CreateTaskResponse) {
	p.t.Helper()
	read, deadline := len(p.frames.all()), time.Now().Add(time.Hour)
	for sent := 0; len(responses) < n; time.Sleep(time.Millisecond) {
		for ; sent < n && sent < len(responses)+creationWindow; sent++ {
			r := request(sent)
			r.RequestId, r.TaskType = strconv.Itoa(sent), strconv.Itoa(sent)
			p.write(&up{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}})
		}
		for _, f := range p.frames.all()[read:] {
			if read++; f.GetCreateTask() != nil {
				responses = append(responses, f.GetCreateTask())
			}
		}
		if time.Now().After(deadline) {
			p.t.Fatalf("only %d of %d creations have a response", len(responses), n)
		}
	}
	return responses
}

// startOrderedWorker connects a worker with one slot, and returns the numbers of the tasks that it starts.
func startOrderedWorker(w *world.World, g *world.Gateway) *inbox[int] {
	var started inbox[int]
	w.Host("worker").MustConnect(client.Options{Identity: agent("worker"), MaxTasks: 1, TaskHandler: func(_ context.Context, task *client.TaskRun) error {
		n, err := strconv.Atoi(task.Type)
		started.add(n)
		return err
	}}, g)
	return &started
}

func wantInOrder(t *testing.T, started *inbox[int], n int) {
	t.Helper()
	for deadline := time.Now().Add(time.Hour); len(started.all()) < n && time.Now().Before(deadline); {
		time.Sleep(time.Second)
	}
	if got := started.all(); len(got) != n || !slices.IsSorted(got) {
		t.Errorf("%d of %d tasks have started, in the order %v", len(got), n, got)
	}
}

func TestCreationsOfOneSessionShareCommits(t *testing.T) {
	for name, request := range map[string]func(int) *newTask{
		"a pool": poolTask, "an offline target": targetedTask,
		"keys": func(i int) *newTask {
			r := poolTask(i)
			r.IdempotencyKey = strconv.Itoa(i)
			return r
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				const n = 3 * creationWindow
				boss := connect(t, w, w.Gateways[0], client.Agent(world.Workspace, "boss", "1"))
				boss.create(&newTask{}) // the first write of a workspace waits for its storage count
				w.Gateways[0].SetLatency(5 * time.Millisecond)
				w.Database.TakeCalls()
				for i, response := range boss.createAtOnce(n, request) {
					if !response.GetSuccess() || response.GetRequestId() != strconv.Itoa(i) {
						t.Fatalf("response %d is %v", i, response)
					}
				}
				if commits := w.Database.TakeCalls()["save tasks"]; commits == 0 || commits > n*15/100 {
					t.Errorf("%d tasks took %d commits", n, commits)
				}
				wantInOrder(t, startOrderedWorker(w, w.Gateways[0]), n)
			})
		})
	}
}

// inParallel calls f for each number below n at once, and returns the number of commits of tasks that this takes.
func inParallel(t *testing.T, w *world.World, n int, f func(i int) error) (commits int) {
	t.Helper()
	w.Database.TakeCalls()
	var calls sync.WaitGroup
	for i := range n {
		calls.Go(func() {
			if err := f(i); err != nil {
				t.Errorf("request %d: %v", i, err)
			}
		})
	}
	calls.Wait()
	return w.Database.TakeCalls()["save tasks"]
}

func TestRepeatsAndCancellationsOfOneSessionShareCommits(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		const n = 3 * creationWindow
		boss := w.Host("boss").MustConnect(client.Options{Identity: agent("boss")}, w.Gateways[0])
		w.Gateways[0].SetLatency(5 * time.Millisecond)
		createInto := func(ids []string) int {
			return inParallel(t, w, n, func(i int) (err error) {
				ids[i], err = boss.CreateTask(t.Context(), client.TaskSpec{Pool: "a", Key: strconv.Itoa(i)})
				return err
			})
		}
		ids, repeated := make([]string, n), make([]string, n)
		createInto(ids)
		if commits := createInto(repeated); commits > n/4 || !slices.Equal(ids, repeated) {
			t.Errorf("%d repeats took %d commits, and got their first tasks: %v", n, commits, slices.Equal(ids, repeated))
		}
		commits := inParallel(t, w, n, func(i int) error {
			task, err := boss.CancelTask(t.Context(), ids[i], "")
			if err == nil && task.Status != client.TaskCancelled {
				return fmt.Errorf("the task is %s", task.Status)
			}
			return err
		})
		if commits == 0 || commits > n/4 {
			t.Errorf("%d cancellations took %d commits", n, commits)
		}
	})
}

func TestCreationsForAFullTargetShareCommits(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		const n = 3 * creationWindow
		w.Host("worker").MustConnect(client.Options{Identity: agent("worker"), MaxTasks: 1})
		boss := connect(t, w, w.Gateways[0], client.Agent(world.Workspace, "boss", "1"))
		boss.create(&newTask{})
		w.Gateways[0].SetLatency(5 * time.Millisecond)
		w.Database.TakeCalls()
		responses := boss.createAtOnce(n, targetedTask)
		wantEqual(t, "the status of the first task", responses[0].GetStatus(), "assigned")
		if commits := w.Database.TakeCalls()["save tasks"]; commits > n*15/100 {
			t.Errorf("%d tasks took %d commits", n, commits)
		}
	})
}

func TestTasksCreatedAtOnceStartInOrder(t *testing.T) {
	for name, request := range map[string]func(int) *newTask{"a pool": poolTask, "a target": targetedTask} {
		for gateways := 1; gateways <= 2; gateways++ {
			t.Run(fmt.Sprint(name, ", gateways=", gateways), func(t *testing.T) {
				inWorld(t, gateways, func(t *testing.T, w *world.World) {
					const n = 2 * creationWindow
					started := startOrderedWorker(w, w.Gateways[gateways-1])
					boss := connect(t, w, w.Gateways[0], client.Agent(world.Workspace, "boss", "1"))
					w.Gateways[0].SetLatency(5 * time.Millisecond)
					boss.createAtOnce(n, request)
					wantInOrder(t, started, n)
				})
			})
		}
	}
}

// A large task exceeds the bytes that the quota admits without a new count, so it leaves the shared commit.
func TestTaskThatWaitsForTheQuotaIsNotOvertaken(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "4MiB"}}, func(t *testing.T, w *world.World) {
		const n = 12
		worker := connect(t, w, w.Gateways[0], agent("worker")) // it has a slot for each task
		boss := connect(t, w, w.Gateways[0], client.Agent(world.Workspace, "boss", "1"))
		boss.create(&newTask{})
		w.Gateways[0].SetLatency(50 * time.Millisecond)
		var watching sync.WaitGroup
		defer watching.Wait()
		watching.Go(func() { wantStoredInOrder(t, w, n) })
		boss.createAtOnce(n, func(i int) *newTask {
			r := poolTask(i)
			if i%5 == 2 {
				r.Payload = make([]byte, 300<<10)
			}
			return r
		})
		worker.wantAssignedInOrder(n)
	})
}

// wantStoredInOrder watches the pool's tasks of [peer.createAtOnce] arrive in the store. A dispatcher may read the
// queue at any of these moments, and would start a task whose predecessor is missing.
func wantStoredInOrder(t *testing.T, w *world.World, n int) {
	var tasks []store.Task
	for deadline := time.Now().Add(time.Minute); len(tasks) < n && time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		var err error
		tasks, err = w.Database.Store().Tasks(t.Context(), store.TaskFilter{Modes: []store.TaskMode{store.TaskPool}}, store.TaskPage{}, n)
		if err != nil {
			t.Error(err)
			return
		}
		for i := range tasks {
			if number, _ := strconv.Atoi(tasks[i].Type); number >= len(tasks) {
				t.Errorf("task %d is among the first %d in the store", number, len(tasks))
				return
			}
		}
	}
	wantEqual(t, "the stored tasks", len(tasks), n)
}

// wantAssignedInOrder checks that a worker gets the tasks of [peer.createAtOnce] in the order of their numbers.
func (p *peer) wantAssignedInOrder(n int) {
	p.t.Helper()
	time.Sleep(time.Minute)
	var numbers []int
	for _, f := range p.frames.all() {
		if number, err := strconv.Atoi(f.GetTaskAssignment().GetTaskType()); err == nil {
			numbers = append(numbers, number)
		}
	}
	if len(numbers) != n || !slices.IsSorted(numbers) {
		p.t.Errorf("the worker got the tasks %v", numbers)
	}
}

// If they took their slots at once, the tasks of one commit would reach the worker in any order.
func TestTaskTakesNoSlotWhileAnEarlierOneCommits(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		const n = 12
		worker, boss := connect(t, w, w.Gateways[0], agent("worker")), connect(t, w, w.Gateways[0], client.Agent(world.Workspace, "boss", "1"))
		worker.apply(boss.create(poolTask(0)), gatewaytest.OpComplete) // the gateway learns that the queue is empty
		time.Sleep(time.Second)
		w.Gateways[0].SetLatency(50 * time.Millisecond)
		boss.createAtOnce(n, poolTask)
		worker.wantAssignedInOrder(n)
	})
}

func TestCreationsAtOnceKeepTheLimitsAndTheirKeys(t *testing.T) {
	for name, x := range map[string]struct {
		change func(i int, r *newTask)
		want   int
	}{
		"open tasks":    {func(int, *newTask) {}, 100},
		"delayed tasks": {func(_ int, r *newTask) { r.StartAtMs = time.Now().Add(time.Hour).UnixMilli() }, 50},
		"equal keys":    {func(i int, r *newTask) { r.IdempotencyKey = strconv.Itoa(i % 7) }, 7},
	} {
		t.Run(name, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: map[string]string{"tasks.max_open": "100"}}, func(t *testing.T, w *world.World) {
				boss := connect(t, w, w.Gateways[0], agent("boss"), func(init *aetherv1.InitConnection) {
					init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:delays"})
				})
				w.Gateways[0].SetLatency(5 * time.Millisecond)
				created := map[string]bool{}
				for _, response := range boss.createAtOnce(150, func(i int) *newTask {
					r := poolTask(i)
					r.TargetImplementation = "absent"
					x.change(i, r)
					return r
				}) {
					if response.GetSuccess() {
						created[response.GetTaskId()] = true
					}
				}
				wantEqual(t, "the tasks", len(created), x.want)
			})
		})
	}
}

// endTasks completes one task and fails another, and returns their ids.
func endTasks(t *testing.T, c *client.Client) (completed, failed string) {
	t.Helper()
	completed, err := c.CreateTask(t.Context(), client.TaskSpec{Key: "completed"})
	check(t, err)
	failed, err = c.CreateTask(t.Context(), client.TaskSpec{Key: "failed"})
	check(t, err)
	_, err = c.CompleteTask(t.Context(), completed)
	check(t, err)
	_, err = c.FailTask(t.Context(), failed, "broken")
	check(t, err)
	return completed, failed
}

func TestCompletedTaskExpiresEarlyAndItsKeyStays(t *testing.T) {
	for retention, expires := range map[string]bool{"auto": false, "10m": true} {
		t.Run(retention, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: map[string]string{"tasks.completed_retention": retention}}, func(t *testing.T, w *world.World) {
				boss := w.Host("app").MustConnect(client.Options{Identity: agent("boss")})
				completed, failed := endTasks(t, boss)
				exists := func(id string) bool {
					_, err := boss.Task(t.Context(), id)
					return err == nil
				}
				time.Sleep(9 * time.Minute)
				wantEqual(t, "the completed task exists within its retention", exists(completed), true)
				time.Sleep(7 * time.Minute)
				wantEqual(t, "the completed task exists", exists(completed), !expires)
				wantEqual(t, "the failed task exists", exists(failed), true)
				again, err := boss.CreateTask(t.Context(), client.TaskSpec{Key: "completed"})
				check(t, err)
				wantEqual(t, "the task of its key", again, completed)
			})
		})
	}
}

func TestAuditCanOmitCompletedTasks(t *testing.T) {
	for setting, want := range map[string]string{"true": "create task, create task, task completed, task failed", "false": "create task, task failed"} {
		t.Run(setting, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: map[string]string{"audit.completed_tasks": setting}}, func(t *testing.T, w *world.World) {
				endTasks(t, w.Host("app").MustConnect(client.Options{Identity: agent("boss")}))
				time.Sleep(5 * time.Second)
				list, err := w.Operator(w.Gateways[0]).ListAudit(t.Context(), &adminv1.ListAuditRequest{Kind: "task"})
				check(t, err)
				var actions []string
				for _, record := range list.GetRecords() {
					actions = append(actions, record.GetAction())
				}
				slices.Sort(actions)
				wantEqual(t, "the records", strings.Join(actions, ", "), want)
			})
		})
	}
}
