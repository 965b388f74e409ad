package postgres

import (
	"bytes"
	"net/url"
	"os"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/aether-gateway/gateway/internal/input"
)

// fileParameter matches a parameter of a URL that names a PEM file.
var fileParameter = regexp.MustCompile(`([?&](?:sslrootcert|sslcert|sslkey)=)([^&]+)`)

// parseURL parses a URL for a pool and for a single connection. Its error is [ErrURL].
//
// The driver reads the URL's PEM files itself while it parses, and understands only
// plain UTF-8. It gets a temporary, private copy of a file in any other form.
func parseURL(text string) (*pgxpool.Config, *pgconn.Config, error) {
	var copies []string
	defer func() {
		for _, path := range copies {
			_ = os.Remove(path)
		}
	}()
	text = fileParameter.ReplaceAllStringFunc(text, func(parameter string) string {
		m := fileParameter.FindStringSubmatch(parameter)
		written, err := url.PathUnescape(m[2])
		if err != nil {
			return parameter
		}
		path := input.Path(written)
		if plain, ok := plainCopy(path); ok {
			path, copies = plain, append(copies, plain)
		}
		if path == written {
			return parameter
		}
		return m[1] + strings.ReplaceAll(url.QueryEscape(path), "+", "%20")
	})
	pool, err := pgxpool.ParseConfig(text)
	if err != nil {
		return nil, nil, ErrURL
	}
	single, err := pgconn.ParseConfig(text)
	if err != nil {
		return nil, nil, ErrURL
	}
	return pool, single, nil
}

// plainCopy writes the decoded content of a PEM file to a temporary file. It
// reports false if the file needs no decoding, or if that fails.
func plainCopy(path string) (string, bool) {
	raw, err := input.ReadFile(path, input.MaxPEM)
	text := input.PEM(raw)
	if err != nil || bytes.Equal(raw, text) {
		return "", false
	}
	f, err := os.CreateTemp("", "aether-pem-*") // mode 0600
	if err != nil {
		return "", false
	}
	_, err = f.Write(text)
	if closeErr := f.Close(); err != nil || closeErr != nil {
		_ = os.Remove(f.Name())
		return "", false
	}
	return f.Name(), true
}
