package streams

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// stuckAfter is how long an entry may be unconfirmed before the writer is unhealthy. It is below
// the default Timeout, so health checks fail before sends do.
const stuckAfter = 2 * time.Second

var (
	errConnecting = errors.New("still connecting")
	errLost       = errors.New("the connection is closed")
	errNoResponse = fmt.Errorf("no response within %v", openTimeout)
	errHanging    = errors.New("driver calls are hanging")
)

// healthError converts a connection error to the text for a health report.
func healthError(err error) error {
	switch {
	case errors.Is(err, ErrClosed), errors.Is(err, errReset), errors.Is(err, errStopped):
		return errLost
	case errors.Is(err, errHung):
		return errHanging
	// The bare error is from guardOpen. A driver's wrapped error has more detail.
	case err == context.DeadlineExceeded: //nolint:errorlint // see above
		return errNoResponse
	}
	return err
}

// Health returns the reason why the writer cannot store entries, or nil. It detects a connected log
// that confirms nothing only while an entry is unconfirmed.
func (w *Writer[T]) Health() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.fatal != nil:
		return w.fatal
	case w.closing:
		return ErrClosed
	case w.conn == nil:
		return w.downReason
	case len(w.unconfirmed) == 0:
		return nil
	}
	if age := w.o.Clock.Now().Sub(w.unconfirmed[0].since); age > stuckAfter {
		return fmt.Errorf("nothing has been confirmed for %v", age.Round(time.Second))
	}
	return nil
}

// setDownReason records why the writer has no connection.
func (w *Writer[T]) setDownReason(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.downReason = healthError(err)
}

// Health returns the reason why the tail has no connection, or nil.
func (t *Tail) Health() error {
	if err := t.downReason.Load(); err != nil {
		return *err
	}
	return nil
}

// setDownReason records why the tail has no connection; nil means that it has one.
func (t *Tail) setDownReason(err error) {
	if err == nil {
		t.downReason.Store(nil)
		return
	}
	err = healthError(err)
	t.downReason.Store(&err)
}
