package router

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

// gatedLog lets a test delay or fail the opening of consumers.
type gatedLog struct {
	streams.Driver
	asks    atomic.Bool
	asked   chan struct{}
	answers chan error
}

func (l *gatedLog) Pick(ctx context.Context, p int, offset uint64, visit streams.Picker) error {
	if l.asks.Load() {
		select {
		case l.asked <- struct{}{}:
		case <-ctx.Done():
			return ctx.Err()
		}
		select {
		case err := <-l.answers:
			if err != nil {
				return err
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return l.Driver.Pick(ctx, p, offset, visit)
}

// whileLeftIsRead makes a worker abandon the job "left", and sends "new" while that is fetched from
// the log. It returns the second worker.
func whileLeftIsRead(t *testing.T) (*gatedLog, *session) {
	t.Helper()
	log := &gatedLog{asked: make(chan struct{}), answers: make(chan error, 1)}
	w := setup(t, func(o *Options) { log.Driver, o.Driver, o.CacheBytes = o.Driver, log, 2000 })
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.send(workersTopic, "left", "")
	one.wants("left")
	for range 4 { // until it has left the cache
		a.send("ga::w", strings.Repeat("x", 1000), "")
		w.settled()
	}
	two := w.worker("2", client(1))
	log.asks.Store(true)
	one.leave()
	<-log.asked
	a.send(workersTopic, "new", "")
	w.settled()
	return log, two
}

func TestNewJobsDoNotOvertakeTheCatchUp(t *testing.T) {
	t.Parallel()
	log, worker := whileLeftIsRead(t)
	log.answers <- nil
	worker.ack(worker.id("left"))
	worker.ack(worker.id("new"))
	worker.wantsNothing()
}

// A job that cannot be read must not keep workers idle.
func TestQueueContinuesWhileTheLogIsUnavailable(t *testing.T) {
	t.Parallel()
	log, worker := whileLeftIsRead(t)
	log.answers <- errors.New("unavailable")
	id := worker.id("new")
	log.asks.Store(false)
	worker.ack(id)
	worker.ack(worker.id("left"))
	worker.wantsNothing()
}
