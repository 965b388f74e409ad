package schedule

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Definition is what a caller says about a schedule.
type Definition struct {
	Name   string
	Timing Timing
	// Paused is nil to keep a pause that the owner has set. Any other pause ends.
	Paused *bool
	// Call has a workspace and metadata, and no idempotency key.
	Call       *aetherv1.CreateTaskRequest
	Credential json.RawMessage
}

// pausedByOwner is the reason of a pause that a definition has asked for. It is stored, so it must not change.
const pausedByOwner = "its owner has paused it"

// Put creates or replaces a caller's schedule. The caller must be allowed to make its call now. A schedule that an
// agent has set stays the agent's only while its call has the agent's request.
func (s *Service) Put(ctx context.Context, c *access.Caller, d Definition) (*Schedule, error) {
	d.Call.Metadata = machine.WithoutScheduleMarks(d.Call.GetMetadata())
	earlier, err := s.List(ctx, s.Own(c, d.Call.GetWorkspace(), d.Name), 1)
	if err != nil {
		return nil, err
	}
	if len(earlier) > 0 && earlier[0].setBy() != "" {
		set, _ := earlier[0].Call() // setBy has read it
		if hasSameRequest(set, d.Call) {
			d.Call.Metadata[machine.SetByKey], d.Call.Metadata[AgentNameKey] = set.GetMetadata()[machine.SetByKey], set.GetMetadata()[AgentNameKey]
		}
	}
	return s.put(ctx, c, d)
}

// hasSameRequest reports whether a call has the target and the text of one that an agent has set, and no files.
func hasSameRequest(set, call *aetherv1.CreateTaskRequest) bool {
	return set.GetTargetAgentId() == call.GetTargetAgentId() && set.GetTargetImplementation() == call.GetTargetImplementation() &&
		bytes.Equal(set.GetPayload(), call.GetPayload()) && len(call.GetCall().GetFiles()) == 0
}

// put stores a definition whose marks are trusted.
func (s *Service) put(ctx context.Context, c *access.Caller, d Definition) (*Schedule, error) {
	d.Call.Metadata[NameKey] = d.Name
	drafted, rejected := s.o.Creation.DraftCall(ctx, c, d.Call)
	if rejected != nil {
		return nil, rejected
	}
	request, err := proto.Marshal(d.Call)
	if err != nil || len(request) > MaxRequest {
		return nil, TooLarge()
	}
	version := uuid.NewString()
	err = s.o.Files.Attach(ctx, version, store.FileOfCall, drafted.Spec.Files)
	if err != nil {
		return nil, err
	}
	own, isPerson := s.Own(c, drafted.Workspace, d.Name), c.Principal.Kind == acl.User || c.EndUser != ""
	var replaced string
	stored, err := s.change(ctx, own, func(x *Schedule) error {
		replaced = x.Version
		x.Version, x.ContextID, x.Request, x.To = version, drafted.ContextID, request, machine.QueueAddress(drafted)
		x.Credential, x.EndUser = d.Credential, c.EndUser
		err := x.setTimes(d, isPerson, s.now())
		if err != nil || x.ID != "" {
			return err
		}
		x.ID, x.Workspace, x.Owner, x.Name = uuid.Must(uuid.NewV7()).String(), own.Workspace, own.Owner, own.Name
		return s.checkRoom(ctx, x, isPerson)
	})
	if _, isRejected := errors.AsType[*wireerr.Error](err); isRejected { // after a failure of the store, the write may still succeed
		s.o.Files.Detach(ctx, version)
	}
	if err != nil {
		return nil, err
	}
	if replaced != "" && replaced != version {
		s.o.Files.Detach(ctx, replaced)
	}
	s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: c.Identity, Action: "put schedule", Target: d.Name, Outcome: audit.OK, Detail: stored.ID})
	return stored, nil
}

// TooLarge is the error for a call beyond [MaxRequest].
func TooLarge() error {
	return wireerr.InvalidField("call", "it exceeds %d bytes; attach large content as a file", MaxRequest)
}

// setTimes applies a definition. An unchanged timing keeps its next time, so that a program which defines its
// schedules at each start neither delays nor repeats a call.
func (x *Schedule) setTimes(d Definition, isPerson bool, now time.Time) (err error) {
	switch {
	case x.ID == "" || x.Timing != d.Timing:
		former := x.Next
		x.Timing = d.Timing
		x.Next, err = d.Timing.first(now)
		if err != nil {
			return err
		}
		if err := d.Timing.checkZone(); err != nil {
			return err
		}
		// A time that is due but has no call yet stays, if the new expression also matches it.
		if x.Paused == "" && former.Before(x.Next) && d.Timing.matches(former) {
			x.Next = former
		}
	case x.Paused != "" && d.Timing.AtMS == 0 && x.Next.Before(now):
		x.advance(now)
	}
	switch {
	case x.Next.IsZero():
	case isPerson:
		x.Searched = now
		x.keepAfter(now)
	default:
		x.Expires = time.Time{}
	}
	paused := x.Paused == pausedByOwner
	if d.Paused != nil {
		paused = *d.Paused
	}
	if x.expiredAt(x.Next) && !paused {
		return wireerr.InvalidField(d.Timing.field(), "the schedule of a user or an end user must fire within a year; write a time before %s",
			horizon(now).Format(time.RFC3339))
	}
	x.Paused = ""
	if paused {
		x.Paused = pausedByOwner
	}
	x.plan(now)
	return nil
}

// checkRoom rejects a new schedule beyond the limits.
func (s *Service) checkRoom(ctx context.Context, x *Schedule, isPerson bool) error {
	check := func(f store.ScheduleFilter, limit int, holder string) error {
		count, err := s.o.Store.CountSchedules(ctx, f)
		if err == nil && count >= limit {
			return wireerr.New(wireerr.QuotaExceeded, "%s can have %d schedules; delete one first", holder, limit)
		}
		return err
	}
	err := check(store.ScheduleFilter{Workspace: x.Workspace}, s.o.MaxPerWorkspace, "a workspace")
	if err == nil && isPerson {
		err = check(store.ScheduleFilter{Workspace: x.Workspace, Owner: x.Owner}, maxPerPerson, "a user or an end user")
	}
	return err
}
