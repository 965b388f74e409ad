package a2a

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// seqKey is the metadata key of the last stored event that a task or an update contains.
const seqKey = "seq"

// liveExtension asks for text before it is stored. It is not the default, because such an update has seq 0.
const liveExtension = "urn:aether:live"

// view is a call as an A2A task.
type view struct {
	transcript.Transcript
	call *httpapi.Call
}

// contextOf returns a call's context id, which A2A requires.
func contextOf(call *httpapi.Call) string { return cmp.Or(call.Task.ContextID, call.Task.ID) }

func viewOf(call *httpapi.Call) *view {
	v := &view{call: call}
	v.TaskID, v.ContextID = a2a.TaskID(call.Task.ID), contextOf(call)
	v.Artifacts.Links = call.Links
	if call.Request != nil {
		call.Request.Name = call.Metadata[transcript.MessageIDKey]
		v.Add(call.Request)
	}
	for _, e := range call.Events {
		v.Add(e)
	}
	v.Started = call.Phase != store.PhaseSubmitted
	return v
}

// queuedAgain sets a call's state to the one that a message has left it in. The events that follow
// bring a stream up to date.
func queuedAgain(call *httpapi.Call, first bool) *httpapi.Call {
	t := &call.Task
	switch {
	case first:
		t.State, t.Reason, t.ChangedAt, call.Phase = store.TaskQueued, "", t.CreatedAt, store.PhaseSubmitted
	case call.Settled():
		t.State, t.Reason, t.ChangedAt, call.Phase = store.TaskQueued, "", time.Now(), store.PhaseWorking
	}
	return call
}

// task returns the task with the end of its history; nil means all of it.
func (v *view) task(historyLength *int) *a2a.Task {
	t := &v.call.Task
	reason := t.Reason
	switch {
	case t.ShowsHold():
		reason = machine.HeldReason
	case v.call.Offline && v.call.Launchable:
		reason = "The agent is starting."
	case v.call.Offline:
		reason = "The agent is offline. The task waits for it."
	case v.call.QueueReason != "" && v.call.Task.State == store.TaskRunning:
		reason = "The task is delayed: " + v.call.QueueReason + "."
	case reason == "" && v.call.QueueReason != "":
		reason = "The task is queued: " + v.call.QueueReason + "."
	}
	history := v.History
	if historyLength != nil {
		history = history[max(len(history)-*historyLength, 0):]
	}
	metadata := map[string]any{}
	maps.Copy(metadata, v.Metadata)
	metadata[seqKey] = v.call.LastSeq
	delete(metadata, questionKey) // those of a joined server
	delete(metadata, tokenKey)
	shown := &a2a.Task{
		ID: v.TaskID, ContextID: v.ContextID, Artifacts: v.Artifacts.List, History: history, Metadata: metadata,
		Status: v.Status(&aetherv1.StoredEvent{
			Seq: v.call.LastSeq, Status: taskwire.Status(t.State), Paused: t.Paused(), Data: []byte(reason), AtMs: t.ChangedAt.UnixMilli(),
		}),
	}
	if question := v.call.Question(); question != nil {
		nameQuestion(shown, question)
	}
	return shown
}

// stream yields a call as a task, and then its later events until it ends or asks. A subscription
// continues across questions. In version 0.3 a question is a final event, so the next one ends it.
func (x *agentRequest) stream(ctx context.Context, call *httpapi.Call, historyLength *int, subscribes bool, yield func(a2a.Event, error) bool) {
	x.raw = nil
	v := viewOf(call)
	first := v.task(historyLength)
	state := first.Status.State
	x.streaming.Store(true)
	if x.snapshot.Store(true); !yield(first, nil) {
		return
	}
	v.Artifacts.DiscardParts()
	call.Request, call.Events, v.History = nil, nil, nil
	follow := x.caller.Follow
	if subscribes {
		follow = x.caller.FollowToEnd
	}
	live := slices.Contains(strings.Fields(strings.ReplaceAll(x.extensions, ",", " ")), liveExtension)
	for u, err := range follow(ctx, call.Task.ID, call.LastSeq, live) {
		if err != nil {
			yield(nil, x.taskFailed(v.TaskID, err))
			return
		}
		v.Artifacts.Links = u.Links
		event := v.Add(u.Event)
		if update, ok := event.(*a2a.TaskStatusUpdateEvent); ok {
			// A client stops reading at a settled state, so a superseded one is skipped.
			next := update.Status
			u.Last = u.Last || subscribes && transcript.Asks(next.State)
			if !u.Last && (transcript.Settled(next.State) || next.State == state && next.Message == nil && len(update.Metadata) == 0) {
				continue
			}
			if state = next.State; transcript.Asks(state) {
				nameQuestion(update, u.Event)
			}
			if u.Last && !v.withdraw(yield) {
				return
			}
		}
		if event == nil {
			continue
		}
		if event.SetMeta(seqKey, u.Event.GetSeq()); !yield(event, nil) || u.Last && x.isLegacy {
			return
		}
	}
}

// withdraw empties the artifacts that a stream's reader has received, and that are no longer valid.
func (v *view) withdraw(yield func(a2a.Event, error) bool) bool {
	for _, update := range v.Artifacts.Withdraw() {
		if update.TaskID, update.ContextID = v.TaskID, v.ContextID; !yield(update, nil) {
			return false
		}
	}
	return true
}
