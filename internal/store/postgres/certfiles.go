package postgres

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io/fs"
	"net/url"
	"os"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// fileParameter matches a parameter of a URL that names a PEM file.
var fileParameter = regexp.MustCompile(`([?&](?:sslrootcert|sslcert|sslkey)=)([^&]+)`)

// parseURL parses a URL for a pool and for a single connection. Its error is [ErrURL].
//
// The driver reads the URL's PEM files itself while it parses, and understands only
// plain UTF-8. It gets a temporary, private copy of a file in any other form.
func parseURL(text string) (*pgxpool.Config, *pgconn.Config, error) {
	var removals []func()
	defer func() {
		for _, remove := range removals {
			remove()
		}
	}()
	unusable := ErrURL
	text = fileParameter.ReplaceAllStringFunc(text, func(parameter string) string {
		m := fileParameter.FindStringSubmatch(parameter)
		written, err := url.PathUnescape(m[2])
		if err != nil {
			return parameter
		}
		path := input.Path(written)
		raw, readErr := input.ReadFile(path, input.MaxPEM) // the driver reports a failure
		if plain, err := input.PEM(raw); err != nil {
			unusable = fileError{&fs.PathError{Op: "read", Path: path, Err: err}}
		} else if readErr == nil && !bytes.Equal(raw, plain) {
			if at, remove, err := privateCopy(plain); err != nil {
				unusable = copyError{err} // the driver may still understand the original
			} else {
				path, removals = at, append(removals, remove)
			}
		}
		if path == written {
			return parameter
		}
		return m[1] + strings.ReplaceAll(url.QueryEscape(path), "+", "%20")
	})
	pool, err := pgxpool.ParseConfig(text)
	if unreadable, ok := errors.AsType[*fs.PathError](err); ok {
		return nil, nil, fileError{unreadable}
	}
	if err != nil {
		return nil, nil, unusable
	}
	single, err := pgconn.ParseConfig(text)
	if err != nil {
		return nil, nil, unusable
	}
	for _, c := range []*pgconn.Config{&pool.ConnConfig.Config, single} {
		verifyPublicCertificate(c.TLSConfig, c.Host)
		for _, f := range c.Fallbacks {
			verifyPublicCertificate(f.TLSConfig, f.Host)
		}
	}
	return pool, single, nil
}

// verifyPublicCertificate turns verify-ca into verify-full if no CA file is named. The driver then trusts the system's
// authorities, from which anyone gets a certificate for a host of their own. settings may be nil.
func verifyPublicCertificate(settings *tls.Config, host string) {
	if settings != nil && settings.VerifyPeerCertificate != nil && settings.RootCAs == nil {
		settings.InsecureSkipVerify, settings.VerifyPeerCertificate, settings.ServerName = false, nil, host
	}
}

// fileError is why the driver cannot read a file that the URL names. It counts as [ErrURL].
type fileError struct{ cause *fs.PathError }

func (e fileError) Error() string {
	return "postgres: a file that the database URL names cannot be read: " + e.cause.Error()
}

func (e fileError) Unwrap() []error { return []error{ErrURL, e.cause} }

// copyError is why the driver cannot be given a PEM file. It counts as [ErrURL].
type copyError struct{ cause error }

func (e copyError) Error() string {
	return "postgres: a PEM file of the URL is not plain UTF-8, and its decoded copy cannot be written; save it as UTF-8 without a byte order mark: " + e.cause.Error()
}

func (e copyError) Unwrap() []error { return []error{ErrURL, e.cause} }

// tempCopy writes content to a private temporary file, which remove deletes.
func tempCopy(content []byte) (path string, remove func(), err error) {
	f, err := os.CreateTemp("", "aether-pem-*") // mode 0600
	if err != nil {
		return "", nil, err
	}
	remove = func() { _ = os.Remove(f.Name()) }
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		remove()
		return "", nil, err
	}
	return f.Name(), remove, nil
}
