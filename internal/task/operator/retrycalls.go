package operator

import (
	"cmp"
	"context"
	"errors"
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

// BulkRetry selects failed root calls and clean-ups, and all held calls. It lists as skipped the other failed
// calls that outlive their parents: detached children and plain calls. If its filter has NoCalls, it selects
// failed tasks instead.
type BulkRetry struct {
	Filter store.TaskFilter
	// Until omits the calls that failed later, unless it is zero. Cause omits those whose cause lacks this text, in any case.
	Until time.Time
	Cause string
	// Reason is for the callers.
	Reason string
	// NonResumable also retries the calls whose handlers would repeat their work.
	NonResumable bool
	// AcceptStateLoss also retries the calls that [Service.KeepWrites] rejects.
	AcceptStateLoss bool
	DryRun          bool
}

// Retried is the result of a [BulkRetry] for one call or task.
type Retried struct {
	ID, Target string
	// Skipped says why the call was not retried, or is empty.
	Skipped string
	// StartsAgain is [machine.StartsAgain]. Warning says what the retry may repeat or leave undone, or is empty.
	StartsAgain bool
	Warning     string
}

// RetryCalls retries a page of calls or tasks, oldest first, for an operator. next is the token of the next page;
// empty after the last one.
func (s *Service) RetryCalls(ctx context.Context, r BulkRetry, token string) (results []Retried, next string, rejected *wireerr.Error) {
	f := r.Filter
	f.Calls, f.ByID, f.OldestFirst = !f.NoCalls, false, true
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
		independent := t.Link != store.LinkChild || t.Held()
		return !independent || !strings.Contains(strings.ToLower(t.Reason), strings.ToLower(r.Cause)) || !r.Until.IsZero() && t.ChangedAt.After(r.Until)
	})
	results = make([]Retried, len(calls))
	var group errgroup.Group
	group.SetLimit(retriesAtOnce)
	for _, sequence := range byKey(calls) {
		group.Go(func() error {
			followsRetry := false
			for _, i := range sequence {
				result := &results[i]
				result.ID, result.Target = calls[i].ID, machine.QueueAddress(&calls[i])
				retried, loss, err := s.retryCall(ctx, &calls[i], &r, followsRetry)
				followsRetry = followsRetry || err == nil
				switch rejected := s.o.Errors.Rejection(err); {
				case rejected != nil && taskwire.ServerFault(rejected):
					return rejected
				case rejected != nil:
					result.Skipped = rejected.Message
				case !calls[i].Held():
					result.StartsAgain, result.Warning = machine.StartsAgain(retried), withQuotaWarning(loss, calls[i].Reason)
				}
			}
			return nil
		})
	}
	return results, next, s.o.Errors.Rejection(group.Wait())
}

// withQuotaWarning extends the warning about a call that has failed at the storage quota.
// The rejected write has left no record, so only the text of the cause shows it.
func withQuotaWarning(warning, cause string) string {
	if !strings.Contains(cause, wireerr.PhraseStorageQuota) {
		return warning
	}
	return strings.TrimPrefix(warning+"; if the storage quota has rejected a step's result, that step runs again with the same step key, unless the result needed a file", "; ")
}

// failedOrHeld returns a page of calls, oldest first. The reason of a held one is the cause of its hold.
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
	slices.SortFunc(calls, func(a, b store.Task) int { return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID)) })
	return calls[:min(len(calls), retryPage)], err
}

// retryCall retries the attempt that a list has shown. A dry run makes the same decision, and stores nothing.
// loss describes a loss of state that the operator has accepted, or is empty.
func (s *Service) retryCall(ctx context.Context, listed *store.Task, r *BulkRetry, followsRetry bool) (retried *store.Task, loss string, err error) {
	if listed.Link == store.LinkDetached && !machine.IsCleanup(listed) && !listed.Held() {
		return nil, "", notRetried("it is a detached child, and its parent may have acted on the failure; see `tasks retry`")
	}
	if listed.Link == store.LinkPlain && !listed.Held() {
		return nil, "", notRetried("the handler of another call has made it, and may have acted on the failure; see `tasks retry`")
	}
	u := writer.Update{Input: func(t *store.Task) (machine.Input, error) {
		if t.Attempt != listed.Attempt {
			return nil, notRetried("another request has retried it")
		}
		if listed.Held() {
			return machine.RetryHeld{Reason: r.Reason}, nil
		}
		retry := machine.Command{Event: machine.Retry, Reason: r.Reason}
		if !t.IsCall() { // it has neither steps nor a conversation, so each attempt runs its handler from the start
			return retry, nil
		}
		err := s.checkSafeRetry(ctx, t, t, r.NonResumable)
		if err == nil && machine.HasEventKey(t) { // the key's next retry must not begin while this one sleeps
			retry.Exclusive, err = s.hasLater(ctx, t, store.TaskFailed)
		}
		if err == nil {
			err = s.keepWrites(ctx, t, &retry, followsRetry)
		}
		if !errors.Is(err, ErrStateLoss) {
			return retry, err
		}
		if loss = s.o.Errors.Rejection(err).Message; !r.AcceptStateLoss {
			return nil, notRetried(loss + "; see --accept-state-loss")
		}
		return retry, nil
	}}
	if !r.DryRun {
		t, err := s.o.Writer.Update(ctx, listed.ID, u)
		return &t, loss, err
	}
	c, _, err := s.o.Writer.Decide(ctx, listed, u)
	if err != nil {
		return nil, "", err
	}
	return &c.Task, loss, nil
}

// checkLastTurn rejects the retry of root if that would take the conversation of t back. A person's later turn
// replaces a failed one, but each event of a trigger needs its own call.
func (s *Service) checkLastTurn(ctx context.Context, root, t *store.Task) error {
	if machine.Triggered(root) {
		overtaken, err := s.hasLater(ctx, t, store.TaskCompleted)
		if overtaken {
			return notRetried("a later event of its key has completed; `gateway tasks retry " + root.ID + "` runs it all the same")
		}
		return err
	}
	newest, err := s.o.Store.Tasks(ctx, store.TaskFilter{
		Workspaces: []string{t.Workspace}, ConversationOwner: t.ConversationOwner, ContextID: t.ContextID, Calls: true, NotReplaced: true,
	}, store.TaskPage{}, 1)
	if err == nil && (len(newest) == 0 || newest[0].ID != t.ID) {
		return notRetried("its conversation has a later turn")
	}
	return err
}

// checkSafeRetry rejects the retry of root if t, which is that call or a descendant, would repeat finished work or
// take a conversation back.
func (s *Service) checkSafeRetry(ctx context.Context, root, t *store.Task, nonResumable bool) error {
	if t.Type == machine.TypeA2A {
		return notRetried("it came by A2A, so a retry would be a new call without its steps")
	}
	if t.InConversation() {
		if err := s.checkLastTurn(ctx, root, t); err != nil {
			return err
		}
	}
	if t.Turn > 0 && !t.Replay.Required && !nonResumable {
		return notRetried("it is not resumable, so its handler would repeat its work; see --include-non-resumable")
	}
	return s.eachRetriedChild(ctx, t, func(child *store.Task) error {
		switch rejected := s.o.Errors.Rejection(s.checkSafeRetry(ctx, root, child, nonResumable)); {
		case rejected == nil:
			return nil
		case taskwire.ServerFault(rejected):
			return rejected
		default:
			return notRetried("its child to " + machine.QueueAddress(child) + " may run again, and " + rejected.Message)
		}
	})
}

// eachRetriedChild visits the children that the retry of a call may run again, until visit fails.
func (s *Service) eachRetriedChild(ctx context.Context, parent *store.Task, visit func(*store.Task) error) error {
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
			if err := visit(child); err != nil {
				return err
			}
		}
		if len(children) < retryPage {
			return nil
		}
		after = writer.PageAfter(children)
	}
}

func notRetried(why string) error { return wireerr.New(wireerr.InvalidArgument, "%s", why) }
