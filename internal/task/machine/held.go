package machine

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// After a deploy, a strict handler may find that its code does not fit the journal of a call. It then holds the call
// instead of failing it. The hold is stored as a hibernation, and the call stays [store.Task.Held] while other
// handlers try it.
//
// [store.Task.Holds] has the number of its holds, and a mark of each handler that has held it.

// HeldReason is all that the caller of a held call learns about the cause.
const HeldReason = "The call waits for a fix of the agent, and will then continue."

const (
	heldKey = store.HeldKey
	// These marks stand for HoldReport.until_retry and has_failure. No [HandlerMark] equals them, because it is longer.
	markUntilRetry, markFailure = "retry", "failure"
	// maxMarks bounds the handlers that a call remembers. It forgets the oldest.
	maxMarks = 64
	// maxMissing and maxOperationID bound the operations of a report.
	maxMissing     = 1000
	maxOperationID = 512

	// The same handler gets a held call again after a backoff, because the cause may pass by itself.
	firstHoldBackoff = 5 * time.Second
	lastHoldBackoff  = 10 * time.Minute
	// holdSpacing is the mean time between two such tries in one pool. It bounds the cost of many held calls.
	holdSpacing = time.Second
	// MaxHeldCount is how far the held calls of a pool are counted for that.
	MaxHeldCount = 20_000
)

// HoldReport is the stored form of an [aetherv1.HoldReport]. Its JSON is the cause of a [store.CallFailure].
type HoldReport struct {
	Description string            `json:"description"`
	Worker      string            `json:"worker"`
	Version     uint32            `json:"version"`
	Missing     []string          `json:"missing,omitempty"`
	Keys        map[string]string `json:"keys,omitempty"`
	Inserted    *string           `json:"inserted,omitempty"`
	UntilRetry  bool              `json:"until_retry,omitempty"`
	Traceback   string            `json:"-"`
	AtMS        int64             `json:"-"`
}

// DecodeHoldReport returns nil for anything but a stored report.
func DecodeHoldReport(stored store.CallFailure) *HoldReport {
	report := &HoldReport{Traceback: stored.Traceback, AtMS: stored.AtMS}
	if json.Unmarshal([]byte(stored.Cause), report) != nil {
		return nil
	}
	return report
}

// MissingNames returns Missing, with the key of each question in place of its digest.
func (r *HoldReport) MissingNames() []string {
	names := slices.Clone(r.Missing)
	for i, id := range names {
		if key := r.Keys[id]; key != "" {
			names[i] = "ask:" + key
		}
	}
	return names
}

// HandlerMark returns the word by which held calls remember a handler. It is empty for an SDK that cannot hold calls.
func HandlerMark(identity, handlerID string) string {
	if handlerID == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(identity + " " + handlerID))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}

// Untried reports whether a handler that has served since a time has certainly not held a call. A call with the most
// marks may have forgotten some, so only a handler that began after its last hold is certain. The result is false for
// a call that waits for an operator.
func Untried(call *store.HeldCall, mark string, since time.Time) bool {
	marks := call.Holds.Marks
	return !slices.Contains(marks, mark) && !slices.Contains(marks, markUntilRetry) && (len(marks) < maxMarks || since.UnixMilli() > call.ChangedMS)
}

// Avoided returns the identities and the marks of handlers that the next assignment of a task avoids.
func Avoided(t *store.Task) []string {
	if t.Holds != nil {
		return t.Holds.Marks
	}
	return strings.Fields(t.Missed)
}

// avoid adds a word to those that are [Avoided]. At the bound it drops the oldest.
func (c *Change) avoid(word string) {
	t := &c.Task
	if t.Holds == nil {
		t.Missed = appendWord(t.Missed, word, maxMissed)
		return
	}
	marks := appendWord(strings.Join(t.Holds.Marks, " "), word, maxMarks)
	t.Holds = &store.Holds{Count: t.Holds.Count, Marks: strings.Fields(marks)}
}

// clearMissed lets every worker get the task again, and ends its hold.
func clearMissed(t *store.Task) { t.Missed, t.Holds = "", nil }

// IsHold reports whether a wait, which may be nil, is that of a held call.
func IsHold(w *store.Wait) bool {
	return w != nil && w.Ordered && w.Key == heldKey && w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION)
}

func checkHold(o *Operation) error {
	report := o.Request.GetWaitSpec().GetHold()
	isInvalid := func(id string) bool { return id == "" || len(id) > maxOperationID }
	switch {
	case !IsHold(o.Wait) || len(o.Wait.Callbacks)+len(o.Request.GetEvents()) > 0:
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: hold needs an ordered hibernation with the key %q, and takes neither callbacks nor output", heldKey)
	case report.GetVersion() == 0:
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: hold.version is 0")
	case len(report.GetMissing()) > maxMissing || slices.ContainsFunc(report.GetMissing(), isInvalid):
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: hold.missing has at most %d ids, each of 1 to %d bytes", maxMissing, maxOperationID)
	}
	return nil
}

// hold handles a WAIT_FOR with a report.
func (c *Change) hold(o *Operation) error {
	if err := checkHold(o); err != nil {
		return err
	}
	if o.Misrouted {
		return c.move(Interrupt, "")
	}
	sent := o.Request.GetWaitSpec().GetHold()
	c.storeReport(reportOf(sent, o.By.Identity))
	wait := c.countHold(o.OthersHeld)
	c.avoid(o.Handler)
	if sent.GetHasFailure() {
		c.avoid(markFailure)
	}
	if sent.GetUntilRetry() {
		c.avoid(markUntilRetry)
		wait.WakeMS = 0
	}
	return c.await(wait, HeldReason)
}

func reportOf(sent *aetherv1.HoldReport, worker string) HoldReport {
	report := HoldReport{
		Description: diagnostic.Clean(sent.GetDescription(), diagnostic.MaxReason), Worker: worker, Version: sent.GetVersion(), Missing: sent.GetMissing(),
		Traceback: diagnostic.CleanEnds(sent.GetTraceback(), diagnostic.MaxReason), UntilRetry: sent.GetUntilRetry(), Keys: map[string]string{},
	}
	if sent.Inserted != nil {
		report.Inserted = new(diagnostic.Clean(sent.GetInserted(), maxOperationID))
	}
	for _, id := range report.Missing {
		if key := sent.GetKeys()[id]; key != "" {
			report.Keys[id] = diagnostic.Clean(key, maxOperationID)
		}
	}
	return report
}

func (c *Change) storeReport(report HoldReport) {
	cause, _ := json.Marshal(report) // it has only strings and numbers, which always encode
	c.Failure = &store.CallFailure{Attempt: store.HoldAttempt, AtMS: c.now.UnixMilli(), Cause: string(cause), Traceback: report.Traceback}
}

// countHold marks the call as held, and returns the wait until its next try.
func (c *Change) countHold(othersHeld int) *store.Wait {
	earlier := cmp.Or(c.Task.Holds, &store.Holds{})
	c.Task.Missed, c.Task.Holds = "", &store.Holds{Count: earlier.Count + 1, Marks: earlier.Marks}
	backoff := max(delay.Exponential{First: firstHoldBackoff, Max: lastHoldBackoff}.Delay(earlier.Count), c.spacing(othersHeld))
	return &store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION), Key: heldKey, Ordered: true, WakeMS: c.now.Add(backoff).UnixMilli()}
}

// holdQueued holds a call in place of a handler.
func (c *Change) holdQueued(othersHeld int) error {
	c.Task.State = store.TaskAssigned // the table of transitions lets only a worker suspend a task
	return c.await(c.countHold(othersHeld), HeldReason)
}

// spacing returns a random delay that spreads the tries of a pool's held calls.
func (c *Change) spacing(held int) time.Duration {
	return time.Duration((0.5 + c.m.Random()) * float64(held) * float64(holdSpacing))
}

// endHold removes the marks of a hold, because a handler has got further. A hold and a sleep have the same status, so
// it also clears the stored status. The next write then adds a status event even if the call goes on to sleep.
func (c *Change) endHold() {
	if c.Task.Held() {
		c.Task.StoredStatus = ""
	}
	c.Task.Holds = nil
}

// Fits reports that the handler of a held or polling call is about to store or show something.
type Fits struct {
	By   Actor
	Turn uint64
}

func (in Fits) apply(c *Change) error {
	if !c.Before.Held() && !c.Before.Polls() || c.m.MayWrite(in.By, c.Before, in.Turn) != nil {
		return ErrUnchanged
	}
	c.endHold()
	c.endPolling()
	return nil
}

// Offer queues a hibernated, held call, because a handler has not tried it.
type Offer struct {
	// Holds is the value on which that decision rests.
	Holds store.Holds
}

func (in Offer) apply(c *Change) error {
	if t := c.Before; !t.Held() || t.State != store.TaskHibernated || !t.Holds.Equal(in.Holds) {
		return ErrUnchanged
	}
	return c.move(Resume, HeldReason)
}

// PostponeOffer extends the backoff of a held call, because its pool is trying another one.
type PostponeOffer struct {
	Rev int64
	// Held counts the held calls of the pool.
	Held int
}

func (in PostponeOffer) apply(c *Change) error {
	if c.Before.Rev != in.Rev {
		return ErrUnchanged
	}
	c.Task.DueAt = c.now.Add(c.spacing(max(in.Held, 1)))
	return nil
}

// Forgive accompanies an operator's record in the journal of a held call. Every handler may then try the call again.
// A handler that is trying it has read the journal without that record, so its turn ends.
type Forgive struct {
	// Version is that of the handler. The call's version falls to it.
	Version int32
}

func (in Forgive) apply(c *Change) error {
	if !c.Before.Held() {
		return notHeld(c.Before)
	}
	c.Task.Holds, c.Task.Replay.Version = &store.Holds{}, min(c.Task.Replay.Version, in.Version)
	switch c.Task.State {
	case store.TaskHibernated:
		return c.move(Resume, HeldReason)
	case store.TaskRunning:
		return c.move(Interrupt, HeldReason)
	}
	return nil
}

func notHeld(t *store.Task) error {
	return wireerr.New(wireerr.InvalidArgument, "the call is not held: it is %s", StateText(t.State))
}

// RetryHeld is an operator's retry of a held call. After a failed operation it begins a new attempt, which runs
// that again. Otherwise it only lets every handler try the call again, because a new attempt would also repeat
// the expired questions and time limits on which the handler has acted.
type RetryHeld struct{ Reason string }

func (in RetryHeld) apply(c *Change) error {
	t := &c.Task
	if !t.Held() {
		return notHeld(t)
	}
	if denied := c.creatorMaySend(); denied != nil {
		return denied
	}
	if marks := t.Holds.Marks; slices.Contains(marks, markUntilRetry) || slices.Contains(marks, markFailure) {
		t.Holds = nil
		t.MaxAttempts++
		return c.move(NextAttempt, diagnostic.Clean(in.Reason, diagnostic.MaxReason))
	}
	t.Holds = &store.Holds{}
	if t.State != store.TaskHibernated {
		return nil
	}
	return c.move(Resume, HeldReason)
}

// ChildrenRead sets [store.Task.HeldBelow]. If the caller sees a difference, the call repeats its status.
type ChildrenRead struct{ ShowHold bool }

func (in ChildrenRead) apply(c *Change) error {
	t := &c.Task
	if t.HeldBelow == in.ShowHold || t.State.Over() {
		return ErrUnchanged
	}
	t.HeldBelow = in.ShowHold
	if t.ShowsHold() != c.Before.ShowsHold() {
		t.RepeatStatus()
	}
	return nil
}
