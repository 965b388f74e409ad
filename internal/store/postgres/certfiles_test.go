//go:build integration

package postgres

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func TestCertificateFilesInAnyForm(t *testing.T) {
	t.Parallel()
	authority := tlstest.New(t, "ca")
	cert, key := authority.Issue("gateway", x509.ExtKeyUsageClientAuth)
	inputtest.Each(t, "ca.pem", authority.PEM(), func(t *testing.T, path string) {
		pool, _, err := parseURL("postgres://u@db.invalid/d?sslmode=verify-full&sslrootcert=" + path)
		if err != nil || !pool.ConnConfig.TLSConfig.RootCAs.Equal(authority.Pool()) {
			t.Errorf("the CA: %v", err)
		}
	})
	inputtest.Each(t, "client.pem", key+cert, func(t *testing.T, path string) {
		_, single, err := parseURL("postgres://u@db.invalid/d?sslkey=" + path + "&sslmode=require&sslcert=" + path)
		if err != nil || len(single.TLSConfig.Certificates) != 1 {
			t.Errorf("the client certificate: %v", err)
		}
	})
}

func TestMissingCertificateFileIsNamed(t *testing.T) {
	t.Parallel()
	missing := filepath.Join(t.TempDir(), "missing.pem")
	for _, query := range []string{"sslrootcert=" + missing, "sslcert=" + missing + "&sslkey=" + missing} {
		err := CheckURL("postgres://u:secret@db.invalid/d?sslmode=verify-full&" + query)
		if !errors.Is(err, ErrURL) || !strings.Contains(err.Error(), missing+": no such file") || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: %v", query, err)
		}
	}
}

func TestVerifyCAWithoutACAChecksTheHostName(t *testing.T) {
	t.Parallel()
	pool, single, err := parseURL("postgres://u@a.invalid,b.invalid/d?sslmode=verify-ca&sslrootcert=")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []*pgconn.Config{&pool.ConnConfig.Config, single} {
		for host, settings := range map[string]*tls.Config{"a.invalid": c.TLSConfig, "b.invalid": c.Fallbacks[0].TLSConfig} {
			if settings.InsecureSkipVerify || settings.ServerName != host {
				t.Errorf("%s may have the certificate of any host", host)
			}
		}
	}
	inputtest.Each(t, "ca.pem", tlstest.New(t, "ca").PEM(), func(t *testing.T, path string) {
		_, own, err := parseURL("postgres://u@a.invalid/d?sslmode=verify-ca&sslrootcert=" + path)
		if err != nil || !own.TLSConfig.InsecureSkipVerify {
			t.Errorf("with a CA, the host name is checked: %v", err)
		}
	})
}
