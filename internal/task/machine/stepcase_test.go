package machine_test

import (
	"errors"
	"reflect"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// stepTime is when the input of each [stepCase] arrives. The fixture's tasks are then older than the grace window and
// the start deadline, but younger than the retention.
var stepTime = epoch.Add(10 * time.Minute)

// stepCase is one row of a table test: a task, an input, and what [machine.Machine.Step] must make of them.
type stepCase struct {
	name  string
	task  *store.Task
	input machine.Input
	want  stepResult
}

// stepResult describes an error, or a change. Its zero value accepts any change.
type stepResult struct {
	err  error
	code wireerr.Code

	comparesTask bool
	differences  []taskOption
	reason       *string
	effects      *machine.Effects
}

var (
	isAccepted  = stepResult{}
	isUnchanged = stepResult{err: machine.ErrUnchanged}
	isInvalid   = stepResult{err: machine.ErrInvalidTransition}
)

func isRefused(code wireerr.Code) stepResult { return stepResult{code: code} }

// resultsIn expects the given task with these differences and no others. A transition may have any reason.
func resultsIn(differences ...taskOption) stepResult {
	return stepResult{comparesTask: true, differences: differences}
}

// because also expects a reason.
func (r stepResult) because(reason string) stepResult {
	r.reason = &reason
	return r
}

// causing also expects exactly these effects.
func (r stepResult) causing(effects machine.Effects) stepResult {
	r.effects = &effects
	return r
}

// fixtureAtStepTime returns a fixture with other settings, whose clock shows stepTime.
func fixtureAtStepTime(t *testing.T, settings ...func(*machine.Machine)) *fixture {
	f := newFixture(t)
	f.now = stepTime
	for _, set := range settings {
		set(f.Machine)
	}
	return f
}

func checkSteps(t *testing.T, cases []stepCase, settings ...func(*machine.Machine)) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			f := fixtureAtStepTime(t, settings...)
			switch {
			case c.want.code != "":
				_ = f.refuses(c.task, c.input, c.want.code)
			case c.want.err != nil:
				f.fails(c.task, c.input, c.want.err)
			default:
				c.want.check(t, f.step(c.task, c.input))
			}
		})
	}
}

func (r stepResult) check(t *testing.T, change *machine.Change) {
	t.Helper()
	got := &change.Task
	if change.Rejection != nil {
		t.Errorf("the input is rejected: %v", change.Rejection)
	}
	if r.reason != nil && got.Reason != *r.reason {
		t.Errorf("the reason is %q, want %q", got.Reason, *r.reason)
	}
	if r.effects != nil && change.Effects() != *r.effects {
		t.Errorf("the effects are %013b, want %013b", change.Effects(), *r.effects)
	}
	if !r.comparesTask {
		return
	}
	want := *change.Before
	allOptions(r.differences...)(&want)
	if r.reason != nil || want.State != change.Before.State {
		want.Reason = got.Reason
	}
	gotFields, wantFields := reflect.ValueOf(*got), reflect.ValueOf(want)
	for i := range gotFields.NumField() {
		if g, w := gotFields.Field(i).Interface(), wantFields.Field(i).Interface(); !sameField(g, w) {
			t.Errorf("%s is %+v, want %+v", gotFields.Type().Field(i).Name, g, w)
		}
	}
}

func sameField(a, b any) bool {
	if at, isTime := a.(time.Time); isTime {
		return at.Equal(b.(time.Time))
	}
	return reflect.DeepEqual(a, b)
}

// wireCodeOf returns the code that a client gets for an error, or "" for nil.
func wireCodeOf(err error) wireerr.Code {
	refusal, isRefusal := errors.AsType[*wireerr.Error](err)
	switch {
	case err == nil, isRefusal && refusal == nil:
		return ""
	case isRefusal:
		return refusal.Code
	}
	return "not for clients"
}

// The operations.
const (
	doClaim    = aetherv1.TaskOperation_OP_TYPE_CLAIM
	doComplete = aetherv1.TaskOperation_OP_TYPE_COMPLETE
	doFail     = aetherv1.TaskOperation_OP_TYPE_FAIL
	doReject   = aetherv1.TaskOperation_OP_TYPE_REJECT
	doCancel   = aetherv1.TaskOperation_OP_TYPE_CANCEL
	doRetry    = aetherv1.TaskOperation_OP_TYPE_RETRY
	doPause    = aetherv1.TaskOperation_OP_TYPE_PAUSE
	doResume   = aetherv1.TaskOperation_OP_TYPE_RESUME
	doWaitFor  = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR
)

// requestOption changes an operation's request.
type requestOption = func(*aetherv1.TaskOperation)

func markedFinal(r *aetherv1.TaskOperation) { r.Final = true }

func carryingEvent(r *aetherv1.TaskOperation) { r.Events = []*aetherv1.StoredEvent{{}} }

func namingTurn(turn uint64) requestOption { return func(r *aetherv1.TaskOperation) { r.Turn = turn } }

func namingAttempt(attempt int32) requestOption {
	return func(r *aetherv1.TaskOperation) { r.Attempt = attempt }
}

func givingReason(reason string) requestOption {
	return func(r *aetherv1.TaskOperation) { r.Reason = reason }
}

// waitRequest returns an actor's WAIT_FOR.
func waitRequest(by machine.Actor, wait store.Wait, changes ...requestOption) *machine.Operation {
	operation := operationBy(by, doWaitFor, changes...)
	operation.Wait = &wait
	return operation
}

// inNextSession returns the same process after a reconnect.
func inNextSession(a machine.Actor) machine.Actor {
	a.Session = "next " + a.Session
	return a
}

// inNextProcess returns a new process with the same identity.
func inNextProcess(a machine.Actor) machine.Actor {
	a.Instance = "next " + a.Instance
	return inNextSession(a)
}

// withoutInstance returns a client that has not negotiated the tasks extension.
func withoutInstance(a machine.Actor) machine.Actor {
	a.Instance = ""
	return a
}

// oneRule is a set of access rules with a single rule. An empty target matches every address.
type oneRule struct {
	acl.Rules
	effect   acl.Effect
	identity string
	action   acl.Action
	target   string
}

func (r oneRule) Effect(p *acl.Principal, action acl.Action, to address.Address) acl.Effect {
	if p.Name() == r.identity && action == r.action && (r.target == "" || to.String() == r.target) {
		return r.effect
	}
	return acl.NoEffect
}

// The settings that tests change.

func underRule(effect acl.Effect, who machine.Actor, action acl.Action, target string) func(*machine.Machine) {
	return func(m *machine.Machine) {
		m.Rules = oneRule{effect: effect, identity: who.Identity, action: action, target: target}
	}
}

func bystanderManages(m *machine.Machine) {
	underRule(acl.Allow, theBystander, acl.ActionTaskManage, "")(m)
}

func denyingSends(reason acl.Reason) func(*machine.Machine) {
	return func(m *machine.Machine) {
		m.Decide = func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Reason: reason} }
	}
}

func checkingCreators(m *machine.Machine) {
	m.Creator = func(identity, _ string) (*acl.Principal, *wireerr.Error) { return actorOf(identity).Principal, nil }
}

var errCreatorRemoved = wireerr.New(wireerr.PermissionDenied, "removed")

func creatorsRemoved(m *machine.Machine) {
	m.Creator = func(string, string) (*acl.Principal, *wireerr.Error) { return nil, errCreatorRemoved }
}
