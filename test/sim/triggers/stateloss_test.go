//go:build integration

package triggers_test

import (
	"context"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// pay is a step that finishes, so that a retry keeps the call's journal.
func pay(ctx context.Context, call *client.Call) error {
	_, err := client.RunStep(ctx, call, "pay", func(context.Context, *client.Call) (bool, error) { return true, nil })
	return err
}

// expectStateLoss checks that the gateway rejects the retry of one call, and leaves it in its first attempt.
func (s *shop) expectStateLoss(id, why string) {
	s.t.Helper()
	_, err := s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: "retry"})
	st := status.Convert(err)
	if st.Code() != codes.FailedPrecondition || len(st.Details()) != 1 {
		s.t.Fatalf("the retry returns %v, want a loss of state", err)
	}
	loss, _ := st.Details()[0].(*adminv1.StateLoss)
	s.expectText(loss.GetReason(), why)
	found, err := s.admin.GetTask(s.ctx, &adminv1.GetTaskRequest{TaskId: id})
	s.check(err)
	if found.GetTask().GetAttempt() != 1 {
		s.t.Errorf("the call has run again: %v", found.GetTask())
	}
}

func TestRetryAfterAChangeOfTheStateNeedsConsent(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(pay, useDatabase)
		s.sendAll("1", "!") // no later call has read the second one's write
		id := s.calls()[0].ID
		s.expectStateLoss(id, "another call has changed the conversation's state")
		moved, err := s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: "retry", AcceptStateLoss: true})
		s.check(err)
		if moved.GetTask().GetAttempt() != 2 {
			t.Errorf("the accepted retry returns %v", moved)
		}
		s.expectBasket("!")
	})
}

func TestRetryBesideAnOpenCallNeedsConsent(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(pay, useDatabase, sleeping(time.Minute))
		s.sendAll("1", "!")
		s.expectStateLoss(s.calls()[0].ID, "may change the state first")
	})
}

func TestRetryOfAnUnchangedStateKeepsItsWrites(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(pay, useDatabase, sleeping(5*time.Second))
		s.sendAll("1")
		_, err := s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: s.calls()[0].ID, Action: "retry"})
		s.check(err)
		s.sendAll("!") // it arrives while the retry sleeps
		s.expectBasket("1!")
	})
}

func TestRetryOfCallsWithoutAStateNeedsNoConsent(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			if err := pay(ctx, call); err != nil {
				return err
			}
			if err := useDatabase(ctx, call); err != nil {
				return err
			}
			return s.note("%s", call.Text)
		}, client.ServeStrict(), client.ServeAttempts(1))
		s.sendAll("1", "2")
		s.retryCalls(false)
		s.expect("1", "2")
	})
}

func TestBulkRetryNamesTheLossesThatItsOperatorAccepts(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(pay, useDatabase)
		s.sendAll("1", "2")
		page, err := s.admin.RetryCalls(s.ctx, &adminv1.RetryCallsRequest{AcceptStateLoss: true})
		s.check(err)
		first, second := page.GetCalls()[0], page.GetCalls()[1]
		if first.GetWarning() != "" || second.GetSkipped() != "" {
			t.Errorf("the retry returns %v", page)
		}
		s.expectText(second.GetWarning(), "could lose its writes of the state")
		s.expectBasket("1")
	})
}
