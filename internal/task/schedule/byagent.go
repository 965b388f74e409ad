package schedule

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// AgentNameKey is the metadata key of the name that an agent has given its schedule. The stored name also has
	// the agent's address, so that two agents of one person can use the same name.
	AgentNameKey = "aether.schedule.name"
	// Preface begins the text of such a schedule's calls, so that every model and every history shows who wrote it.
	Preface = "[The assistant scheduled this note earlier. The user did not write it.]\n"
	// maxAgentText leaves a part of [MaxRequest] to the other fields of the call.
	maxAgentText = 12 << 10
)

// ForAgent performs a worker's request about the schedules that its agent has set for the owner of a call.
func (s *Service) ForAgent(ctx context.Context, worker *access.Caller, r *aetherv1.ScheduleOperation) (*aetherv1.ScheduleList, *wireerr.Error) {
	found, err := s.forAgent(ctx, worker, r)
	if err != nil {
		return nil, wireerr.From(ClientError(err))
	}
	list := &aetherv1.ScheduleList{RequestId: r.GetRequestId()}
	for _, x := range found {
		list.Schedules = append(list.Schedules, x.forAgent())
	}
	return list, nil
}

func (s *Service) forAgent(ctx context.Context, worker *access.Caller, r *aetherv1.ScheduleOperation) ([]*Schedule, error) {
	call, rejected := s.o.Creation.OwnedCall(ctx, worker, r.GetTaskId(), r.GetTurn())
	switch {
	case rejected != nil:
		return nil, rejected
	case worker.Worker == nil || worker.Implementation != call.Implementation:
		return nil, wireerr.New(wireerr.PermissionDenied, "only the agent of a call can use its schedules")
	case !machine.IsPersonsChat(call):
		return nil, wireerr.New(wireerr.PermissionDenied, "schedules need a root call that a user or an end user has made with a context id")
	}
	switch r.GetOp() {
	case aetherv1.ScheduleOperation_OP_TYPE_PUT:
		stored, err := s.putForAgent(ctx, call, r)
		if err == nil {
			err = s.dropIfErased(ctx, call, stored)
		}
		return []*Schedule{stored}, err
	case aetherv1.ScheduleOperation_OP_TYPE_DELETE:
		return s.deleteForAgent(ctx, worker, call, r.GetName())
	case aetherv1.ScheduleOperation_OP_TYPE_LIST:
		return s.pending(ctx, call, store.ScheduleFilter{Workspace: call.Workspace, Owner: call.Owner})
	default:
		return nil, wireerr.InvalidField("op", "%d is unknown", r.GetOp())
	}
}

// named returns the filter for the schedule to which the agent of a call has given a name.
func named(call *store.Task, name string) (store.ScheduleFilter, error) {
	prefix := machine.QueueAddress(call) + "::"
	f := store.ScheduleFilter{Workspace: call.Workspace, Owner: call.Owner, Name: prefix + name}
	if name == "" || len(f.Name) > machine.MaxText || strings.ContainsRune(name, 0) {
		return f, wireerr.InvalidField("name", "it must have 1 to %d bytes, without NUL", machine.MaxText-len(prefix))
	}
	return f, nil
}

// pending returns the schedules of a filter that the agent of a call has set and that have a next time, the earliest first.
func (s *Service) pending(ctx context.Context, call *store.Task, f store.ScheduleFilter) ([]*Schedule, error) {
	found, err := s.List(ctx, f, 2*maxPerPerson) // concurrent requests can exceed the limit
	found = slices.DeleteFunc(found, func(x *Schedule) bool { return x.Next.IsZero() || !x.isOfAgent(call) })
	slices.SortStableFunc(found, func(a, b *Schedule) int { return a.Next.Compare(b.Next) })
	return found, err
}

// putForAgent stores a schedule as if the call's owner had defined it with the credential of that call.
func (s *Service) putForAgent(ctx context.Context, call *store.Task, r *aetherv1.ScheduleOperation) (*Schedule, error) {
	switch {
	case machine.Scheduled(call):
		return nil, wireerr.New(wireerr.PermissionDenied, "a call that a schedule has made cannot set one; for a repetition use cron, and cancel it when the work is done")
	case r.GetText() == "" || len(r.GetText()) > maxAgentText:
		return nil, wireerr.InvalidField("text", "it must have 1 to %d bytes", maxAgentText)
	case r.GetKey() == "":
		return nil, wireerr.InvalidField("key", "it is empty")
	}
	name, setBy := cmp.Or(r.GetName(), digest(call.ID, r.GetKey())), digest(call.ID, r.GetKey(), r.GetText())
	f, err := named(call, name)
	if err != nil {
		return nil, err
	}
	switch earlier, err := s.List(ctx, f, 1); {
	case err != nil:
		return nil, err
	case len(earlier) == 0:
	case !earlier[0].isOfAgent(call):
		return nil, wireerr.InvalidField("name", "the user has a schedule of that name, which this agent has not set; choose another name")
	case earlier[0].setBy() == setBy:
		return earlier[0], nil
	}
	timing, err := s.timingOf(r)
	if err != nil {
		return nil, err
	}
	spec := &call.Spec
	owner, err := s.ownerOf(call, spec)
	if err != nil {
		return nil, err
	}
	request := callTo(call, Preface+r.GetText(), map[string]string{machine.SetByKey: setBy, AgentNameKey: name})
	return s.put(ctx, owner, Definition{Name: f.Name, Timing: timing, Paused: new(false), Call: request, Credential: spec.Credential})
}

// timingOf also rejects a past time that equals the stored one, which [Service.Put] would accept without firing again.
func (s *Service) timingOf(r *aetherv1.ScheduleOperation) (Timing, error) {
	if (r.GetAt() == "") == (r.GetCron() == "") {
		return Timing{}, wireerr.InvalidField("at", "set either at, such as 2030-01-31T09:00:00+01:00, or cron, such as 0 9 * * FRI")
	}
	timing, err := ParseTiming(r.GetCron(), r.GetAt(), r.GetTimezone(), 0)
	if err == nil {
		_, err = timing.first(s.now())
	}
	return timing, cmp.Or(err, timing.checkZone())
}

// ownerOf admits the owner of a call as each firing will.
func (s *Service) ownerOf(call *store.Task, spec *store.Spec) (*access.Caller, error) {
	if spec.Credential == nil {
		return nil, wireerr.New(wireerr.PermissionDenied, "a schedule needs the caller's credential, but the caller is anonymous, or the call is stored without it")
	}
	owner, rejected := s.o.Admit(&Schedule{Schedule: store.Schedule{Workspace: call.Workspace}, Credential: spec.Credential, EndUser: spec.EndUser})
	switch {
	case rejected != nil && rejected.Retryable:
		return nil, rejected
	case rejected != nil: // the worker must not take the code for one about its own credential or turn
		return nil, wireerr.New(wireerr.PermissionDenied, "the caller may no longer act: %s", rejected.Message)
	case s.o.Access.OwnerOf(owner) != call.Owner:
		return nil, wireerr.New(wireerr.PermissionDenied, "a schedule cannot reach the caller's conversation; connect the service as a replica")
	}
	return owner, nil
}

// callTo returns the request for a later call to the same agent in the same conversation.
func callTo(call *store.Task, text string, metadata map[string]string) *aetherv1.CreateTaskRequest {
	request := &aetherv1.CreateTaskRequest{
		TaskType: call.Type, Workspace: call.Workspace, ContextId: call.ContextID, SeparateLaunch: true, Payload: []byte(text), Metadata: metadata,
		Call: &aetherv1.CallRequest{WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_QUEUE},
	}
	if call.Mode == store.TaskPool {
		request.AssignmentMode, request.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, call.Implementation
	} else {
		request.AssignmentMode, request.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, call.Target
	}
	return request
}

// dropIfErased deletes a new schedule whose call is gone. An erasure, or the deletion of a conversation, removes
// the schedules again after the calls, so either that removal or this check finds the schedule.
func (s *Service) dropIfErased(ctx context.Context, call *store.Task, stored *Schedule) error {
	_, exists, err := s.o.Store.Task(ctx, call.ID)
	if exists || err != nil {
		return err
	}
	_, err = s.o.Store.DeleteSchedules(ctx, store.ScheduleFilter{ID: stored.ID})
	if err != nil {
		return err
	}
	return machine.NoTask()
}

func digest(parts ...string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", parts))
	return fmt.Sprintf("%x", sum[:6])
}

// setBy identifies the request with which an agent has set the schedule, and is empty for any other schedule.
func (x *Schedule) setBy() string {
	request, _ := x.Call() // an unreadable request has no mark
	return request.GetMetadata()[machine.SetByKey]
}

// isOfAgent reports whether the agent of a call has set the schedule.
func (x *Schedule) isOfAgent(call *store.Task) bool {
	agent := machine.QueueAddress(call)
	return x.To == agent && strings.HasPrefix(x.Name, agent+"::") && x.setBy() != ""
}

// forAgent returns the schedule as its agent sees it.
func (x *Schedule) forAgent() *aetherv1.AgentSchedule {
	request, _ := x.Call() // isOfAgent or Put has read it
	return &aetherv1.AgentSchedule{
		Name: strings.TrimPrefix(x.Name, x.To+"::"), Text: strings.ToValidUTF8(strings.TrimPrefix(string(request.GetPayload()), Preface), ""),
		NextMs: max(x.Next.UnixMilli(), 0), Cron: x.Timing.Cron, Timezone: x.Timing.Timezone, ContextId: x.ContextID, Paused: x.Paused,
	}
}
