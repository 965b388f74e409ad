package machine_test

import (
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const yearInMS = 365 * 24 * 60 * 60 * 1000

// checkWaitSpecs checks that each request has an outcome; "" means that it is accepted.
func checkWaitSpecs(t *testing.T, want wireerr.Code, specs map[string]*aetherv1.WaitSpec) {
	t.Helper()
	for name, spec := range specs {
		if _, invalid := machine.WaitOf(spec, 0, epoch); clientCode(invalid) != want {
			t.Errorf("%s: got %v, want %q", name, invalid, want)
		}
	}
}

func TestWaitIsAcceptedUpToEachLimit(t *testing.T) {
	t.Parallel()
	for excess, want := range []wireerr.Code{"", wireerr.InvalidArgument} {
		text, year := textOfSize(machine.MaxText+excess), int64(yearInMS+excess)
		callbacks := mapOfSize(999, uint32(0))
		callbacks[text] = 0
		asking := func(question *aetherv1.Question) *aetherv1.WaitSpec {
			return &aetherv1.WaitSpec{Reason: forInput, Question: question}
		}
		checkWaitSpecs(t, want, map[string]*aetherv1.WaitSpec{
			"timeout":      {Reason: forInput, TimeoutMs: year},
			"wake time":    {Reason: forWakeUp, ScheduledWakeUnixMs: epoch.UnixMilli() + year},
			"wake delay":   {Reason: forWakeUp, Ordered: true, WakeAfterMs: year},
			"dependencies": {Reason: forTasks, DependsOn: distinctTexts(64 + excess)},
			"a dependency": {Reason: forTasks, DependsOn: []string{text}},
			"principal":    {Reason: forInput, ExpectedPrincipal: text},
			"wake events":  {Reason: forWakeUp, Hibernation: &aetherv1.HibernationDescriptor{WakeEventTypes: distinctTexts(64 + excess)}},
			"a wake event": {Reason: forWakeUp, Hibernation: &aetherv1.HibernationDescriptor{WakeEventTypes: []string{text}}},
			"match keys":   {Reason: forInput, InputMatch: mapOfSize(64+excess, "")},
			"match bytes":  {Reason: forInput, InputMatch: map[string]string{"a": textOfSize(8<<10 - 1), "b": textOfSize(8<<10 - 1 + excess)}},
			"key":          {Reason: forInput, Key: textOfSize(128 + excess)},
			"showing":      {Reason: forInput, Key: "k", Ordered: true, Showing: textOfSize(128 + excess)},
			"child":        {Reason: forInput, ChildId: text, ChildQuestion: 1},
			"a callback":   {Reason: forWakeUp, Ordered: true, Callbacks: callbacks},
			"choices":      asking(&aetherv1.Question{Choices: distinctTexts(64 + excess)}),
			"a choice":     asking(&aetherv1.Question{Choices: []string{text}}),
			"approvers":    asking(&aetherv1.Question{Approvers: distinctTexts(64 + excess)}),
			"decisions":    asking(&aetherv1.Question{Choices: []string{"yes"}, Decisions: mapOfSize(64+excess, "yes")}),
			"a decision":   asking(&aetherv1.Question{Choices: []string{"yes"}, Decisions: map[string]string{text: "yes"}}),
		})
	}
	for count, want := range map[int]wireerr.Code{1000: "", 1001: wireerr.CallLimit} {
		checkWaitSpecs(t, want, map[string]*aetherv1.WaitSpec{"callbacks": {Reason: forWakeUp, Ordered: true, Callbacks: mapOfSize(count, uint32(0))}})
	}
	if _, invalid := machine.WaitOf(&aetherv1.WaitSpec{Reason: forTasks, DependsOn: distinctTexts(100)}, 100, epoch); invalid != nil {
		t.Errorf("a call cannot wait for its whole tree: %v", invalid)
	}
}

func TestWaitWithFieldsThatDoNotFitIsRejected(t *testing.T) {
	t.Parallel()
	question, other := &aetherv1.Question{Choices: []string{"yes"}}, []string{"other"}
	checkWaitSpecs(t, wireerr.InvalidArgument, map[string]*aetherv1.WaitSpec{
		"no reason":                     {},
		"a negative timeout":            {Reason: forInput, TimeoutMs: -1},
		"a negative wake time":          {Reason: forWakeUp, ScheduledWakeUnixMs: -1},
		"a negative delay":              {Reason: forWakeUp, Ordered: true, WakeAfterMs: -1},
		"no dependency":                 {Reason: forTasks},
		"a sleep with a question":       {Reason: forWakeUp, Question: question},
		"a sleep with a child":          {Reason: forWakeUp, ChildId: "child", ChildQuestion: 1},
		"a key for authority":           {Reason: forAuthority, Key: "k"},
		"a key and a wake time":         {Reason: forWakeUp, Key: "k", ScheduledWakeUnixMs: 1},
		"a key and a dependency":        {Reason: forInput, Key: "k", DependsOn: other},
		"a child and a question":        {Reason: forInput, ChildId: "child", ChildQuestion: 1, Question: question},
		"a child and a key":             {Reason: forInput, ChildId: "child", ChildQuestion: 1, Key: "k"},
		"a child and a dependency":      {Reason: forInput, ChildId: "child", ChildQuestion: 1, DependsOn: other},
		"a child and a timeout":         {Reason: forInput, ChildId: "child", ChildQuestion: 1, TimeoutMs: 1},
		"a child without its question":  {Reason: forInput, ChildId: "child"},
		"an empty choice":               {Reason: forInput, Question: &aetherv1.Question{Choices: []string{""}}},
		"a decision without a name":     {Reason: forInput, Question: &aetherv1.Question{Choices: []string{"yes"}, Decisions: map[string]string{"": "yes"}}},
		"a decision without its choice": {Reason: forInput, Question: &aetherv1.Question{Choices: []string{"yes"}, Decisions: map[string]string{"edit": "no"}}},
		"an agent as an approver":       {Reason: forInput, Question: &aetherv1.Question{Approvers: []string{theWorker.Identity}}},
		"a delay without order":         {Reason: forWakeUp, WakeAfterMs: 1},
		"showing without order":         {Reason: forInput, Key: "k", Showing: "s"},
		"showing without a key":         {Reason: forInput, Ordered: true, Showing: "s"},
		"a sleep with showing":          {Reason: forWakeUp, Key: "k", Ordered: true, Showing: "s"},
		"an ordered question unshown":   {Reason: forInput, Key: "k", Ordered: true},
		"callbacks without order":       {Reason: forWakeUp, Callbacks: map[string]uint32{"paid": 0}},
	})
}

func TestWaitHasWhatItsRequestMeans(t *testing.T) {
	t.Parallel()
	const week = 7 * 24 * 60 * 60 * 1000
	now, other := epoch.UnixMilli(), []string{"other"}
	for name, c := range map[string]struct {
		spec *aetherv1.WaitSpec
		want store.Wait
	}{
		"a plain question": {&aetherv1.WaitSpec{Reason: forInput, Question: &aetherv1.Question{}}, store.Wait{}},
		"a timeout":        {&aetherv1.WaitSpec{Reason: forWakeUp, TimeoutMs: 5}, store.Wait{Timeout: 5, TimeoutMS: now + 5}},
		"a resumable sleep ends without a failure": {
			&aetherv1.WaitSpec{Reason: forWakeUp, Key: "k", TimeoutMs: 5}, store.Wait{Key: "k", WakeMS: now + 5},
		},
		"a resumable question lasts a week": {
			&aetherv1.WaitSpec{Reason: forInput, Key: "k"}, store.Wait{Key: "k", Timeout: week, TimeoutMS: now + week},
		},
		"a child's question": {
			&aetherv1.WaitSpec{Reason: forInput, ChildId: "other", ChildQuestion: 4, Ordered: true},
			store.Wait{Child: &store.ChildQuestion{ID: "other", Question: 4}, DependsOn: other, Ordered: true},
		},
		"a question beside a child and a timer": {
			&aetherv1.WaitSpec{Reason: forInput, Key: "k", TimeoutMs: 9, Ordered: true, Showing: "s", DependsOn: other, WakeAfterMs: 5},
			store.Wait{Key: "k", Timeout: 9, TimeoutMS: now + 9, Ordered: true, Showing: "s", DependsOn: other, WakeMS: now + 5},
		},
		"messages": {
			&aetherv1.WaitSpec{Reason: forWakeUp, Ordered: true, Callbacks: map[string]uint32{"": 2}},
			store.Wait{Ordered: true, Callbacks: map[string]uint32{"": 2}},
		},
	} {
		c.want.Reason = int32(c.spec.GetReason())
		if got := newFixture(t).parsedWait(c.spec); !reflect.DeepEqual(*got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, *got, c.want)
		}
	}
}

func TestClientsReadAStoredWaitAsItWasRequested(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hibernation := &aetherv1.HibernationDescriptor{CheckpointKey: "c", ResumeSessionId: "s", WakeEventTypes: []string{"e"}, EscalationPolicy: "p"}
	for _, spec := range []*aetherv1.WaitSpec{
		{Reason: forInput, ExpectedPrincipal: "ann", InputMatch: map[string]string{"a": "b"}, TimeoutMs: 5},
		{Reason: forAuthority, AuthorityRequestId: "request"},
		{Reason: forTasks, DependsOn: []string{"b", "a"}, WakeOnAny: true},
		{Reason: forWakeUp, ScheduledWakeUnixMs: epoch.UnixMilli() + 5, Hibernation: hibernation},
	} {
		if got := machine.WireWait(store.DecodeWait(f.waitingFor(newTask(atWork), spec).Wait.Encode())); !proto.Equal(got, spec) {
			t.Errorf("got %v, want %v", got, spec)
		}
	}
	question := &aetherv1.Question{MediaType: "a/b", Data: []byte("d"), Choices: []string{"yes"}, Approvers: []string{"ann"}, Decisions: map[string]string{"edit": "yes"}}
	call := f.waitingFor(callInTurn(), &aetherv1.WaitSpec{Reason: forInput, Question: question})
	if got := machine.WireQuestion(machine.QuestionOf(call.Wait)); !proto.Equal(got, question) {
		t.Errorf("got %v, want %v", got, question)
	}
	if machine.WireWait(nil) != nil || machine.WireQuestion(machine.QuestionOf(nil)) != nil || machine.TokenOf(nil) != "" {
		t.Error("nil counts as a wait")
	}
}

func TestCallerDoesNotLearnTheChildrenBehindAQuestion(t *testing.T) {
	t.Parallel()
	for _, spec := range []*aetherv1.WaitSpec{
		{Reason: forInput, ChildId: "child", ChildQuestion: 1},
		{Reason: forInput, Key: "k", Ordered: true, Showing: "s", DependsOn: []string{"child"}},
	} {
		if shown := machine.WireWait(newFixture(t).parsedWait(spec)).GetDependsOn(); shown != nil {
			t.Errorf("%v shows %q", spec, shown)
		}
	}
}
