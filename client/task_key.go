package client

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client/internal/journal"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// beginRun returns the context for a run of the message's handler. The receivers of a broadcast share its key, so
// their tasks get no automatic keys.
func (m *Message) beginRun(ctx context.Context) *taskkey.Run {
	if m.shared() || m.ID == "" {
		return taskkey.Begin(ctx, m)
	}
	return taskkey.BeginAutomatic(ctx, m, m.firstStoredMS)
}

// setTaskKey gives a request its idempotency key, unless it has the program's, and marks the kind of that key. The
// caller calls undo if the request fails.
func (c *Client) setTaskKey(ctx context.Context, r *aetherv1.CreateTaskRequest) (undo func(), err *Error) {
	run, given := taskkey.Of(ctx), cmp.Or(taskkey.Original(ctx), r.GetIdempotencyKey())
	switch {
	case taskkey.IsDrawn(ctx):
	case given != "":
		if !run.IsIn(given) {
			run = c.recv.runOfMessageIn(given)
		}
		return bindTaskKey(run, r)
	case run != nil:
		if name, undo := run.Number(taskContent(r)); name != "" {
			r.IdempotencyKey, r.IdempotencyKeyOfWork = journal.Digest(name), true
			return undo, nil
		}
	}
	r.IdempotencyKey, r.IdempotencyKeyDrawn = cmp.Or(given, uuid.NewString()), true
	return func() {}, nil
}

// bindTaskKey marks an explicit key that contains the key of a run's work. The gateway then takes another payload for
// that of a later run, so only the SDK can notice that one run uses the key twice. run may be nil.
func bindTaskKey(run *taskkey.Run, r *aetherv1.CreateTaskRequest) (undo func(), err *Error) {
	if run == nil {
		return func() {}, nil
	}
	undo, ok := run.Bind(r.GetIdempotencyKey(), taskContent(r)+" "+strconv.FormatInt(r.GetStartAtMs(), 10))
	if !ok {
		return nil, refused(CodeKeyReused, "this run of the handler has used the idempotency key for another task; give each task its own key")
	}
	r.IdempotencyKeyOfWork = true
	return undo, nil
}

// taskContent returns a digest of what a task does, which omits its start time. A deploy must not change the automatic
// key of a message that waits for its redelivery, so the form is fixed, and the same in all SDKs.
func taskContent(r *aetherv1.CreateTaskRequest) string {
	var members []string
	for _, watcher := range r.GetWatchers() {
		members = append(members, journal.Digest("watcher", watcher))
	}
	for name, value := range r.GetMetadata() {
		members = append(members, journal.Digest("metadata", name, value))
	}
	for name, value := range r.GetLaunchParamOverrides() {
		members = append(members, journal.Digest("parameter", name, value))
	}
	slices.Sort(members)
	parts := []string{r.GetTaskType(), r.GetTargetAgentId(), r.GetTargetImplementation(), r.GetWorkspace(), r.GetViewer(), strconv.FormatBool(r.GetNotify())}
	return journal.Digest(slices.Concat(parts, slices.Compact(members), []string{string(r.GetPayload())})...)
}

// runOfMessageIn returns the run of an unsettled message whose key is a part of a task's key, or nil. It serves code
// that lacks a handler's context, such as a loop around [Client.Receive].
func (r *receiver) runOfMessageIn(key string) *taskkey.Run {
	if !strings.Contains(key, "::") { // the key of a message has its address
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, m := range r.own.working {
		if (m.givenKey != "" || strings.Contains(key, m.ID)) && strings.Contains(key, m.Key()) {
			if m.run == nil {
				m.run = taskkey.Begin(context.Background(), m)
			}
			return m.run
		}
	}
	return nil
}
