package postgres

import (
	"crypto/tls"
	"errors"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/aether-gateway/gateway/internal/store"
)

// Passes reports whether an error of this package may pass by waiting: the
// database does not answer, or says that it is not ready yet. A wrong password,
// a database that does not exist, tables of another version or a certificate
// that is not trusted do not.
func Passes(err error) bool {
	var failed *Error
	if !errors.As(err, &failed) {
		return false
	}
	var schema *store.SchemaError
	if errors.As(err, &schema) || errors.Is(err, ErrURL) || errors.Is(err, ErrNotAlone) || errors.Is(err, ErrEarlierRelease) || misconfigured(err) {
		return false
	}
	var said *pgconn.PgError
	if errors.As(err, &said) {
		return said.Code == readOnly || passes(said.Code)
	}
	var certificate *tls.CertificateVerificationError
	if errors.As(err, &certificate) {
		return false
	}
	var connect *pgconn.ConnectError
	return !errors.As(err, &connect) || !encrypted(connect.Config) || !strings.Contains(err.Error(), "refused TLS")
}

// poolerRefusals are parts of the messages with which PgBouncer rejects a client permanently.
var poolerRefusals = []string{
	"authentication failed", "no such user", "no such database", "login rejected", "SSL required",
	"unsupported startup parameter", "transaction blocks not allowed",
}

// misconfigured reports whether the URLs do not suit the pooler that they name.
func misconfigured(err error) bool {
	if said, ok := errors.AsType[*pgconn.PgError](err); ok && said.Code == poolerError {
		return slices.ContainsFunc(poolerRefusals, func(text string) bool { return strings.Contains(said.Message, text) })
	}
	return errors.Is(err, ErrTransactionPooler) || errors.Is(err, ErrOtherDatabase)
}

// passes judges by the class of an error code: connection, resources, operator
// intervention (which is also starting up), and conflicts of transactions.
func passes(code string) bool {
	if len(code) < 2 {
		return false
	}
	switch code[:2] {
	case "08", "53", "57", "40":
		return true
	}
	return false
}

// encrypted reports whether every way to connect is with TLS.
func encrypted(c *pgconn.Config) bool {
	for _, f := range c.Fallbacks {
		if f.TLSConfig == nil {
			return false
		}
	}
	return c.TLSConfig != nil
}
