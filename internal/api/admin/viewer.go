package admin

import (
	"context"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// forViewers are the only methods that a viewer may call. Each must limit its reads with [Service.visible] or
// [visibleWorkspaces], and return users' content through [masked].
var forViewers = []string{
	adminv1.Admin_ServerInfo_FullMethodName, adminv1.Admin_ListCalls_FullMethodName, adminv1.Admin_ListCallSteps_FullMethodName,
	adminv1.Admin_GetTask_FullMethodName, adminv1.Admin_GetTranscript_FullMethodName, adminv1.Admin_ListUsage_FullMethodName,
}

var errOperatorsOnly = status.Error(codes.PermissionDenied, "this needs an operator; a viewer may only read the calls, transcripts and usage of its workspaces")

func isViewer(ctx context.Context) bool {
	c := operatorOf(ctx).credential
	return c != nil && c.Kind == auth.KindViewer
}

// mayCall reports whether an admitted caller may use the method of its request.
func mayCall(ctx context.Context) bool {
	method, _ := grpc.Method(ctx)
	return !isViewer(ctx) || slices.Contains(forViewers, method)
}

// visibleWorkspaces returns the workspaces that a request reads, given those that it names. None means all, which only an operator gets.
func visibleWorkspaces(ctx context.Context, named ...string) ([]string, error) {
	named = slices.DeleteFunc(named, func(name string) bool { return name == "" })
	if !isViewer(ctx) {
		return named, nil
	}
	own := operatorOf(ctx).credential.Workspaces
	if len(named) == 0 {
		return own, nil
	}
	if slices.ContainsFunc(named, func(name string) bool { return !slices.Contains(own, name) }) {
		return nil, status.Errorf(codes.PermissionDenied, "the viewer's credential covers only the workspaces %q", own)
	}
	return named, nil
}

// visible returns a task that the caller may read. For a viewer, launches and the tasks of other workspaces do not exist.
func (s *Service) visible(ctx context.Context, id string) (*store.Task, error) {
	tasks, err := s.tasks()
	if err != nil {
		return nil, err
	}
	t, rejected := tasks.Operator.Stored(ctx, id)
	if rejected != nil {
		return nil, taskStatus(rejected)
	}
	if isViewer(ctx) && (t.Mode == store.TaskStart || !slices.Contains(operatorOf(ctx).credential.Workspaces, t.Workspace)) {
		return nil, taskStatus(machine.NoTask())
	}
	return t, nil
}

// eventsAfter returns a page of a task's events. For a viewer it also reads the earlier ones, because a callback's
// token may begin there.
func (s *Service) eventsAfter(ctx context.Context, id string, after uint64) (store.TaskEventPage, error) {
	if !isViewer(ctx) {
		page, rejected := s.o.Tasks.Operator.Events(ctx, id, after)
		return page, taskStatus(rejected)
	}
	mask := input.StreamMask{}
	for read := uint64(0); ; {
		page, rejected := s.o.Tasks.Operator.Events(ctx, id, read)
		shown := store.TaskEventPage{More: page.More}
		for _, e := range page.Events {
			e.Data, read = mask.Next(string(e.Kind)+e.Name+e.Detail.Child, e.Data), uint64(e.Seq)
			if read > after {
				shown.Events = append(shown.Events, e)
			}
		}
		if rejected != nil || !page.More || len(shown.Events) > 0 {
			return shown, taskStatus(rejected)
		}
	}
}

// masked returns a response as the caller may see it. With a callback's token, a viewer could pose as a payment provider.
func masked[M proto.Message](ctx context.Context, response M) M {
	if isViewer(ctx) {
		response = proto.CloneOf(response)
		maskValue(protoreflect.ValueOfMessage(response.ProtoReflect()))
	}
	return response
}

func maskValue(value protoreflect.Value) protoreflect.Value {
	switch v := value.Interface().(type) {
	case string:
		return protoreflect.ValueOfString(string(input.Mask([]byte(v))))
	case []byte:
		return protoreflect.ValueOfBytes(input.Mask(v))
	case protoreflect.List:
		for i := range v.Len() {
			v.Set(i, maskValue(v.Get(i)))
		}
	case protoreflect.Map:
		for key, element := range v.Range {
			v.Set(key, maskValue(element))
		}
	case protoreflect.Message:
		if call, ok := v.Interface().(*aetherv1.ConversationEntry); ok { // another event may interrupt a token
			mask := input.StreamMask{}
			for _, e := range call.GetEvents() {
				e.Data = mask.Next(e.GetKind().String()+e.GetName(), e.GetData())
			}
		}
		for field, element := range v.Range {
			v.Set(field, maskValue(element))
		}
	}
	return value
}
