package operator

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ErrStateLoss is the cause of the error that rejects a retry because the store could drop the call's writes of its
// conversation's state; see [store.CallState].
var ErrStateLoss = errors.New("operator: the retry could lose its writes")

// KeepWrites is the [Guard] that rejects a retry with [ErrStateLoss].
func (s *Service) KeepWrites(ctx context.Context, t *store.Task, retry *machine.Command) error {
	const followsRetry = false
	return s.keepWrites(ctx, t, retry, followsRetry)
}

// CheckClientsRetry is [Service.KeepWrites] for a client's retry of a call. Only an operator can accept the loss.
func (s *Service) CheckClientsRetry(ctx context.Context, t *store.Task) error {
	err := s.KeepWrites(ctx, t, &machine.Command{Event: machine.Retry})
	switch {
	case errors.Is(err, ErrStateLoss):
		return wireerr.New(wireerr.InvalidArgument, "%s; make a new call, or ask an operator to retry this one", s.o.Errors.Rejection(err).Message)
	case errors.Is(err, machine.ErrFinal): // the call gets a successor, which has a snapshot of its own
		return nil
	}
	return err
}

// keepWrites is [Service.KeepWrites]. followsRetry reports that an earlier call of the thread is retried too, which
// the store does not show in a dry run.
func (s *Service) keepWrites(ctx context.Context, root *store.Task, retry *machine.Command, followsRetry bool) (err error) {
	if !root.IsCall() {
		return nil
	}
	// This read comes first, so that the snapshots show the writes of a call that completes meanwhile.
	busy := followsRetry
	if !busy && root.InConversation() {
		if busy, err = s.hasOpenCall(ctx, root); err != nil {
			return err
		}
	}
	snapshot, err := s.oldestSnapshot(ctx, root)
	if err != nil || snapshot == store.NoSnapshot {
		return err
	}
	c, _, err := s.o.Writer.Decide(ctx, root, writer.Update{Input: writer.Always(*retry)})
	switch {
	case err != nil || machine.StartsAgain(&c.Task):
		return err
	case snapshot == store.OutdatedSnapshot:
		return stateLoss("another call has changed the conversation's state since this call read it")
	case busy:
		return stateLoss("another call of its conversation may change the state first")
	}
	retry.Exclusive = retry.Exclusive || machine.HasEventKey(root) // or the key's next event could write while this call waits
	return nil
}

func stateLoss(why string) error {
	return wireerr.New(wireerr.InvalidArgument, "%s, so the retry could lose its writes of the state", why).Because(ErrStateLoss)
}

// hasOpenCall reports whether the thread of an ended call has an open one.
func (s *Service) hasOpenCall(ctx context.Context, t *store.Task) (bool, error) {
	f := callsOfThread(t)
	f.Active = true
	open, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
	return len(open) > 0, err
}

// oldestSnapshot returns the oldest snapshot among a call and the descendants that its retry may run again.
func (s *Service) oldestSnapshot(ctx context.Context, t *store.Task) (store.Snapshot, error) {
	oldest, err := s.o.Store.SnapshotOfRetry(ctx, t)
	if err != nil {
		return oldest, err
	}
	err = s.eachRetriedChild(ctx, t, func(child *store.Task) error {
		snapshot, err := s.oldestSnapshot(ctx, child)
		oldest = max(oldest, snapshot)
		return err
	})
	return oldest, err
}
