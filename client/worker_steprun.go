package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

const defaultStepBackoff, maxStepBackoff = 500 * time.Millisecond, time.Minute

// The details of a step's stored error, and the values of detailEnd.
const (
	detailType, detailEnd        = "type", "end"
	endFail, endReject, endPanic = "fail", "reject", "panic"
)

// stepRun is a step in one run of its handler. It belongs to one goroutine.
type stepRun struct {
	StepOptions
	call *Call
	run  *resumption
	op   *journal.Operation
	// invoke calls the step's function. decode passes a stored value to the handler.
	invoke func(context.Context, *Call) (*aetherv1.CallStep, error)
	decode func(*aetherv1.CallStep)

	began time.Time
	tries int
	try   *stepOutput // the current one
	cause error       // of the last try in this run
}

// unstorableError is a result that no try could store.
type unstorableError struct{ error }

// tryOf returns the current try of the step that is an operation's scope, or nil.
func tryOf(scope any) *stepOutput {
	if s, ok := scope.(*stepRun); ok {
		return s.try
	}
	return nil
}

// execute runs the step or finds it in the journal. It returns nil once decode has got the step's value.
func (s *stepRun) execute(ctx context.Context) error {
	r := s.run
	if e := r.useStep(s.Name); e != nil {
		return cmp.Or(r.turn.over(), error(e))
	}
	s.op = &journal.Operation{Type: journal.Step, Name: s.Name, Scope: s, Load: s.load, Perform: s.perform}
	result, err := r.Do(ctx, s.op)
	switch {
	case errors.Is(err, journal.ErrInterrupted) || err != nil && r.ordered():
		r.freeStep(s.Name)
		return r.interrupted(ctx)
	case err != nil || !result.GetFailed():
		return err
	case result.GetError().GetCode() == journal.CodeRetryAfter:
		r.freeStep(s.Name)
	}
	err = s.errorOf(result.GetError())
	r.Raised(s.op, err)
	return err
}

func (r *resumption) useStep(name string) *Error {
	r.mu.Lock()
	defer r.mu.Unlock()
	limit := cmp.Or(int(r.Assignment.GetCall().GetMaxSteps()), maxSteps)
	switch used, known := r.steps[name]; {
	case used:
		return refused(CodeInvalidArgument, "the call already has a step %q; in a loop, put the item's id into the name", name)
	case !known && len(r.steps) >= limit: // the gateway would reject it only after its side effect
		return refused(CodeCallLimit, "a call can have %d steps", limit)
	}
	r.steps[name] = true
	return nil
}

// freeStep lets the handler try a step again that has no value.
func (r *resumption) freeStep(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.steps[name] = false
}

func (s *stepRun) load(result *journal.Result) error {
	if result.GetFailed() {
		return nil
	}
	if result.GetWrote() {
		s.call.out.repair(func(t *journal.Transcript) []journal.Piece { return t.ReachStep(s.Name) })
	}
	stored, err := s.run.LoadStep(s.Name)
	if err != nil {
		return err
	}
	whole := &aetherv1.CallStep{MediaType: stored.GetMediaType(), Data: stored.GetData()}
	_, err = s.call.transfers().fetch(s.run.ctx, stored.GetFiles(), &whole.MediaType, &whole.Data)
	if err == nil {
		s.decode(whole)
	}
	return err
}

func (s *stepRun) perform(ctx context.Context) (*journal.Result, error) {
	backoff := delay.Exponential{First: cmp.Or(s.Backoff, defaultStepBackoff), Max: maxStepBackoff, Jitter: 0.5}
	tries, pause, postponed := s.run.EarlierTries(s.op)
	if postponed && pause > 0 {
		return nil, s.run.Postpone(s.op, tries, pause)
	}
	for s.tries, s.began = tries, time.Now(); ; {
		if pause > 0 {
			slept := s.run.Backoff(ctx, s.op, pause)
			if !slept {
				return nil, journal.ErrInterrupted
			}
		}
		err := s.run.turn.confirm(ctx)
		if err != nil {
			return nil, s.abort(ctx, err)
		}
		var value *aetherv1.CallStep
		value, s.cause = s.tryOnce(ctx)
		if s.cause == nil {
			return s.storeValue(value)
		}
		failure := classify(s.cause)
		hasHappened := failure.GetCode() == journal.CodeUnstorable
		if s.try.dropped != nil || !hasHappened && (ctx.Err() != nil || s.run.ctx.Err() != nil) {
			s.discard()
			return nil, s.abort(ctx, s.cause)
		}
		hint := milliseconds(failure.GetRetryAfterMs())
		mayRetry := !hasHappened && !s.try.state.usedForeignKey.Load()
		if s.run.Strict() && mayRetry && failure.GetCode() == journal.CodeRetryAfter {
			s.discard()
			return nil, s.run.Postpone(s.op, s.tries-1, cmp.Or(hint, backoff.Delay(s.tries-1)))
		}
		if s.tries >= s.Attempts || !mayRetry || failure.GetCode() == journal.CodeDrop || hint > maxStepBackoff {
			return s.storeFailure(failure)
		}
		s.discard()
		s.call.c.opts.failureLog().Warn("a try of a step failed; retrying", "task", s.call.ID, "step", s.Name, "try", s.tries, "error", failure.GetMessage())
		pause = max(backoff.Delay(s.tries-1), hint)
		err = s.run.StoreTry(s.op, s.tries, pause)
		if err != nil {
			return nil, err
		}
	}
}

// abort returns the error of a step that has no result. A replay could not repeat that unless ctx has
// ended, so the attempt fails otherwise.
func (s *stepRun) abort(ctx context.Context, err error) error {
	if ctx.Err() == nil && s.run.ordered() {
		s.run.Fail(err)
	}
	return err
}

func (s *stepRun) key() string {
	if s.run.keySeed == "" {
		return digest([]byte(s.call.ID), []byte(s.Name))
	}
	return journal.StepKey(s.run.keySeed, s.Name)
}

func (s *stepRun) tryOnce(ctx context.Context) (*aetherv1.CallStep, error) {
	s.tries++
	s.try = &stepOutput{name: s.Name, key: s.key()}
	if s.run.ordered() {
		s.try.copy = &stepCopy{}
	}
	inner := *s.call
	inner.step, inner.StepKey = s.try, s.try.key
	ctx = taskkey.BeginStep(context.WithValue(ctx, handlerKey{inner.c}, &inner), taskkey.Name(s.try.key))
	if s.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, s.Timeout)
		defer cancel()
	}
	returned := false
	defer func() {
		if !returned { // the panic goes on, and the handler may recover it
			inner.out.endStep(s.try)
			s.run.Panicked(s.op, errHandlerPanic)
			details := map[string]string{detailEnd: endPanic}
			_, _ = s.storeFailure(&aetherv1.JournalError{Code: string(CodeStepFailed), Message: errHandlerPanic.Error(), Details: details})
		}
	}()
	value, err := s.invoke(ctx, &inner)
	returned = true
	split := inner.out.endStep(s.try)
	if err == nil && split {
		err = errors.New("the step's output ends inside a UTF-8 character")
	}
	if s.run.stopped() { // the copy has the writes that were dropped
		return value, err
	}
	return value, cmp.Or(s.try.dropped, err)
}

// discard withdraws the output and the changes of the state that a try has made.
func (s *stepRun) discard() {
	if !s.run.stopped() { // otherwise a step that still succeeds may have built on the changes
		s.run.changes.drop(s.try)
	}
	if s.try.wrote {
		_ = s.call.out.void(s.run.turn.ctx, s.Name, "") // a failure fails the attempt
	}
}

// storeValue stores a step's result. The side effect has already happened, so only the end of the turn stops it.
func (s *stepRun) storeValue(value *aetherv1.CallStep) (_ *journal.Result, err error) {
	t, step := s.run.turn, s.newStep(value.GetMediaType(), value.GetData())
	if s.run.stopped() {
		err = context.Cause(t.ctx)
	} else {
		step.Files, err = s.call.transfers().spill(t.ctx, &step.MediaType, &step.Data)
	}
	if err != nil && t.server.ctx.Err() == nil && !s.run.stopped() { // otherwise the worker has stopped waiting for the file store
		return s.storeFailure(classify(unstorableError{fmt.Errorf("the step's result cannot be stored: %w", err)}))
	}
	if err == nil && s.try.wrote {
		err = s.call.out.flush()
	}
	result := &journal.Result{Wrote: s.try.wrote, Size: uint64(len(step.GetData()))}
	if err == nil {
		err = s.run.StoreStep(s.op, result, step, func() []*journal.StateChange { return s.run.changes.commit(s.try, result) })
	}
	if err != nil {
		if lostTurn(err) {
			s.run.lose()
		}
		if CodeOf(err) == CodeQuotaExceeded {
			s.run.lostResult.Store(true)
		}
		if s.run.stopped() {
			s.keepLate(step)
		}
		s.discard()
		return nil, s.abort(s.run.ctx, err)
	}
	s.run.changes.drop(s.try)
	s.decode(value)
	return result, nil
}

func (s *stepRun) storeFailure(failure *aetherv1.JournalError) (*journal.Result, error) {
	var step *aetherv1.CallStep
	passes := failure.GetCode() == journal.CodeRetryAfter || failure.GetCode() == journal.CodeDrop || failure.GetDetails()[detailEnd] == endPanic
	if !passes {
		step = s.newStep("", []byte(failure.GetMessage()))
		step.Failed = true
	}
	if passes || s.run.ordered() {
		s.discard()
	} else { // SaveStep voids the output of a failure
		s.run.changes.drop(s.try)
		err := s.call.out.flush()
		if err != nil {
			return nil, err
		}
	}
	result := &journal.Result{Failed: true, Error: failure}
	err := s.run.StoreStep(s.op, result, step, func() []*journal.StateChange { return nil })
	if err != nil {
		s.discard()
		return nil, err
	}
	return result, nil
}

func (s *stepRun) newStep(mediaType string, data []byte) *aetherv1.CallStep {
	return &aetherv1.CallStep{Name: s.Name, MediaType: mediaType, Data: data, Tries: uint32(s.tries), DurationMs: time.Since(s.began).Milliseconds()}
}

// classify returns the stored form of a step's error.
func classify(err error) *aetherv1.JournalError {
	stored := &aetherv1.JournalError{
		Code: string(CodeStepFailed), Message: diagnostic.Clean(err.Error(), diagnostic.MaxReason), Details: map[string]string{detailType: typeName(err)},
	}
	_, unstorable := errors.AsType[unstorableError](err)
	_, retries := errors.AsType[*retryError](err)
	switch final, isFinal := errors.AsType[*finalError](err); {
	case unstorable:
		stored.Code = journal.CodeUnstorable
	case isFinal && final.rejects:
		stored.Code, stored.Details[detailEnd] = journal.CodeDrop, endReject
	case isFinal:
		stored.Code, stored.Details[detailEnd] = journal.CodeDrop, endFail
	case isDrop(err):
		stored.Code = journal.CodeDrop
	case retries:
		stored.Code, stored.RetryAfterMs = journal.CodeRetryAfter, failureOf(err).delayMS()
	}
	if stored.GetCode() == journal.CodeDrop && !isChosen(err) {
		stored.Details[detailChosen] = "false"
	}
	return stored
}

// detailChosen is "false" in the stored form of a Drop that the step has wrapped in another error.
const detailChosen = "chosen"

// asRaised wraps a replayed error if the step had wrapped it, so that tasks.hide_errors still hides its text.
func asRaised(stored *aetherv1.JournalError, err error) error {
	if stored.GetDetails()[detailChosen] == "false" {
		return fmt.Errorf("%w", err)
	}
	return err
}

// typeName returns the type of an error, below the wrappers of fmt.Errorf.
func typeName(err error) string {
	name := fmt.Sprintf("%T", err)
	if inner := errors.Unwrap(err); inner != nil && name == "*fmt.wrapError" {
		return typeName(inner)
	}
	return name
}

// errorOf returns the error that the handler gets for a step's stored failure. CodeStepFailed has no cause,
// because errors.Is would find that only in the first run.
func (s *stepRun) errorOf(stored *aetherv1.JournalError) error {
	text := stored.GetMessage()
	switch end := stored.GetDetails()[detailEnd]; {
	case end == endPanic:
		s.run.Panicked(s.op, errHandlerPanic)
		panic(fmt.Sprintf("the step %q panicked in an earlier run", s.Name))
	case end != "":
		return cmp.Or(s.cause, asRaised(stored, &finalError{reason: text, rejects: end == endReject}))
	case stored.GetCode() == journal.CodeDrop:
		return cmp.Or(s.cause, asRaised(stored, Drop(errors.New(text))))
	case stored.GetCode() == journal.CodeRetryAfter:
		return cmp.Or(s.cause, RetryAfter(errors.New(text), milliseconds(stored.GetRetryAfterMs())))
	}
	e := &Error{Code: CodeStepFailed, Message: text, Details: map[string]string{"step": s.Name}, stack: string(debug.Stack())}
	if s.run.ordered() {
		e.Details[detailType] = stored.GetDetails()[detailType]
	}
	return e
}
