package machine_test

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The reasons to wait.
const (
	forInput     = aetherv1.WaitReason_WAIT_REASON_INPUT
	forAuthority = aetherv1.WaitReason_WAIT_REASON_AUTHORITY
	forTasks     = aetherv1.WaitReason_WAIT_REASON_DEPENDENCY
	forWakeUp    = aetherv1.WaitReason_WAIT_REASON_HIBERNATION
)

// callInTurn returns a call that theWorker runs in its first turn.
func callInTurn(options ...taskOption) *store.Task {
	return newCall(append([]taskOption{heldBy(theWorker, store.TaskRunning)}, options...)...)
}

// changedCopy returns a copy of a task with further options.
func changedCopy(task *store.Task, options ...taskOption) *store.Task {
	changed := *task
	for _, option := range options {
		option(&changed)
	}
	return &changed
}

// replayable marks a call that a resumable handler has begun.
func replayable(task *store.Task) { task.Replay.Resumable, task.Replay.Required = true, true }

// withJournal marks a call that a resumable handler with the ordered journal has begun.
func withJournal(task *store.Task) {
	replayable(task)
	task.Replay.Journal, task.Replay.Steps = true, 1
}

// keepingState marks a resumable call that commits its state at each question.
func keepingState(task *store.Task) {
	replayable(task)
	task.Replay.KeepsState = true
}

// linkedBelow makes a call the descendant of other calls. Its parent is the last of them.
func linkedBelow(link store.TaskLink, ancestors ...string) taskOption {
	return func(task *store.Task) {
		task.Link, task.ParentID, task.ParentAttempt = link, ancestors[len(ancestors)-1], 1
		task.Parent.Worker = theCaller.Identity
		task.Spec = store.Spec{Ancestors: ancestors, Depth: len(ancestors)}
	}
}

// ownedByUser makes a call the root call of a user.
func ownedByUser(id string) taskOption {
	return func(task *store.Task) {
		owner := machine.OwnerOfUser(id)
		task.Creator, task.Owner, task.RootCaller, task.ConversationOwner = owner+"tab", owner, owner, owner
	}
}

// fromSchedule marks a call that a schedule has made.
func fromSchedule(task *store.Task) {
	task.IdempotencyKey = machine.ScheduleKey("01a22a5c-9c41-7b07-8f3e-52d6c1e07a94", "7")
}

// fromTrigger marks a call that a trigger has made.
func fromTrigger(task *store.Task) {
	task.Spec = store.Spec{Trigger: &store.Trigger{Name: "orders"}}
}

// joiningEvents marks a trigger's call that can read the events behind it.
func joiningEvents(task *store.Task) {
	task.ContextID, task.Spec = "order-1", store.Spec{Trigger: &store.Trigger{Name: "orders", Joins: true}}
}

// endUserOfWeb returns a replica of the service web that acts for one of its end users.
func endUserOfWeb(name string) machine.Actor {
	actor := actorOf("sv::web::1")
	actor.Apps, actor.Replica, actor.EndUser, actor.Principal.EndUser = true, true, name, name
	return actor
}

// suspendedAt stores a wait without the checks of a request.
func suspendedAt(state store.TaskState, wait store.Wait) taskOption {
	return func(task *store.Task) {
		task.State, task.ResumeTo, task.Wait = state, store.TaskQueued, wait.Clone()
	}
}

// parsedWait returns the wait of a valid request.
func (f *fixture) parsedWait(spec *aetherv1.WaitSpec) *store.Wait {
	f.t.Helper()
	wait, invalid := machine.WaitOf(spec, 0, f.now)
	if invalid != nil {
		f.t.Fatalf("%v: %v", spec, invalid)
	}
	return wait
}

// waitRequest returns the WAIT_FOR of theWorker. It names no turn unless the wait needs one, and then the first.
func (f *fixture) waitRequest(spec *aetherv1.WaitSpec) *machine.Operation {
	f.t.Helper()
	request := operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_WAIT_FOR)
	request.Request.WaitSpec, request.Wait = spec, f.parsedWait(spec)
	if spec.GetKey() != "" || spec.GetChildId() != "" || spec.GetOrdered() {
		request.Request.Turn = 1
	}
	return request
}

// waitingFor returns a task after its worker has made it wait.
func (f *fixture) waitingFor(task *store.Task, spec *aetherv1.WaitSpec) *store.Task {
	f.t.Helper()
	return f.after(task, f.waitRequest(spec))
}

// replyFrom returns a RESUME with a text as its input.
func replyFrom(by machine.Actor, text string, changes ...func(*aetherv1.TaskOperation)) *machine.Operation {
	reply := operationBy(by, aetherv1.TaskOperation_OP_TYPE_RESUME, changes...)
	reply.Request.Events = []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte(text)}}
	return reply
}

// enforce gives the machine access rules of the form "EFFECT PRINCIPAL ACTION ADDRESS". They also decide its sends.
func (f *fixture) enforce(texts ...string) {
	f.t.Helper()
	var rules []*policy.Rule
	for _, text := range texts {
		words := strings.Fields(text)
		rule, err := policy.Compile(store.Rule{Effect: words[0], Principal: words[1], Action: words[2], Address: words[3], Grammar: "strict"})
		if err != nil {
			f.t.Fatal(err)
		}
		rules = append(rules, rule)
	}
	f.Rules = policy.NewSet(rules)
	f.Decide = func(p *acl.Principal, to address.Address) acl.Decision {
		return acl.Permit(p, acl.ActionSend, to, acl.Decision{Allowed: true}, f.Rules)
	}
}

// removeFromWorkspace makes the machine look up identities, and find that these may no longer act.
func (f *fixture) removeFromWorkspace(removed ...string) {
	f.Creator = func(identity, _ string) (*acl.Principal, *wireerr.Error) {
		if slices.Contains(removed, identity) {
			return nil, wireerr.New(wireerr.PermissionDenied, "%s was removed", identity)
		}
		return actorOf(identity).Principal, nil
	}
}

// clientCode returns the code that a client gets for an error, or "" for none.
func clientCode(err error) wireerr.Code {
	if refusal := wireerr.From(err); refusal != nil {
		return refusal.Code
	}
	return ""
}

// stepCases are inputs by name, each with a task and the outcome that it must have. That is the task's new
// [store.TaskState], the [wireerr.Code] of a refusal, or an error of the package.
type stepCases map[string]struct {
	task  *store.Task
	input machine.Input
	want  any
}

func (f *fixture) checkSteps(cases stepCases) {
	f.t.Helper()
	for name, c := range cases {
		change, err := f.Step(c.task, c.input, f.now)
		var got any = clientCode(err)
		if err == nil {
			got = change.Task.State
		} else if want, isError := c.want.(error); isError && errors.Is(err, want) {
			got = want
		}
		if got != c.want {
			f.t.Errorf("%s: got %v (error %v), want %v", name, got, err, c.want)
		}
	}
}

// taskCases are tasks by name, each with the result that a function must have for it.
type taskCases[T comparable] map[string]struct {
	task *store.Task
	want T
}

func (cases taskCases[T]) check(t *testing.T, function func(*store.Task) T) {
	t.Helper()
	for name, c := range cases {
		if got := function(c.task); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// distinctTexts returns count different texts.
func distinctTexts(count int) []string {
	texts := make([]string, count)
	for i := range texts {
		texts[i] = "n" + strconv.Itoa(i)
	}
	return texts
}

// mapOfSize returns a map with count keys that all have one value.
func mapOfSize[T any](count int, value T) map[string]T {
	entries := map[string]T{}
	for _, key := range distinctTexts(count) {
		entries[key] = value
	}
	return entries
}

// textOfSize returns a text of so many bytes.
func textOfSize(size int) string { return strings.Repeat("x", size) }
