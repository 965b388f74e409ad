package postgres

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// ErrURL is returned for an invalid database URL. It gives no detail, because the invalid part
// might be the password.
var ErrURL = errors.New("postgres: the database URL cannot be parsed; expected postgres://user:password@host:port/database")

// Error is a failed call. Its text does not contain the password, but the wrapped error's text
// might.
type Error struct {
	// What names the operation.
	What string
	text string
	err  error
}

func (e *Error) Error() string { return "postgres: " + e.What + ": " + e.text }

// Unwrap returns the driver's error.
func (e *Error) Unwrap() error { return e.err }

// secret holds the plain and escaped forms of the passwords, to redact them from errors.
type secret struct{ forms []string }

func newSecret(configs ...*pgx.ConnConfig) secret {
	var s secret
	for _, c := range configs {
		if p := c.Password; p != "" {
			s.forms = append(s.forms, p, url.QueryEscape(p), url.PathEscape(p), url.UserPassword("", p).String()[1:])
		}
	}
	return s
}

// wrap returns err as an [Error] without the password. It returns nil for nil.
func (s secret) wrap(what string, err error) error {
	if err == nil {
		return nil
	}
	text := describe(err)
	for _, form := range s.forms {
		text = strings.ReplaceAll(text, form, "xxxxx")
	}
	return &Error{What: what, text: text, err: err}
}

// describe explains a failure in one line. The driver makes several connection attempts and
// lists every failure. If the server itself rejected one, only that rejection matters, and not,
// for example, that it also declined TLS.
func describe(err error) string {
	var connect *pgconn.ConnectError
	if !errors.As(err, &connect) {
		return err.Error()
	}
	cause := connect.Unwrap().Error()
	var rejection *pgconn.PgError
	if errors.As(err, &rejection) {
		cause = rejection.Error()
	} else if errors.Is(err, pgconn.ErrReadOnlyConnection) {
		cause = "only a standby or a read-only server answers; name the primary, or list all hosts in the URL (" + cause + ")"
	}
	return fmt.Sprintf("no connection as user %q to database %q: %s",
		connect.Config.User, connect.Config.Database, strings.ReplaceAll(cause, "\n", "; "))
}

// explainTimeout adds the store's timeout to err, if that timeout ended the call and not the
// caller's context.
func (s *Store) explainTimeout(caller, call context.Context, err error) error {
	// The driver's own timer for the same deadline may fire first.
	if err != nil && (call.Err() != nil || errors.Is(err, context.DeadlineExceeded)) && caller.Err() == nil {
		return fmt.Errorf("no response within %v: %w", s.o.Timeout, err)
	}
	return err
}

// Error codes that this package handles specially.
const (
	readOnly    = "25006" // the server is not the primary any more
	poolerError = "08P01" // PgBouncer's code for everything, including the loss of its server
)

// retryable reports whether a failed call may succeed on another connection. All calls of this
// package are safe to retry.
func retryable(err error) bool {
	var own callbackError
	if errors.As(err, &own) || misconfigured(err) {
		return false
	}
	var e *pgconn.PgError
	if !errors.As(err, &e) {
		return true // the connection failed; the server reported nothing
	}
	switch e.Code {
	case "40001", "40P01", // serialization failure, deadlock
		readOnly,
		poolerError,
		"57P01", "57P02", "57P03": // shutdown, crash, starting up
		return true
	}
	return false
}

// driverError marks an error of the driver within a call's function.
type driverError struct{ error }

func (e driverError) Unwrap() error { return e.error }

func driverErr(err error) error {
	if err == nil {
		return nil
	}
	return driverError{err}
}

// callbackError marks an error that a call's function produced itself. It is not retried,
// because another connection would not change it.
type callbackError struct{ error }

func (e callbackError) Unwrap() error { return e.error }

func markCallbackErr(err error) error {
	var driver driverError
	if err == nil || errors.As(err, &driver) {
		return err
	}
	return callbackError{err}
}
