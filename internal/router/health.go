package router

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// ErrUnready reports that the log cannot be written or read now.
var ErrUnready = errors.New("router: the log is not available")

// Check returns nil if every partition can be written and read now.
func (r *Router) Check(context.Context) error {
	select {
	case <-r.Ready():
	default:
		return ErrUnready
	}
	var errs []error
	for i := range r.parts {
		if err := r.CheckPartition(i); err != nil {
			errs = append(errs, fmt.Errorf("%w: partition %d of the log %w", ErrUnready, i, err))
		}
	}
	return errors.Join(errs...)
}

// CanSubscribe reports whether a session could subscribe now. That needs a verified backlog index
// of each partition. An index stays verified while the log is away.
func (r *Router) CanSubscribe() bool {
	for _, p := range r.parts {
		_, err := p.index.Log()
		if err != nil {
			return false
		}
	}
	return true
}

// Partitions returns the number of partitions.
func (r *Router) Partitions() int { return len(r.parts) }

// CheckPartition returns nil if a partition can be written and read now. The text of the error
// continues the words "the partition".
func (r *Router) CheckPartition(n int) error { return r.parts[n].check() }

// Health counts the partitions that cannot be written or read now.
type Health struct{ Unwritable, Unreadable int }

// Health returns the current counts.
func (r *Router) Health() (h Health) {
	for _, p := range r.parts {
		if p.writer.Health() != nil {
			h.Unwritable++
		}
		if p.readError() != nil {
			h.Unreadable++
		}
	}
	return h
}

func (p *partition) check() error {
	var errs []error
	if err := p.writer.Health(); err != nil {
		errs = append(errs, fmt.Errorf("cannot be written: %w", err))
	}
	if err := p.readError(); err != nil {
		errs = append(errs, fmt.Errorf("cannot be read: %w", err))
	}
	return errors.Join(errs...)
}

var (
	errNoBarrier = errors.New("its writes have not been read back yet")
	errLookback  = errors.New("the starting gateway is still loading its recent message ids")
)

// readError returns an error if the tail is down, has not read its opening barrier (delivery rule
// M3), or lags.
func (p *partition) readError() error {
	if err := p.tail.Health(); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.ready && p.tailAt != none {
		return errLookback
	}
	if !p.liveAllowed {
		return errNoBarrier
	}
	if !p.lagSince.IsZero() {
		if lag := p.r.now().Sub(p.lagSince); lag > lagTolerance {
			return fmt.Errorf("its writes have not been read back for %v", lag.Round(time.Second))
		}
	}
	return nil
}
