//go:build integration

package limits

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
)

var errStatement = errors.New("the statement has failed")

// statementFaults selects the statements that fail, while the rest of the store works.
type statementFaults struct{ copyMark, addCopies, outstanding atomic.Bool }

func (f *statementFaults) install(o *gateway.Options) { o.Store = partlyFailingStore{o.Store, f} }

type partlyFailingStore struct {
	store.Store
	faults *statementFaults
}

func (s partlyFailingStore) CopyMark(ctx context.Context, partition int) (store.CopyMark, error) {
	if s.faults.copyMark.Load() {
		return store.CopyMark{}, errStatement
	}
	return s.Store.CopyMark(ctx, partition)
}

func (s partlyFailingStore) AddCopies(ctx context.Context, log store.LogRef, list []store.Copy) error {
	if s.faults.addCopies.Load() {
		return errStatement
	}
	return s.Store.AddCopies(ctx, log, list)
}

func (s partlyFailingStore) Outstanding(ctx context.Context, first, last string) (store.Outstanding, string, error) {
	if s.faults.outstanding.Load() {
		return store.Outstanding{}, "", errStatement
	}
	return s.Store.Outstanding(ctx, first, last)
}

// postponeUntil returns a handler that has the message "0" retried at a time.
func postponeUntil(due time.Time) func(context.Context, *client.Message) error {
	return func(_ context.Context, m *client.Message) error {
		if m.Payload[0] == '0' && time.Now().Before(due) {
			return client.RetryAfter(errors.New("later"), time.Until(due)+tick)
		}
		return nil
	}
}

func TestCopyOfARetryOutlastsAFailedReadOfTheRetries(t *testing.T) {
	var faults statementFaults
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 2, 10_000)
		s.turn()
		faults.outstanding.Store(true)
		due := time.Now().Add(3 * roomReturns)
		r := s.read(client.Options{Identity: sleeper, Handler: postponeUntil(due)})
		time.Sleep(roomReturns) // the sweep finds that the second copy is finished
		faults.outstanding.Store(false)
		time.Sleep(roomReturns)
		wantEqual(s.t, "the copies", s.copyBytes()/10_000, 1)
		time.Sleep(time.Until(due))
		s.wantRead(r, "1 0", false)
	}, faults.install)
}

// The replayed messages may be the next that the log removes, so their round must not wait for further growth.
func TestFailedCopyOfAReplayIsRepeatedWithoutTraffic(t *testing.T) {
	var faults statementFaults
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10_000)
		s.finishAll()
		check(s.t, s.churn(streamBytes*7/10))
		time.Sleep(5 * tick) // the rounds end
		faults.addCopies.Store(true)
		s.replayAll()
		time.Sleep(10 * tick)
		wantEqual(s.t, "the copies during the failure", s.copyBytes(), 0)
		faults.addCopies.Store(false)
		time.Sleep(3 * tick)
		wantEqual(s.t, "the copies", s.copyBytes()/10_000, 3)
	}, faults.install)
}

func TestBacklogIsFoundWhileTheCopyMarkIsUnreadable(t *testing.T) {
	var faults statementFaults
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 1, 10)
		s.redeploy(func() { faults.copyMark.Store(true) })
		for _, g := range s.Gateways {
			needed, _, err := g.Core().Router.NeedConsumers(s.t.Context(), []string{sleeper.Address()})
			check(s.t, err)
			wantEqual(s.t, "the agent needs a launch", needed[sleeper.Address()], true)
		}
	}, faults.install)
}

// The restored index does not know the growth that the log has removed, so it stays behind the former copy mark.
func TestCopyingContinuesAfterARestoreUnderRunningGateways(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		restore := s.Database.Backup()
		s.turn()
		time.Sleep(10 * tick)
		emptyStream(s.World, 0)
		s.send("gu::w", 1, 10)
		time.Sleep(70 * time.Second) // the copy mark records the removal
		restore()
		s.send("gu::w", 1, 10)
		time.Sleep(roomReturns)
		s.send(sleeper.Address(), 3, 10_000)
		check(s.t, s.churn(streamBytes*6/10))
		wantEqual(s.t, "the copies after half a stream", s.copyBytes()/10_000, 3)
	})
}
