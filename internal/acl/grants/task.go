package grants

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Task describes a task that a principal creates on behalf of another.
type Task struct {
	ID, Workspace string
	// To is the address of the task's worker or pool. Zero means the creator.
	To address.Address
	// Delegate is the worker's identity, or empty while the task is unassigned.
	Delegate string
	// StartAt is the start time of a delayed task, or zero.
	StartAt time.Time
}

// ForTask checks that the authorization allows creating the task, and derives a grant that the
// task's worker may use until the task ends. It stores the grant before the task exists, so
// the caller must call [Service.EndTask] if the creation fails. The result is zero if the
// creator acts for itself.
func (s *Service) ForTask(ctx context.Context, c *Caller, authorization *aetherv1.AuthorizationContext, t Task) (store.TaskGrant, *wireerr.Error) {
	delegated, err := ActsOnBehalf(c.Principal, authorization)
	if err != nil || !delegated {
		return store.TaskGrant{}, err
	}
	e, err := s.checkUseWithLookup(ctx, &Use{
		Actor: c.Principal, Session: c.Session, Authorization: authorization, Operation: OperationTaskCreate, Level: LevelWrite, Workspace: t.Workspace, To: t.To,
	})
	if err != nil {
		return store.TaskGrant{}, err
	}
	if p := e.subjectIn(t.Workspace); !t.To.IsZero() && t.To.String() != c.Principal.Name() {
		if d := s.o.Decide(p, t.To); !d.Allowed {
			return store.TaskGrant{}, errGrantInvalid("the grant's subject lacks permission: %s", d.Message(p, t.To))
		}
	}
	g, err := s.deriveForTask(e, c, t)
	if err != nil {
		return store.TaskGrant{}, err
	}
	if !t.StartAt.Before(g.RenewableUntil) {
		return store.TaskGrant{}, errArgument("start_at: the grant expires at %s, before the task would start; use a grant that expires later", formatTime(g.RenewableUntil))
	}
	if err := s.add(ctx, "grant derive", g); err != nil {
		return store.TaskGrant{}, err
	}
	return store.TaskGrant{
		Mode: authorization.GetAuthorityMode(), SubjectType: g.SubjectType, SubjectID: g.SubjectID, RootSubjectType: g.SubjectType, RootSubjectID: g.SubjectID,
		GrantID: g.ID, RootGrantID: g.RootID, ParentGrantID: g.ParentID,
	}, nil
}

// SubjectOf returns only the subject of the grant that a request names. It checks nothing, and an unknown grant has none.
func (s *Service) SubjectOf(ctx context.Context, authorization *aetherv1.AuthorizationContext) (store.TaskGrant, *wireerr.Error) {
	e := s.find(authorization.GetGrantId())
	if e == nil {
		if err := s.Lookup(ctx); err != nil {
			return store.TaskGrant{}, unavailable(err)
		}
		if e = s.find(authorization.GetGrantId()); e == nil {
			return store.TaskGrant{}, nil
		}
	}
	return store.TaskGrant{SubjectType: e.SubjectType, SubjectID: e.SubjectID}, nil
}

// deriveForTask derives a task's grant. A creator that runs the task itself needs no remaining hop.
func (s *Service) deriveForTask(parent *entry, c *Caller, t Task) (store.Grant, *wireerr.Error) {
	to := audience{kind: audienceTask, id: t.ID}
	if t.Delegate != "" {
		r, err := parseIdentity(t.Delegate)
		if err != nil {
			return store.Grant{}, err
		}
		to.delegate = r
	}
	req := &request{workspaces: []string{t.Workspace}, whileActive: true}
	hops := parent.terms.Hops
	if t.Delegate == c.Principal.Name() {
		hops = max(hops, 1)
	}
	return s.newChild(parent, hops, c.Principal.Name(), req, to)
}

// AssignTask makes the identity the delegate of the task's grant.
func (s *Service) AssignTask(ctx context.Context, taskID, identity string) error {
	r, parseErr := parseIdentity(identity)
	if parseErr != nil {
		return parseErr
	}
	if _, err := s.o.Store.DelegateGrants(ctx, audienceTask, taskID, r.kind, r.id); err != nil {
		return err
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	return nil
}

// EndTask revokes the task's grant and its descendants.
func (s *Service) EndTask(ctx context.Context, taskID string) error {
	if _, err := s.o.Store.RevokeGrantsOf(ctx, audienceTask, taskID, "", "its task has ended"); err != nil {
		return err
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	return nil
}

const (
	// One sweep checks at most tasksPerSweep tasks. It skips grants younger than minTaskGrantAge,
	// because their tasks may not be stored yet.
	tasksPerSweep   = 100
	minTaskGrantAge = time.Minute
)

// sweepTasks revokes the grants of ended tasks for which EndTask was missed.
func (s *Service) sweepTasks(ctx context.Context) {
	if s.o.TaskEnded == nil {
		return
	}
	now := s.o.Now()
	tasks := map[string]struct{}{}
	s.cache.mu.RLock()
	for _, e := range s.cache.grants { // map order makes each sweep a different sample
		if e.boundToTask() && e.terms.WhileActive && e.endReason(now) == "" && now.Sub(e.CreatedAt) > minTaskGrantAge {
			tasks[e.AudienceID] = struct{}{}
			if len(tasks) == tasksPerSweep {
				break
			}
		}
	}
	s.cache.mu.RUnlock()
	for id := range tasks {
		withTimeout(ctx, func(ctx context.Context) {
			if over, err := s.o.TaskEnded(ctx, id); err == nil && over {
				_ = s.EndTask(ctx, id) // on failure, a later sweep retries
			}
		})
	}
}

// AuthorizeUse checks the authorization of an operation other than a send. It returns the subject as a
// principal in the workspace, or nil if the actor acts for itself. The caller must check the
// subject's permissions, as it does the actor's.
func (s *Service) AuthorizeUse(ctx context.Context, u *Use) (*acl.Principal, *wireerr.Error) {
	delegated, err := ActsOnBehalf(u.Actor, u.Authorization)
	if err != nil || !delegated {
		return nil, err
	}
	e, err := s.checkUseWithLookup(ctx, u)
	if err != nil {
		return nil, err
	}
	return e.subjectIn(u.Workspace), nil
}
