package query

import (
	"context"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxOffset bounds the offset, because all skipped tasks are read.
	maxOffset = 10_000
	// MaxTotal is the number at which the count of matching tasks stops.
	MaxTotal  = 10_000
	maxFilter = 64 // entries of each list in a filter
	// noTask is an id that no task has. Each launched worker lists it when it closes, only to get a response that
	// follows its assignments.
	noTask = "00000000-0000-0000-0000-000000000000"
)

// Query reads one task, or lists the tasks in which the caller has a role.
func (s *Service) Query(ctx context.Context, c *access.Caller, q *aetherv1.TaskQuery) *aetherv1.TaskQueryResponse {
	response := &aetherv1.TaskQueryResponse{RequestId: q.GetRequestId()}
	var err *wireerr.Error
	switch q.GetOp() {
	case aetherv1.TaskQuery_OP_TYPE_GET:
		response.Task, err = s.get(ctx, c, q.GetTaskId())
	case aetherv1.TaskQuery_OP_TYPE_LIST:
		err = s.list(ctx, c, q.GetFilter(), response)
	default:
		err = wireerr.New(wireerr.InvalidArgument, "op %d of a query is unknown", q.GetOp())
	}
	response.Success = err == nil
	if err != nil {
		response.Error = err.Error()
	}
	return response
}

func (s *Service) get(ctx context.Context, c *access.Caller, id string) (*aetherv1.TaskInfo, *wireerr.Error) {
	t, rejected := s.o.Access.Readable(ctx, c, id)
	if rejected != nil {
		return nil, rejected
	}
	found := []store.Task{*t}
	err := s.revealTo(ctx, c, found)
	if err != nil {
		return nil, s.o.Errors.StoreError(err)
	}
	info := s.Redact(c, t, s.Explain(ctx, &found[0]))
	if s.o.Access.OnlyViews(c, t) && s.o.Access.Actor(c).ViewingRole(t) != machine.Sibling {
		return info, nil
	}
	result, rejected := s.Result(ctx, t)
	if rejected != nil {
		return nil, rejected
	}
	info.Result, info.ResultError = result.JSON, result.Error
	return info, nil
}

// Result reads the result of a task, without a permission check.
func (s *Service) Result(ctx context.Context, t *store.Task) (taskevent.Result, *wireerr.Error) {
	result, err := taskevent.StoredResult(ctx, s.o.Store, t, t.End())
	if err != nil {
		return result, s.o.Errors.StoreError(err)
	}
	return result, nil
}

func (s *Service) list(ctx context.Context, c *access.Caller, p *aetherv1.TaskFilter, response *aetherv1.TaskQueryResponse) *wireerr.Error {
	f, err := filterOf(p)
	if err != nil {
		return err
	}
	s.o.Access.Actor(c).Restrict(&f)
	if p.GetIncludeViewed() && c.Principal.Kind == acl.User {
		f.OrViewer = c.Principal.Address.UserID()
	}
	switch {
	case c.Principal.Kind.WorkspaceScoped():
		if c.Principal.Workspace == "" || len(f.Workspaces) > 0 && f.Workspaces[0] != c.Principal.Workspace {
			return nil // the caller sees no tasks in other workspaces
		}
		f.Workspaces = []string{c.Principal.Workspace}
	case len(f.Workspaces) > 0:
		if !acl.CoversWorkspace(&c.Principal, f.Workspaces[0]) {
			return nil
		}
	case !c.Principal.Exempt() && !c.Principal.Workspaces.IsAll():
		f.Workspaces = c.Principal.Workspaces.Names()
		if len(f.Workspaces) == 0 {
			return nil
		}
	}
	if prefix := p.GetKeyPrefix(); prefix != "" {
		// A creator sees all its tasks, and the other conditions would select a less narrow index.
		f.Keyed, f.SeenBy, f.SharedBy, f.Subjects, f.OrViewer = store.KeyedTasks{Creator: c.Identity, Prefix: prefix}, nil, nil, nil, ""
		if len(f.Workspaces) == 1 {
			f.Keyed.Workspace, f.Workspaces = f.Workspaces[0], nil
		}
	}
	page, err := s.page(ctx, c, s.o.Dispatcher.Explainer(false), f, pageRequest{
		token: p.GetPageToken(), offset: int(p.GetOffset()), limit: int(p.GetLimit()), omitTotal: p.GetOmitTotalCount(),
	})
	if err != nil {
		return err
	}
	for i := range page.Rows {
		if p.GetKeyPrefix() != "" {
			page.Tasks[i].IdempotencyKey = page.Rows[i].IdempotencyKey
		}
		// The filter knows no rules, and one may deny a viewer her task.
		if t := &page.Rows[i]; !s.o.Access.Actor(c).IsViewer(t) || s.o.Access.Follows(c, t) {
			response.Tasks = append(response.Tasks, s.Redact(c, t, page.Tasks[i]))
		}
	}
	response.NextPageToken, response.TotalCount = page.Next, page.Total
	return nil
}

// Page is a page of a task list.
type Page struct {
	Tasks []*aetherv1.TaskInfo
	// Rows are the same tasks as they are stored.
	Rows []store.Task
	// Next is the token of the next page; empty on the last one.
	Next string
	// Total counts the tasks of all pages, up to [MaxTotal].
	Total int32
}

// Page reads a page of the tasks that match a filter, for an operator. A limit of 0 means [taskwire.DefaultPage].
func (s *Service) Page(ctx context.Context, f store.TaskFilter, token string, offset, limit int) (*Page, *wireerr.Error) {
	return s.page(ctx, nil, s.o.Dispatcher.Explainer(true), f, pageRequest{token: token, offset: offset, limit: limit})
}

// PublicPage reads a page of the tasks that match a filter, with only the reasons and errors that their callers see.
func (s *Service) PublicPage(ctx context.Context, f store.TaskFilter, token string, limit int) (*Page, *wireerr.Error) {
	return s.page(ctx, nil, s.o.Dispatcher.Explainer(false), f, pageRequest{token: token, limit: limit})
}

// pageRequest selects a page of a list.
type pageRequest struct {
	token         string
	offset, limit int
	// omitTotal leaves [Page.Total] at 0.
	omitTotal bool
}

// page reads a page of tasks. c is nil unless the reader is a client.
func (s *Service) page(ctx context.Context, c *access.Caller, explainer *dispatch.Explainer, f store.TaskFilter, r pageRequest) (*Page, *wireerr.Error) {
	offset, limit := r.offset, r.limit
	switch {
	case limit < 0 || offset < 0:
		return nil, wireerr.New(wireerr.InvalidArgument, "limit and offset must not be negative")
	case offset > maxOffset:
		return nil, wireerr.New(wireerr.InvalidArgument, "offset is above %d: use page_token", maxOffset)
	case limit == 0:
		limit = taskwire.DefaultPage
	}
	limit = min(limit, taskwire.MaxPage)
	key := pagetoken.KeyOf(&f)
	f.ByID = f.ByID && !f.HasOwnIndex()
	after, err := pagetoken.Decode(r.token, key)
	if err != nil {
		return nil, err
	}
	if slices.Equal(f.IDs, []string{noTask}) {
		return &Page{}, nil
	}
	var all []store.Task
	var total int
	var failed error
	if r.omitTotal {
		all, failed = s.o.Store.Tasks(ctx, f, after, offset+limit+1)
	} else {
		all, total, failed = s.o.Store.SearchTasks(ctx, f, after, offset+limit+1, MaxTotal)
	}
	if failed != nil {
		return nil, s.o.Errors.FilterError(failed)
	}
	all = all[min(offset, len(all)):]
	if explainer.Operator {
		failed = s.Reveal(ctx, all)
	} else if c != nil {
		failed = s.revealTo(ctx, c, all)
	}
	if failed != nil {
		return nil, s.o.Errors.StoreError(failed)
	}
	page := &Page{Total: int32(total)}
	size := 0
	for i := range all {
		info := s.ExplainWith(ctx, explainer, &all[i])
		if size += proto.Size(info); i == limit || i > 0 && size > taskwire.MaxPageBytes {
			last := &all[i-1]
			page.Next = pagetoken.Encode(store.TaskPage{CreatedAt: last.CreatedAt, ID: last.ID}, key)
			break
		}
		page.Tasks, page.Rows = append(page.Tasks, info), all[:i+1]
	}
	return page, nil
}

// AllWindows returns an identity for a filter. It turns us::USER and us::USER::* into the prefix of
// all the user's windows, which ends in "::".
func AllWindows(identity string) string {
	if user, ok := address.ParseUser(strings.TrimSuffix(identity, "::*")); ok {
		return "us::" + user + "::"
	}
	return identity
}

// filterOf validates and converts a filter. An unset field matches all tasks.
func filterOf(p *aetherv1.TaskFilter) (store.TaskFilter, *wireerr.Error) {
	var f store.TaskFilter
	bad := func(format string, args ...any) (store.TaskFilter, *wireerr.Error) {
		return f, wireerr.New(wireerr.InvalidArgument, "filter: "+format, args...)
	}
	if len(p.GetStatuses()) > maxFilter || len(p.GetExcludeStatuses()) > maxFilter || len(p.GetExcludeTaskClasses()) > maxFilter {
		return bad("a list has more than %d entries", maxFilter)
	}
	f.IDs = p.GetTaskIds()
	if len(f.IDs) > taskwire.MaxPage {
		return bad("task_ids has %d entries; the limit is %d", len(f.IDs), taskwire.MaxPage)
	}
	statuses := p.GetStatuses()
	if one := p.GetStatus(); one != aetherv1.TaskStatus_TASK_STATUS_UNSPECIFIED {
		statuses = append([]aetherv1.TaskStatus{one}, statuses...)
	}
	for _, x := range statuses {
		states := taskwire.StatesOf(x)
		if len(states) == 0 {
			return bad("status %d is unknown", x)
		}
		f.States = append(f.States, states...)
	}
	for _, x := range p.GetExcludeStatuses() {
		states := taskwire.StatesOf(x)
		if len(states) == 0 {
			return bad("status %d is unknown", x)
		}
		f.NotStates = append(f.NotStates, states...)
	}
	for _, x := range append([]aetherv1.TaskClass{p.GetTaskClass()}, p.GetExcludeTaskClasses()...) {
		if !taskwire.KnownEnum(aetherv1.TaskClass_name, int32(x)) {
			return bad("task class %d is unknown", x)
		}
	}
	for _, x := range p.GetExcludeTaskClasses() {
		f.NotClasses = append(f.NotClasses, int32(x))
	}
	if !taskwire.KnownEnum(aetherv1.TaskPriority_name, int32(p.GetPriority())) || !taskwire.KnownEnum(aetherv1.TaskPriority_name, int32(p.GetMinPriority())) {
		return bad("a priority is unknown")
	}
	if p.GetStatusTimestampAfterUnixMs() < 0 {
		return bad("status_timestamp_after_unix_ms is negative")
	}
	if ms := p.GetStatusTimestampAfterUnixMs(); ms > 0 {
		f.ChangedAfter = time.UnixMilli(min(ms, 1<<60))
	}
	if p.GetWorkspace() != "" {
		f.Workspaces = []string{p.GetWorkspace()}
	}
	f.Type, f.SubjectType, f.SubjectID, f.AuthorityMode = p.GetTaskType(), p.GetSubjectType(), p.GetSubjectId(), p.GetAuthorityMode()
	f.GrantID, f.RootGrantID, f.ContextID = p.GetAuthorityGrantId(), p.GetRootAuthorityGrantId(), p.GetContextId()
	f.ParentID, f.Descendants = p.GetParentTaskId(), p.GetIncludeDescendants()
	f.Class, f.Priority, f.MinPriority = int32(p.GetTaskClass()), int32(p.GetPriority()), int32(p.GetMinPriority())
	f.Creator, f.CorrelationID, f.RootID = AllWindows(p.GetCreatorActor().GetPrincipalId()), p.GetCorrelationId(), p.GetRootTaskId()
	return f, nil
}
