package machine_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// chatCall returns a call of ann's conversation that has a gate. It has a deadline if it is blocked.
func chatCall(id string, gate store.Gate, options ...taskOption) store.Task {
	call := newCall(ownedByUser("ann"))
	call.ID, call.ContextID, call.Gate = id, "chat", gate
	if call.Blocked() {
		call.DueAt = epoch.Add(retention)
	}
	return *changedCopy(call, options...)
}

// arrivingCall is chatCall for a call that is not stored yet.
func arrivingCall(gate store.Gate, options ...taskOption) *store.Task {
	call := chatCall("new", gate, options...)
	call.Rev, call.DueAt, call.CreatedAt = 0, time.Time{}, epoch.Add(time.Hour)
	return &call
}

var (
	atWork      = heldBy(theWorker, store.TaskRunning)
	atAQuestion = suspendedAt(store.TaskWaitingInput, store.Wait{})
)

func exclusiveCall(call *store.Task) { call.Exclusive = true }

// arrangeCases are threads by name. Each has the outcome that [fixture.arranged] must describe.
type arrangeCases map[string]struct {
	view store.ThreadView
	want string
}

func (cases arrangeCases) check(t *testing.T) {
	t.Helper()
	f := newFixture(t)
	for name, c := range cases {
		if got := f.arranged(&c.view); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// arranged returns the code of a refusal, or else "ID:GATE" for each changed call and then for the new one. A call that
// has ended has its state in place of its gate, unless it was replaced.
func (f *fixture) arranged(view *store.ThreadView) string {
	f.t.Helper()
	changes, err := f.Arrange(view, f.now)
	if err != nil {
		return string(clientCode(err))
	}
	var calls []*store.Task
	for _, change := range changes {
		calls = append(calls, &change.Task)
	}
	if view.New != nil {
		calls = append(calls, view.New)
	}
	var words []string
	for _, call := range calls {
		outcome := string(call.Gate)
		if call.State.Over() && call.Gate != store.GateReplaced {
			outcome = string(call.State)
		}
		words = append(words, call.ID+":"+outcome)
		if call.Blocked() == call.DueAt.IsZero() {
			f.t.Errorf("the call %s has the gate %q and the deadline %v; only a blocked one stays out of its queue", call.ID, call.Gate, call.DueAt)
		}
		if call.Gate == store.GateReplaced && !call.State.Over() {
			f.t.Errorf("the replaced call %s is still %s", call.ID, call.State)
		}
	}
	return strings.Join(words, " ")
}

// threadOf returns the view of a thread's open calls when a call arrives. next may be nil.
func threadOf(next *store.Task, open ...store.Task) store.ThreadView {
	return store.ThreadView{New: next, Open: open}
}

func withDefaultGate(gate store.Gate, view store.ThreadView) store.ThreadView {
	view.Default = gate
	return view
}

func TestCallsOfAThreadRunOneAtATimeInOrder(t *testing.T) {
	t.Parallel()
	running, waiting := chatCall("a", store.GateAdmitted, atWork), chatCall("b", store.GateQueue)
	awaitsChildren := suspendedAt(store.TaskWaitingDependency, store.Wait{})
	parked := suspendedAt(store.TaskWaitingDependency, store.Wait{Parked: true})
	behind := func(gate store.Gate, options ...taskOption) store.ThreadView {
		return threadOf(arrivingCall(store.GateQueue), chatCall("a", gate, options...))
	}
	arrangeCases{
		"the first call":                      {threadOf(arrivingCall(store.GateQueue)), "new:admitted"},
		"behind a running call":               {threadOf(arrivingCall(store.GateQueue), running), "new:queue"},
		"behind an admitted call":             {behind(store.GateAdmitted), "new:queue"},
		"behind a parallel call":              {behind("", atWork), "new:queue"},
		"a parallel call does not wait":       {threadOf(arrivingCall(""), running), "new:"},
		"the oldest goes first":               {threadOf(arrivingCall(store.GateQueue), waiting, chatCall("c", store.GateQueue)), "b:admitted new:queue"},
		"nothing changes while one runs":      {threadOf(nil, running, waiting), ""},
		"an older call waits for one at work": {threadOf(nil, waiting, chatCall("c", store.GateAdmitted, atWork)), ""},
		"and for a later admitted one":        {threadOf(nil, waiting, chatCall("c", store.GateAdmitted)), ""},
		"and for a later parallel one":        {threadOf(nil, waiting, chatCall("c", "", atWork)), ""},
		"but not until that has a worker":     {threadOf(nil, waiting, chatCall("c", "")), "b:admitted"},
		"a question lets others pass":         {behind(store.GateReleased, atAQuestion), "new:admitted"},
		"unless its call is exclusive":        {behind(store.GateAdmitted, atAQuestion, exclusiveCall), "new:queue"},
		"and was admitted":                    {behind(store.GateReleased, atAQuestion, exclusiveCall), "new:admitted"},
		"a parent is at work in its children": {behind(store.GateAdmitted, replayable, awaitsChildren), "new:queue"},
		"until they are parked":               {behind(store.GateAdmitted, replayable, parked), "new:admitted"},
		"a plain parent is not":               {behind(store.GateAdmitted, awaitsChildren), "new:admitted"},
		"nor a parallel one":                  {behind("", replayable, awaitsChildren), "new:admitted"},
	}.check(t)
}

func TestCallThatMustNotWaitIsRejectedByABusyThread(t *testing.T) {
	t.Parallel()
	running, impatient := chatCall("a", store.GateAdmitted, atWork), chatCall("b", store.GateReject)
	arrangeCases{
		"an idle thread":               {threadOf(arrivingCall(store.GateReject)), "new:admitted"},
		"a new call":                   {threadOf(arrivingCall(store.GateReject), running), string(wireerr.ConversationBusy)},
		"a stored call":                {threadOf(nil, running, impatient), "b:rejected"},
		"an interrupted one ends once": {threadOf(arrivingCall(store.GateInterrupt), chatCall("a", store.GateAdmitted, atWork, agentsReminder), impatient), "b:cancelled new:queue"},
	}.check(t)
}

func TestInterruptingCallCancelsTheEarlierOnes(t *testing.T) {
	t.Parallel()
	running, waiting := chatCall("a", store.GateAdmitted, atWork), chatCall("b", store.GateQueue)
	partial := func(view store.ThreadView) store.ThreadView {
		view.Partial = true
		return view
	}
	arrangeCases{
		"all of them":                 {threadOf(arrivingCall(store.GateInterrupt), running, waiting), "a:cancelled b:cancelled new:admitted"},
		"but no later one":            {threadOf(arrivingCall(store.GateQueue), running, chatCall("b", store.GateInterrupt)), "a:cancelled b:admitted new:queue"},
		"not its own ancestor":        {threadOf(arrivingCall(store.GateInterrupt, linkedBelow(store.LinkChild, "a")), running, waiting), "b:cancelled new:admitted"},
		"there may be more to cancel": {partial(threadOf(arrivingCall(store.GateInterrupt), running)), "a:cancelled new:interrupt"},
		"there is none left":          {partial(threadOf(arrivingCall(store.GateInterrupt))), "new:admitted"},
		"an interrupted call interrupts nothing": {
			threadOf(arrivingCall(store.GateInterrupt, linkedBelow(store.LinkChild, "a")), running, chatCall("b", store.GateInterrupt)), "b:cancelled new:admitted",
		},
	}.check(t)
}

func TestAncestorsAndDescendantsDoNotWaitForEachOther(t *testing.T) {
	t.Parallel()
	parent, waiting := chatCall("a", store.GateAdmitted, atWork), chatCall("b", store.GateQueue)
	child := func() *store.Task { return arrivingCall(store.GateQueue, linkedBelow(store.LinkChild, "a")) }
	sibling := func(gate store.Gate, options ...taskOption) store.Task {
		return chatCall("c", gate, append(options, linkedBelow(store.LinkChild, "a"))...)
	}
	arrangeCases{
		"a child passes its parent":                {threadOf(child(), parent), "new:admitted"},
		"and the calls that wait for its parent":   {threadOf(child(), parent, waiting), "new:admitted"},
		"but not a running sibling":                {threadOf(child(), parent, sibling(store.GateAdmitted, atWork)), "new:queue"},
		"nor an earlier sibling":                   {threadOf(child(), parent, sibling("")), "new:queue"},
		"nor a call that its parent has let pass":  {threadOf(child(), chatCall("a", store.GateReleased, atAQuestion), chatCall("b", "")), "new:queue"},
		"a parent returns while its child runs":    {threadOf(nil, chatCall("a", store.GateQueue), sibling(store.GateAdmitted, atWork)), "a:admitted"},
		"a parent does not pass an unrelated call": {threadOf(nil, chatCall("0", ""), chatCall("a", store.GateQueue), sibling(store.GateAdmitted, atWork)), ""},
		"nor one that has interrupted its parent":  {threadOf(child(), parent, chatCall("b", store.GateInterrupt)), "a:cancelled b:admitted new:queue"},
	}.check(t)
}

func TestDefaultGateAppliesToCallsThatWereQueuedBeforeIt(t *testing.T) {
	t.Parallel()
	running := chatCall("a", store.GateAdmitted, atWork)
	late := func(gate store.Gate, second store.Task) store.ThreadView {
		return withDefaultGate(gate, threadOf(nil, running, second))
	}
	arrangeCases{
		"it waits":                        {late(store.GateQueue, chatCall("b", "")), "b:queue"},
		"it interrupts":                   {late(store.GateInterrupt, chatCall("b", "")), "a:cancelled b:admitted"},
		"it only waits if it has run":     {late(store.GateInterrupt, chatCall("b", "", func(call *store.Task) { call.Turn = 1 })), "b:queue"},
		"no default":                      {late("", chatCall("b", "", func(call *store.Task) { call.Turn = 1 })), ""},
		"its own gate stays":              {late(store.GateInterrupt, chatCall("b", store.GateAdmitted)), ""},
		"a running call stays as it is":   {late(store.GateQueue, chatCall("b", "", atWork)), ""},
		"a call outside any conversation": {late(store.GateQueue, chatCall("b", "", func(call *store.Task) { call.ContextID = "" })), ""},
	}.check(t)
}

func TestAdmissionDispatchesACallAndRestartsTheTimeOfAnExclusiveOne(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.now = epoch.Add(time.Minute)
	for exclusive, want := range map[bool]time.Time{false: epoch, true: f.now} {
		call := chatCall("a", store.GateQueue)
		call.Exclusive = exclusive
		changes, err := f.Arrange(&store.ThreadView{Open: []store.Task{call}}, f.now)
		if err != nil || len(changes) != 1 {
			t.Fatalf("%d changes, %v", len(changes), err)
		}
		if got := changes[0]; !got.Effects().Has(machine.Dispatch) || !got.Task.ChangedAt.Equal(want) {
			t.Errorf("exclusive %t: effects %b, waits for a worker since %v", exclusive, got.Effects(), got.Task.ChangedAt)
		}
	}
}

func TestCallThatStaysBlockedKeepsItsDeadline(t *testing.T) {
	t.Parallel()
	view := threadOf(nil, chatCall("a", store.GateAdmitted, atWork, agentsReminder), chatCall("b", store.GateInterrupt))
	changes, err := newFixture(t).Arrange(&view, epoch.Add(time.Minute))
	if err != nil || len(changes) != 1 {
		t.Fatalf("%d changes, %v", len(changes), err)
	}
	if got := changes[0].Task; got.Gate != store.GateQueue || !got.DueAt.Equal(epoch.Add(retention)) {
		t.Errorf("it has the gate %q, and is due at %v", got.Gate, got.DueAt)
	}
}

func TestCallsThatEndForAnotherSayWhy(t *testing.T) {
	t.Parallel()
	running := chatCall("a", store.GateAdmitted, atWork)
	for want, view := range map[string]store.ThreadView{
		"interrupted it":      threadOf(arrivingCall(store.GateInterrupt), running),
		"has not ended":       threadOf(nil, running, chatCall("b", store.GateReject)),
		"in place of a reply": threadOf(arrivingCall(store.GateInterrupt), chatCall("a", store.GateReleased, keepingState, atAQuestion)),
	} {
		changes, err := newFixture(t).Arrange(&view, epoch)
		if err != nil || len(changes) != 1 || !strings.Contains(changes[0].Task.Reason, want) {
			t.Errorf("no call has ended with %q: %+v, %v", want, changes, err)
		}
	}
}

func TestArrangeStoresNothingIfOneCallCannotChange(t *testing.T) {
	t.Parallel()
	view := threadOf(nil, chatCall("a", store.GateAdmitted, atWork), chatCall("b", store.GateReject, atWork))
	changes, err := newFixture(t).Arrange(&view, epoch)
	if !errors.Is(err, machine.ErrInvalidTransition) || changes != nil {
		t.Errorf("got %d changes, %v", len(changes), err)
	}
}

func TestWhenBusyChoosesTheFirstGate(t *testing.T) {
	t.Parallel()
	for whenBusy, want := range map[aetherv1.WhenBusy]store.Gate{
		aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED: "",
		aetherv1.WhenBusy_WHEN_BUSY_PARALLEL:    "",
		aetherv1.WhenBusy_WHEN_BUSY_QUEUE:       store.GateQueue,
		aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE:   store.GateQueue,
		aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT:   store.GateInterrupt,
		aetherv1.WhenBusy_WHEN_BUSY_REJECT:      store.GateReject,
	} {
		if got, invalid := machine.GateOf(whenBusy); got != want || invalid != nil {
			t.Errorf("%v: got %q, %v", whenBusy, got, invalid)
		}
	}
	if _, invalid := machine.GateOf(99); clientCode(invalid) != wireerr.InvalidArgument {
		t.Errorf("an unknown value: %v", invalid)
	}
}

func TestNewCallWithAWorkerIsAdmittedIfItHasAGate(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for name, c := range map[string]struct {
		call           *store.Task
		whenBusy, want store.Gate
	}{
		"its own gate":         {arrivingCall(store.GateQueue), "", store.GateAdmitted},
		"its worker's default": {arrivingCall(""), store.GateQueue, store.GateAdmitted},
		"neither":              {arrivingCall(""), "", ""},
		"no conversation":      {newCall(), store.GateQueue, ""},
	} {
		got := f.after(c.call, machine.AssignNew{To: theWorker.Holder, WhenBusy: c.whenBusy})
		if got.Gate != c.want || got.State != store.TaskAssigned {
			t.Errorf("%s: it is %s with the gate %q", name, got.State, got.Gate)
		}
	}
}

func TestOnlyAnAdmittedCallCanStart(t *testing.T) {
	t.Parallel()
	claim := operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_CLAIM)
	retry := machine.Command{Event: machine.Retry}
	replaced := chatCall("a", store.GateReplaced, inState(store.TaskCancelled))
	f := newFixture(t)
	f.checkSteps(stepCases{
		"an admitted call": {new(chatCall("a", store.GateAdmitted)), claim, store.TaskRunning},
		"a blocked call":   {new(chatCall("a", store.GateQueue)), claim, wireerr.ConversationBusy},
		"a blocked event":  {new(chatCall("a", store.GateQueue, joiningEvents)), claim, wireerr.ConversationBusy},
		"a replaced call":  {&replaced, retry, wireerr.InvalidArgument},
	})
	for want, call := range map[string]*store.Task{"was replaced": &replaced, "retry that call": changedCopy(&replaced, joiningEvents)} {
		if refusal := f.refuses(call, retry, wireerr.InvalidArgument); !strings.Contains(refusal.Message, want) {
			t.Errorf("the refusal %q lacks %q", refusal.Message, want)
		}
	}
}

func TestChangesOfACallReleaseOrBlockIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.now = epoch.Add(time.Minute)
	running, asking := chatCall("a", store.GateAdmitted, atWork), chatCall("a", store.GateReleased, atAQuestion)
	ask, cancel := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput}), machine.Command{Event: machine.Cancel}
	resume, unrelated := machine.Command{Event: machine.Resume}, machine.ChildrenRead{ShowHold: true}
	for name, c := range map[string]struct {
		call     *store.Task
		input    machine.Input
		gate     store.Gate
		arranges bool
		dueAt    time.Time
	}{
		"a question releases it":       {call: &running, input: ask, gate: store.GateReleased, arranges: true},
		"an exclusive call asks":       {call: changedCopy(&running, exclusiveCall), input: ask, gate: store.GateAdmitted},
		"an exclusive call ends":       {call: changedCopy(&running, exclusiveCall), input: cancel, gate: store.GateReleased, arranges: true},
		"a resumable call ends":        {call: changedCopy(&running, replayable), input: cancel, gate: store.GateReleased, arranges: true},
		"a parallel call asks":         {call: new(chatCall("a", "", atWork)), input: ask, arranges: true},
		"it ends at its question":      {call: &asking, input: cancel, gate: store.GateReleased, arranges: true},
		"a reply blocks it again":      {call: &asking, input: resume, gate: store.GateQueue, arranges: true, dueAt: f.now.Add(retention)},
		"a blocked call stays":         {call: new(chatCall("a", store.GateReject)), input: unrelated, gate: store.GateReject, dueAt: epoch.Add(retention)},
		"a waiting call stays":         {call: &asking, input: unrelated, gate: store.GateReleased},
		"an admitted call is assigned": {call: new(chatCall("a", store.GateAdmitted)), input: machine.AssignWorker{To: theWorker.Holder}, gate: store.GateAdmitted},
		"an ended call stays":          {call: changedCopy(&asking, inState(store.TaskCompleted)), input: machine.Message{By: actorOf("us::ann::tab")}, gate: store.GateReleased},
		"no conversation":              {call: callInTurn(), input: cancel},
		"a late default blocks it": {
			call: new(chatCall("a", "")), input: machine.AssignWorker{To: theWorker.Holder, WhenBusy: store.GateInterrupt},
			gate: store.GateInterrupt, arranges: true, dueAt: f.now.Add(retention),
		},
	} {
		change := f.step(c.call, c.input)
		if got := change.Task; got.Gate != c.gate || change.Effects().Has(machine.ArrangeThread) != c.arranges || !got.DueAt.Equal(c.dueAt) {
			t.Errorf("%s: gate %q, effects %b, due at %v", name, got.Gate, change.Effects(), got.DueAt)
		}
	}
}
