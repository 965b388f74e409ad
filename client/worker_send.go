package client

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// sendRetry is the time limit of one try of [Call.Send], and the pause after it.
const sendRetry = 5 * time.Second

// storedRefusal finds the code and the text of a refusal in a step's failure, whichever SDK has stored it.
var storedRefusal = regexp.MustCompile(`(?s)(ERR_[A-Z_]+): (.*)`)

// Send sends a message once for this call, as the step that key names. It needs [ServeResumable]. If the worker dies
// before the step is stored, a receiver may get a repeat with the same [Message.Key].
//
// During an outage the call waits without its worker. A refusal has the gateway's code, also in a replay.
//
// Inside another step, Send sends at once, under that step's key and its own. It then waits out an outage in place,
// so that the step's other side effects are not repeated. It takes no option for an id or for tracking.
func (call *Call) Send(ctx context.Context, key, to string, payload []byte, opts ...SendOption) error {
	var chosen aetherv1.SendMessage
	for _, opt := range opts {
		if opt != nil { // the client's Send rejects nil
			opt(&chosen)
		}
	}
	if key == "" || chosen.GetMessageId() != "" || chosen.GetTracking() != nil {
		return refused(CodeInvalidArgument, "Send needs a key, and takes neither a message id nor tracking")
	}
	m := callMessage{call: call, to: to, payload: payload, opts: opts}
	if step := call.currentStep(ctx); step != nil {
		return m.sendInStep(ctx, step, key)
	}
	if _, e := call.resumable(ctx, "Send"); e != nil {
		return e
	}
	for {
		_, err := RunStepWith(ctx, call, StepOptions{Name: key, Attempts: 1}, func(ctx context.Context, step *Call) (any, error) {
			return nil, m.try(ctx, step.StepKey)
		})
		if _, outage := errors.AsType[*retryError](err); !outage { // a strict step waits by itself
			return refusalIn(err, to)
		}
		if err := call.SleepWithKey(ctx, key, sendRetry); err != nil {
			return err
		}
	}
}

// callMessage is the message of one [Call.Send].
type callMessage struct {
	call    *Call
	to      string
	payload []byte
	opts    []SendOption
}

func (m callMessage) sendInStep(ctx context.Context, step *stepOutput, key string) error {
	if _, used := step.sent.LoadOrStore(key, true); used {
		return refused(CodeInvalidArgument, "the step %q has already sent with the key %q; in a loop, put the item's id into the key", step.name, key)
	}
	for {
		err := m.try(ctx, journal.StepKey(step.key, key))
		if _, outage := errors.AsType[*retryError](err); !outage {
			return err
		}
		if !delay.Sleep(ctx, sendRetry) {
			return gaveUp("the message is not confirmed", ctx.Err())
		}
	}
}

// try sends the message once. It returns the gateway's refusal, or an error of [RetryAfter] for an outage.
func (m callMessage) try(ctx context.Context, id string) error {
	ctx, cancel := context.WithTimeout(ctx, sendRetry)
	defer cancel()
	hops := m.call.turn.resumption.Assignment.GetCall().GetHops() + 1
	identify := func(s *aetherv1.SendMessage) { s.MessageId, s.AgentScopedId, s.Hops = id, true, hops }
	_, err := m.call.c.Send(ctx, m.to, m.payload, append(slices.Clip(m.opts), identify)...)
	if e, ok := errors.AsType[*Error](err); ok && (e.Retryable || !strings.HasPrefix(string(e.Code), "ERR_")) {
		return RetryAfter(err, sendRetry)
	}
	return err
}

// refusalIn gives a step's failure the code of the refusal that has caused it. to is the receiver of a message, or "".
func refusalIn(err error, to string) error {
	found := storedRefusal.FindStringSubmatch(fmt.Sprint(err))
	if CodeOf(err) != CodeStepFailed || found == nil {
		return err
	}
	return &Error{Code: Code(found[1]), Message: found[2], To: to, cause: err}
}
