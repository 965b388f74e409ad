package query

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ListQuestions returns a page of the open questions that the caller may answer.
func (s *Service) ListQuestions(ctx context.Context, c *access.Caller, r *aetherv1.ListQuestions) (*aetherv1.QuestionList, *wireerr.Error) {
	if len(r.GetPageToken()) > taskwire.MaxID || len(r.GetWorkspace()) > machine.MaxText {
		return nil, wireerr.New(wireerr.InvalidArgument, "page_token or workspace is too long")
	}
	a, limit := s.o.Access.Actor(c), int(min(cmp.Or(r.GetLimit(), conversation.DefaultPage), conversation.MaxPage))
	var filters []store.TaskFilter
	for _, owner := range a.Owners() {
		filters = append(filters, store.TaskFilter{Owner: owner}, store.TaskFilter{Awaits: wait.RootCallerKey(owner)})
	}
	if a.Person() != "" {
		filters = append(filters, store.TaskFilter{Awaits: wait.ApproverKey(a.Person()), OrSuccessor: a.Person()})
	}
	var calls []store.Task
	for _, f := range filters {
		f.Phase, f.ByID = store.PhaseAsking, true
		if r.GetWorkspace() != "" {
			f.Workspaces = []string{r.GetWorkspace()}
		}
		found, err := s.o.Store.Tasks(ctx, f, store.TaskPage{ID: r.GetPageToken()}, limit+1)
		if err != nil {
			return nil, s.o.Errors.StoreError(err)
		}
		calls = append(calls, found...)
	}
	slices.SortFunc(calls, func(a, b store.Task) int { return strings.Compare(b.ID, a.ID) })
	calls = slices.CompactFunc(calls, func(a, b store.Task) bool { return a.ID == b.ID })
	page, room := &aetherv1.QuestionList{RequestId: r.GetRequestId()}, taskwire.MaxPageBytes
	for i := range calls {
		if i == limit || room < 0 {
			page.NextPageToken = calls[i-1].ID
			break
		}
		q, err := s.questionFor(ctx, a, &calls[i])
		if err != nil {
			return nil, s.o.Errors.StoreError(err)
		}
		if q != nil {
			page.Questions, room = append(page.Questions, q), room-proto.Size(q)
		}
	}
	return page, nil
}

// questionFor returns a call's open question if an actor may answer it, and otherwise nil. An approver gets
// a question once: at the root if that is their own call, and else at the call that has asked.
func (s *Service) questionFor(ctx context.Context, a machine.Actor, t *store.Task) (*aetherv1.OpenQuestion, error) {
	event, err := s.o.Writer.OpenQuestion(ctx, t.ID)
	if err != nil || event.Seq == 0 {
		return nil, taskwire.IgnoreNotFound(err)
	}
	own, q := a.IsOwner(t.Owner) && s.o.Machine.Roles(a, t)&machine.Creator != 0, machine.QuestionOf(event.Wait())
	if (q.Restricted() || !own) && !s.o.Machine.Approves(a, t, q) {
		return nil, nil
	}
	open := &aetherv1.OpenQuestion{TaskId: t.ID, Event: taskevent.Wire(&event), Target: machine.QueueAddress(t), Workspace: t.Workspace, Caller: machine.CallerOf(t)}
	switch {
	case own:
		open.ContextId = t.ContextID
	case a.IsOwner(t.RootCaller):
		above, err := s.listedAbove(ctx, t)
		if err != nil || above {
			return nil, err
		}
	case machine.AskedFor(t) != nil: // an earlier question of this call was reassigned to the actor
		return nil, nil
	}
	return open, nil
}

// listedAbove reports whether the root's caller gets the question of a call at one of its ancestors.
func (s *Service) listedAbove(ctx context.Context, t *store.Task) (bool, error) {
	asker := t.ID
	if child := machine.AskedFor(t); child != nil {
		asker = child.Asker
	}
	ancestors, err := s.o.Writer.ReadAll(ctx, t.Spec.Ancestors)
	for _, above := range ancestors {
		child := machine.AskedFor(above)
		if child != nil && child.Asker == asker && (above.Link == "" || machine.AsksRootCaller(above)) {
			return true, nil
		}
	}
	return false, err
}
