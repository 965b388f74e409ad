package schedule

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	// personalLifetime is how long the schedule of a user or an end user lasts after her last call, or after its last
	// definition. The gateway may never learn that a person has left.
	personalLifetime = 90 * 24 * time.Hour
	// searchOverlap covers the time between the creation of a call and its commit, and the skew of the gateways' clocks.
	searchOverlap = time.Minute
)

// horizon returns the limit for the next time of a person's schedule. The extra day admits the same date next year.
func horizon(active time.Time) time.Time { return active.AddDate(1, 0, 1) }

// keepAfter sets the expiry of a schedule whose owner was active at a time. A next time within the horizon lies
// before the expiry, with a margin for an outage.
func (x *Schedule) keepAfter(active time.Time) {
	x.Expires = active.Add(personalLifetime)
	if fired := x.Next.Add(keepFinished); x.Next.Before(horizon(active)) && fired.After(x.Expires) {
		x.Expires = fired
	}
}

// callsOf returns the filter for the calls of a person and of her schedules, without those that a handler has made for her.
func callsOf(workspace, owner string) store.TaskFilter {
	return store.TaskFilter{Workspaces: []string{workspace}, Owner: owner, RootCaller: owner, Roots: true}
}

// renew applies the last call that a person has made herself to her schedule, and stores nothing. Each visit searches
// the calls since the previous one, so a call costs nothing extra, and it counts even if it is deleted later.
func (s *Service) renew(ctx context.Context, x *Schedule, now time.Time) error {
	if x.Expires.IsZero() || x.Next.IsZero() {
		return nil
	}
	if x.Searched.IsZero() { // its last definition, unless a distant next time has set the expiry
		x.Searched = slices.MinFunc([]time.Time{x.Expires.Add(-personalLifetime), now.Add(-recheckEvery)}, time.Time.Compare)
	}
	own := callsOf(x.Workspace, x.Owner)
	own.NotScheduled, own.CreatedAfter = true, x.Searched
	calls, err := s.o.Store.Tasks(ctx, own, store.TaskPage{}, 1)
	if err != nil {
		return err
	}
	if searched := now.Add(-searchOverlap); searched.After(x.Searched) {
		x.Searched = searched
	}
	if len(calls) == 0 {
		return nil
	}
	x.keepAfter(calls[0].CreatedAt.UTC())
	x.Credential, err = s.o.RenewRoles(x.Credential, func(stored []string) []string { return x.rolesAfter(&calls[0], stored) })
	return err
}

// rolesAfter returns the roles that a schedule has after a call of its owner. Any call takes away the roles that she
// has lost. Only a call in the schedule's own chat adds roles: otherwise a token with few roles could define work
// that later runs with those of her strongest token. In that chat, such a token can already write to the agent.
func (x *Schedule) rolesAfter(call *store.Task, stored []string) []string {
	var current []string
	if roles := call.Spec.UserRoles; roles != nil {
		current = roles.Names
	}
	if call.InConversation() && call.ContextID == x.ContextID && machine.QueueAddress(call) == x.To {
		return current
	}
	if len(current) >= acl.MaxRoles { // the call has kept only the roles that matter most to its own target
		return stored
	}
	return slices.DeleteFunc(stored, func(role string) bool { return !slices.Contains(current, role) })
}

// expire deletes a schedule, unless it has a new definition. The audit records the loss of a next time.
func (s *Service) expire(ctx context.Context, x *Schedule) error {
	deleted, err := s.o.Store.DeleteSchedules(ctx, store.ScheduleFilter{ID: x.ID, Version: x.Version})
	if deleted > 0 && !x.Next.IsZero() {
		s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: x.Owner, Action: "expire schedule", Target: x.Name, Outcome: audit.OK, Detail: x.ID})
	}
	return err
}
