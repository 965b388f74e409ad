package schedule

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	pollEvery = 5 * time.Second
	// batchSize bounds the schedules that a gateway reads and fires at once. Further ones wait in the store.
	batchSize    = 16
	batchTimeout = 30 * time.Second
	// checkPage bounds the schedules that [Service.PauseDenied] reads at once.
	checkPage = 256
	// retryAfter is the delay after a call that a limit or an outage has prevented.
	retryAfter = 15 * time.Second
	// ignoredAfter is how long the question of a reminder delays the next call of the same schedule. It bounds the
	// open questions that a frequent schedule can leave.
	ignoredAfter = 30 * time.Minute
)

// Jobs returns the periodic work.
func (s *Service) Jobs() []maintenance.Job {
	return []maintenance.Job{{Name: "fire schedules", Every: pollEvery, Elected: true, Run: s.fireDue}}
}

func (s *Service) fireDue(ctx context.Context) (err error) {
	for more := true; more && err == nil && s.o.Ready(); {
		more, err = s.fireBatch(ctx)
	}
	return err
}

func (s *Service) fireBatch(ctx context.Context) (more bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, batchTimeout)
	defer cancel()
	now := s.now()
	due, err := s.List(ctx, store.ScheduleFilter{DueByMS: now.UnixMilli()}, batchSize)
	if err != nil {
		return false, err
	}
	failures := make([]error, len(due))
	var visits sync.WaitGroup
	for i, x := range due {
		visits.Go(func() { failures[i] = s.visit(ctx, x, now) })
	}
	visits.Wait()
	return len(due) == batchSize, cmp.Or(failures...)
}

// PauseDenied pauses the schedules whose owners may no longer act, without waiting until they are due.
// It reads all schedules.
func (s *Service) PauseDenied(ctx context.Context) error {
	for f := (store.ScheduleFilter{}); ; {
		page, err := s.List(ctx, f, checkPage)
		if err != nil || len(page) == 0 {
			return err
		}
		if !s.o.Ready() {
			return wireerr.New(wireerr.Unavailable, "the gateway cannot check schedules now")
		}
		for _, x := range page {
			f.AfterID = x.ID
			if x.Paused != "" || x.Next.IsZero() {
				continue
			}
			if _, rejected := s.o.Admit(x); rejected == nil {
				continue
			}
			err = s.visit(ctx, x, s.now())
			if err != nil {
				return err
			}
		}
	}
}

// visit renews a schedule, then deletes, checks or fires it, and stores the result.
func (s *Service) visit(ctx context.Context, seen *Schedule, now time.Time) error {
	if err := s.renew(ctx, seen, now); err != nil {
		return err
	}
	if seen.expiredAt(now) {
		return s.expire(ctx, seen)
	}
	callID, rejected := s.fireIfDue(ctx, seen, now)
	if rejected != nil {
		s.o.Refusals.Add(rejected.Code)
	}
	stored, err := s.change(ctx, store.ScheduleFilter{ID: seen.ID}, func(x *Schedule) error {
		switch {
		case x.ID == "" && callID != "" && seen.setBy() != "": // the deletion may have looked for this call too early
			_, err := s.cancelUnstarted(ctx, callID)
			return cmp.Or(err, errUnchanged)
		case x.Revision == seen.Revision:
			x.Expires, x.Searched, x.Credential = seen.Expires, seen.Searched, seen.Credential
			x.record(callID, rejected, now)
		case x.ID != "" && callID > x.LastCall: // the owner has changed it meanwhile, and the next time must still wait for this call
			x.LastCall = callID
		default:
			return errUnchanged
		}
		return nil
	})
	if errors.Is(err, errUnchanged) {
		return nil
	}
	if err == nil && rejected != nil && stored.Paused != "" {
		s.o.Audit.Record(audit.Event{
			Kind: audit.Refusal, Actor: seen.Owner, Action: "fire schedule", Target: seen.Name, Outcome: audit.Refused, Reason: string(rejected.Code), Detail: rejected.Message,
		})
	}
	return err
}

// fireIfDue checks the credential of a schedule that is not paused, and returns its call if its next time has come.
func (s *Service) fireIfDue(ctx context.Context, x *Schedule, now time.Time) (callID string, rejected *wireerr.Error) {
	if x.Paused != "" {
		return "", nil
	}
	caller, rejected := s.o.Admit(x)
	if rejected != nil || x.Next.After(now) {
		return "", rejected
	}
	return s.fire(ctx, x, caller, strconv.FormatInt(x.Next.UnixMilli(), 10))
}

// Run makes the call of a caller's schedule now. Requests with the same key, and concurrent ones without, make one call.
func (s *Service) Run(ctx context.Context, c *access.Caller, workspace, name, key string) (*Schedule, error) {
	return s.change(ctx, s.Own(c, workspace, name), func(x *Schedule) error {
		if x.ID == "" {
			return wireerr.New(wireerr.NotFound, "there is no such schedule")
		}
		key = cmp.Or(key, "after "+x.LastCall)
		callID, rejected := s.fire(ctx, x, c, fmt.Sprintf("%x", sha256.Sum256([]byte(key))))
		if rejected != nil {
			return rejected
		}
		x.LastCall = max(x.LastCall, callID)
		return nil
	})
}

// fire returns a schedule's call for an occasion. It makes that call unless an earlier try has.
func (s *Service) fire(ctx context.Context, x *Schedule, caller *access.Caller, occasion string) (callID string, rejected *wireerr.Error) {
	key := machine.ScheduleKey(x.ID, occasion)
	earlier, rejected := s.o.Queries.FindCall(ctx, caller, x.Workspace, query.CallQuery{Key: key})
	if rejected != nil {
		return "", rejected
	}
	if earlier != nil {
		return earlier.Task.ID, nil
	}
	last, found, err := s.o.Store.Task(ctx, x.LastCall)
	if err != nil {
		return "", wireerr.New(wireerr.Unavailable, "its last call cannot be read").Because(err)
	}
	isIgnored := machine.SetByAgent(&last) && last.Phase() == store.PhaseAsking && s.now().Sub(last.ChangedAt) >= ignoredAfter
	if found && !last.State.Over() && !isIgnored {
		return "", wireerr.New(wireerr.ConversationBusy, "its last call has not ended")
	}
	request, err := x.Call()
	if err != nil {
		return "", wireerr.From(err)
	}
	request.IdempotencyKey = key
	defer s.o.Queries.Forget(caller.Session)
	scheduled := *caller
	scheduled.Scheduled = true
	created, rejected := s.o.Creation.CreateFor(ctx, &scheduled, request)
	return created.GetTaskId(), rejected
}

// record applies the result of a visit. Without a call or an error, the visit has only checked the credential.
func (x *Schedule) record(callID string, rejected *wireerr.Error, now time.Time) {
	earliest := now
	skippable := rejected != nil && (rejected.Code == wireerr.ConversationBusy || rejected.Code == wireerr.BudgetExceeded)
	switch {
	case callID != "":
		x.LastCall, x.Skipped = callID, nil
		x.advance(now)
	case rejected == nil:
	case skippable && x.Timing.AtMS == 0:
		x.Skipped = &Skip{At: x.Next, Reason: rejected.Message}
		x.advance(now)
	case rejected.Retryable, rejected.Code == wireerr.QuotaExceeded, skippable:
		earliest = now.Add(retryAfter)
		if !x.Next.After(now) {
			x.Skipped = &Skip{At: x.Next, Reason: rejected.Message + "; the gateway tries again"}
		}
	default:
		x.Paused = rejected.Message
	}
	x.plan(earliest)
}
