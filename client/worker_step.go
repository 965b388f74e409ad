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
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	"github.com/aether-gateway/gateway/client/internal/jsonfields"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxSteps is the gateway's limit of steps in a call, unless the assignment names another.
	maxSteps = 1000

	mediaJSON, mediaBytes = "application/json", "application/octet-stream"
)

// StepOptions are a step's name and options, for [RunStepWith].
type StepOptions struct {
	// Name is unique in the call.
	Name string
	// Attempts is the number of tries before the handler sees a failure, up to 100. The default is
	// [ServeAttempts]. All tries have one [Call.StepKey], and none starts before the last has returned.
	Attempts int
	// Timeout ends the context of a try after that time; 0 means never.
	Timeout time.Duration
	// Backoff is about the delay before the second try. It doubles, up to a minute. The default is 500 ms.
	Backoff time.Duration
}

// RunStep runs fn once for a call, and stores its result. When the handler runs again, RunStep
// returns the stored result. It needs [ServeResumable]. Steps may run concurrently.
//
// The name identifies the step, and must be unique in the call. A []byte result is stored as it is,
// and any other as JSON. The first run also returns the value as decoded from the stored bytes.
//
// fn gets a Call of its own, and should write through that. Its output and its changes of the [State] are
// valid only if its result is stored. If the worker dies before that, fn runs again with the same
// [Call.StepKey]. fn cannot use RunStep, [Call.Ask], [Call.Sleep] or [Call.Call].
//
// An error of fn is stored, and returned with CodeStepFailed in this run and later ones. A new attempt runs
// the step again, unless the handler has gone on to another step, child or question. A result that cannot
// be encoded or uploaded is CodeStepFailed too, and no attempt repeats that step.
//
// Errors of [Drop], [Call.Fail] and [Call.Reject] pass through. If fn fails after ctx has ended, RunStep returns
// an error that wraps the context's.
//
// [RetryAfter] repeats fn until ctx ends. That costs no try, and from 1 s on it releases the worker as [Call.Sleep] does.
//
// If the worker crashes in a step's first 10 ms, the journal may lack the step's start. If you then rename the
// step, it runs again with a different step key.
//
// Avoid thousands of concurrent steps. The SDK's overhead grows with the square of their number.
//
// If you add a field to a step's result, old results decode with its zero value. If you rename one, the call is
// held.
//
// A call fails after it has lost five workers in a row without storing a new step.
func RunStep[T any](ctx context.Context, call *Call, name string, fn func(ctx context.Context, call *Call) (T, error)) (T, error) {
	return RunStepWith(ctx, call, StepOptions{Name: name}, fn)
}

// RunStepWith runs fn as a step with the retries and the timeout of o, and stores its result. [RunStep] gives the
// rules for steps.
func RunStepWith[T any](ctx context.Context, call *Call, o StepOptions, fn func(ctx context.Context, call *Call) (T, error)) (T, error) {
	var zero, value T
	r, e := call.resumable(ctx, "RunStep")
	switch e := cmp.Or(e, checkText("the step's name", o.Name, maxTaskText)); {
	case e != nil:
		return zero, e
	case o.Name == "" || fn == nil:
		return zero, refused(CodeInvalidArgument, "a step needs a name and a function")
	case o.Attempts < 0 || o.Attempts > maxAttempts:
		return zero, refused(CodeInvalidArgument, "the attempts must be 1 to %d", maxAttempts)
	case o.Timeout < 0 || o.Backoff < 0:
		return zero, refused(CodeInvalidArgument, "a step's timeout and backoff must not be negative")
	}
	if o.Attempts == 0 && r.Strict() {
		o.Attempts = call.turn.server.attempts
	}
	var mismatch error
	s := &stepRun{StepOptions: o, call: call, run: r}
	s.decode = func(step *aetherv1.CallStep) {
		value, mismatch = decodeStep[T](step)
		if mismatch == nil && s.try == nil {
			mismatch = checkFields[T](step)
		}
		if mismatch != nil && r.Strict() {
			r.Fail(journal.Diverged(fmt.Sprintf("the stored result of the step %q is no %T: %v", o.Name, zero, mismatch)))
		}
	}
	s.invoke = func(ctx context.Context, call *Call) (*aetherv1.CallStep, error) {
		if err := jsonfields.CheckStored[T](); err != nil {
			return nil, notJSON(err)
		}
		var result T
		err := call.c.withPosts(ctx, func(ctx context.Context) (err error) {
			result, err = fn(ctx, call)
			return err
		})
		if err != nil {
			return nil, err
		}
		return encodeStep(result)
	}
	err := s.execute(ctx)
	switch {
	case err != nil:
		return zero, err
	case mismatch != nil:
		err = refused(CodeInvalidArgument, "the stored result of the step %q is no %T: %v", o.Name, zero, mismatch)
		return zero, s.abort(r.ctx, err) // the handler must not take a success for a failure
	}
	return value, nil
}

// encodeStep rejects a result that a replay could not return.
func encodeStep[T any](value T) (*aetherv1.CallStep, error) {
	step := &aetherv1.CallStep{}
	var err error
	if data, isBytes := any(&value).(*[]byte); isBytes {
		step.MediaType, step.Data = mediaBytes, slices.Clone(*data) // the cache may keep it
	} else if step.Data, err = json.Marshal(&value); err == nil {
		step.MediaType = mediaJSON
		_, err = decodeStep[T](step)
	}
	if err != nil {
		return nil, notJSON(err)
	}
	return step, nil
}

func notJSON(cause error) error {
	return unstorableError{fmt.Errorf("the step's result cannot be stored as JSON: %w", cause)}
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

// checkFields rejects a stored result in which a field of T has another name, because that field would read as zero.
func checkFields[T any](step *aetherv1.CallStep) error {
	if step.GetMediaType() == mediaBytes {
		return nil
	}
	if r, found := jsonfields.FindRename[T](step.GetData()); found {
		return fmt.Errorf("its field %q would be lost, and %q would be empty; keep the old field until the open calls have ended", r.Lost, r.Empty)
	}
	return nil
}

// digest is the SHA-256 of a list, in base64url. The keys of calls in the old form depend on it, so it must
// not change.
func digest(parts ...[]byte) string {
	h := sha256.New()
	for _, part := range parts {
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(len(part))))
		h.Write(part)
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}
