package redis

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"time"

	goredis "github.com/redis/go-redis/v9"
)

// redisError is an error without credentials. permanent becomes
// [presence.UnavailableError].Permanent.
type redisError struct {
	text      string
	permanent bool
}

func (e *redisError) Error() string { return "Redis: " + e.text }

// wrapError converts an error of the client library to a [redisError], and masks the passwords in
// it.
func (p *Presence) wrapError(err error) error {
	text := err.Error()
	for _, o := range append([]*goredis.Options{p.server.options}, p.server.sentinels...) {
		if o.Password != "" {
			text = strings.ReplaceAll(text, o.Password, "***")
		}
	}
	if rejectsCertificate(err) {
		text += "; check redis.cert_file and redis.key_file"
	}
	text = strings.ReplaceAll(text, "\n", "; ")
	if strings.HasPrefix(text, unauthenticated) {
		text = "NOAUTH Authentication required"
	}
	return &redisError{text: text, permanent: isPermanent(err)}
}

// unauthenticated is Redis's response to a long command in place of NOAUTH.
const unauthenticated = "ERR Protocol error: unauthenticated"

// permanentPrefixes start the errors that no retry resolves. All others count as transient, such as
// a server that is loading, is a replica, or is out of memory.
var permanentPrefixes = []string{
	"WRONGPASS", "NOAUTH", "NOPERM", "DENIED", "ERR AUTH", "ERR Client sent AUTH", "ERR invalid password",
	unauthenticated, "ERR DB index", "ERR invalid DB index", "ERR SELECT is not allowed", "ERR unknown command",
}

func isPermanent(err error) bool {
	var certificate *tls.CertificateVerificationError
	if errors.As(err, &certificate) || rejectsCertificate(err) {
		return true
	}
	var reply goredis.Error
	if !errors.As(err, &reply) {
		return false
	}
	for _, prefix := range permanentPrefixes {
		if strings.HasPrefix(reply.Error(), prefix) {
			return true
		}
	}
	return false
}

// rejectsCertificate reports whether the server ended a TLS handshake because of the client's certificate.
func rejectsCertificate(err error) bool {
	alert, ok := errors.AsType[*net.OpError](err)
	return ok && alert.Op == "remote error" && strings.Contains(alert.Err.Error(), "certificate")
}

// unencrypted reports whether a server that should use TLS answers in plain text. Such a Redis does
// not respond to a TLS handshake at all.
func (p *Presence) unencrypted(ctx context.Context) bool {
	if p.server.options.TLSConfig == nil || len(p.server.sentinels) > 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, p.server.timeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", p.server.options.Addr)
	if err != nil {
		return false
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(p.server.timeout)); err != nil {
		return false
	}
	if _, err := conn.Write([]byte("PING\r\n")); err != nil {
		return false
	}
	var answer [5]byte // "+PONG", or an error such as "-NOAUTH"
	n, _ := conn.Read(answer[:])
	return bytes.HasPrefix(answer[:n], []byte("+")) || bytes.HasPrefix(answer[:n], []byte("-"))
}

var errUnencrypted = &redisError{text: "the server does not use TLS on this port: use redis://, or its TLS port", permanent: true}

// firstContact is checkServer for a server that has never answered. It also detects a missing TLS.
func (p *Presence) firstContact(ctx context.Context) (serverInfo, error) {
	info, err := p.checkServer(ctx)
	if err != nil && p.unencrypted(ctx) {
		return "", errUnencrypted
	}
	return info, err
}
