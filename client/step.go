package client

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

const (
	// maxSteps is the gateway's limit of steps in a call.
	maxSteps = 1000

	mediaJSON, mediaBytes = "application/json", "application/octet-stream"
)

// RunStep runs fn once for a call, and stores its result. When the handler runs again, RunStep
// returns the stored result at once. It needs [ServeResumable]. Steps may run concurrently.
//
// The name identifies the step, and must be unique in the call. A []byte result is stored as it is,
// and any other as JSON. The first run also returns the value as decoded from the stored bytes.
//
// fn gets a Call of its own, and must write through that. Its output is valid only if its result is
// stored. If the worker dies before that, fn runs again with the same [Call.StepKey]. fn cannot use
// RunStep, [Call.Ask], [Call.Sleep] or [Call.Call].
//
// An error of fn is stored, and returned with CodeStepFailed in this run and later ones. So is a
// result that cannot be encoded or exceeds the payload limit. A new attempt runs failed steps again.
// Errors of [RetryAfter], [Drop], [Call.Fail] and [Call.Reject] pass through and are not stored,
// and so does any error after ctx has ended.
func RunStep[T any](ctx context.Context, call *Call, name string, fn func(ctx context.Context, call *Call) (T, error)) (T, error) {
	var zero T
	r, e := call.resumable(ctx, "RunStep")
	if e := cmp.Or(e, checkText("the step's name", name, maxTaskText)); e != nil {
		return zero, e
	}
	if name == "" || fn == nil {
		return zero, refused(CodeInvalidArgument, "a step needs a name and a function")
	}
	step, err := r.beginStep(ctx, name)
	if step == nil && err == nil {
		step, err = call.runStep(ctx, name, func(ctx context.Context, call *Call) (*aetherv1.CallStep, error) {
			value, err := fn(ctx, call)
			if err != nil {
				return nil, err
			}
			return encodeStep(name, value, call.c.contentLimit()), nil
		})
	} else if err == nil {
		_, err = call.transfers().fetch(ctx, step.GetFiles(), &step.MediaType, &step.Data)
	}
	switch {
	case err != nil:
		return zero, err
	case step.GetFailed():
		return zero, &Error{Code: CodeStepFailed, Message: string(step.GetData()), Details: map[string]string{"step": name}}
	}
	value, err := decodeStep[T](step)
	if err != nil {
		return zero, refused(CodeInvalidArgument, "the stored result of the step %q is no %T: %v", name, zero, err)
	}
	return value, nil
}

// runStep runs a step that has begun, and returns its result once that is stored.
func (call *Call) runStep(ctx context.Context, name string, fn func(context.Context, *Call) (*aetherv1.CallStep, error)) (*aetherv1.CallStep, error) {
	t, out := call.turn, call.out
	inner := *call
	inner.step, inner.StepKey = &stepOutput{name: name}, digest([]byte(call.ID), []byte(name))
	ctx, cancel := context.WithCancelCause(context.WithValue(ctx, handlerKey{call.c}, &inner))
	defer cancel(nil)
	defer context.AfterFunc(t.replay.ctx, func() { cancel(context.Cause(t.replay.ctx)) })()
	saved := false
	defer func() { // fn may panic
		if out.endStep(inner.step); !saved && inner.step.wrote {
			_ = out.void(t.ctx, name, "") // a failure fails the attempt
		}
		t.replay.endStep()
	}()

	err := t.confirm(ctx)
	if err != nil {
		return nil, err
	}
	step, err := fn(ctx, &inner)
	split := out.endStep(inner.step)
	switch {
	case inner.step.dropped != nil:
		return nil, inner.step.dropped
	case err != nil && (ctx.Err() != nil || t.replay.ctx.Err() != nil || directsAttempt(err)):
		return nil, err
	case err != nil:
		step = failedStep(name, err)
	case split:
		step = failedStep(name, errors.New("the step's output ends inside a UTF-8 character"))
	}
	stored := &aetherv1.CallStep{Name: name, MediaType: step.GetMediaType(), Data: step.GetData(), Failed: step.GetFailed()}
	if stored.Files, err = call.transfers().spill(t.ctx, &stored.MediaType, &stored.Data); err != nil {
		if t.server.ctx.Err() != nil { // the worker has stopped waiting for the file store
			return nil, err
		}
		step = failedStep(name, fmt.Errorf("the step's result cannot be stored: %w", err))
		stored = step
	}
	if inner.step.wrote {
		if err := out.flush(); err != nil {
			return nil, err
		}
	}
	// The side effect has happened, so only the end of the turn stops this request.
	_, err = call.c.appRequest(t.ctx, true, func(id string) *aetherv1.UpstreamMessage {
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SaveStep{SaveStep: &aetherv1.SaveStep{
			RequestId: id, TaskId: call.ID, Turn: out.turn, Step: stored, Offset: out.confirmed(),
		}}}
	})
	if lostTurn(err) {
		t.end(errTurnEnded())
	}
	saved = err == nil
	return step, err
}

// directsAttempt reports whether an error says how the attempt should end.
func directsAttempt(err error) bool {
	_, retries := errors.AsType[*retryError](err)
	_, final := errors.AsType[*finalError](err)
	return retries || final || isDrop(err)
}

func failedStep(name string, err error) *aetherv1.CallStep {
	return &aetherv1.CallStep{Name: name, Failed: true, Data: []byte(diagnostic.Clean(err.Error(), diagnostic.MaxReason))}
}

// encodeStep returns a failed step for a result that a replay could not return.
func encodeStep[T any](name string, value T, limit int) *aetherv1.CallStep {
	step := &aetherv1.CallStep{Name: name}
	var err error
	if data, isBytes := any(&value).(*[]byte); isBytes {
		step.MediaType, step.Data = mediaBytes, *data
	} else if step.Data, err = json.Marshal(&value); err == nil {
		step.MediaType = mediaJSON
		_, err = decodeStep[T](step)
	}
	if err != nil {
		return failedStep(name, fmt.Errorf("the step's result cannot be stored as JSON: %w", err))
	}
	if e := checkSize("the step's result", len(step.GetData()), limit); e != nil {
		return failedStep(name, errors.New(e.Message))
	}
	return step
}

func decodeStep[T any](step *aetherv1.CallStep) (value T, err error) {
	switch data, isBytes := any(&value).(*[]byte); {
	case isBytes != (step.GetMediaType() == mediaBytes):
		err = errors.New("its media type is " + step.GetMediaType())
	case isBytes:
		*data = append([]byte{}, step.GetData()...)
	default:
		err = json.Unmarshal(step.GetData(), &value)
	}
	return value, err
}

// digest is the SHA-256 of a list, in base64url. Stored keys depend on it, so it must not change.
func digest(parts ...[]byte) string {
	h := sha256.New()
	for _, part := range parts {
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(len(part))))
		h.Write(part)
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

// Sleep continues the call after d, and holds no worker meanwhile. It needs [ServeResumable].
//
// Sleep waits for the running steps, ends the handler's context, and returns an error with
// CodeReleased. When the time is up, the handler runs again and Sleep returns nil. If d is not
// positive, it returns nil at once.
func (call *Call) Sleep(ctx context.Context, d time.Duration) error {
	r, e := call.resumable(ctx, "Sleep")
	if e != nil {
		return e
	}
	ms := ceilMS(d)
	if ms == 0 {
		return nil
	}
	_, err := r.wait(ctx, waitFor("", &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: fmt.Sprintf("sleep:%d", ms), TimeoutMs: ms,
	}))
	return err
}

// resumable returns the call's replay, or why the handler cannot use a function here.
func (call *Call) resumable(ctx context.Context, function string) (*replay, *Error) {
	switch t := call.turn; {
	case t.replay != nil:
		return t.replay, call.outsideStep(ctx, function)
	case t.server.resumable:
		return nil, refused(CodeInvalidArgument, "%s is not possible in this call, which a handler without ServeResumable began", function)
	}
	return nil, refused(CodeInvalidArgument, "%s needs the option ServeResumable", function)
}

// outsideStep rejects the use of a function inside a step, which a replay would skip.
func (call *Call) outsideStep(ctx context.Context, function string) *Error {
	if of := call.c.handlerCall(ctx); call.step != nil || of != nil && of.turn == call.turn && of.step != nil {
		return refused(CodeInvalidArgument, "%s is not possible inside a step", function)
	}
	return nil
}
