package presence

import (
	"errors"
	"fmt"
	"time"
)

var (
	// ErrHeld is returned when another session holds a requested lease. The error may be a
	// [*HeldError].
	ErrHeld = errors.New("presence: identity is held by another session")
	// ErrUnavailable is returned when leases cannot be granted now. The error may be an
	// [*UnavailableError].
	ErrUnavailable = errors.New("presence: leases are not available")
	// ErrInstanceInUse reports that another live gateway has the same instance id.
	ErrInstanceInUse = errors.New("presence: another gateway runs with this instance id")
	// ErrNotFound reports an unknown session.
	ErrNotFound = errors.New("presence: no such session")
	// ErrInvalid reports an invalid name, id or payload.
	ErrInvalid = errors.New("presence: invalid argument")
	// ErrClosed is returned after Close.
	ErrClosed = errors.New("presence: closed")

	// ErrFenced is the reason for a lease that its gateway could not renew in time.
	ErrFenced = errors.New("presence: the gateway could not renew its leases in time")
	// ErrSuperseded is the reason for a lease that another session has taken.
	ErrSuperseded = errors.New("presence: another session has taken the lease")

	// ErrOverflow is returned when the queue of outgoing notices is full.
	ErrOverflow = errors.New("presence: too many pending notices")
)

// HeldError is [ErrHeld] with the holder's session id. The id allows a takeover, so it must not
// reach the client, and the error's text omits it.
type HeldError struct{ SessionID string }

func (e *HeldError) Error() string { return ErrHeld.Error() }

// Is matches [ErrHeld].
func (e *HeldError) Is(target error) bool { return target == ErrHeld }

// UnavailableError is [ErrUnavailable] with a reason.
type UnavailableError struct {
	// Reason is a sentence without credentials.
	Reason string
	// RetryAfter suggests when to retry; 0 if that is unknown.
	RetryAfter time.Duration
	// Permanent reports that the lease server rejects this gateway, for example for a wrong
	// password.
	Permanent bool
}

func (e *UnavailableError) Error() string {
	return fmt.Sprintf("%s: %s", ErrUnavailable.Error(), e.Reason)
}

// Is matches [ErrUnavailable].
func (e *UnavailableError) Is(target error) bool { return target == ErrUnavailable }
