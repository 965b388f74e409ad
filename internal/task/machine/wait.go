package machine

import (
	"crypto/rand"
	"math"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a wait.
const (
	maxDependsOn = 64
	maxWait      = 365 * 24 * time.Hour
)

// WireWait returns the wait as clients see it.
func WireWait(w *store.Wait) *aetherv1.WaitSpec {
	if w == nil {
		return nil
	}
	spec := &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason(w.Reason), ExpectedPrincipal: w.Expected, InputMatch: w.InputMatch, AuthorityRequestId: w.AuthorityID,
		DependsOn: w.DependsOn, WakeOnAny: w.Any, TimeoutMs: w.Timeout, ScheduledWakeUnixMs: w.WakeMS,
	}
	if w.Child != nil || w.Showing != "" {
		spec.DependsOn = nil // the caller cannot read the child
	}
	if w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION) {
		spec.Hibernation = WireHibernation(w)
	}
	return spec
}

// WireHibernation returns the part of the wait that describes a hibernation.
func WireHibernation(w *store.Wait) *aetherv1.HibernationDescriptor {
	return &aetherv1.HibernationDescriptor{
		CheckpointKey: w.CheckpointBy, ResumeSessionId: w.Session, WakeEventTypes: w.Wakers, EscalationPolicy: w.Escalation,
	}
}

// waitEvents maps each reason to wait to its event.
var waitEvents = map[aetherv1.WaitReason]Event{
	aetherv1.WaitReason_WAIT_REASON_INPUT:       AwaitInput,
	aetherv1.WaitReason_WAIT_REASON_AUTHORITY:   AwaitAuthority,
	aetherv1.WaitReason_WAIT_REASON_DEPENDENCY:  AwaitDependency,
	aetherv1.WaitReason_WAIT_REASON_HIBERNATION: Hibernate,
}

// WaitOf validates and converts a WaitSpec. It may depend on all calls of a tree of the size treeCalls.
func WaitOf(p *aetherv1.WaitSpec, treeCalls int, now time.Time) (*store.Wait, *wireerr.Error) {
	bad := func(format string, args ...any) (*store.Wait, *wireerr.Error) {
		return nil, wireerr.New(wireerr.InvalidArgument, "wait_spec: "+format, args...)
	}
	if _, ok := waitEvents[p.GetReason()]; !ok {
		return bad("reason is unknown")
	}
	h := p.GetHibernation()
	switch latest := now.Add(maxWait).UnixMilli(); {
	case p.GetTimeoutMs() < 0 || p.GetTimeoutMs() > maxWait.Milliseconds():
		return bad("timeout_ms must be 0 to %d", maxWait.Milliseconds())
	case p.GetScheduledWakeUnixMs() < 0 || p.GetScheduledWakeUnixMs() > latest:
		return bad("scheduled_wake_unix_ms must be at most %d days ahead", int(math.Round(maxWait.Hours()/24)))
	case len(p.GetDependsOn()) > max(maxDependsOn, treeCalls):
		return bad("depends_on has %d entries; the limit is %d", len(p.GetDependsOn()), max(maxDependsOn, treeCalls))
	case p.GetReason() == aetherv1.WaitReason_WAIT_REASON_DEPENDENCY && len(p.GetDependsOn()) == 0:
		return bad("depends_on is empty")
	case len(h.GetWakeEventTypes()) > maxDependsOn:
		return bad("hibernation has %d wake_event_types; the limit is %d", len(h.GetWakeEventTypes()), maxDependsOn)
	}
	texts := append([]string{p.GetExpectedPrincipal(), p.GetAuthorityRequestId(), h.GetCheckpointKey(), h.GetResumeSessionId(), h.GetEscalationPolicy()}, p.GetDependsOn()...)
	for _, text := range append(texts, h.GetWakeEventTypes()...) {
		if len(text) > MaxText {
			return bad("a string has %d bytes; the limit is %d", len(text), MaxText)
		}
	}
	if err := CheckMap("wait_spec.input_match", p.GetInputMatch()); err != nil {
		return nil, err
	}
	w := &store.Wait{
		Reason: int32(p.GetReason()), Expected: p.GetExpectedPrincipal(), InputMatch: p.GetInputMatch(), AuthorityID: p.GetAuthorityRequestId(),
		DependsOn: p.GetDependsOn(), Any: p.GetWakeOnAny(), TimeoutMS: timeoutAt(p.GetTimeoutMs(), now), WakeMS: p.GetScheduledWakeUnixMs(),
		CheckpointBy: h.GetCheckpointKey(), Session: h.GetResumeSessionId(), Wakers: h.GetWakeEventTypes(), Escalation: h.GetEscalationPolicy(),
		Timeout: p.GetTimeoutMs(),
	}
	if err := addApplication(w, p, now); err != nil {
		return nil, err
	}
	if err := addOrder(w, p, now); err != nil {
		return nil, err
	}
	if err := addCallbacks(w, p); err != nil {
		return nil, err
	}
	return w, nil
}

// recheckEvery is the time between two checks of a task's dependencies. The checks resume the task even if the
// gateway that has ended a dependency died before it could do so.
const recheckEvery = time.Minute

// wakeAt returns the next deadline of a waiting task: its timeout, its wake time or the next
// recheck. It returns zero if there is none.
func wakeAt(t *store.Task, now time.Time) time.Time {
	w := t.Wait
	if w == nil {
		return time.Time{}
	}
	var first time.Time
	for _, ms := range []int64{w.TimeoutMS, w.WakeMS} {
		if at := time.UnixMilli(ms); ms > 0 && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	if at := now.Add(recheckEvery); len(w.DependsOn) > 0 && (first.IsZero() || at.Before(first)) {
		first = at
	}
	if at := callbackRecheck(t, now); len(w.Callbacks) > 0 && (first.IsZero() || at.Before(first)) {
		first = at
	}
	return first
}

// timeoutAt returns the end of a wait of ms milliseconds, in Unix ms. 0 means no timeout.
func timeoutAt(ms int64, now time.Time) int64 {
	if ms == 0 {
		return 0
	}
	return now.UnixMilli() + ms
}

// await suspends the task until w is met.
func (c *Change) await(w *store.Wait, why string) error {
	if err := c.move(waitEvents[aetherv1.WaitReason(w.Reason)], why); err != nil {
		return err
	}
	if isPoll(w) {
		c.Task.Polling = true
	} else {
		c.endPolling()
	}
	c.setWait(w)
	if w.Journaled() {
		c.Task.Replay.Losses = 0
	}
	if len(w.DependsOn)+len(w.Callbacks) > 0 {
		c.extra |= CheckDependencies // one may have ended or arrived already
	}
	return nil
}

// setWait stores the wait of a suspended task. The status event gets a copy if it has a question or
// a checkpoint, or belongs to the journal.
func (c *Change) setWait(w *store.Wait) {
	t := &c.Task
	stored := w.Clone()
	if w.Token == "" && t.IsCall() && (t.State == store.TaskWaitingInput || t.State == store.TaskWaitingAuthority) {
		stored.Token = rand.Text()[:tokenLength]
	}
	t.Wait = stored
	t.DueAt = wakeAt(t, c.now)
	if w.Journaled() || stored.Token != "" || w.HasCheckpoint() || t.IsCall() && w.Timeout > 0 {
		shown := stored.Clone()
		if len(shown.DependsOn) > maxDependsOn {
			shown.DependsOn = nil // a copy for each child that ends would fill the call's history
		}
		shown.Callbacks = nil
		t.StatusWait = shown.Encode()
	}
}

// expireWait handles the deadline of a waiting task. The task resumes at its wake time. At its timeout
// its attempt fails, but a resumable call continues. Otherwise its dependencies are checked.
func (c *Change) expireWait() error {
	t := &c.Task
	if !t.DisconnectedAt.IsZero() {
		t.Launch = ""
	}
	switch w := t.Wait; {
	case w == nil:
	case w.Woken(c.now):
		return c.move(Resume, reasonWakeTime)
	case w.TimedOut(c.now) && w.Key != "":
		return c.move(Resume, "its question has expired")
	case w.TimedOut(c.now):
		return c.failAttempt("its wait timed out")
	default:
		c.extra |= CheckDependencies
	}
	t.DueAt = wakeAt(t, c.now)
	return nil
}

// Dependencies returns the tasks whose end resumes a task, or nil if it does not wait for any. It lists each of them
// once, because [DependenciesRead] compares their number with that of the open ones.
func Dependencies(t *store.Task) []string {
	if w := t.Wait; w != nil && (t.State == store.TaskWaitingDependency || t.State == store.TaskHibernated || w.Showing != "") {
		return slices.Compact(slices.Sorted(slices.Values(w.DependsOn)))
	}
	return nil
}

// DependenciesRead resumes a task if its [Dependencies] have ended: all of them, or one with
// [store.Wait.Any]. A resumable call whose dependencies are all [Parked] frees its conversation.
type DependenciesRead struct {
	// Open counts those that have not ended. For a resumable call it omits those that ask. It must have been read after the task.
	Open int
	// ParkedAt has the time at which each parked one began to wait.
	ParkedAt []time.Time
}

func (in DependenciesRead) apply(c *Change) error {
	t := &c.Task
	all, w := len(Dependencies(t)), t.Wait
	switch {
	case in.Open < all && (in.Open == 0 || w.Any):
		return c.move(Resume, reasonDependencies)
	case all == 0 || t.State != store.TaskWaitingDependency || !t.Replay.Required:
		return ErrUnchanged
	case slices.ContainsFunc(in.ParkedAt, t.ChangedAt.Before):
		return c.move(Resume, "a child may have new output") // such as another payment link
	case w.Parked || len(in.ParkedAt) < in.Open:
		return ErrUnchanged
	}
	t.Wait = w.Clone()
	t.Wait.Parked = true
	releaseGate(t)
	return nil
}
