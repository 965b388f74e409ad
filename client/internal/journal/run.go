// Package journal is the engine of the Go SDK's resumable handlers. It gives a handler the outcomes of its
// operations, stores their order, and repeats that in a replay. docs/internals/journal-specification.md
// has the rules, and docs/internals/sdks.md has those for goroutines.
//
// Package client defines what each operation does, and makes the requests.
package journal

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

type (
	// Result is how an operation ended.
	Result = aetherv1.JournalResult
	// StateChange is a put or a deletion in the call's state.
	StateChange = aetherv1.JournalChange_StateChange
)

// Host is the turn to which a run belongs.
type Host interface {
	Open(ctx context.Context, afterSeq uint64, digest []byte) (*aetherv1.JournalPage, error)
	OpenUnordered(ctx context.Context, pageToken string) (*aetherv1.CallJournal, error)
	ReadSteps(ctx context.Context, names []string) ([]*aetherv1.CallStep, error)
	// Write and WriteUnordered may follow a side effect, so only the end of the turn stops them.
	// end is the turn's last operation, or nil.
	Write(seq uint64, digest []byte, change *aetherv1.JournalChange, end *aetherv1.TaskOperation) error
	WriteUnordered(change *aetherv1.JournalChange) error
	// Interrupt closes the output, and then ends the handler's context. A nil failure means a release.
	// It must not call the run.
	Interrupt(failure error)
	// Withhold keeps the output in memory, until Publish sends it. Withhold must not call the run.
	Withhold()
	Publish()
}

// Diverged is the failure of a call whose handler cannot continue its journal.
type Diverged string

func (d Diverged) Error() string { return string(d) }

// Options configure a [Run]. All are required.
type Options struct {
	Host       Host
	Cache      *Cache
	Transcript *Transcript
	Logger     *slog.Logger
	Assignment *aetherv1.TaskAssignment
	// HandlerVersion is that of the calls that the handler begins. Only the MCP connector has 0.
	HandlerVersion int
}

// Run is one run of a handler, from its first line. While it replays, outcomes come from the stored order.
// Afterwards they come from the operations, and extend the order. A call without an order gets each
// outcome at once, and stores no entries.
//
// It is safe for concurrent use. Unexported methods need the lock, unless they take it.
type Run struct {
	Options
	log      *log
	ordered  bool // fixed by Start
	version  int  // fixed by Start
	assigned time.Time

	mu      sync.Mutex
	ctx     context.Context // the handler's; nil before Start
	order   *order
	numbers *numbers
	replay  *replay      // nil once the run has caught up
	cut     *entry       // nil unless the run has diverged
	open    []*Operation // oldest first
	alarm   *time.Timer
	alarmAt time.Time
	working sync.WaitGroup // the operations that keep the worker

	fit        *fit // nil unless a strict run has yet to repeat its journal
	publishing bool // it has just done so, and sends what it has withheld
	held       *held
	hasWait    bool // the handler has begun a question, a sleep, or a wait for input, or has read of an approved tool

	branches branches
	waits    waits
	failures failures

	started, handedAt, activeAt time.Time
	outcomes                    uint32
	position                    uint32 // outcomes, without the time limits that have just been met
	// unwanted are the entries of operations that were cancelled before they began. They wait for the next
	// begin, because they would make final the very failure that has cancelled them.
	unwanted []*entry
	marked   uint64          // the size of the output at the last WRITE
	write    *entry          // the next WRITE
	seen     map[string]bool // the keys of the state for which this run has made an entry in NoteSeen
}

// New returns a run that has not started.
func New(o Options) *Run {
	a := o.Assignment
	r := &Run{
		Options: o, log: newLog(o.Host, a.GetTaskId(), a.GetTurn()), ordered: a.GetCall().GetKeySeed() != "", assigned: time.Now(),
		order: newOrder(), write: &entry{Kind: kindWrite}, seen: map[string]bool{},
	}
	r.numbers = newNumbers(r.order.begins)
	return r
}

// Start reads what the earlier turns have stored. ctx is the handler's, and its end is that of the run.
func (r *Run) Start(ctx context.Context) error {
	if r.Assignment.GetCall().GetReplay() {
		err := r.restore(ctx)
		if err != nil {
			return err
		}
	}
	r.update(func() {
		if attempt := r.Assignment.GetAttempt(); attempt > r.order.attempt {
			r.append(&entry{Kind: kindRetry, Attempt: attempt, AtMs: r.nowMS()})
		}
		if len(r.order.entries) > 0 {
			r.replay = newReplay(r.order)
		}
		r.ctx, r.started, r.handedAt = ctx, time.Now(), time.Now()
		r.takeVersion()
	})
	return nil
}

// takeVersion gives the run the rules under which its call began.
func (r *Run) takeVersion() {
	switch {
	case r.order.version > 0:
		r.version, r.fit = min(r.order.version, max(r.HandlerVersion, 1)), newFit(r.order)
		r.Host.Withhold()
	case r.ordered && r.HandlerVersion > 0 && r.log.confirmed.seq == 0:
		r.version = r.HandlerVersion
		r.log.first = fact(idOf(versionType.prefix(fmt.Sprint(r.version)), 0), "")
	}
}

// Version returns that of the call, which is 0 unless it is strict.
func (r *Run) Version() int { return r.version }

// isOutdated reports whether the call's version exceeds the handler's. Such a run never fits. It replays only to
// tell the operator what it leaves out.
func (r *Run) isOutdated() bool { return r.order.version > r.version }

// Strict reports whether the call has the strict rules.
func (r *Run) Strict() bool { return r.version > 0 }

// restore precedes the handler, and needs no lock.
func (r *Run) restore(ctx context.Context) error {
	if !r.ordered {
		return r.restoreUnordered(ctx)
	}
	entries, page, err := r.log.open(ctx, r.Cache)
	if err != nil {
		return err
	}
	if page.GetUnordered() {
		return r.restoreUnordered(ctx)
	}
	for _, e := range entries {
		r.order.apply(e)
	}
	r.Transcript.restore(page, r.order.entries)
	for id, label := range r.order.unanswered {
		if page.GetMissedReply() != nil && label == page.GetMissedShowing() {
			err = r.closeQuestion(id, page.GetMissedReply())
		}
	}
	if err != nil || page.GetClosing() == nil || r.order.showing == nil {
		return err
	}
	return r.closeQuestion(r.order.showing.GetId(), page.GetClosing())
}

// closeQuestion adds a question's reply, or the status at which it has expired, to the journal.
func (r *Run) closeQuestion(id string, event *aetherv1.StoredEvent) (err error) {
	result := &Result{AtMs: event.GetAtMs(), Failed: event.GetKind() != aetherv1.StoredEvent_KIND_INPUT}
	if !result.GetFailed() {
		result.Data, err = proto.Marshal(event)
	}
	r.append(&entry{Kind: kindResult, Id: id, Result: result})
	return err
}

// restoreUnordered turns the stored steps and waits into results that have no place in an order.
func (r *Run) restoreUnordered(ctx context.Context) error {
	r.ordered = false
	ended := newNumbers(nil)
	for token, more := "", true; more; more = token != "" {
		page, err := r.Host.OpenUnordered(ctx, token)
		if err != nil {
			return err
		}
		for _, step := range page.GetSteps() {
			result := &Result{Failed: step.GetFailed()}
			if step.GetFailed() {
				result.Error = &aetherv1.JournalError{Message: string(step.GetData())}
			}
			r.order.results[idOf(Step.prefix(step.GetName()), 0)] = result
			r.log.fetched[step.GetName()] = step
		}
		for _, wait := range page.GetWaits() {
			reply, err := proto.Marshal(wait.GetReply())
			if err != nil {
				return err
			}
			id, _ := ended.take(Wait.prefix(wait.GetKey()), nil)
			r.order.results[id] = &Result{Data: reply, Failed: wait.GetReply() == nil}
		}
		r.Transcript.restoreUnordered(page)
		token = page.GetNextPageToken()
	}
	return nil
}

// Ordered reports whether the call has an order.
func (r *Run) Ordered() bool { return r.ordered }

// StoredSteps returns the names of the steps that have a result.
func (r *Run) StoredSteps() (names []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id := range r.order.results {
		if typeOf(id) == Step {
			names = append(names, nameOf(id))
		}
	}
	return names
}

// LoadStep returns the value of a step that has succeeded. The caller must not change it.
func (r *Run) LoadStep(name string) (*aetherv1.CallStep, error) { return r.log.step(r.ctx, name) }

// StoreStep stores the result of a step together with its value, which may be nil, and with the changes
// of the state that commit returns. commit may complete the result.
func (r *Run) StoreStep(op *Operation, result *Result, step *aetherv1.CallStep, commit func() []*StateChange) error {
	if !r.ordered {
		if step == nil {
			return nil
		}
		return r.Host.WriteUnordered(&aetherv1.JournalChange{Steps: []*aetherv1.CallStep{step}, State: commit()})
	}
	r.mu.Lock()
	r.appendItem(unstored{entry: r.resultEntry(op.ID, result), step: step, state: commit()})
	r.mu.Unlock()
	return r.flush()
}

// LateRecord returns the record of a step that has succeeded after its call's end.
func (r *Run) LateRecord(id string, result *Result) *aetherv1.JournalRecord {
	return r.log.recordOf(r.resultEntry(id, result))
}

// resultEntry returns the entry of a result that an operation has got just now. It needs no lock.
func (r *Run) resultEntry(id string, result *Result) *aetherv1.JournalEntry {
	result.AtMs = r.nowMS()
	return &entry{Kind: kindResult, Id: id, Result: result}
}

// StoreTry stores that a step has failed a number of tries, and the time until its next one.
func (r *Run) StoreTry(op *Operation, tries int, backoff time.Duration) error {
	r.mu.Lock()
	r.append(&entry{Kind: kindTry, Id: op.ID, Position: uint32(tries), AtMs: r.nowMS() + backoff.Milliseconds()})
	r.mu.Unlock()
	return r.flush()
}

// EarlierTries returns the tries that a step has failed in earlier runs, and what is left of its backoff.
// postponed reports that this is the delay of [Run.Postpone].
func (r *Run) EarlierTries(op *Operation) (tries int, backoff time.Duration, postponed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	last := r.order.tries[op.ID]
	return int(last.GetPosition()), milliseconds(max(last.GetAtMs()-r.nowMS(), 0)), last.GetLabel() == CodeRetryAfter
}

// flush stores all entries, or fails the attempt. The lock is not held.
func (r *Run) flush() error {
	err := r.log.flush()
	if err != nil {
		r.Fail(err)
	}
	return err
}

// nowMS returns the time by the gateway's clock.
func (r *Run) nowMS() int64 {
	return cmp.Or(r.Assignment.GetCall().GetNowMs(), r.assigned.UnixMilli()) + time.Since(r.assigned).Milliseconds()
}

func (r *Run) append(e *entry) { r.appendItem(unstored{entry: e}) }

func (r *Run) appendItem(item unstored) {
	if !r.ordered {
		return
	}
	if t := typeOf(item.entry.GetId()); item.entry.GetKind() == kindBegin && (t == Step || t == Child) {
		item.entry.Position = uint32(len(r.order.entries))
	}
	before := r.order.showing.GetLabel()
	r.order.apply(item.entry)
	item.showing = r.order.showing.GetLabel()
	r.log.add(item, before)
}

// record extends the order, after the output that the handler has written so far.
func (r *Run) record(e *entry) {
	if r.replay != nil {
		r.replay.note(e)
		return
	}
	if size := r.Transcript.written(); size > r.marked {
		r.write.Output = &aetherv1.OutputMark{Size: size}
		r.append(r.write)
		r.marked, r.write = size, &entry{Kind: kindWrite}
	}
	if stored := r.order.begins[e.GetId()]; stored != nil && e.GetKind() == kindBegin && typeOf(e.GetId()).isTimer() {
		e.AtMs, e.DurationMs = stored.GetAtMs(), stored.GetDurationMs()
	}
	r.append(e)
}

func (r *Run) recordUnwanted() {
	for _, e := range r.unwanted {
		r.record(e)
	}
	r.unwanted = nil
}

// update takes the lock, applies a change, and does all that has become possible.
func (r *Run) update(change func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	change()
	for progress := true; progress && !r.isOver(); {
		switch {
		case r.held != nil && !r.isWorking():
			r.release(r.held.wait)
		case r.held != nil || r.publishing:
			progress = false
		case r.waits.draining && !r.isWorking():
			r.release(ReturnCall())
		case r.replay != nil:
			progress = r.advanceReplay()
		case r.fit != nil:
			progress = r.advanceUnfit()
		default:
			progress = r.advanceLive()
		}
	}
}

// advance takes the lock, and looks at what has changed outside it.
func (r *Run) advance() { r.update(func() {}) }

func (r *Run) isOver() bool { return r.ctx == nil || r.ctx.Err() != nil }

// waitUntil reports whether a time is still to come, and then makes the run advance at that time.
func (r *Run) waitUntil(due time.Time) (waiting bool) {
	waiting = time.Until(due) > 0
	if waiting {
		r.setAlarm(due)
	}
	return waiting
}

// setAlarm makes the run advance at a time, or earlier.
func (r *Run) setAlarm(due time.Time) {
	switch left := time.Until(due); {
	case r.alarm == nil:
		r.alarm, r.alarmAt = time.AfterFunc(left, r.advance), due
	case due.Before(r.alarmAt) || !r.alarmAt.After(time.Now()):
		r.alarm.Reset(left)
		r.alarmAt = due
	}
}

func milliseconds(ms int64) time.Duration { return time.Duration(ms) * time.Millisecond }
