package machine

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const creator, worker, orchestrator, stranger = "ag::w::boss::1", "ag::w::echo::1", "orc::test::1", "ag::w::stranger::1"

// declaredInputs returns the name of each type in the package's source that has the method of an [Input].
func declaredInputs(t *testing.T) (names []string) {
	t.Helper()
	paths, err := filepath.Glob("*.go")
	if err != nil || len(paths) == 0 {
		t.Fatalf("the source is missing: %v", err)
	}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && f.Recv != nil && f.Name.Name == "apply" {
				names = append(names, strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*"))
			}
		}
	}
	return names
}

func oneOf[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func agentActor(h Holder) Actor {
	at, err := address.Parse(h.Identity)
	if err != nil {
		panic(err)
	}
	return Actor{Holder: h, Principal: &acl.Principal{Kind: acl.Agent, Address: at, Workspace: "w"}}
}

// dice makes random tasks and inputs.
type dice struct {
	*rand.Rand
	now time.Time
}

func (d *dice) flip() bool { return d.IntN(2) == 0 }

func (d *dice) rarely() bool { return d.IntN(8) == 0 }

func (d *dice) holder(identity string) Holder {
	return Holder{Identity: identity, Session: fmt.Sprint(identity, d.IntN(2)), Gateway: "g", Instance: oneOf(d.Rand, "", "p1", "p1", "p2")}
}

// actor is mostly the process that has the task, because few inputs of another get far.
func (d *dice) actor(t *store.Task) Actor {
	h := d.holder(oneOf(d.Rand, creator, creator, worker, orchestrator, stranger))
	if t.Holder != "" && d.IntN(4) > 0 {
		h = Holder{Identity: t.Holder, Session: t.HolderSession, Gateway: "g", Instance: t.HolderInstance}
	}
	return Actor{Holder: h, Principal: &acl.Principal{Kind: acl.Agent, Workspace: "w"}}
}

// newTask returns a task that is not stored yet, and the input with which it is created, or nil.
func (d *dice) newTask() (store.Task, Input) {
	t := store.Task{
		ID: "id", Mode: store.TaskTargeted, Workspace: "w", Creator: creator, Target: worker, Implementation: "echo",
		State: store.TaskQueued, Attempt: 1, MaxAttempts: 3, ChangedAt: d.now,
	}
	if d.flip() {
		t.Spec = store.Spec{ReportTimeoutMS: oneOf[int64](d.Rand, 1000, 3_600_000)}
	}
	switch d.IntN(13) {
	case 0:
		return t, oneOf[Input](d.Rand, nil, BecomeLaunch{}, IssueToken{Creator: d.holder(creator), TokenHash: "hash"})
	case 1:
		t.Launch = worker
		t.Mode = oneOf(d.Rand, store.TaskTargeted, store.TaskStart)
		return t, nil
	case 2:
		t.Mode, t.Type, t.Launch = store.TaskStart, TypeReplica, worker
		return t, StartReplica{Launcher: d.holder(orchestrator), TokenHash: "hash"}
	case 3:
		t.Mode, t.Target = store.TaskSelf, ""
		if d.flip() {
			t.Spec = store.Spec{Outlives: &store.Process{Launch: "launch", Attempt: 1}}
		}
		return t, AssignWorker{To: d.holder(creator)}
	case 4:
		t.Mode, t.Target = store.TaskPool, ""
		return t, nil
	case 5:
		t.Spec = store.Spec{StartAtMS: d.now.Add(time.Minute).UnixMilli()}
		return t, Delay{}
	}
	t.Owner, t.ContextID, t.Spec = creator, oneOf(d.Rand, "", "chat"), store.Spec{}
	if t.InConversation() && d.rarely() {
		t.Exclusive, t.Spec = true, store.Spec{Trigger: &store.Trigger{Joins: true}}
	}
	if d.flip() {
		t.Mode, t.Target = store.TaskPool, ""
	}
	if d.rarely() {
		t.DeadlineAt = d.now.Add(time.Minute)
	}
	if d.rarely() {
		t.Link, t.ParentID = store.LinkDetached, "parent"
		return t, AwaitParent{}
	}
	if d.rarely() { // few sequences lose enough workers to make a suspect
		t.Replay.Losses = store.SuspectLosses
	}
	return t, oneOf[Input](d.Rand, nil, AssignNew(d.assignment()))
}

func (d *dice) assignment() AssignWorker {
	in := AssignWorker{To: d.holder(worker), Resumable: !d.rarely(), Journal: !d.rarely(), KeepsState: d.rarely()}
	if d.rarely() {
		in.WhenBusy, in.Exclusive = store.GateQueue, d.flip()
	}
	return in
}

// operation returns a client's request. Its waits are those that [WaitOf] accepts.
func (d *dice) operation(t *store.Task, op aetherv1.TaskOperation_OpType) *Operation {
	const asks, sleeps = aetherv1.WaitReason_WAIT_REASON_INPUT, aetherv1.WaitReason_WAIT_REASON_HIBERNATION
	o := &Operation{By: d.actor(t), Handler: fmt.Sprint("mark", d.IntN(100)), Request: &aetherv1.TaskOperation{
		Op: op, OperationId: fmt.Sprint(d.IntN(500)), Final: d.rarely(), Reason: oneOf(d.Rand, "", reasonNotRunning),
		Failure: &aetherv1.HandlerFailure{Unhandled: d.rarely()},
	}}
	if !d.rarely() {
		o.Request.Turn = uint64(t.Turn)
	}
	if op == aetherv1.TaskOperation_OP_TYPE_RESUME && d.flip() {
		o.Request.Events = []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT}}
	}
	if op != aetherv1.TaskOperation_OP_TYPE_WAIT_FOR {
		return o
	}
	hold := &aetherv1.WaitSpec{Reason: sleeps, Key: heldKey, Ordered: true, Hold: &aetherv1.HoldReport{Version: 1, HasFailure: d.rarely()}}
	o.Request.WaitSpec = oneOf(d.Rand, hold, hold, hold,
		&aetherv1.WaitSpec{Reason: oneOf(d.Rand, asks, sleeps, aetherv1.WaitReason_WAIT_REASON_AUTHORITY), TimeoutMs: oneOf[int64](d.Rand, 0, 5000)},
		&aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{"other"}},
		&aetherv1.WaitSpec{Reason: asks, Key: "question", Ordered: true, Showing: "shown", WakeAfterMs: oneOf[int64](d.Rand, 0, 5000)},
		&aetherv1.WaitSpec{Reason: asks, ChildId: "child", ChildQuestion: 1},
		&aetherv1.WaitSpec{Reason: sleeps, Key: oneOf(d.Rand, "timer", "step:1"), Ordered: true, TimeoutMs: 5000, Callbacks: oneOf(d.Rand, nil, map[string]uint32{"payment": 0})})
	wait, invalid := WaitOf(o.Request.GetWaitSpec(), 0, d.now)
	if invalid != nil {
		panic(invalid)
	}
	if wait.Showing != "" && d.flip() {
		HoldTimeout(wait, d.now)
	}
	o.Wait, o.Overtaken = wait, wait.Showing != "" && d.rarely()
	return o
}

// anyInput returns a random input for a stored task, whether or not it fits. It omits an input only if the
// gateway has to check a condition before it gives the machine that input.
func (d *dice) anyInput(t *store.Task) Input {
	r, turn, presence := d.Rand, uint64(t.Turn), oneOf(d.Rand, Unknown, Offline, Online)
	switch d.IntN(8) {
	case 0:
		return d.assignment()
	case 1:
		return d.operation(t, oneOf(r, aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_WAIT_FOR))
	case 2:
		return d.operation(t, aetherv1.TaskOperation_OpType(r.IntN(len(aetherv1.TaskOperation_OpType_name))))
	}
	all := []Input{
		Obsolete{},
		Command{Event: oneOf(r, Retry, Retry, Resume, Cancel)},
		Progress{Identity: worker},
		Progress{Identity: worker, Attempt: 2},
		Message{By: d.actor(t)},
		AssignCreator{Exited: d.flip()},
		Undelivered{Session: t.HolderSession, Closing: d.flip()},
		Reconnected{d.holder(oneOf(r, creator, worker, orchestrator))},
		SessionEnded{Session: t.HolderSession, Clean: d.flip(), Cancelled: d.rarely(), Retrying: d.rarely(), GatewayDown: d.rarely(), Outage: d.flip(), Holder: presence},
		AssignOrchestrator{To: d.holder(orchestrator), TokenHash: "hash", Profile: "p"},
		Arrived{Worker: d.holder(worker), TokenAttempt: oneOf(r, 0, t.Attempt)},
		TargetFailed{},
		Explain{Rev: t.Rev, Why: "no worker"},
		YieldLaunch{},
		ForgetOutput{},
		AddCreator{By: agentActor(d.holder(oneOf(d.Rand, creator, "ag::w::boss::2")))},
		WorkerExited{Identity: oneOf(r, worker, worker, creator), Session: t.HolderSession},
		QueueTimeout{BehindExclusive: d.flip(), HeldBackUntil: oneOf(r, time.Time{}, time.Time{}, d.now)},
		Lapse{},
		LostCommits{Turn: t.Turn + int64(r.IntN(2)), Reset: d.flip()},
		DependenciesRead{},
		DependenciesRead{Open: 1, ParkedAt: []time.Time{oneOf(r, d.now, time.Time{})}},
		CallbackArrived{},
		QuestionShown{},
		Reassigned{Successors{"maria": "gus"}},
		ChildQuestionClosed{},
		Acquitted{},
		UnreadableState{By: d.actor(t), Turn: turn},
		Record{By: d.actor(t), Turn: turn, Step: d.flip(), NewStep: d.flip(), Ordered: d.flip(), MaxSteps: 10},
		Fits{By: d.actor(t), Turn: turn},
		Offer{Holds: *cmp.Or(t.Holds, &store.Holds{})},
		Forgive{},
		RetryHeld{},
		ChildrenRead{ShowHold: d.flip()},
		VersionUnserved{Rev: t.Rev, Version: oneOf(r, t.Replay.Version, t.Replay.Version, store.AnyVersion), Newest: 1},
	}
	add := func(applies bool, inputs ...Input) {
		if applies {
			all = append(all, inputs...)
		}
	}
	deadline := Deadline{Rev: t.Rev, Worker: presence, Lingers: d.flip(), Exited: d.flip(), AcceptingSince: oneOf(r, time.Time{}, time.Time{}, d.now)}
	deadline.Silence = Silence{Heard: oneOf(r, time.Time{}, time.Time{}, d.now), Unsure: d.rarely()}
	add(!t.DueAt.IsZero(), deadline, deadline, deadline)
	add(t.Mode == store.TaskTargeted && !t.IsCall(), BecomeLaunch{})
	add(t.Wait != nil && t.Wait.Unseen, slices.Repeat([]Input{QuestionShown{}}, 20)...)
	add(t.Delayed(), StartDenied{Rev: t.Rev, Cause: wireerr.New(wireerr.PermissionDenied, "removed")})
	add(IsReplica(t), ReplicaExited{Failure: oneOf(r, "", "exit status 1\nits output")})
	add(t.Link != "", CalledAgain{ParentAttempt: t.ParentAttempt + int32(r.IntN(2))})
	add(t.Link != "" && t.State == store.TaskWaitingDependency, ParentLingers{})
	add(t.Held() && t.State == store.TaskHibernated, PostponeOffer{Rev: t.Rev})
	add(t.Phase() == store.PhaseAsking, PassedReply{Reply: d.operation(t, aetherv1.TaskOperation_OP_TYPE_RESUME), Question: 1, Open: 1})
	add(t.Link != "" && d.rarely(), Spare{Parent: &store.Task{State: store.TaskCancelled}})
	reader := *t
	reader.State = store.TaskRunning
	add(t.IsCall() && NeverRan(t), BudgetSpent{Cause: wireerr.New(wireerr.BudgetExceeded, "spent"), RecheckAt: d.now.Add(time.Hour)})
	add(Joins(t), EventRead{Reader: &reader})
	add(!t.DeadlineAt.IsZero(), Lapse{}, Lapse{}, Lapse{}, Lapse{})
	add(t.Blocked(), &verdict{gate: store.GateAdmitted}, &verdict{gate: store.GateAdmitted})
	add(t.InConversation() && d.rarely(), &verdict{gate: oneOf(r, t.Gate, store.GateReplaced), end: Cancel})
	return oneOf(r, all...)
}
