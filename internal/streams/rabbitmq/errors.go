package rabbitmq

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

// The kinds of an [Error]; test for them with errors.Is.
var (
	// ErrUnreachable means that no server with the stream protocol answers. A retry can help.
	ErrUnreachable = errors.New("the broker cannot be reached")
	// ErrAdvertisedHost means that the broker answers, but its advertised address or that of the
	// stream's leader does not.
	ErrAdvertisedHost = errors.New("the broker's advertised address cannot be reached")
	// ErrAuthentication means that the user or password is wrong. It is permanent.
	ErrAuthentication = errors.New("the broker rejected the user or password")
	// ErrAccess means that the user may not use the virtual host or the stream. It is permanent.
	ErrAccess = errors.New("the broker denied access")
	// ErrTLS means that the port has no TLS, the broker's certificate is not trusted, or the broker
	// rejects the client's. It is permanent.
	ErrTLS = errors.New("the broker cannot be trusted")
	// ErrAlarm means that the broker accepts no producer, because it is short of disk space or
	// memory.
	ErrAlarm = errors.New("the broker has a disk or memory alarm")
	// ErrStream means that the stream does not exist or has no leader now.
	ErrStream = errors.New("the stream is not available")
	// ErrBroker is any other error of the broker or the client library.
	ErrBroker = errors.New("the broker failed")
	// ErrTooLarge means that an entry exceeds [Driver.EntryLimit].
	ErrTooLarge = errors.New("rabbitmq: entry too large")
	// ErrConfig means that the options are invalid.
	ErrConfig = errors.New("rabbitmq: bad configuration")
)

// Error is a failed operation on a broker. It never contains credentials.
type Error struct {
	Op   string // the operation
	Host string // host:port
	Kind error  // one of the Err variables
	Err  error  // the cause
	hint string // replaces the hint of Kind
}

// hints tell an operator what to check for each kind of error.
var hints = map[error]string{
	ErrUnreachable: "check host and port (5552 by default, 5551 for TLS) and that the plugin rabbitmq_stream is enabled",
	ErrAdvertisedHost: "set stream.advertised_host and stream.advertised_port on each node to an address that this machine can reach, or give the " +
		"URL of one node or load balancer to use it for every connection; for a cluster without a load balancer give the URLs of all nodes",
	ErrAuthentication: "check user and password; guest can log in only from the broker's own machine",
	ErrTLS:            "check that this is the TLS port, the host name in the URL, the trusted CAs (rabbitmq.ca_file), and rabbitmq.cert_file if the broker requires a client certificate",
	ErrAccess:         "check the name of the virtual host and the user's permissions on it",
}

func (e *Error) Error() string {
	s := fmt.Sprintf("rabbitmq: %s at %s: %v: %v", e.Op, e.Host, e.Kind, e.Err)
	if hint := cmp.Or(e.hint, hints[e.Kind]); hint != "" {
		s += " (" + hint + ")"
	}
	return s
}

// Unwrap returns the kind and the cause.
func (e *Error) Unwrap() []error { return []error{e.Kind, e.Err} }

// permanent reports whether a retry is useless.
func permanent(err error) bool {
	return errors.Is(err, ErrAuthentication) || errors.Is(err, ErrAccess) || errors.Is(err, ErrTLS) || errors.Is(err, ErrConfig)
}

// notReady reports whether an error comes from a starting broker, or from a stream that is electing
// its leader.
func notReady(err error) bool {
	return errors.Is(err, stream.LeaderNotReady) ||
		errors.Is(err, stream.StreamNotAvailable) ||
		errors.Is(err, stream.StreamMetadataFailure) ||
		errors.Is(err, errNoAnswer)
}

// errNoAnswer marks the library's timeout errors, which have no type.
var errNoAnswer = errors.New("no response")

// wrapError converts an error of the library to an [Error].
func wrapError(op, host string, err error) error {
	if err == nil {
		return nil
	}
	var known *Error
	if errors.As(err, &known) {
		return err
	}
	if strings.HasPrefix(err.Error(), "timeout ") {
		err = fmt.Errorf("%w (%w)", errNoAnswer, err)
	}
	return &Error{Op: op, Host: host, Kind: kindOf(err, host), Err: err}
}

func kindOf(err error, host string) error {
	var dial *net.OpError
	switch {
	case errors.Is(err, stream.AuthenticationFailure),
		errors.Is(err, stream.AuthenticationFailureLoopbackError):
		return ErrAuthentication
	case errors.Is(err, stream.VirtualHostAccessFailure),
		errors.Is(err, stream.CodeAccessRefused):
		return ErrAccess
	case errors.Is(err, stream.StreamDoesNotExist),
		errors.Is(err, stream.StreamNotAvailable),
		errors.Is(err, stream.StreamMetadataFailure),
		errors.Is(err, stream.LeaderNotReady):
		return ErrStream
	case errors.As(err, &dial):
		// The library dials the advertised address by itself.
		if dial.Op == "dial" && dial.Addr != nil && !sameHost(dial.Addr.String(), host) {
			return ErrAdvertisedHost
		}
		return ErrUnreachable
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, errNoAnswer):
		return ErrUnreachable
	}
	var dns *net.DNSError
	if errors.As(err, &dns) {
		return ErrUnreachable
	}
	return ErrBroker
}

// sameHost compares a dialled address with the configured one. It reports true if they cannot be
// compared.
func sameHost(addr, host string) bool {
	ah, ap, err := net.SplitHostPort(addr)
	if err != nil {
		return true
	}
	hh, hp, err := net.SplitHostPort(host)
	if err != nil {
		return true
	}
	if ap != hp {
		return false
	}
	return net.ParseIP(hh) == nil || ah == hh
}
