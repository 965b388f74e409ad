package client

import "errors"

// Unhandled wraps a handler's error to say that this program does not know a task's type or a message's subject, and
// has done nothing. During a rolling deploy a newer worker may know it, so a pool's task or job returns to its pool.
// That uses no attempt for the first 20 times, which take about six minutes. For a request, and for all other work,
// Unhandled acts like [DeadLetter]. Unhandled(nil) is nil.
func Unhandled(err error) error {
	if err == nil {
		return nil
	}
	return &unhandledError{DeadLetter(err)}
}

type unhandledError struct{ error }

func (u *unhandledError) Unwrap() error { return u.error }

func isUnhandled(err error) bool {
	_, ok := errors.AsType[*unhandledError](err)
	return ok
}

// failureFor translates the error of the message's handler. The sender of a request is waiting, so a request never
// waits for a newer worker.
func (m *Message) failureFor(err error) settlement {
	s := messageFailureOf(err)
	if m.job && m.Metadata[ReplyTo] == "" && isUnhandled(err) {
		s.deadLetter, s.unhandled = false, true
	}
	return s
}
