package orchestrator

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// arrivalPoll is how often LaunchAndWait reads the directory, which is in memory.
	arrivalPoll = 25 * time.Millisecond
	// launchPoll is how often it reads the launch from the store.
	launchPoll = time.Second
)

// LaunchAndWait launches an offline identity for a request that is not stored, and waits until
// it is connected, for at most the start deadline. The caller has checked the permission to
// send. Like a new message, it ignores the cooldown. The launch continues after ctx has ended.
// An error that is meant for the caller is a [*wireerr.Error].
func (s *Service) LaunchAndWait(ctx context.Context, a address.Address, caller string) error {
	_, supervised := s.Supervised(a.String())
	if _, _, ok := s.launchable(a.String()); !ok && !supervised {
		return wireerr.New(wireerr.Unavailable, "%s is offline, and its implementation is not registered for on-demand launch", a)
	}
	late := wireerr.New(wireerr.Unavailable, "%s was not launched within %s; `gateway tasks list` shows the launch", a, s.o.StartDeadline)
	ctx, cancel := context.WithTimeoutCause(ctx, s.o.StartDeadline, late)
	defer cancel()
	poll := time.NewTicker(arrivalPoll)
	defer poll.Stop()
	var checked time.Time
	for started := false; ; {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-poll.C:
		}
		held, certain := s.o.Presence.Held(a.String())
		if held {
			return nil
		}
		if !certain || time.Since(checked) < launchPoll {
			continue
		}
		checked = time.Now()
		if s.servedByPattern(a.String()) {
			w := waiterOf(a.String(), caller)
			w.HTTP = true
			s.offer(w)
			continue
		}
		if s.hosted(a.String()) {
			s.Trigger(a.String(), caller)
			continue
		}
		if supervised {
			s.launchers.want(a.String(), s.o.Now())
			_ = s.o.Presence.Send("", kindWanted, []byte(a.String())) // the next poll repeats it
			s.wakeFor(a.String())
			continue
		}
		var err error
		if started, err = s.ensureLaunch(ctx, a, caller, started); err != nil && ctx.Err() == nil {
			return err
		}
	}
}

// ensureLaunch creates a launch unless one is active. started reports whether an earlier call has
// created one. If so, and no launch is active, ensureLaunch returns an error with the reason why
// the launch ended. The first result is the new value of started.
func (s *Service) ensureLaunch(ctx context.Context, a address.Address, caller string, started bool) (bool, error) {
	active, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: a.String(), Active: true}, store.TaskPage{}, 1)
	if err != nil || len(active) > 0 {
		return started, err
	}
	if started {
		recent, err := s.recentLaunches(ctx, a.String(), 1)
		if err != nil {
			return true, err
		}
		reason := "it ended at once"
		if len(recent) > 0 && recent[0].Reason != "" {
			reason = machine.PublicReason(&recent[0])
		}
		return true, wireerr.New(wireerr.Unavailable, "the launch of %s failed: %s", a, reason)
	}
	read, err := s.readAt(ctx, a.String())
	if err != nil {
		return false, err
	}
	if _, err = s.createLaunch(ctx, a, caller, store.Spec{ReadAt: read}, s.o.Budgets); errors.Is(err, errBudget) {
		s.stats.OverBudget.Add(1)
		return false, wireerr.New(wireerr.RateLimited, "%s is offline, and the rate limit of launches is reached", a)
	}
	return true, err
}
