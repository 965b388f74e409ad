package router

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

// askingLog lets a test decide when, and whether, the log is opened.
type askingLog struct {
	streams.Driver
	asks    atomic.Bool
	asked   chan struct{}
	answers chan error
}

func (l *askingLog) OpenConsumer(ctx context.Context, p int, from streams.Start, h func(streams.Entry)) (streams.Consumer, error) {
	if l.asks.Load() {
		select {
		case l.asked <- struct{}{}:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		select {
		case err := <-l.answers:
			if err != nil {
				return nil, err
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return l.Driver.OpenConsumer(ctx, p, from, h)
}

// whileLeftIsRead has a worker leave the message "left", and "new" come while that
// is read from the log for the worker who is returned.
func whileLeftIsRead(t *testing.T) (*askingLog, *session) {
	t.Helper()
	log := &askingLog{asked: make(chan struct{}), answers: make(chan error, 1)}
	w := setup(t, func(o *Options) { log.Driver, o.Driver, o.CacheBytes = o.Driver, log, 2000 })
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.send(workersTopic, "left", "")
	one.wants("left")
	for range 4 { // until it is not in memory any more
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

// Runtime rule 5.3 holds for what comes while the log is read, too.
func TestRuntime53NewDoesNotPassWhatIsRead(t *testing.T) {
	t.Parallel()
	log, worker := whileLeftIsRead(t)
	log.answers <- nil
	worker.ack(worker.id("left"))
	worker.ack(worker.id("new"))
	worker.wantsNothing()
}

// Workers are not kept idle for a job that cannot be read.
func TestQueueGoesOnWhileTheLogIsAway(t *testing.T) {
	t.Parallel()
	log, worker := whileLeftIsRead(t)
	log.answers <- errors.New("away")
	id := worker.id("new")
	log.asks.Store(false)
	worker.ack(id)
	worker.ack(worker.id("left"))
	worker.wantsNothing()
}
