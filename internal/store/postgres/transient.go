package postgres

import (
	"crypto/tls"
	"errors"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/aether-gateway/gateway/internal/store"
)

// IsTransient reports whether an error of this package may go away by itself: the database is
// unreachable or not ready yet. A wrong password, a missing database, another schema version
// and an untrusted certificate are permanent.
func IsTransient(err error) bool {
	var failed *Error
	if !errors.As(err, &failed) {
		return false
	}
	var schema *store.SchemaError
	if errors.As(err, &schema) || errors.Is(err, ErrURL) || errors.Is(err, ErrDatabaseInUse) || errors.Is(err, ErrEarlierRelease) || errors.Is(err, ErrOlderGateways) || misconfigured(err) {
		return false
	}
	var pgErr *pgconn.PgError
	if errors.As(err, &pgErr) {
		return pgErr.Code == readOnly || transientCode(pgErr.Code)
	}
	var certificate *tls.CertificateVerificationError
	if errors.As(err, &certificate) {
		return false
	}
	var connect *pgconn.ConnectError
	return !errors.As(err, &connect) || !encrypted(connect.Config) || !strings.Contains(err.Error(), "refused TLS")
}

// poolerRejections are parts of the messages with which PgBouncer rejects a client permanently.
var poolerRejections = []string{
	"authentication failed", "no such user", "no such database", "login rejected", "SSL required",
	"unsupported startup parameter", "transaction blocks not allowed",
}

// misconfigured reports whether the URLs do not suit the pooler or the server that they name.
func misconfigured(err error) bool {
	if pgErr, ok := errors.AsType[*pgconn.PgError](err); ok && pgErr.Code == poolerError {
		return slices.ContainsFunc(poolerRejections, func(text string) bool { return strings.Contains(pgErr.Message, text) })
	}
	return errors.Is(err, ErrTransactionPooler) || errors.Is(err, ErrOtherDatabase) || errors.Is(err, ErrOldServer)
}

// transientCode reports whether an error code's class is transient: connection, insufficient
// resources, operator intervention (which includes starting up), or transaction rollback.
func transientCode(code string) bool {
	if len(code) < 2 {
		return false
	}
	switch code[:2] {
	case "08", "53", "57", "40":
		return true
	}
	const lockNotAvailable = "55P03"
	return code == lockNotAvailable
}

// encrypted reports whether every connection attempt uses TLS.
func encrypted(c *pgconn.Config) bool {
	for _, f := range c.Fallbacks {
		if f.TLSConfig == nil {
			return false
		}
	}
	return c.TLSConfig != nil
}
