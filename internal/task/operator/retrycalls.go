package operator

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// retryPage is the number of failed calls that one request examines, and retriesAtOnce the number that it
	// retries concurrently. Each retry reads its call's output.
	retryPage     = 100
	retriesAtOnce = 4
)

// BulkRetry selects failed root calls and clean-ups, and all held calls. It lists other failed detached children as skipped.
type BulkRetry struct {
	Filter store.TaskFilter
	// Until omits the calls that failed later, unless it is zero. Cause omits those whose cause lacks this text.
	Until time.Time
	Cause string
	// Reason is for the callers.
	Reason string
	// NonResumable also retries the calls whose handlers would repeat their work.
	NonResumable bool
	DryRun       bool
}

// Retried is the result of a [BulkRetry] for one call.
type Retried struct {
	ID, Target string
	// Skipped says why the call was not retried, or is empty.
	Skipped string
}

// RetryCalls retries a page of calls, newest first, for an operator. next is the token of the next page; empty
// after the last one.
func (s *Service) RetryCalls(ctx context.Context, r BulkRetry, token string) (results []Retried, next string, rejected *wireerr.Error) {
	f := r.Filter
	f.Calls, f.ByID = true, false
	key := pagetoken.KeyOf(&f)
	after, rejected := pagetoken.Decode(token, key)
	if rejected != nil {
		return nil, "", rejected
	}
	calls, err := s.failedOrHeld(ctx, f, after)
	if err == nil {
		err = s.o.Queries.RevealCauses(ctx, calls)
	}
	if err != nil {
		return nil, "", s.o.Errors.FilterError(err)
	}
	if len(calls) == retryPage {
		next = pagetoken.Encode(writer.PageAfter(calls), key)
	}
	calls = slices.DeleteFunc(calls, func(t store.Task) bool {
		independent := t.Link == "" || t.Link == store.LinkDetached || t.Held()
		return !independent || !strings.Contains(t.Reason, r.Cause) || !r.Until.IsZero() && t.ChangedAt.After(r.Until)
	})
	results = make([]Retried, len(calls))
	var group errgroup.Group
	group.SetLimit(retriesAtOnce)
	for i := range calls {
		results[i] = Retried{ID: calls[i].ID, Target: machine.QueueAddress(&calls[i])}
		group.Go(func() error {
			switch rejected := s.o.Errors.Rejection(s.retryCall(ctx, &calls[i], &r)); {
			case rejected == nil:
			case taskwire.ServerFault(rejected):
				return rejected
			default:
				results[i].Skipped = rejected.Message
			}
			return nil
		})
	}
	return results, next, s.o.Errors.Rejection(group.Wait())
}

// failedOrHeld returns a page of calls, newest first. The reason of a held one is the cause of its hold.
func (s *Service) failedOrHeld(ctx context.Context, f store.TaskFilter, after store.TaskPage) ([]store.Task, error) {
	onlyHeld, onlyFailed := f, f
	onlyHeld.Held, onlyFailed.States = true, []store.TaskState{store.TaskFailed}
	calls, err := s.o.Store.Tasks(ctx, onlyHeld, after, retryPage)
	if err != nil {
		return nil, err
	}
	for i := range calls {
		stored, err := s.o.Store.LastHold(ctx, calls[i].ID)
		if err != nil {
			return nil, err
		}
		if report := machine.DecodeHoldReport(stored); report != nil {
			calls[i].Reason = report.Description
		}
	}
	failed, err := s.o.Store.Tasks(ctx, onlyFailed, after, retryPage)
	calls = append(calls, failed...)
	slices.SortFunc(calls, func(a, b store.Task) int { return cmp.Or(b.CreatedAt.Compare(a.CreatedAt), cmp.Compare(b.ID, a.ID)) })
	return calls[:min(len(calls), retryPage)], err
}

// retryCall retries the attempt that a list has shown. A dry run makes the same decision, and stores nothing.
func (s *Service) retryCall(ctx context.Context, listed *store.Task, r *BulkRetry) error {
	if listed.Link == store.LinkDetached && !machine.IsCleanup(listed) && !listed.Held() {
		return notRetried("it is a detached child, and its parent may have acted on the failure; see `tasks retry`")
	}
	u := writer.Update{Input: func(t *store.Task) (machine.Input, error) {
		if t.Attempt != listed.Attempt {
			return nil, notRetried("another request has retried it")
		}
		if listed.Held() {
			return machine.RetryHeld{Reason: r.Reason}, nil
		}
		return machine.Command{Event: machine.Retry, Reason: r.Reason}, s.checkSafeRetry(ctx, t, r.NonResumable)
	}}
	if r.DryRun {
		_, _, err := s.o.Writer.Decide(ctx, listed, u)
		return err
	}
	_, err := s.o.Writer.Update(ctx, listed.ID, u)
	return err
}

// checkSafeRetry rejects a retry that would repeat finished work, or take a conversation back.
func (s *Service) checkSafeRetry(ctx context.Context, t *store.Task, nonResumable bool) error {
	if t.Type == machine.TypeA2A {
		return notRetried("it came by A2A, so a retry would be a new call without its steps")
	}
	if t.InConversation() {
		newest, err := s.o.Store.Tasks(ctx, store.TaskFilter{
			Workspaces: []string{t.Workspace}, ConversationOwner: t.ConversationOwner, ContextID: t.ContextID, Calls: true, NotReplaced: true,
		}, store.TaskPage{}, 1)
		if err != nil {
			return err
		}
		if len(newest) == 0 || newest[0].ID != t.ID {
			return notRetried("its conversation has a later turn")
		}
	}
	if t.Turn > 0 && !t.Replay.Required && !nonResumable {
		return notRetried("it is not resumable, so its handler would repeat its work; see --include-non-resumable")
	}
	return s.checkSafeChildren(ctx, t, nonResumable)
}

// checkSafeChildren rejects a retry that may run one of the call's children again, if that is not safe.
func (s *Service) checkSafeChildren(ctx context.Context, parent *store.Task, nonResumable bool) error {
	unfinished := store.TaskFilter{ChildrenOf: []string{parent.ID}, NotStates: []store.TaskState{store.TaskCompleted}}
	for after := (store.TaskPage{}); ; {
		children, err := s.o.Store.Tasks(ctx, unfinished, after, retryPage)
		if err != nil {
			return err
		}
		for i := range children {
			child := &children[i]
			if child.Link == store.LinkDetached && !child.State.Over() { // it continues; the other open ones are being cancelled
				continue
			}
			switch rejected := s.o.Errors.Rejection(s.checkSafeRetry(ctx, child, nonResumable)); {
			case rejected == nil:
			case taskwire.ServerFault(rejected):
				return rejected
			default:
				return notRetried("its child to " + machine.QueueAddress(child) + " may run again, and " + rejected.Message)
			}
		}
		if len(children) < retryPage {
			return nil
		}
		after = writer.PageAfter(children)
	}
}

func notRetried(why string) error { return wireerr.New(wireerr.InvalidArgument, "%s", why) }
