package machine_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The settings of the fixture's machine. They differ, so that a deadline shows which one it comes from.
const (
	grace         = time.Minute
	startDeadline = 2 * time.Minute
	retention     = time.Hour
)

// epoch is when the fixture's tasks were created, and where its clock starts.
var epoch = time.Unix(1_800_000_000, 0)

// The actors, all in workspace w. The caller creates the fixture's tasks, and the worker and its peer belong to
// their pool. The bystander has no role in them.
var (
	theCaller       = actorOf("ag::w::boss::1")
	theWorker       = actorOf("ag::w::shop::1")
	thePeer         = actorOf("ag::w::shop::2")
	theBystander    = actorOf("ag::w::other::1")
	theOrchestrator = actorOf("orc::docker::1")
)

// actorOf returns a session of an identity whose credential covers workspace w. It has negotiated the tasks
// extension, but not urn:aether:apps.
func actorOf(identity string) machine.Actor {
	principal, err := policy.PrincipalOf(identity, "w")
	if err != nil {
		panic(err)
	}
	return machine.Actor{
		Holder:         machine.Holder{Identity: identity, Session: "session of " + identity, Gateway: "gateway", Instance: "process of " + identity},
		Principal:      principal,
		Implementation: principal.Address.Implementation(),
	}
}

// taskOption changes a task before a test uses it.
type taskOption = func(*store.Task)

// newTask returns a stored task of theCaller for the pool of theWorker. It is queued for the first of three attempts.
// The options apply in order.
func newTask(options ...taskOption) *store.Task {
	task := &store.Task{
		ID: "task", RootID: "task", Workspace: "w", Creator: theCaller.Identity, Mode: store.TaskPool, Implementation: "shop",
		State: store.TaskQueued, Attempt: 1, MaxAttempts: 3, Rev: 1, CreatedAt: epoch, ChangedAt: epoch,
	}
	for _, option := range options {
		option(task)
	}
	return task
}

// newCall is newTask for a call.
func newCall(options ...taskOption) *store.Task {
	asCall := func(task *store.Task) {
		task.Owner, task.RootCaller, task.ConversationOwner, task.TreeID = task.Creator, task.Creator, task.Creator, task.ID
	}
	return newTask(append([]taskOption{asCall}, options...)...)
}

// inState sets only the state of a task.
func inState(state store.TaskState) taskOption {
	return func(task *store.Task) { task.State = state }
}

// heldBy gives a task in its first turn to a worker's session.
func heldBy(worker machine.Actor, state store.TaskState) taskOption {
	return func(task *store.Task) {
		task.State, task.Turn, task.AssignedTo = state, 1, worker.Identity
		task.Holder, task.HolderSession = worker.Identity, worker.Session
		task.HolderGateway, task.HolderInstance = worker.Gateway, worker.Instance
		if state == store.TaskRunning {
			task.StartedAt = epoch
		}
	}
}

// withSpec replaces the spec of a task.
func withSpec(spec store.Spec) taskOption {
	return func(task *store.Task) { task.Spec = spec }
}

// operationBy returns an actor's request. Unless a change adds them, it has no id, and names no turn or attempt.
func operationBy(by machine.Actor, op aetherv1.TaskOperation_OpType, changes ...func(*aetherv1.TaskOperation)) *machine.Operation {
	request := &aetherv1.TaskOperation{Op: op}
	for _, change := range changes {
		change(request)
	}
	return &machine.Operation{By: by, Request: request}
}

// fixture is a machine with a clock that only the test moves. The machine has no access rules, allows every send,
// and draws 0 for every jitter. A test may replace any of its settings.
type fixture struct {
	*machine.Machine
	t   *testing.T
	now time.Time
}

func newFixture(t *testing.T) *fixture {
	return &fixture{t: t, now: epoch, Machine: &machine.Machine{
		Grace: grace, StartDeadline: startDeadline, Retention: retention,
		Decide: func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} },
		Random: func() float64 { return 0 },
	}}
}

// step applies an input that the machine must accept. It does not modify the task.
func (f *fixture) step(task *store.Task, input machine.Input) *machine.Change {
	f.t.Helper()
	shared := fmt.Sprint(task.Spec.Encode(), task.Wait.Encode(), task.Holds)
	change, err := f.Step(task, input, f.now)
	if err != nil {
		f.t.Fatalf("%T for a task that is %s: %v", input, task.State, err)
	}
	if fmt.Sprint(task.Spec.Encode(), task.Wait.Encode(), task.Holds) != shared {
		f.t.Fatalf("%T has changed what the copies of a task share", input)
	}
	return change
}

// after applies inputs in order, and returns the task as the store would, with a new revision for each of them.
func (f *fixture) after(task *store.Task, inputs ...machine.Input) *store.Task {
	f.t.Helper()
	for _, input := range inputs {
		task = &f.step(task, input).Task
		task.Rev++
	}
	return task
}

// refuses checks that the machine refuses an input with a code for the client, and returns that refusal.
func (f *fixture) refuses(task *store.Task, input machine.Input, want wireerr.Code) *wireerr.Error {
	f.t.Helper()
	_, err := f.Step(task, input, f.now)
	var refusal *wireerr.Error
	if !errors.As(err, &refusal) || refusal.Code != want {
		f.t.Fatalf("%T for a task that is %s: error %v, want %s", input, task.State, err, want)
	}
	return refusal
}

// fails checks that an input has one of the package's own errors, such as [machine.ErrUnchanged].
func (f *fixture) fails(task *store.Task, input machine.Input, want error) {
	f.t.Helper()
	if _, err := f.Step(task, input, f.now); !errors.Is(err, want) {
		f.t.Fatalf("%T for a task that is %s: error %v, want %v", input, task.State, err, want)
	}
}
