package query

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Snapshot is a call as a caller without a session reads it.
type Snapshot struct {
	Task     store.Task
	Target   address.Address
	Phase    store.TaskPhase
	Metadata map[string]string
	// Offline reports that the one agent for which the call is queued is not connected. Launchable
	// reports that the gateway launches it.
	Offline, Launchable bool
	// QueueReason says why a call has been queued for some seconds, or that it waits for room. Only [Service.Outline] sets it.
	QueueReason string

	// Request and Events are as in a ConversationEntry. The events are folded up to LastSeq.
	Request *aetherv1.StoredEvent
	Events  []*aetherv1.StoredEvent
	LastSeq uint64
	// Links has the download URLs of their files, by id. The reader sets it.
	Links map[string]string
}

// Settled reports whether the call has ended or waits for its caller.
func (s *Snapshot) Settled() bool {
	return s.Phase != store.PhaseSubmitted && s.Phase != store.PhaseWorking
}

// Question returns the status event of the question at which the call waits, or nil. Its seq is the
// question's id. The result is also nil for an outline.
func (s *Snapshot) Question() *aetherv1.StoredEvent {
	if s.Phase != store.PhaseAsking && s.Task.State != store.TaskWaitingAuthority {
		return nil
	}
	for _, e := range slices.Backward(s.Events) {
		if e.GetKind() == aetherv1.StoredEvent_KIND_STATUS {
			return e
		}
	}
	return nil
}

// Text returns the main output.
func (s *Snapshot) Text() string {
	var text strings.Builder
	for _, e := range s.Events {
		if e.GetKind() == aetherv1.StoredEvent_KIND_TEXT && e.GetName() == "" {
			text.Write(e.GetData())
		}
	}
	return text.String()
}

// Outline returns the snapshot of a call without its request and events.
func (s *Service) Outline(ctx context.Context, c *access.Caller, id string) (*Snapshot, *wireerr.Error) {
	t, err := s.o.Access.Visible(ctx, c, id)
	if err != nil {
		return nil, err
	}
	if !t.IsCall() {
		return nil, machine.NoTask()
	}
	x := s.outline(t)
	if taskevent.LongQueued(t, s.o.Now()) || t.State == store.TaskRunning {
		x.QueueReason = s.o.Dispatcher.Explainer(false).Reason(ctx, t)
	}
	return x, nil
}

func (s *Service) outline(t *store.Task) *Snapshot {
	x := &Snapshot{Task: *t, Phase: t.Phase(), Metadata: t.Spec.Metadata}
	x.Target, _ = machine.WorkerAddress(t)
	if t.State == store.TaskQueued && t.Mode == store.TaskTargeted {
		online, certain := s.o.Presence.Held(t.Target)
		x.Offline = certain && !online
		x.Launchable = s.o.Dispatcher.CanLaunchFor(t)
	}
	return x
}

// Fill adds the request and the events to an outline. They may be newer than its state.
func (s *Service) Fill(ctx context.Context, x *Snapshot) *wireerr.Error {
	entry, err := s.o.Conversations.Entry(ctx, &x.Task)
	if err != nil {
		return s.o.Errors.StoreError(err)
	}
	x.Request, x.Events, x.LastSeq = entry.GetRequest(), entry.GetEvents(), entry.GetLastSeq()
	return nil
}

// CallFilter selects a page of a caller's own calls to one target. Other zero fields select all.
type CallFilter struct {
	Target       address.Address
	ContextID    string
	Phase        store.TaskPhase
	State        store.TaskState
	ChangedAfter time.Time
	// Events fills the snapshots. A page then also ends at about 2 MiB.
	Events    bool
	Limit     int // 0 means DefaultPage
	PageToken string
}

// CallPage is a page of calls, the most recently changed first.
type CallPage struct {
	Calls []*Snapshot
	// Next is the token of the next page; empty on the last one.
	Next string
	// Total counts the calls of all pages, up to a bound.
	Total int
}

// Calls lists the calls that a caller has made.
func (s *Service) Calls(ctx context.Context, c *access.Caller, q CallFilter) (*CallPage, *wireerr.Error) {
	c, rejected := s.o.Access.Continuing(ctx, c, q.Target.Workspace(), "", q.ContextID)
	if rejected != nil {
		return nil, rejected
	}
	f := store.TaskFilter{
		Owner: s.o.Access.Actor(c).Owner(), Workspaces: []string{q.Target.Workspace()}, ContextID: q.ContextID, Phase: q.Phase, ChangedAfter: q.ChangedAfter, ByChange: true,
	}
	if q.ContextID != "" {
		f.ConversationOwner = s.o.Access.Actor(c).ConversationOwner() // selects the index of conversations
	}
	if q.Target.Prefix() == address.PrefixTaskBroadcast {
		f.Modes, f.Implementation = []store.TaskMode{store.TaskPool}, q.Target.Implementation()
	} else {
		f.Target, f.Implementation = q.Target.String(), q.Target.Implementation()
	}
	if q.State != "" {
		f.States = []store.TaskState{q.State}
	}
	key, limit := pagetoken.KeyOf(&f), min(cmp.Or(q.Limit, taskwire.DefaultPage), taskwire.MaxPage)
	after, rejected := pagetoken.Decode(q.PageToken, key)
	if rejected != nil {
		return nil, rejected
	}
	owners := s.o.Access.Actor(c).Owners()
	if q.ContextID != "" {
		owners = []string{f.Owner}
	}
	tasks, total, err := s.callsOfOwners(ctx, owners, f, after, limit+1)
	if err != nil {
		return nil, s.o.Errors.FilterError(err)
	}
	page, size := &CallPage{}, 0
	if len(tasks) > 0 && s.o.Access.Roles(c, &tasks[0]) == 0 {
		return page, nil // a rule hides the target's tasks
	}
	page.Total = total
	for i := range tasks {
		if i == limit || size > taskwire.MaxPageBytes {
			page.Next = pagetoken.Encode(store.TaskPage{CreatedAt: tasks[i-1].ChangedAt, ID: tasks[i-1].ID}, key)
			break
		}
		x := s.outline(&tasks[i])
		if q.Events {
			if err := s.Fill(ctx, x); err != nil {
				return nil, err
			}
			size += proto.Size(&aetherv1.ConversationEntry{Request: x.Request, Events: x.Events})
		}
		page.Calls = append(page.Calls, x)
	}
	return page, nil
}

// callsOfOwners returns the next limit calls of each owner, the most recently changed first, and the
// number of calls on all pages.
func (s *Service) callsOfOwners(ctx context.Context, owners []string, f store.TaskFilter, after store.TaskPage, limit int) (calls []store.Task, total int, err error) {
	for _, owner := range owners {
		f.Owner = owner
		found, err := s.o.Store.Tasks(ctx, f, after, limit)
		if err != nil {
			return nil, 0, err
		}
		count, err := s.o.Store.CountTasks(ctx, f, MaxTotal)
		if err != nil {
			return nil, 0, err
		}
		calls, total = append(calls, found...), min(total+count, MaxTotal)
	}
	slices.SortFunc(calls, func(a, b store.Task) int { return cmp.Or(b.ChangedAt.Compare(a.ChangedAt), cmp.Compare(b.ID, a.ID)) })
	return calls, total, nil
}
