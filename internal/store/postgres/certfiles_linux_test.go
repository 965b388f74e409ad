//go:build integration

package postgres

import (
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func TestCertificateFilesNeedNoWritableDirectory(t *testing.T) {
	authority := tlstest.New(t, "ca")
	inputtest.Each(t, "ca.pem", authority.PEM(), func(t *testing.T, path string) {
		t.Setenv("TMPDIR", filepath.Join(filepath.Dir(path), "absent"))
		pool, _, err := parseURL("postgres://u@db.invalid/d?sslmode=verify-full&sslrootcert=" + path)
		if err != nil || !pool.ConnConfig.TLSConfig.RootCAs.Equal(authority.Pool()) {
			t.Errorf("the CA: %v", err)
		}
	})
}
