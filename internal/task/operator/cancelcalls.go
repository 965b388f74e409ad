package operator

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Cancelled is the result of [Service.CancelCalls].
type Cancelled struct {
	Count int
	// Warnings name the events that the calls leave unhandled.
	Warnings []string
}

// CancelCalls cancels a page of the open calls that match a filter, newest first, for an operator. If the filter has
// NoCalls, it cancels tasks instead. next is the token of the next page; empty after the last one.
func (s *Service) CancelCalls(ctx context.Context, f store.TaskFilter, token, reason string) (cancelled Cancelled, next string, rejected *wireerr.Error) {
	calls, next, rejected := s.openCalls(ctx, f, token)
	if rejected != nil {
		return cancelled, "", rejected
	}
	calls = slices.DeleteFunc(calls, func(t store.Task) bool { return machine.IsCleanup(&t) && !namesCleanup(&f, &t) })
	var err error
	cancelled.Count, err = s.o.Writer.CancelAll(ctx, calls, f.States, reason)
	for i := range calls {
		if !machine.Joins(&calls[i]) || calls[i].Turn == 0 {
			continue
		}
		if warning := s.unhandledBy(ctx, calls[i].ID); warning != "" {
			cancelled.Warnings = append(cancelled.Warnings, warning)
		}
	}
	return cancelled, next, s.o.Errors.Rejection(err)
}

// CountOpen counts the page that [Service.CancelCalls] would read, and changes nothing.
func (s *Service) CountOpen(ctx context.Context, f store.TaskFilter, token string) (count int, next string, rejected *wireerr.Error) {
	open, next, rejected := s.openCalls(ctx, f, token)
	return len(open), next, rejected
}

// openCalls returns a page of the open calls or tasks that match a filter, and the token of the next page.
// The page omits what [Service.spareTimers] removes.
func (s *Service) openCalls(ctx context.Context, f store.TaskFilter, token string) (calls []store.Task, next string, rejected *wireerr.Error) {
	f.Calls, f.Active = !f.NoCalls, true
	key := pagetoken.KeyOf(&f)
	after, rejected := pagetoken.Decode(token, key)
	if rejected != nil {
		return nil, "", rejected
	}
	calls, err := s.o.Store.Tasks(ctx, f, after, taskwire.MaxPage)
	if err != nil {
		return nil, "", s.o.Errors.FilterError(err)
	}
	if len(calls) == taskwire.MaxPage {
		next = pagetoken.Encode(writer.PageAfter(calls), key)
	}
	calls, rejected = s.spareTimers(&f, calls)
	return calls, next, rejected
}

// namesCleanup reports whether a filter means a clean-up that it matches: by its id, or by an agent that is not also
// its parent's. Any other cancellation must leave it to undo the parent's steps.
func namesCleanup(f *store.TaskFilter, cleanup *store.Task) bool {
	parent, _ := address.Parse(cleanup.Creator) // a worker has an address
	return len(f.IDs) > 0 || f.Target+f.Implementation != "" && parent.Implementation() != cleanup.Implementation
}
