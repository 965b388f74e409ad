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

// faultError is an error that may be shown. refused is that of
// [presence.UnavailableError].
type faultError struct {
	text    string
	refused bool
}

func (e *faultError) Error() string { return "Redis: " + e.text }

// Passes reports whether an error of [Inspect] may go away by itself.
func Passes(err error) bool {
	fault, ok := errors.AsType[*faultError](err)
	return ok && !fault.refused
}

// fault makes an error that may be shown of one of the client library.
func (p *Presence) fault(err error) error {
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
	return &faultError{text: text, refused: refused(err)}
}

// unauthenticated is what Redis says instead of NOAUTH to a long command.
const unauthenticated = "ERR Protocol error: unauthenticated"

// refusals are how Redis begins what it will say again however long one waits.
// What is not here (it loads, it is a replica, its memory is full) may pass.
var refusals = []string{
	"WRONGPASS", "NOAUTH", "NOPERM", "DENIED", "ERR AUTH", "ERR Client sent AUTH", "ERR invalid password",
	unauthenticated, "ERR DB index", "ERR invalid DB index", "ERR SELECT is not allowed", "ERR unknown command",
}

func refused(err error) bool {
	var certificate *tls.CertificateVerificationError
	if errors.As(err, &certificate) || rejectsCertificate(err) {
		return true
	}
	var said goredis.Error
	if !errors.As(err, &said) {
		return false
	}
	for _, beginning := range refusals {
		if strings.HasPrefix(said.Error(), beginning) {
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

// unencrypted reports whether a server that should speak TLS answers without
// it: to a TLS client such a Redis says nothing at all.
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

var errUnencrypted = &faultError{text: "the server does not use TLS on this port: use redis://, or its TLS port", refused: true}

// firstContact is vet for a server that has never answered.
func (p *Presence) firstContact(ctx context.Context) (serverInfo, error) {
	info, err := p.vet(ctx)
	if err != nil && p.unencrypted(ctx) {
		return "", errUnencrypted
	}
	return info, err
}
