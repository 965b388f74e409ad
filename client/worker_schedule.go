package client

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// ScheduleOptions are the options of [Call.Schedule]. Set either At or Cron.
type ScheduleOptions struct {
	// At is the time of a single call, within the next year.
	At time.Time
	// Cron has the five fields of a crontab. The calls end when the person has made no call herself for 90 days.
	Cron string
	// Timezone is the IANA zone of Cron, such as Europe/Berlin. Cron requires it.
	Timezone string
	// Name makes the schedule replace the one with the same name. By default it gets a new name.
	Name string
}

// Schedule is a later call that an agent has arranged with [Call.Schedule].
type Schedule struct {
	Name, Text string
	// Next is the time of its next call. It is zero only if a repeated step finds that its schedule has fired.
	Next           time.Time
	Cron, Timezone string
	// ContextID names the conversation of its calls.
	ContextID string
	// Paused is the reason why it does not fire, or "".
	Paused string
}

// Schedule makes the gateway call this agent later, in this conversation and in the name of the same person. The text
// is a note to the agent itself, and must make sense without the history. The later call has the note as its Text,
// after a line that names its author, and the schedule's name as Metadata["aether.schedule.name"].
//
// It works inside a step, and a repeat after a crash changes nothing. Outside a step of a resumable handler, it is a step.
//
// CodeInvalidArgument: the time has passed or is too far ahead, or Cron has no Timezone. CodePermissionDenied: no user or
// end user has made this call in a conversation, or a schedule has made it. CodeQuotaExceeded: the person or the workspace
// has too many schedules.
//
// The gateway looks for due schedules every five seconds. Their names are case-sensitive, and editing a request
// does not cancel its schedule. The later call queues while the agent answers the person, but does not wait for her
// open questions.
func (call *Call) Schedule(ctx context.Context, text string, o ScheduleOptions) (Schedule, error) {
	request := &aetherv1.ScheduleOperation{Op: aetherv1.ScheduleOperation_OP_TYPE_PUT, Name: o.Name, Text: text, Cron: o.Cron, Timezone: o.Timezone}
	if !o.At.IsZero() {
		request.At = o.At.UTC().Format(time.RFC3339Nano)
	}
	stored, err := call.operateSchedules(ctx, "schedule", request)
	if len(stored) == 0 {
		return Schedule{}, cmp.Or(err, error(&Error{Code: CodeInternal, Message: "the gateway returned no schedule"}))
	}
	return stored[0], nil
}

// Schedules returns the pending schedules that this agent has set for this person in any conversation, the earliest
// first. Outside a step of a resumable handler, it is a step.
func (call *Call) Schedules(ctx context.Context) ([]Schedule, error) {
	return call.operateSchedules(ctx, "schedules", &aetherv1.ScheduleOperation{Op: aetherv1.ScheduleOperation_OP_TYPE_LIST})
}

// Unschedule removes one of [Call.Schedules], and cancels a call of that schedule that is due but has not started. It
// reports whether there was either. If the worker dies just after the removal, the repeat reports false. Outside a step
// of a resumable handler, it is a step.
func (call *Call) Unschedule(ctx context.Context, name string) (bool, error) {
	removed, err := call.operateSchedules(ctx, "unschedule", &aetherv1.ScheduleOperation{Op: aetherv1.ScheduleOperation_OP_TYPE_DELETE, Name: name})
	return len(removed) > 0, err
}

// operateSchedules stores the response as a step where it can, so that a replay undoes no later change.
func (call *Call) operateSchedules(ctx context.Context, method string, request *aetherv1.ScheduleOperation) ([]Schedule, error) {
	send := func(ctx context.Context, call *Call) ([]byte, error) { return call.sendScheduleOp(ctx, request) }
	var data []byte
	var err error
	if call.turn.resumption == nil || call.currentStep(ctx) != nil {
		data, err = send(ctx, call)
	} else {
		name := call.turn.scheduled.next("call." + method + " " + journal.Digest(request.GetName(), request.GetText()))
		data, err = RunStepWith(ctx, call, StepOptions{Name: name, Attempts: 1}, send)
		err = refusalIn(err, "")
	}
	var list aetherv1.ScheduleList
	if err := cmp.Or(err, proto.Unmarshal(data, &list)); err != nil {
		return nil, err
	}
	var schedules []Schedule
	for _, x := range list.GetSchedules() {
		schedules = append(schedules, Schedule{
			Name: x.GetName(), Text: x.GetText(), Next: timeOfMS(x.GetNextMs()), Cron: x.GetCron(), Timezone: x.GetTimezone(), ContextID: x.GetContextId(), Paused: x.GetPaused(),
		})
	}
	return schedules, nil
}

// sendScheduleOp returns an encoded ScheduleList. The request's key is the same in each run that reaches this place.
func (call *Call) sendScheduleOp(ctx context.Context, request *aetherv1.ScheduleOperation) ([]byte, error) {
	if err := call.turn.over(); err != nil {
		return nil, err
	}
	request.TaskId, request.Turn = call.ID, call.Turn()
	switch step := call.currentStep(ctx); {
	case request.GetOp() != aetherv1.ScheduleOperation_OP_TYPE_PUT:
	case step != nil:
		request.Key = step.key + " " + step.scheduled.next(request.GetName())
	default:
		request.Key = fmt.Sprint(call.turn.replySeq, " ", call.turn.scheduled.next(request.GetName()))
	}
	frame, err := call.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			request.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ScheduleOp{ScheduleOp: request}}
		},
		idempotent: true, patient: true,
	})
	if err != nil {
		return nil, err
	}
	return proto.Marshal(&aetherv1.ScheduleList{Schedules: frame.GetScheduleList().GetSchedules()})
}

// tally numbers the uses of each label. It is safe for concurrent use.
type tally struct {
	mu   sync.Mutex
	uses map[string]int
}

// next returns the label with the number of this use.
func (t *tally) next(label string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.uses == nil {
		t.uses = map[string]int{}
	}
	t.uses[label]++
	return fmt.Sprint(label, " ", t.uses[label])
}
