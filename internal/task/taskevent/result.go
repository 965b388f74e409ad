package taskevent

import (
	"context"
	"encoding/json"
	"strings"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxResult bounds a result, in bytes. Half of the payload limit bounds it too, so that the message about the
	// task's end has room for it.
	maxResult = 256 << 10
	// maxResultError bounds [Result.Error], in bytes. The storage quota always admits an event with that much.
	maxResultError = 1 << 10

	// The names of the event that has a [Result]. They are stored.
	nameOfResult      = "result"
	nameOfResultError = "result_error"
)

// Result is what a task has completed with. At most one field is set, and the zero value means no result.
type Result struct {
	JSON []byte
	// Error is why the task has completed without its result, as "CODE: message".
	Error string
}

// IsZero reports whether there is neither a result nor an error.
func (r Result) IsZero() bool { return len(r.JSON) == 0 && r.Error == "" }

// DroppedResult returns what stands in the place of a result that an error has prevented.
func DroppedResult(cause *wireerr.Error) Result {
	return Result{Error: diagnostic.Clean(cause.Error(), maxResultError)}
}

// ResultOfOperation returns the result that an operation asks to store. It drops one that is not valid, because
// a result never fails its task.
func ResultOfOperation(op *aetherv1.TaskOperation, maxPayload int) (Result, *wireerr.Error) {
	data, cause, limit := op.GetResult(), op.GetResultError(), min(maxResult, maxPayload/2)
	switch {
	case len(data) == 0 && cause == "":
		return Result{}, nil
	case op.GetOp() != aetherv1.TaskOperation_OP_TYPE_COMPLETE || len(op.GetEvents()) > 0 || len(data) > 0 && cause != "":
		return Result{}, wireerr.New(wireerr.InvalidArgument, "only a COMPLETE without events takes either a result or a result_error")
	case cause != "":
		code := wireerr.CodeIn(cause)
		message, separated := strings.CutPrefix(cause, string(code)+": ")
		if code == "" || !separated {
			return Result{}, wireerr.New(wireerr.InvalidArgument, `result_error must have the form "CODE: message", with a known code`)
		}
		return DroppedResult(wireerr.New(code, "%s", message)), nil
	case len(data) > limit:
		return DroppedResult(wireerr.New(wireerr.PayloadTooLarge, "the result has %d bytes; the limit is %d", len(data), limit)), nil
	case !utf8.Valid(data) || !json.Valid(data):
		return DroppedResult(wireerr.New(wireerr.InvalidArgument, "the result is not valid JSON")), nil
	}
	return Result{JSON: data}, nil
}

// PrepareResult returns the row of a result for the [store.TaskWrite.Output] that completes a task. The errors are
// those of [Service.Append].
func (s *Service) PrepareResult(ctx context.Context, t *store.Task, r Result) ([]store.TaskEvent, error) {
	if t.IsCall() {
		return nil, wireerr.New(wireerr.InvalidArgument, "a call has output, and no result")
	}
	last, err := s.Last(ctx, t.ID)
	if err != nil {
		return nil, err
	}
	e := store.TaskEvent{Kind: store.EventData, Name: nameOfResult, MediaType: "application/json", Data: r.JSON, At: s.o.Now()}
	if r.Error != "" {
		e.Name, e.MediaType, e.Data = nameOfResultError, "text/plain", []byte(r.Error)
	}
	e.Detail.Result = true
	e.Follow(&last)
	e.Attempt = t.Attempt
	if r.Error == "" {
		err = fits(e.Bytes)
	}
	return []store.TaskEvent{e}, err
}

// ResultAmong returns the result in the output of the write that has ended a task.
func ResultAmong(output []store.TaskEvent) Result {
	switch {
	case len(output) == 0 || !output[0].Detail.Result:
		return Result{}
	case output[0].Name == nameOfResultError:
		return Result{Error: string(output[0].Data)}
	}
	return Result{JSON: output[0].Data}
}

// StoredResult reads the result of one end of a task. It makes no read unless that end is a completion.
func StoredResult(ctx context.Context, events store.TaskEvents, t *store.Task, end store.TaskEnd) (Result, error) {
	if end.State != store.TaskCompleted || t.IsCall() {
		return Result{}, nil
	}
	if t.OnlyKeyRemains() {
		return DroppedResult(wireerr.New(wireerr.NotFound, "the task's retention has ended, so any result is deleted")), nil
	}
	last, found, err := events.LastTaskEvent(ctx, t.ID, store.EventData)
	switch {
	case err != nil:
		return Result{}, err
	case found && last.Attempt > end.Attempt:
		return DroppedResult(wireerr.New(wireerr.NotFound, "a later attempt has replaced any result of attempt %d", end.Attempt)), nil
	case found && last.Attempt == end.Attempt && last.Detail.Result:
		return ResultAmong([]store.TaskEvent{last}), nil
	}
	return absentResult(ctx, events, t, end)
}

// absentResult returns the cause for which a completion has stored no result, unless its worker has given none.
func absentResult(ctx context.Context, events store.TaskEvents, t *store.Task, end store.TaskEnd) (Result, error) {
	if !t.ExpectsResult() {
		return Result{}, nil
	}
	status, found, err := events.LastTaskEvent(ctx, t.ID, store.EventStatus)
	if found && status.Attempt == end.Attempt && !status.Detail.KeepsResults {
		return DroppedResult(wireerr.New(wireerr.NotImplemented, "a gateway older than 1.1.0 has completed the task, and has kept no result")), nil
	}
	return Result{}, err
}
