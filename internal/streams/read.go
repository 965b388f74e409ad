package streams

import (
	"context"
	"errors"
	"time"
)

// ErrIdle reports that the log has returned no entry in time. It does not mean that the log has none.
var ErrIdle = errors.New("streams: the log does not respond")

// Reading describes one pass over a part of a partition.
type Reading struct {
	Driver    Driver
	Partition int
	From      Start
	// Idle bounds the wait for the connection, and for each entry.
	Idle time.Duration
	// Opened, if set, is called before the first entry.
	Opened func() error
	// Quiet, if set, is called when no entry has arrived for a moment. It reports whether the reading is complete.
	// A consumer stays silent if retention has emptied the log.
	Quiet func() (complete bool)
}

// quietTime is the silence after which [Reading].Quiet is called.
const quietTime = 250 * time.Millisecond

// Each passes entries to visit, on the caller's goroutine, until visit reports false.
func (r Reading) Each(ctx context.Context, visit func(Entry) bool) error {
	entries, ended := make(chan Entry), make(chan struct{})
	opening, cancel := context.WithTimeout(ctx, r.Idle)
	defer cancel()
	c, err := r.Driver.OpenConsumer(opening, r.Partition, r.From, func(e Entry) {
		select {
		case entries <- e:
		case <-ended:
		}
	})
	if err != nil {
		close(ended)
		return err
	}
	defer func() {
		close(ended)
		_ = c.Close()
	}()
	if r.Opened != nil {
		err := r.Opened()
		if err != nil {
			return err
		}
	}
	idle, quiet := time.NewTimer(r.Idle), time.NewTimer(quietTime)
	defer idle.Stop()
	defer quiet.Stop()
	for {
		select {
		case e := <-entries:
			if !visit(e) {
				return nil
			}
			quiet.Reset(quietTime)
		case <-quiet.C:
			if r.Quiet == nil {
				continue
			}
			if r.Quiet() {
				return nil
			}
		case <-idle.C:
			return ErrIdle
		case <-c.Done():
			return ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
		idle.Reset(r.Idle)
	}
}
