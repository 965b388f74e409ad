package operator

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// An agent's timers stall without their task, so an operator cannot cancel it by accident. It never expires, so the
// operator must still be able to remove that of a retired agent. That takes two steps: pause the agent, and name the task.

// checkNamedTimer rejects the cancellation of an open timer task, unless its agent is paused. It accepts any other task.
func (s *Service) checkNamedTimer(t *store.Task) *wireerr.Error {
	if !t.IsTimer() || t.State.Over() || s.o.Controls.Paused(t.Queue(), false) {
		return nil
	}
	return wireerr.New(wireerr.InvalidArgument, "the task %s stands for the timers of %s, which would stall without it; pause the agent instead, "+
		"with `gateway agents pause %[2]s`. If the agent is retired for good, cancel the task while it is paused", t.ID, t.Target)
}

// spareTimers removes the timer tasks from those that a filter has selected, unless the filter names their type.
func (s *Service) spareTimers(f *store.TaskFilter, selected []store.Task) ([]store.Task, *wireerr.Error) {
	if f.Type != store.TimerTaskType {
		return slices.DeleteFunc(selected, func(t store.Task) bool { return t.IsTimer() }), nil
	}
	for i := range selected {
		if rejected := s.checkNamedTimer(&selected[i]); rejected != nil {
			return nil, rejected
		}
	}
	return selected, nil
}
